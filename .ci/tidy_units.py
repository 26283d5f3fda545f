"""Runs clang-tidy on C++ files, many of them in one translation unit.

usage: tidy_units.py [--list] BUILD FILE...

BUILD is a folder with a compile_commands.json that has a command for each source file. With --list, the units are
printed and not checked. Most of clang-tidy's time goes into the headers of other people, and is spent once per unit.
Every FILE is in exactly one unit, so a header is checked even if no source among the files includes it.
"""

import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

UNIT_LINES = 6000
DEFINES_ENTRY = re.compile(r'^(int main|extern "C" int LLVMFuzzerTestOneInput)\b', re.MULTILINE)
# bugprone-suspicious-include is off in a joined unit, so a file that it could concern is checked alone.
INCLUDES_SOURCE = re.compile(r'^#include .*\.c(c|pp|xx)?[">]', re.MULTILINE)
COUNT_OF_WARNINGS = re.compile(r"^\d+ warnings? generated\.\n", re.MULTILINE)


@dataclass
class Group:
    """Files that are known to compile together: those of one library or one folder of tests."""
    tree: str
    files: list[str]
    lines: int = 0  # of the sources
    entry: str = ""  # the function that a unit can define only once


Unit = list[Group]


def make_groups(files: Iterable[str]) -> list[Group]:
    groups: dict[str, Group] = {}
    for file in sorted(files):
        text = Path(file).read_text(errors="replace")
        parts = file.split("/")
        entry = DEFINES_ENTRY.search(text)
        tree = file if INCLUDES_SOURCE.search(text) else parts[0]
        folder = parts[:-1] if parts[0] == "tests" else parts[:-1][:2]
        name = file if entry or tree == file else "/".join(folder)
        group = groups.setdefault(name, Group(tree, [], entry=entry[1] if entry else ""))
        group.files.append(file)
        group.lines += text.count("\n") if file.endswith(".cpp") else 0
    return list(groups.values())


def make_units(files: Iterable[str]) -> list[Unit]:
    """Puts each group, the largest first, into the first unit of its tree that has room."""
    units: list[Unit] = []
    for group in sorted(make_groups(files), key=lambda one: -one.lines):
        for unit in units:
            is_entry_taken = group.entry and any(other.entry == group.entry for other in unit)
            has_room = sum(other.lines for other in unit) + group.lines <= UNIT_LINES or group.lines < UNIT_LINES / 20
            if unit[0].tree == group.tree and has_room and not is_entry_taken:
                unit.append(group)
                break
        else:
            units.append([group])
    return units


def files_of(unit: Unit) -> list[str]:
    """The sources, then the headers."""
    return sorted((file for group in unit for file in group.files), key=lambda file: file.endswith(".h"))


def read_flags(build: Path) -> dict[str, list[str]]:
    """The flags that say where the headers of a source file are and which macros it has, by its absolute path."""
    flags: dict[str, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(re.sub(r" (-isystem|-ivfsoverlay) ", r" \1", entry["command"]))
        flags.setdefault(os.path.realpath(entry["file"]), []).extend(
            word for word in words if word.startswith(("-I", "-D", "-isystem", "-ivfsoverlay")))
    return flags


class Tidy:
    def __init__(self, build: Path, files: list[str]) -> None:
        self.flags = read_flags(build)
        self.header_filter = "/(" + "|".join(re.escape(file) for file in files) + ")$"

    def compiler_arguments(self, files: list[str]) -> list[str]:
        """A header, or a source that no target lists, gets the flags of all sources in its folder."""
        flags = [f"-I{Path.cwd()}"]
        for path in (os.path.realpath(file) for file in files):
            folder = os.path.dirname(path) + "/"
            flags += self.flags.get(path) or [flag for other, more in self.flags.items() if other.startswith(folder)
                                              for flag in more]
        includes = [word for file in files[1:] for word in ("-include", os.path.abspath(file))]
        return ["-xc++", "-std=c++20", *dict.fromkeys(flags), *includes]

    def run(self, files: list[str]) -> tuple[bool, str]:
        # A header that is the main file would be read twice, if another file of the unit includes it.
        if len(files) > 1 and files[0].endswith(".h"):
            files = [os.devnull, *files]
        command = ["clang-tidy", "--quiet", "--config-file=.clang-tidy", "--warnings-as-errors=*",
                   f"--header-filter={self.header_filter}", files[0]]
        if len(files) > 1:
            command.append("--checks=-bugprone-suspicious-include")
        done = subprocess.run([*command, "--", *self.compiler_arguments(files)], text=True, errors="replace",
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        return done.returncode == 0, COUNT_OF_WARNINGS.sub("", done.stdout)

    def check(self, unit: Unit) -> tuple[bool, str]:
        """Two groups may use one file-local name. That is no finding, so they are then checked apart."""
        is_clean, output = self.run(files_of(unit))
        error = re.search(r"^.*\[clang-diagnostic-error\]$", output, re.MULTILINE)
        if len(unit) == 1 or not error:
            return is_clean, output
        results = [self.run(files_of([group])) for group in unit]
        is_clean = all(result[0] for result in results)
        note = f"lint: a unit was split, which takes longer, because of: {error[0]}\n" if is_clean else ""
        return is_clean, note + "".join(result[1] for result in results)


def main(arguments: list[str]) -> int:
    if arguments[0] == "--list":
        for unit in make_units(arguments[2:]):
            print(*files_of(unit))
        return 0
    files = [os.path.relpath(file) for file in arguments[1:]]
    tidy = Tidy(Path(arguments[0]), files)
    has_failed = False
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for is_clean, output in pool.map(tidy.check, make_units(files)):
            print(output, end="", flush=True)
            has_failed = has_failed or not is_clean
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
