"""Selects the tests of a run of `./kelpie test`.

usage: select_tests.py TABLE FOLDER --tier TIER TEST...   those of the tests that are in the tier
       select_tests.py TABLE FOLDER --changed FILE...     the tests that cover the files

TABLE is the tests.tsv that cmake/test_table.cmake writes. FOLDER gets two files: `targets`, the CMake targets to
build, and `pattern`, the tests to run as a pattern for ctest -R. It also gets the empty file `sanitized` if a change
calls for the sanitizers.
"""

import sys
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Test:
    name: str
    tier: str
    targets: tuple[str, ...]
    covered: tuple[str, ...]  # the files, and the folders with a final slash, that the test is about
    used: tuple[str, ...]  # those that it is built from


# A change to one of these can affect any test, and so can one to a header of the tests. Pages are treated apart.
SHARED = ("cmake/", "CMakeLists.txt", "CMakePresets.json", "tests/CMakeLists.txt", "tests/support/", "tla/specs/",
          "tests/testdata/", "docs/")
# These tests read every source file or every page.
RULES_TEST = "tidy_test"
PAGES_TEST = "docs_test"
# The other slices of the night hold longer runs of these tests, and a change does not select them.
SHORT_TIERS = ("quick", "ci", "extended")
# The preset fuzz tests the code of these folders.
SANITIZED = ("tla/", "trace/", "tests/model_checking/language/", "tests/traces/", "tests/fuzz/")


def read_table(path: Path) -> list[Test]:
    rows = (line.split("\t") for line in path.read_text().splitlines())
    return [Test(name, tier, tuple(targets.split()), tuple(covered.split()), tuple(used.split()))
            for name, tier, targets, covered, used in rows]


def is_within(file: str, paths: tuple[str, ...]) -> bool:
    return any(file.startswith(path) if path.endswith("/") else file == path for path in paths)


def tests_of(file: str, tests: list[Test]) -> list[Test]:
    """The tests that cover a file. If no test does, all that are built from it; if none is, all tests."""
    if file.endswith(".md"):
        is_manual = file == "README.md" or file.startswith("docs/")
        return [test for test in tests if file in test.covered or (is_manual and test.name == PAGES_TEST)]
    if is_within(file, SHARED) or (file.startswith("tests/") and file.endswith(".h")):
        return tests
    by_name = [test for test in tests if file in test.covered]
    if by_name and file.endswith(("_test.cpp", "_test.py", "_bench.cpp")):
        return by_name
    return ([test for test in tests if is_within(file, test.covered)]
            or [test for test in tests if is_within(file, test.used)] or tests)


def select_changed(files: list[str], table: list[Test]) -> list[Test]:
    tests = [test for test in table if test.tier in SHORT_TIERS]
    names = {RULES_TEST}.union(test.name for file in files for test in tests_of(file, tests))
    code = [file for file in files if not file.endswith(".md")]
    indirect = [test for test in tests if test.name not in names and any(is_within(file, test.used) for file in code)]
    selected = [test for test in tests if test.name in names]
    text = f"{len(selected)} of {len(tests)} tests cover the {len(files)} changed file{'s' if len(files) > 1 else ''}"
    if indirect:
        text += f"; {len(indirect)} more use that code to test something else, and ./kelpie test release runs them"
    print(f"kelpie: {text}", file=sys.stderr)
    return selected


def needs_sanitizers(file: str) -> bool:
    return is_within(file, SANITIZED) and not file.endswith(".md") and not file.startswith("tla/specs/")


def main(table: str, folder: str, mode: str, *arguments: str) -> None:
    tests = read_table(Path(table))
    if mode == "--tier":
        selected = [test for test in tests if test.tier == arguments[0] and test.name in arguments[1:]]
        if all(test.tier != arguments[0] for test in tests):
            sys.exit(f"kelpie: this build has no test of '{arguments[0]}'; tests/tiers.cmake lists them, and CMake "
                     "leaves a test out if a library or program that it needs is missing")
        if not selected:
            sys.exit(f"kelpie: the options select no test of '{arguments[0]}'; tests/tiers.cmake lists the tiers")
    else:
        selected = select_changed(list(arguments), tests)
        if any(map(needs_sanitizers, arguments)):
            Path(folder, "sanitized").touch()
    targets = sorted({target for test in selected for target in test.targets})
    Path(folder, "targets").write_text(" ".join(["all"] if "all" in targets else targets))
    Path(folder, "pattern").write_text("^(" + "|".join(test.name for test in selected) + ")$")


if __name__ == "__main__":
    main(*sys.argv[1:])
