"""Measures the share of the node's branches that examples/node-checks/check.sh reaches.

docs/reference-system/mutants.md describes the method. Prints each unreached branch, and then the shares.
"""
import argparse
import json
import re
import shutil
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from scratch import ROOT, Scratch, node_sources, output_of

# The counters are mapped into a file, so those of a process that is killed are not lost.
OPTIONS = '-O0 -fprofile-instr-generate -fcoverage-mapping "SHELL:-mllvm -runtime-counter-relocation"'
SIMULATION_SECONDS_MAX = 600
PLANTED = re.compile(r"Bug::")
CORE = ("impl/machines/", "impl/wal/")
SUBRANGE = """#pragma once
#include <ranges>
template <typename Iterator> struct Subrange {
  Iterator first, last;
  Iterator begin() const { return first; }
  Iterator end() const { return last; }
};
"""


@dataclass(frozen=True, order=True)
class Branch:
    path: str
    line: int
    column: int
    condition: str
    value: bool


def build(copy: Scratch) -> None:
    """Clang 14 cannot compile the std::ranges::subrange of libstdc++ 12, so the copy has its own."""
    changed = {Path("impl/subrange.h"): SUBRANGE}
    for path in node_sources():
        text = (ROOT / path).read_text().replace("std::ranges::subrange", "Subrange")
        changed[path] = text.replace("<ranges>", '"impl/subrange.h"')
    copy.build(changed, OPTIONS, compiler="clang++")


def counts_of(functions: list[dict], linked: set[str], source: Path) -> Counter[Branch]:
    """Adds up the instances of a template. `functions` is that list of `llvm-cov export`."""
    texts = {source / path: (source / path).read_text().splitlines() for path in node_sources()}
    counts: Counter[Branch] = Counter()
    for function in functions:
        path = Path(function["filenames"][0])
        if path not in texts or function["name"].rpartition(":")[2] not in linked:
            continue
        lines = texts[path]
        for line, column, last_line, last_column, if_true, if_false, file, *_ in function["branches"]:
            if file != 0:  # in a macro, such as IMPL_CHECK
                continue
            parts = lines[line - 1:last_line]
            parts[-1] = parts[-1][:last_column - 1]
            text = " ".join(" ".join(parts)[column - 1:].split())
            is_planted = PLANTED.search(text) or (if_true + if_false == 0 and PLANTED.search(lines[line - 1]))
            if is_planted or "IMPL_CHECK" in lines[line - 1]:
                continue
            place = str(path.relative_to(source)), line, column, text
            counts[Branch(*place, True)] += if_true
            # A label has one way in. The other count is that of the other labels.
            if not re.match(r"case\b|default\b", text):
                counts[Branch(*place, False)] += if_false
    return counts


def measure(copy: Scratch) -> Counter[Branch]:
    merged = copy.folder / "merged.profdata"
    output_of("llvm-profdata", "merge", "-o", merged, *(copy.folder / "profiles").iterdir())
    exported = output_of("llvm-cov", "export", "--skip-expansions", f"--instr-profile={merged}",
                         copy.programs / "kelpie-node", f"--object={copy.programs / 'kelpie-simulate'}",
                         copy.source / "impl")
    return counts_of(json.loads(exported)["data"][0]["functions"], copy.linked_symbols(), copy.source)


def report(counts: Counter[Branch]) -> None:
    for branch in sorted(counts):
        if counts[branch] == 0:
            print(f"{branch.path}:{branch.line}\tnever {str(branch.value).lower()}\t{branch.condition}")
    folders = sorted({"/".join(branch.path.split("/")[:2]) + "/" for branch in counts})
    for name, prefixes in [*((folder, folder) for folder in folders), ("machines and log", CORE), ("all", "")]:
        own = [count for branch, count in counts.items() if branch.path.startswith(prefixes)]
        reached = sum(count > 0 for count in own)
        print(f"{name}: {reached} of {len(own)} branches, {100 * reached / len(own):.1f} %")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checker", type=Path, help="the program kelpie-checker")
    parser.add_argument("--work", type=Path, help="keep the build in this folder")
    args, of_command = parser.parse_known_args()
    with tempfile.TemporaryDirectory() as folder:
        copy = Scratch(args.work or Path(folder), args.checker, SIMULATION_SECONDS_MAX)
        build(copy)
        shutil.rmtree(copy.folder / "profiles", ignore_errors=True)
        code, output = copy.check(of_command, {"LLVM_PROFILE_FILE": f"{copy.folder}/profiles/%m%c.profraw"})
        if code != 0:
            sys.exit(f"{output[-4000:]}\ncheck.sh exits with {code} on the unchanged node")
        report(measure(copy))
    return 0


if __name__ == "__main__":
    sys.exit(main())
