"""Prints the end of a run of `./kelpie test`: each stage with its times, and each skipped test with its reason.

usage: summarize_run.py FOLDER SECONDS SKIPS

FOLDER has the file `stages` and ctest's JUnit files, as command/test.sh writes them. The exit code is 1 if a skip
is not listed in the table SKIPS, or if a stage skipped all its tests.
"""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

# GoogleTest prints the reason between these two lines. Scripts print one line, "skipped: REASON".
GTEST_SKIP = re.compile(r": Skipped\n(?P<reason>(?:(?!\[ ).*\n)*)\[  SKIPPED \] (?P<case>[^\s,]+)")
SCRIPT_SKIP = re.compile(r"^skipped: (.*)$", re.MULTILINE)
UNITTEST_SKIP = re.compile(r"^OK \(.*skipped=", re.MULTILINE)
# Both frameworks exit with 0 when they have skipped every case.
NO_CASE_RAN = re.compile(r"^\[  PASSED  \] 0 tests|^Ran (\d+) tests? in .*\n\nOK \(skipped=\1\)", re.MULTILINE)
NO_REASON = "it gives no reason"


def duration(seconds: int) -> str:
    return f"{seconds // 60}:{seconds % 60:02}"


def stage_lines(stages: str, total_seconds: int, idle: list[str]) -> Iterator[str]:
    yield f"{'stage':<24}{'result':<8}{'elapsed':>8}{'CPU':>8}"
    total_cpu = 0
    for line in stages.splitlines():
        name, code, times = line.split("\t")
        elapsed, user, system = map(int, times.split())
        total_cpu += user + system
        result = "passed" if code == "0" and name not in [f"{stage} tests" for stage in idle] else "FAILED"
        yield f"{name:<24}{result:<8}{duration(elapsed):>8}{duration(user + system):>8}"
    yield f"{'in all':<32}{duration(total_seconds):>8}{duration(total_cpu):>8}"


@dataclass(frozen=True)
class Skip:
    stage: str
    test: str
    reason: str
    cases: tuple[str, ...] = ()

    def __str__(self) -> str:
        cases = f" ({', '.join(self.cases)})" if self.cases else ""
        return f"{self.stage} {self.test}{cases}: {self.reason}"


def skips_in(results: Path) -> Iterator[Skip]:
    for test in ElementTree.parse(results).iter("testcase"):
        name = test.get("name", "")
        output = test.findtext("system-out", "")
        cases_by_reason: dict[str, list[str]] = {}
        for match in GTEST_SKIP.finditer(output):
            cases_by_reason.setdefault(" ".join(match["reason"].split()) or NO_REASON, []).append(match["case"])
        for reason, cases in cases_by_reason.items():
            yield Skip(results.stem, name, reason, tuple(cases))
        reasons = SCRIPT_SKIP.findall(output)
        if not reasons and test.find("skipped") is not None:
            reasons = [" ".join(output.strip().splitlines()[:1]) or NO_REASON]
        elif not reasons and UNITTEST_SKIP.search(output):
            reasons = [NO_REASON]
        for reason in reasons:
            yield Skip(results.stem, name, reason)


def has_run_a_test(results: Path) -> bool:
    return any(test.find("failure") is not None
               or (test.find("skipped") is None and not NO_CASE_RAN.search(test.findtext("system-out", "")))
               for test in ElementTree.parse(results).iter("testcase"))


def is_listed(skip: Skip, table: Path) -> bool:
    rows = (line.split("\t") for line in table.read_text().splitlines() if line and not line.startswith("#"))
    return any(re.fullmatch(tests, skip.test) and reason in skip.reason for tests, reason in rows)


def main(folder: str, seconds: str, table: str) -> None:
    results = sorted(Path(folder).glob("*.xml"))
    idle = [one.stem for one in results if not has_run_a_test(one)]
    print("", *stage_lines(Path(folder, "stages").read_text(), int(seconds), idle), sep="\n")
    skips = [skip for one in results for skip in skips_in(one)]
    listed = [skip for skip in skips if is_listed(skip, Path(table))]
    unlisted = [skip for skip in skips if skip not in listed]
    if results and not skips:
        print("No test was skipped.")
    if listed:
        print("Skipped:", *listed, sep="\n  ")
    if unlisted:
        print(f"FAILED: these skips are not listed in {table}. Provide what is missing:", *unlisted, sep="\n  ")
    for stage in idle:
        reasons = sorted({skip.reason for skip in skips if skip.stage == stage}) or ["no test was selected"]
        print(f"FAILED: {stage} ran no test: {'; '.join(reasons)}")
    if unlisted or idle:
        sys.exit(1)


if __name__ == "__main__":
    main(*sys.argv[1:])
