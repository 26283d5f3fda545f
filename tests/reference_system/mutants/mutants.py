"""Measures how many unsafe mutants of the node examples/node-checks/check.sh rejects through a specification.

docs/reference-system/mutants.md describes the method. Exits with 1 if a pinned mutant is not killed, or if a mutant
that is not killed has no label.
"""
import argparse
import hashlib
import json
import re
import sys
import tempfile
from collections import Counter
from pathlib import Path

from scratch import COMMAND, ROOT, Scratch, node_sources
from sites import Site, find_sites, with_schemata

HERE = Path(__file__).resolve().parent
# A mutant here makes the trace wrong, and not the node.
# Code that only serves the checks.
FOR_CHECKS = ["impl/wire/record.cpp", "impl/server/record_files.cpp", "impl/server/small_limits.cpp"]
# Each site has a function of its own, so the symbols of a program tell which sites it has.
SWITCH = """#pragma once
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <type_traits>
inline bool IsChosenMutant(int number) {
  const int error = errno;
  const char* path = std::getenv("MUTANTS_REACHED");
  if (std::FILE* file = path == nullptr ? nullptr : std::fopen(path, "ae")) {
    std::fprintf(file, "%d\\n", number);
    std::fclose(file);
  }
  errno = error;
  const char* chosen = std::getenv("MUTANT");
  return chosen != nullptr && std::atoi(chosen) == number;
}
template <int kNumber> [[gnu::noinline]] bool MutantAt() {
  static const bool is_chosen = IsChosenMutant(kNumber);
  return is_chosen;
}
#define Mutant(number) (!std::is_constant_evaluated() && MutantAt<number>())
"""
SIMULATION_SECONDS_MAX = 10
# Arguments of check.sh.
FIRST_SEEDS = ["--seeds", "3", "--rounds", "0"]
SIMULATED = ["--rounds", "0"]
REAL = ["--seeds", "0"]
SAFE_LABELS = ("harmless", "liveness")
RESULTS = ("killed", "failed", "survived", "unreached", "untried")

Mutant = tuple[Path, Site]
Result = tuple[str, str]  # one of RESULTS, and the details


def read_table(name: str) -> list[list[str]]:
    return [line.split("\t") for line in (HERE / name).read_text().splitlines() if not line.startswith("#")]


def draw(seed: int, count: int, pinned: list[str]) -> list[Mutant]:
    """Returns the pinned mutants and then `count` others. A hash ranks them, so an edit elsewhere changes few."""
    by_name = {site.name: (path, site) for path in node_sources() if str(path) not in FOR_CHECKS
               for site in find_sites(path.name, (ROOT / path).read_text())}
    if missing := [name for name in pinned if name not in by_name]:
        sys.exit(f"pinned.tsv: the code no longer has these sites: {missing}")
    chosen = [by_name[name] for name in pinned]
    for name in sorted(by_name, key=lambda name: hashlib.sha256(f"{seed} {name}".encode()).digest()):
        path, site = by_name[name]
        overlaps = any(path == file and site.begin < other.end and other.begin < site.end for file, other in chosen)
        if not overlaps and len(chosen) < len(pinned) + count:
            chosen.append((path, site))
    print(f"{len(chosen) - len(pinned)} of {len(by_name)} sites drawn with seed {seed}", flush=True)
    return chosen


def build(mutants: list[Mutant], copy: Scratch) -> list[int]:
    """The variable MUTANT then selects a mutant, counted from 1. Returns the numbers of those in the node's code."""
    changed = {Path("impl/mutant.h"): SWITCH}
    for path in {path for path, _ in mutants}:
        sites = {number: site for number, (file, site) in enumerate(mutants, start=1) if file == path}
        changed[path] = '#include "impl/mutant.h"\n' + with_schemata((ROOT / path).read_text(), sites)
    copy.build(changed, "-O1")
    symbols = copy.linked_symbols()
    return [number for number in range(1, len(mutants) + 1) if f"_Z8MutantAtILi{number}EEbv" in symbols]


def result_of(code: int, output: str) -> Result:
    if code == 1:
        return "killed", " ".join(sorted(set(re.findall(r"\b(Kelpie\w+) violated", output))))
    if code == 0:
        return "survived", ""
    return "failed", f"exit {code}: {' '.join(output.split())[-200:]}"


class Trials:
    """Runs check.sh with one mutant, and remembers the result for as long as the programs stay the same."""

    def __init__(self, copy: Scratch) -> None:
        self.copy = copy
        digest = hashlib.sha256()
        for path in COMMAND, copy.checker, copy.programs / "kelpie-node", copy.programs / "kelpie-simulate", \
                *sorted((ROOT / "tla/specs").iterdir()):
            digest.update(path.read_bytes())
        self.folder = copy.folder / "results" / digest.hexdigest()[:16]
        self.folder.mkdir(parents=True, exist_ok=True)

    def run(self, number: int, arguments: list[str], **variables: str) -> Result:
        path = self.folder / f"{number}{''.join(arguments)}.json"
        if not path.exists():
            path.write_text(json.dumps(self.copy.check(arguments, {"MUTANT": str(number), **variables})))
        return result_of(*json.loads(path.read_text()))

    def reached_by(self, arguments: list[str]) -> set[int]:
        """Runs the unchanged node."""
        path = self.folder / f"reached{''.join(arguments)}"
        result, details = self.run(0, arguments, MUTANTS_REACHED=str(path))
        if result != "survived":
            sys.exit(f"check.sh {' '.join(arguments)} rejects the node without a mutant: {details}")
        return set(map(int, path.read_text().split()))


def try_mutant(number: int, is_safe: bool, trials: Trials, reached: list[tuple[list[str], set[int]]]) -> Result:
    """A mutant that is labelled safe does not count, so it gets only a few seeds, which can refute the label."""
    parts = [arguments for arguments, numbers in reached if number in numbers]
    if not parts:
        return "unreached", ""
    if is_safe and parts == [REAL]:
        return "untried", ""
    for arguments in [FIRST_SEEDS] if is_safe else parts:
        result, details = trials.run(number, arguments)
        if result != "survived":
            return result, f"{'torture' if arguments == REAL else 'simulate'}: {details}"
    return "survived", ""


def score_of(counts: Counter[tuple[str, str]]) -> tuple[int, int]:
    """Returns how many unsafe mutants were killed, and how many there are. `counts` is by label and result."""
    unsafe = [result for label, result in counts.elements() if label not in SAFE_LABELS]
    return unsafe.count("killed"), len(unsafe)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checker", type=Path, help="the program kelpie-checker")
    parser.add_argument("--seed", type=int, default=3, help="of the draw")
    parser.add_argument("--count", type=int, default=200, help="sites to draw; about half are not in the node's code")
    parser.add_argument("--seeds", help="simulated runs for each mutant; fewer than check.sh's give a lower bound")
    parser.add_argument("--work", type=Path, help="keep the build and the results in this folder")
    parser.add_argument("--list", action="store_true", help="print the mutants and their labels, and run none")
    args = parser.parse_args()
    pinned = [row[0] for row in read_table("pinned.tsv")]
    labels = {row[0]: row[1] for row in read_table("labels.tsv")} | dict.fromkeys(pinned, "pinned")
    mutants = draw(args.seed, args.count, pinned)
    counts: Counter[tuple[str, str]] = Counter()
    with tempfile.TemporaryDirectory() as folder:
        copy = Scratch(args.work or Path(folder), args.checker, SIMULATION_SECONDS_MAX)
        names = {number: mutants[number - 1][1].name for number in build(mutants, copy)}
        problems = [f"the node does not link the pinned mutant {name}" for name in pinned if name not in names.values()]
        if args.list:
            print(*(f"{labels.get(name, 'unlabelled')}\t{name}" for name in sorted(names.values())), sep="\n")
            return 0
        trials = Trials(copy)
        reached = [(SIMULATED + ["--seeds", args.seeds] * bool(args.seeds), trials.reached_by(SIMULATED)),
                   (REAL, trials.reached_by(REAL))]
        for number, name in names.items():
            label = labels.get(name, "unlabelled")
            result, details = try_mutant(number, label in SAFE_LABELS, trials, reached)
            counts[label, result] += label != "pinned"
            if label in ("pinned", "unlabelled") and result != "killed":
                problems.append(f"this {label} mutant was not killed: {name}")
            print(f"{label}\t{result}\t{name}\t{details}", flush=True)
    for label in "unsafe", "unlabelled", *SAFE_LABELS:
        print(f"{label}:", ", ".join(f"{counts[label, result]} {result}" for result in RESULTS))
    print("score: {} of {}".format(*score_of(counts)), *problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
