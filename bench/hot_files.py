#!/usr/bin/env python3
"""Writes cmake/hot_files.txt from the profile that `./kelpie package` has left in its build folder."""
import argparse
import json
import re
import subprocess
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# A file is hot if the training runs its lines so many times in all.
EXECUTIONS_MIN = 1_500_000
# The training has only some of the operators, searches and formats that users have. These files are hot without it.
ALWAYS_HOT = re.compile(r"""checker/(value|eval/(closure|expr|incremental)|explore/store)/.*
    | checker/eval/(cache/.*_table|modules/(folds|std_bags|lib_(functions|orders|relations|sequences|sets)))\.cpp
    | checker/(refine/backtrack/(name_classes|symmetry)|observe/(group_joiner|operation_join))\.cpp
    | trace/(file/(delimited_source|frame_block|input|json_fields|log/table)|order/time_sort)\.cpp""", re.VERBOSE)


def count_executions(build: Path) -> Counter[str]:
    """Returns how many lines the training has run in each source file."""
    counts: Counter[str] = Counter()
    for unit in sorted(build.rglob("*.gcda")):
        done = subprocess.run(["gcov", "--json-format", "--stdout", unit], cwd=build, check=True, capture_output=True)
        for source in json.loads(done.stdout)["files"]:
            path = (build / source["file"]).resolve()
            if path.suffix == ".cpp" and path.is_relative_to(ROOT):
                counts[str(path.relative_to(ROOT))] += sum(line["count"] for line in source["lines"])
    return counts


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, nargs="?", default=ROOT / "build/release-profiled")
    build = parser.parse_args().build.resolve()
    counts = count_executions(build)
    hot = sorted(path for path, count in counts.items() if count >= EXECUTIONS_MIN or ALWAYS_HOT.fullmatch(path))
    if not hot:
        parser.error(f"{build} has no profile of this checkout; run ./kelpie package --archive first")
    (ROOT / "cmake/hot_files.txt").write_text("\n".join(["# bench/hot_files.py writes this list.", *hot, ""]))
    share = sum(counts[path] for path in hot) / counts.total()
    print(f"{len(hot)} of {len(counts)} profiled files are hot, and have {share:.2%} of the executed lines")


if __name__ == "__main__":
    main()
