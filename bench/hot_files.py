#!/usr/bin/env python3
"""Writes cmake/hot_files.txt from the profile that `./kelpie package` has left in its build folder."""
import argparse
import json
import subprocess
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# A file is hot if the training runs its lines so many times in all.
EXECUTIONS_MIN = 500_000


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
    hot = sorted(path for path, count in counts.items() if count >= EXECUTIONS_MIN)
    if not hot:
        parser.error(f"{build} has no profile of this checkout; run ./kelpie package --archive first")
    (ROOT / "cmake/hot_files.txt").write_text("\n".join(["# bench/hot_files.py writes this list.", *hot, ""]))
    share = sum(counts[path] for path in hot) / counts.total()
    print(f"{len(hot)} of {len(counts)} profiled files are hot, and have {share:.2%} of the executed lines")


if __name__ == "__main__":
    main()
