"""Prints the end of a run of `./kelpie test`: each stage with its times, and each skipped test with its reason.

usage: summarize_run.py FOLDER SECONDS

FOLDER has the file `stages` and ctest's JUnit files, as command/test.sh writes them.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

# GoogleTest prints the reason between these two lines. Scripts print one line, "skipped: REASON".
GTEST_SKIP = re.compile(r": Skipped\n(?P<reason>(?:(?!\[ ).*\n)*)\[  SKIPPED \] (?P<case>[^\s,]+)")
SCRIPT_SKIP = re.compile(r"^skipped: (.*)$", re.MULTILINE)
NO_REASON = "it gives no reason"


def duration(seconds: int) -> str:
    return f"{seconds // 60}:{seconds % 60:02}"


def stage_lines(stages: str, total_seconds: int) -> Iterator[str]:
    yield f"{'stage':<18}{'result':<8}{'elapsed':>8}{'CPU':>8}"
    total_cpu = 0
    for line in stages.splitlines():
        name, code, times = line.split("\t")
        elapsed, user, system = map(int, times.split())
        total_cpu += user + system
        yield f"{name:<18}{'passed' if code == '0' else 'FAILED':<8}{duration(elapsed):>8}{duration(user + system):>8}"
    yield f"{'in all':<26}{duration(total_seconds):>8}{duration(total_cpu):>8}"


def skip_lines(results: Path) -> Iterator[str]:
    for test in ElementTree.parse(results).iter("testcase"):
        name = f"{results.stem} {test.get('name')}"
        output = test.findtext("system-out", "")
        cases_by_reason: dict[str, list[str]] = {}
        for match in GTEST_SKIP.finditer(output):
            cases_by_reason.setdefault(" ".join(match["reason"].split()) or NO_REASON, []).append(match["case"])
        for reason, cases in cases_by_reason.items():
            yield f"{name} ({', '.join(cases)}): {reason}"
        reasons = SCRIPT_SKIP.findall(output)
        if not reasons and test.find("skipped") is not None:
            reasons = [" ".join(output.strip().splitlines()[:1]) or NO_REASON]
        for reason in reasons:
            yield f"{name}: {reason}"


def main(folder: str, seconds: str) -> None:
    print("", *stage_lines(Path(folder, "stages").read_text(), int(seconds)), sep="\n")
    results = sorted(Path(folder).glob("*.xml"))
    skipped = [line for one in results for line in skip_lines(one)]
    if results:
        print("Skipped:" if skipped else "No test was skipped.", *(f"  {line}" for line in skipped), sep="\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
