"""A log of one key gets the same exit code and doubts with and without Entities.

The inputs are those of the tests about guesses and time stamps: each of their checks is repeated in both ways.
order_law_test.py holds both engines to an oracle on drawn logs, which have no copies.
"""

import io
import json
import random
import re
import shutil
import tempfile
import unittest
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

import evidence_fixture
from doubts import guesses_test
from logs import time_stamps_test
from logs.order.drawn_logs import Logs, draw_logs, files_of
from seeds import assert_decided

ONE_KEY = 'Entities == IF "op" \\in DOMAIN event THEN {"key"} ELSE {}\n'
REFUSED_OPTIONS = {"--at", "--witness", "--follow"}  # by entity, or they never end
run_verb = evidence_fixture.run_verb


@dataclass(frozen=True)
class Outcome:
    exit_code: int  # with --strict
    doubts: frozenset[str]
    error: str
    lenient_exit_code: int  # 0 also for a pass that only doubts remove


@dataclass(frozen=True)
class Pair:
    whole: Outcome
    by_entity: Outcome


def differs_by(pair: Pair, *codes: str) -> bool:
    """The exit codes follow from the doubts, which differ only in these."""
    changed = pair.whole.doubts ^ pair.by_entity.doubts
    return bool(changed) and changed <= set(codes) and max(pair.whole.exit_code, pair.by_entity.exit_code) <= 2


def takes_the_doubted_order(pair: Pair) -> bool:
    is_doubted = pair.whole.exit_code == 2 and not pair.whole.doubts.isdisjoint({"stamp-order", "file-order"})
    return is_doubted and pair.by_entity.exit_code != 0


def is_same(pair: Pair, *notes: str) -> bool:
    whole, by_entity = pair.whole, pair.by_entity
    return (whole.exit_code == by_entity.exit_code and whole.lenient_exit_code == by_entity.lenient_exit_code
            and whole.doubts ^ by_entity.doubts <= set(notes))


def begins_with_the_other_order(pair: Pair) -> bool:
    """Both doubt a late line. It removes the pass of one, and the violation of the other."""
    both = (pair.whole, pair.by_entity)
    return ({one.lenient_exit_code for one in both} == {0, 2} and all(one.exit_code == 2 for one in both)
            and not (pair.whole.doubts & pair.by_entity.doubts).isdisjoint({"time-goes-back", "runs-backwards"}))


# docs/logs.md has them, under "By entity".
EXCEPTIONS: dict[str, Callable[[Pair], bool]] = {
    "a file is taken in its order, and a folder by its stamps": takes_the_doubted_order,
    "late lines of a key may have either order":
        lambda pair: differs_by(pair, "time-goes-back") and "time-goes-back" in pair.by_entity.doubts
        and pair.by_entity.exit_code == 2,
    "late lines are sorted first, so the doubt removes another verdict": begins_with_the_other_order,
    "lines of a key that nothing orders are bad input": lambda pair: "nothing orders this line" in pair.by_entity.error,
}


def outcome_of(folder: Path, arguments: Sequence[str], text: str | None) -> Outcome:
    done = run_verb(folder, "check", *arguments, "--strict", "--json", input=text)
    result = json.loads(done.stdout)["checks"][0]
    is_pass = (result["limit"] or {}).get("name") in ("doubt", "vacuity", "unread")
    return Outcome(done.returncode, frozenset(map(evidence_fixture.guess_of, result["doubts"])),
                   result["summary"] if done.returncode == 3 else "", 0 if is_pass else done.returncode)


def check_both_ways(folder: Path, arguments: Sequence[str], text: str | None) -> Pair:
    arguments = [word for word in arguments if word not in ("--strict", "--json")]
    mapping = (folder / "M.tla").read_text()
    with tempfile.TemporaryDirectory() as temporary:
        copy = Path(temporary)
        for path in (*folder.glob("*.tla"), *folder.glob("*.cfg")):
            shutil.copy(path, copy)
        (copy / "M.tla").write_text(re.sub("^====", lambda end: ONE_KEY + end[0], mapping, flags=re.MULTILINE))
        with_key = [str(copy / word) if word == "M.tla" else word for word in arguments]
        return Pair(outcome_of(folder, arguments, text), outcome_of(folder, with_key, text))


class OneKey(unittest.TestCase):
    def test_the_engines_agree(self) -> None:
        pairs: list[tuple[str, Pair]] = []
        current = [""]

        def run_and_compare(folder: Path, verb: str, *arguments: str, **options: str) -> object:
            if verb == "check" and "M.tla" in arguments and REFUSED_OPTIONS.isdisjoint(arguments):
                pairs.append((f"{current[0]}: {' '.join(arguments)}",
                              check_both_ways(folder, arguments, options.get("input"))))
            return run_verb(folder, verb, *arguments, **options)

        class Names(unittest.TextTestResult):
            def startTest(self, test: unittest.TestCase) -> None:
                current[0] = test.id()

        with mock.patch.object(evidence_fixture, "run_verb", run_and_compare), \
                mock.patch.object(guesses_test, "run_verb", run_and_compare):
            for module in (guesses_test, time_stamps_test):
                suite = unittest.defaultTestLoader.loadTestsFromModule(module)
                result = unittest.TextTestRunner(io.StringIO(), resultclass=Names).run(suite)
                self.assertEqual(result.errors + result.failures, [])
        counts: Counter[str] = Counter()
        for name, pair in pairs:
            rule = "same" if is_same(pair) else next((rule for rule, holds in EXCEPTIONS.items() if holds(pair)), "")
            counts[rule] += 1
            with self.subTest(name):
                self.assertTrue(rule, f"{pair.whole} as a whole, {pair.by_entity} by entity")
        self.assertEqual(set(counts), {"same", *EXCEPTIONS})
        self.assertGreater(counts["same"], 100)
        assert_decided(self, (pair.whole.lenient_exit_code for _, pair in pairs if is_same(pair)))


class DrawnLogs(evidence_fixture.EvidenceTest):
    def compare(self, name: str, logs: Logs, has_file_field: bool = False) -> None:
        files = files_of(name, logs)
        if has_file_field:
            files = {path: text.replace("\n", f" file={Path(path).stem}\n") for path, text in files.items()}
        self.write(files)
        pair = check_both_ways(self.folder, (name, "--map", "M.tla"), None)
        whole, by_entity = pair.whole, pair.by_entity
        # Beside a violation, the doubt says that the other order fails elsewhere, and the engines blame other lines.
        notes = {"guessed-nodes", "time-goes-back", "stamp-order"} if whole.exit_code == 1 else {"guessed-nodes"}
        is_excepted = begins_with_the_other_order(pair) and whole.doubts ^ by_entity.doubts <= notes
        in_order = {file: sorted(lines, key=lambda line: line.ms) for file, lines in logs.items()}
        # Each engine leaves out a copy under its own reading of late lines, so they must agree on each guess alone.
        if "copied-lines" in whole.doubts ^ by_entity.doubts and logs != in_order and not has_file_field:
            self.seen.add("two guesses")
            self.compare(f"{name}-sorted", in_order)
            self.compare(f"{name}-unlike", logs, has_file_field=True)
            return
        self.assertTrue(is_same(pair, *notes) or is_excepted or takes_the_doubted_order(pair),
                        f"{whole}, but {by_entity}\n{(self.folder / 'M.tla').read_text()}" +
                        "".join(f"{file}\n{text}" for file, text in files.items()))
        self.seen |= {by_entity.exit_code, *by_entity.doubts, "excepted" if is_excepted else "same"}

    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        log_fields = draw.choice((None, None, "<<>>", "[clock_error |-> 0]", "[time |-> event.ts, clock_error |-> 0]"))
        self.write(evidence_fixture.LOCK, evidence_fixture.mapping(log_fields=log_fields))
        self.compare(str(seed), draw_logs(draw, draw.randint(2, 3)))

    def test_seeds_with_a_copy_that_matters_under_one_reading_of_late_lines(self) -> None:
        for seed in 9000101, 31000250:
            self.seen = set()
            self.law(seed)
            self.assertTrue(self.seen & {"two guesses", "copied-lines"}, self.seen)


if __name__ == "__main__":
    unittest.main()
