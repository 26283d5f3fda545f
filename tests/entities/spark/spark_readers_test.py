"""On the inputs of the readers' tests, the Spark job has the verdict of one check, or refuses the log with a remedy.

A seed is the number of an input, so KELPIE_CASES=1000 takes them all.
"""

import collections
import importlib
import inspect
import json
import os
import random
import re
import unittest
from typing import Any, NamedTuple

from evidence_fixture import run_verb
from log_fixture import LogTest
from seeds import are_fixed, for_each_seed
from entities.spark.spark_stages import StagesTest, spark

READERS = ("declared_time", "field_copies", "joined_lines", "line_kinds", "log_dialects", "reader_choices",
           "time_stamps")
MAP = ("--map", "M.tla")
ENTITIES = r'Entities == IF "op" \in DOMAIN event THEN {"lock"} ELSE {"lock"}'  # a constant would declare nothing
REMEDY = "whole or with --shard|with --older"


class Input(NamedTuple):
    test: str
    path: str
    files: dict[str, Any]  # the log, the specification and the mapping


def collect_inputs() -> list[Input]:
    """Runs the tests with an `expect` that keeps its input and checks nothing."""
    inputs = []

    def expect(test: LogTest, _: int, content: Any, *words: str, name: str = "a.log", **options: Any) -> None:
        logs = content if isinstance(content, dict) else {name: content}
        files = {path.name: path.read_text() for path in test.folder.iterdir() if path.suffix in (".tla", ".cfg")}
        files["M.tla"] = re.sub("\nEntities == .*", "", files["M.tla"]).replace("\n====", f"\n{ENTITIES}\n====")
        files.update({f"logs/{file}": text for file, text in logs.items()})
        inputs.append(Input(test.id(), "logs" if isinstance(content, dict) else f"logs/{name}", files))

    result = unittest.TestResult()
    for module in READERS:
        for suite in unittest.TestLoader().loadTestsFromModule(importlib.import_module(f"logs.{module}_test")):
            for test in suite:
                if "self.expect" in inspect.getsource(getattr(test, test.id().rpartition(".")[2])):
                    test.expect = expect.__get__(test)
                    test.run(result)
    assert result.wasSuccessful(), result.errors + result.failures
    return inputs


def in_sampling_order(inputs: list[Input]) -> list[Input]:
    """The job refuses most folders of several logs, so these get only every fifth place while single logs last."""
    counts: collections.Counter[bool] = collections.Counter()

    def place(one: Input) -> int:
        has_several = sum(name.startswith("logs/") for name in one.files) > 1
        counts[has_several] += 1
        return counts[has_several] * (4 if has_several else 1)

    return sorted(random.Random(0).sample(inputs, len(inputs)), key=place)


def failures_of(output: str) -> list[tuple[str, str, int]]:
    entities = json.loads(output)["checks"][0]["entities"] or {"failures": []}
    return [(one["cause"], one["file"], one["line"]) for one in entities["failures"]]


class SparkReaders(StagesTest):
    def compare(self, one: Input) -> str:
        single = run_verb(".", "check", one.path, *MAP, "--json")
        piece_bytes = max(500, *(len(content) // 4 for content in one.files.values()))
        try:
            exit_code, output = self.finish(self.partition(one.path, options=MAP, piece_bytes=piece_bytes), "--json")
        except spark.JobError as error:
            exit_code, output = 3, str(error)
        if exit_code == 3 and single.returncode != 3:
            self.assertRegex(output, REMEDY, one)
            return "refused"
        if (single.returncode, exit_code) == (2, 1):  # a limit that the manual states: the job tries no other reading
            self.assertEqual([doubt["code"] for doubt in json.loads(single.stdout)["checks"][0]["doubts"]],
                             ["shared-log"], one)
            return "other reading"
        if (single.returncode, exit_code) == (0, 2):  # nor does it try each of the rules that share a line
            doubts = json.loads(output)["checks"][0]["doubts"]
            self.assertEqual({one["code"] for one in doubts if one["class"] == "doubt"}, {"overlapping-rules"}, one)
            return "other reading"
        self.assertEqual(exit_code, single.returncode, (one, output[-1500:], single.stdout[-1500:]))
        if exit_code < 3:
            self.assertEqual(failures_of(output), failures_of(single.stdout), one)
        return f"exit {exit_code}"

    def test_law_the_job_has_the_verdict_of_one_check_or_refuses(self) -> None:
        def law(seed: int) -> None:
            one = inputs[seed % len(inputs)]
            self.write({f"{seed}/{name}": content for name, content in one.files.items()})
            os.chdir(self.folder / str(seed))
            outcomes[self.compare(one)] += 1

        inputs = in_sampling_order(collect_inputs())
        outcomes: collections.Counter[str] = collections.Counter()
        for_each_seed(self, 80, law)
        print(f"  {len(inputs)} inputs:", dict(outcomes))
        if are_fixed():
            self.assertLess(outcomes["refused"], 40)
            self.assertGreater(min(outcomes["exit 0"], outcomes["exit 1"]), 5)


if __name__ == "__main__":
    unittest.main()
