"""The Spark job has the verdict of one check on what an object store holds, or refuses it. Spark itself is absent."""

import gzip
import json
import random
import re
import shlex
import shutil
import subprocess
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

from evidence_fixture import guess_of, run_verb
from seeds import assert_decided, for_each_seed
from entities.spark.spark_fixture import ACCOUNTS, STACK_TRACES, account_lines, compact_json, text_line
from entities.spark.spark_stages import MAP, StagesTest, pieces, plan, spark, store_of

NAMES = {  # of part n of `count`, oldest first
    "numbered": lambda n, count: "app.log" + (f".{count - 1 - n}" if n < count - 1 else ""),
    "dated": lambda n, _: f"app-2024-01-{n + 1:02}.log",
    "by stamps": lambda n, _: f"part-{n:05}.log",
}
LINES = account_lines(60, fault_share=0)[0]
TEXT = [text_line(*one) for one in enumerate(LINES)]


def draw_files(draw: random.Random, seed: int) -> dict[str, bytes]:
    """The seeds from 0 to 5 have each naming, both notations, and logs with and without faults."""
    naming = list(NAMES)[seed % 3]
    is_text = naming == "by stamps" or seed % 2 == 1
    lines = account_lines(draw.randint(150, 600), fault_share=0.02 if seed % 4 < 2 else 0)[0]
    records = []
    for number, line in enumerate(lines):
        if draw.random() < 0.05:
            line = {**line, "note": "\ufffd"}
        records.append(text_line(number, line) if is_text else compact_json([line]).replace("\\ufffd", "\ufffd"))
        if draw.random() < 0.015:
            records[-1] += text_line(number, {"op": "heartbeat"}, "ERROR") * is_text
            records[-1] += draw.choice(STACK_TRACES).removeprefix("panic: no\n\n")
    if draw.random() < 0.5:
        records.append(text_line(len(lines), {"op": "heartbeat", "note": '"cut'})[:-1] if is_text else '{"op":"clo')
    count = draw.randint(2, 4)
    borders = [0, *sorted(draw.sample(range(5, len(lines) - 5, 5), count - 1)), len(records)]
    files = {"_SUCCESS": b""}
    for n in range(count):
        name, content = NAMES[naming](n, count), "".join(records[borders[n]:borders[n + 1]]).encode()
        packing = draw.choice(["", "", ".gz", ".zst"])
        if packing == ".zst" and shutil.which("zstd"):
            files[name + packing] = subprocess.run(["zstd", "-cq"], input=content, capture_output=True).stdout
        else:
            files[name + ".gz" * bool(packing)] = gzip.compress(content) if packing else content
    return files


def verdict_of(output: str) -> Any:
    """The job counts no line of a stack trace, and warns of that."""
    check = json.loads(output)["checks"][0]
    entities = check["entities"] or {"failures": [], "counts": None}
    return (check["verdict"], check["events"], entities["counts"],
            [(one["entity"], one["cause"], one["file"], one["line"]) for one in entities["failures"]],
            {guess_of(one) for one in check["doubts"]} - {"continued-line"})


class SparkStore(StagesTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(ACCOUNTS)
        self.url = self.folder.as_uri()

    def test_law_the_job_has_the_verdict_and_the_failures_of_one_check(self) -> None:
        exit_codes = []

        def law(seed: int) -> None:
            draw = random.Random(seed)
            logs = f"logs{seed}"
            self.write({f"{logs}/{name}": content for name, content in draw_files(draw, seed).items()})
            one = run_verb(self.folder, "check", logs, *MAP, "--json", "--write-failures", "one.jsonl")
            self.assertLess(one.returncode, 3, one.stdout)
            root = draw.choice(["", self.url + "/"])
            options = ("--map", root + MAP[1], "--write-failures", root + "job.jsonl")
            parts = self.partition(root + logs + draw.choice(["", "/*"]), options=options,
                                   part_count=draw.randint(2, 3), piece_bytes=draw.randint(3000, 12000))
            exit_code, output = self.finish(parts, "--json")
            self.assertEqual(exit_code, one.returncode, output)
            exit_codes.append(exit_code)
            self.assertEqual(verdict_of(output.replace(root, "")), verdict_of(one.stdout))
            self.assertCountEqual(Path("job.jsonl").read_text().replace(root, "").splitlines(),
                                  Path("one.jsonl").read_text().splitlines())

        self.maxDiff = None
        for_each_seed(self, 6, law)
        assert_decided(self, exit_codes)

    def test_the_report_names_the_whole_log_and_a_command_that_reads_it(self) -> None:
        text = [text_line(*one) for one in enumerate(account_lines(200, fault_share=0.05)[0])]
        self.write({"my logs/part-0.log": "".join(text[:150]), "my logs/part-1.log": "".join(text[150:]),
                    "my logs/_SUCCESS": ""})
        for name in "my logs", "my logs/part-*", self.url + "/my logs/part-*", self.url + "/my logs/part-0.log":
            with self.subTest(name=name):
                _, output = self.finish(self.partition(name))
                self.assertTrue(output.startswith(f"{name}: Account violated"), output)
                commands = re.findall("replay: kelpie (check .*)", output)
                self.assertGreater(len(commands), 1)
                for command in commands:
                    self.run_verb(1, *shlex.split(command))
        self.write({"my logs/other.log": text[0]})
        self.assertIn("replay: kelpie check LOG --map", self.finish(self.partition("my logs/part-*"))[1])

    def test_a_stack_trace_is_reported_and_is_no_step(self) -> None:
        trace = text_line(30, {"op": "heartbeat"}, "ERROR") + STACK_TRACES[1].replace("pay()", 'log(op="open", id=a0)')
        self.write({"app.log": "".join([*TEXT[:30], trace, *TEXT[30:]])})
        self.assert_refused("app.log:33: .*continues the record")  # a rule might take it by its fields
        self.write({"app.log": "".join([*TEXT[:30], trace.replace('op="open", id=a0', ""), *TEXT[30:]])})
        self.run_verb(0, "check", "app.log", *MAP)
        exit_code, output = self.finish(self.partition(piece_bytes=1700))
        self.assertEqual(exit_code, 0, output)
        self.assertRegex(output, r"left out 4 lines of stack traces.*\[settled-guess\]")
        self.assert_refused("app.log:33: .*--strict asks", options=(*MAP, "--strict"))
        start = 'EntityStart == stage = "open" /\\ LineNumber <= 9\nEntityDone'
        self.write({"spec/M.tla": ACCOUNTS["spec/M.tla"].replace("EntityDone", start).replace("Entities\n", "\n", 1)})
        self.assert_refused("may count them")

    def test_a_line_of_a_stack_trace_that_a_rule_takes_is_never_left_out(self) -> None:
        failure = text_line(30, {"op": "heartbeat"}, "ERROR")
        taken_count = 0
        for trace in STACK_TRACES:
            self.write({"app.log": "".join([*TEXT[:30], failure, trace, *TEXT[30:]])})
            for number, text in enumerate(trace.splitlines(), 32):
                if not text:
                    continue
                is_it = f"Matches(event.text, {json.dumps(re.escape(text.strip()) + '$')})"
                module = ACCOUNTS["spec/M.tla"].replace("KelpieEntities", "Kelpie")
                module = module.replace("IgnoredLines == ", 'IgnoredLines == event.text = "panic: no" \\/ ')
                module = module.replace("Entities == ", f'Entities == IF {is_it} THEN {{"never opened"}} ELSE ')
                self.write({"spec/M.tla": module.replace("Mapping ==", f"Mapping ==\n  \\/ {is_it} /\\ Close")})
                one = run_verb(self.folder, "check", "app.log", *MAP)
                taken_count += one.returncode == 1 and f"app.log:{number} " in one.stdout
                try:
                    exit_code, output = self.finish(self.partition())
                except spark.JobError as error:
                    exit_code, output = 3, str(error)
                with self.subTest(text):
                    self.assertLess(one.returncode, 3, one.stdout)
                    if exit_code != one.returncode:
                        self.assertRegex(f"{exit_code} {output}",
                                         r"(?s)^3 .*whole or with --shard|^2 .*\[continued-line\]")
        self.assertGreaterEqual(taken_count, 4)

    def test_a_crash_is_refused_as_in_one_check(self) -> None:
        self.write({"app.log": "".join([*TEXT[:30], STACK_TRACES[3], *TEXT[30:]])})
        exit_code, output = self.finish(self.partition())
        self.assertEqual(exit_code, 3, output)
        for text in output, self.check(3, "app.log", *MAP):
            self.assertIn("app.log:31: error[other-line]", text)

    def test_an_error_beside_a_stack_trace_ends_the_job(self) -> None:
        self.write({"app.log": "".join([*TEXT[:30], STACK_TRACES[1], *TEXT[30:], text_line(99, {"op": "odd"})])})
        self.assertIn("app.log:65", self.check(3, "app.log", *MAP))
        self.assert_refused("app.log:(65|3[1-4])")

    def test_files_without_one_sure_order_are_refused(self) -> None:
        old, new = compact_json(LINES[:30]), compact_json(LINES[30:])
        self.write({"nodes/a.log": old, "nodes/b.log": new, "gap/app.log.3": old, "gap/app.log": new,
                    "torn/app.log.1": old + '{"op', "torn/app.log": new,
                    "cut/app.log.1.gz": gzip.compress(old.encode())[:-20], "cut/app.log": new})
        self.assert_refused("several processes.*--older", "nodes")
        self.assert_refused("gap/app.log.3: .*missing-part.*--older", "gap")
        self.assert_refused("torn/app.log.1:31", "torn")
        self.assert_refused("app.log.1.gz: .*gzip .*damaged", "cut")
        self.assert_refused("names no file", "none/*")

    def test_a_wildcard_over_folders_and_a_file_that_is_not_read(self) -> None:
        self.write({"day/h=1/part.log": "".join(TEXT[:20]), "day/h=2/part.log": "".join(TEXT[20:40]),
                    "day/h=3/part.log": "".join(TEXT[40:]), "day/h=3/notes.txt": "text\n"})
        exit_code, output = self.finish(self.partition("day/h=*"))
        self.assertEqual([log.name for log in self.job.logs], [f"day/h={n}/part.log" for n in (1, 2, 3)])
        self.assertEqual(exit_code, 2, output)
        self.assertRegex(output, r"day/h=3/notes.txt: .*\[unread-file\]")
        self.assertRegex(output, r"day/h=1/part.log to day/h=3/part.log .*\[ordered-by-time]")

    def test_reports_by_url_replace_no_input(self) -> None:
        self.write({"app.log": compact_json(LINES)})
        parts = self.partition(options=("--map", f"{self.url}/spec/M.tla"))
        self.assertEqual(self.finish(parts, f"--save-json={self.url}/job.json")[0], 0)
        self.assertEqual(json.loads(Path("job.json").read_text())["spec_file"], f"{self.url}/spec/Account.tla")
        for name in ("app.log", "spec/M.tla"):
            with self.assertRaisesRegex(spark.JobError, "is an input"):
                self.finish(parts, f"--junit={self.url}/{name}")

    def test_the_parts_grow_with_the_log(self) -> None:
        self.write({"app.log": "x" * 1000, "app.log.1.gz": gzip.compress(b"")})
        logs = [spark.open_log("app.log.1.gz"), spark.open_log("app.log")]
        for part_bytes, count in ((10**6, 2), (100, 12), (1, plan.PARTS_MAX)):
            with mock.patch.object(plan, "PART_BYTES", part_bytes):
                self.assertEqual(plan.count_parts(logs, store_of, 2), count)

    def test_a_compressed_part_that_is_replaced_is_an_error(self) -> None:
        self.write({"app.log.1.gz": gzip.compress(b"a=1\n")})
        log, other = spark.open_log("app.log.1.gz"), gzip.compress(b"a=2\n")
        self.write({"app.log.1.gz": other})
        with self.assertRaisesRegex(spark.JobError, "was replaced"):
            list(spark.read_range(log, 0, None))
        with self.assertRaisesRegex(spark.JobError, "was replaced"):
            pieces.read_object(log, [other])

    def test_sparks_lines_keep_a_cut_off_end(self) -> None:
        self.assertEqual(list(spark.restore_lines("app.log", [b"a", b"b"], True)), [b"a\n", b"b"])


if __name__ == "__main__":
    unittest.main()
