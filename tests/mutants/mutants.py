"""Measures how many mutants of the node `check` rejects; docs/reference-system/mutants.md describes the method.

Exits with 1 if a pinned mutant is not killed, or if a survivor has no label.
"""
import argparse
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from sites import Site, find_sites, with_schemata

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
FILES = ["machines/membership/member_*.cpp", "machines/membership/session_keeper.cpp",
         "machines/migration/actor_host*.cpp", "machines/migration/migration_*.cpp", "machines/node/*.cpp",
         "machines/wal/wal_machine.cpp", "node/node.cpp", "node/log_worker.cpp", "wal/log.cpp", "wal/log_scan.cpp"]
# Only the systems of one protocol, or the projector, run these.
NOT_IN_NODE = re.compile(r" (ActorHost::(Step|Decide|Accepted|Write|RefuseCalls|Take\((Standing|Look|Call)Input\))"
                         r"|Log::GoOnInPlace|Node::WithRecord|TraceDigestOf\S*|Mix(Word|Bytes)):")
SWITCH = """#include <cstdlib>
#ifndef KELPIE_MUTANT
#define KELPIE_MUTANT
inline bool Mutant(int number) {
  static const int chosen = std::atoi(std::getenv("MUTANT"));
  return number == chosen;
}
#endif
"""
SEEDS = range(1, 13)
CPU_SECONDS_MAX = 3  # of one simulation, which takes a tenth of a second
MEMORY_BYTES_MAX = 1 << 30

Mutant = tuple[Path, Site]


def read_table(name: str) -> list[list[str]]:
    return [line.split("\t") for line in (HERE / name).read_text().splitlines() if not line.startswith("#")]


def draw(seed: int, count: int, pinned: list[str]) -> list[Mutant]:
    """Returns the pinned mutants and then `count` others. A hash ranks them, so an edit elsewhere changes few."""
    paths = sorted(path for pattern in FILES for path in (ROOT / "impl").glob(pattern))
    by_name = {site.name: (path, site) for path in paths for site in find_sites(path.name, path.read_text())
               if not NOT_IN_NODE.search(site.name)}
    if missing := [name for name in pinned if name not in by_name]:
        sys.exit(f"pinned.tsv: the code no longer has these sites: {missing}")
    chosen = [by_name[name] for name in pinned]
    for name in sorted(by_name, key=lambda name: hashlib.sha256(f"{seed} {name}".encode()).digest()):
        path, site = by_name[name]
        overlaps = any(path == file and site.begin < other.end and other.begin < site.end for file, other in chosen)
        if not overlaps and len(chosen) < len(pinned) + count:
            chosen.append((path, site))
    print(f"{len(chosen) - len(pinned)} of {len(by_name)} mutants drawn with seed {seed}", flush=True)
    return chosen


def build(mutants: list[Mutant], work: Path) -> Path:
    """Builds a copy of the simulator in which the variable MUTANT selects a mutant, counted from 1."""
    copy = work / "source"
    for entry in ROOT.iterdir():
        if entry.is_file():
            copy.mkdir(parents=True, exist_ok=True)
            shutil.copy2(entry, copy)
        elif entry.name in ("checker", "cmake", "command", "impl", "python", "tla", "trace"):
            shutil.copytree(entry, copy / entry.name, dirs_exist_ok=True)
    for path in {path for path, _ in mutants}:
        sites = {number: site for number, (file, site) in enumerate(mutants, start=1) if file == path}
        (copy / path.relative_to(ROOT)).write_text(SWITCH + with_schemata(path.read_text(), sites))
    for command in (["cmake", "--preset", "release", "-DKELPIE_TESTS=OFF", "-DKELPIE_BENCH=OFF"],
                    ["cmake", "--build", "build/release", "--target", "kelpie-simulate"]):
        done = subprocess.run(command, cwd=copy, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if done.returncode != 0:
            sys.exit(f"the mutants do not build:\n{done.stdout[-4000:]}")
    return copy / "build/release/bin/kelpie-simulate"


def run_mutant(number: int, simulator: Path, checker: Path, run: Path) -> tuple[str, str]:
    """Returns `killed`, `crashed` or `survived`, and the details. Number 0 is the node as it is."""
    for seed in SEEDS:
        faults = ["--successors"] * (seed % 4 == 0) + ["--store-errors"] * (seed % 3 == 0)
        shutil.rmtree(run, ignore_errors=True)
        simulated = subprocess.run(
            ["prlimit", f"--cpu={CPU_SECONDS_MAX}", f"--as={MEMORY_BYTES_MAX}", "--core=0",
             str(simulator), "--system", "node", "--seed", str(seed), *faults, "--format", "ktrace", "--out", str(run)],
            env={**os.environ, "MUTANT": str(number)}, capture_output=True, text=True)
        if simulated.returncode not in (0, 1):
            return "crashed", f"seed {seed}: exit {simulated.returncode} {simulated.stderr.strip()[-120:]}"
        checked = subprocess.run([str(checker), "check", str(run), "--repairs", "0"], capture_output=True, text=True)
        if checked.returncode == 1:
            specs = sorted(set(re.findall(r": Kelpie(\w+) violated", checked.stdout)))
            return "killed", f"seed {seed}: {' '.join(specs)}"
        if checked.returncode != 0 or simulated.returncode != 0:
            return "crashed", f"seed {seed}: simulate exits {simulated.returncode}, check {checked.returncode}"
    return "survived", ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checker", type=Path, help="the program kelpie-checker")
    parser.add_argument("--seed", type=int, default=2, help="of the draw")
    parser.add_argument("--count", type=int, default=60, help="mutants to draw")
    args = parser.parse_args()
    pinned = [row[0] for row in read_table("pinned.tsv")]
    labels = {row[0]: row[1] for row in read_table("survivors.tsv")}
    mutants = draw(args.seed, args.count, pinned)
    counts: Counter[str] = Counter()
    problems = []
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(os.cpu_count()) as pool:
        simulator = build(mutants, Path(folder))
        if (unchanged := run_mutant(0, simulator, args.checker, Path(folder) / "run"))[0] != "survived":
            sys.exit(f"the node fails without a mutant: {unchanged[1]}")
        results = pool.map(lambda number: run_mutant(number, simulator, args.checker, Path(folder) / str(number)),
                           range(1, len(mutants) + 1))
        for (_, site), (result, details) in zip(mutants, results):
            if site.name in pinned:
                problems += [f"the pinned mutant {result}: {site.name}"] * (result != "killed")
            else:
                result = labels.get(site.name, "unlabelled") if result == "survived" else result
                counts[result] += 1
                problems += [f"survivors.tsv has no label for: {site.name}"] * (result == "unlabelled")
            print(f"{result}\t{site.name}\t{details}", flush=True)
    harmful = counts["killed"] + counts["unsafe"] + counts["unlabelled"]
    print(", ".join(f"{count} {result}" for result, count in sorted(counts.items())))
    print(f"score: {counts['killed']} of {harmful}")
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
