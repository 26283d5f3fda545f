#!/usr/bin/env python3
"""Measures every figure of docs/performance.md, and prints the tables of that page.

The run takes about ten minutes without TLC. Exit 0; 1 if an answer is wrong; 3 if a program fails.
"""
import argparse
import json
import shlex
import statistics
import sys
import tempfile
from pathlib import Path
from typing import Any

import scaling
from compare import (CHECKER, Run, compare_trace_validation, compare_with_porcupine, compare_with_tlc, fail,
                     print_header, print_row, run)

ROOT = Path(__file__).resolve().parents[1]
PROGRAMS = CHECKER.parent


class Figures:
    def __init__(self, folder: Path, is_tiny: bool) -> None:
        self.folder = folder
        self.is_tiny = is_tiny
        self.runs = 1 if is_tiny else 3

    def size(self, full: int) -> int:
        return max(1, full // 200) if self.is_tiny else full

    def once(self, program: str, *arguments: object) -> Run:
        result = run([str(PROGRAMS / program), *map(str, arguments)], self.folder, "wall")
        if result.exit_code != 0:
            fail(f"{program} {arguments[0]} exited with {result.exit_code}\n{result.output[-2000:]}")
        return result

    def checker(self, verb: str, *arguments: object) -> tuple[Run, dict[str, Any]]:
        """The fastest of several runs, and its JSON report."""
        runs = [self.once(CHECKER.name, verb, "--json", *arguments) for _ in range(self.runs)]
        best = min(runs, key=lambda one: one.seconds)
        return best, best.report()

    def rate(self, program: str, name: str) -> float:
        """The most items a second that a repetition of the benchmark reaches."""
        if self.is_tiny:
            name = name.partition("/")[0] + "/tiny"
        self.once(program, f"--benchmark_filter=^{name}(/|$)", "--benchmark_out=benchmark.json",
                  f"--benchmark_repetitions={self.runs}", f"--benchmark_min_time={0.001 if self.is_tiny else 0.5}")
        results: list[dict[str, Any]] = json.loads((self.folder / "benchmark.json").read_text())["benchmarks"]
        if errors := [one["error_message"] for one in results if one.get("error_occurred")]:
            fail(f"{program} {name}: {errors[0]}")
        return max(float(one["items_per_second"]) for one in results if one["run_type"] == "iteration")

    def simulated_runs(self) -> None:
        print_header("a simulated lease run", "checked events a second", "MB")
        for form, text, steps in (("ktrace", "`.ktrace`", 200_000), ("jsonl", "JSON lines", 100_000)):
            self.once("kelpie-simulate", "--seed", 1, "--nodes", 5, "--actors", 100, "--steps", self.size(steps),
                      "--format", form, "--out", form)
            best, report = self.checker("check", form, "--spec", ROOT / "tla/specs/KelpieLease.tla")
            print_row(text, rounded(report["checks"][0]["events"] / best.seconds), best.peak_megabytes)

    def guards(self) -> None:
        print_header("a run of the whole node", "events", "Z3's queries", "evaluator (s)", "with Z3 (s)", "ratio")
        runs = {}
        for steps in (self.size(4_000), self.size(40_000)):
            self.once("kelpie-simulate", "--system", "node", "--seed", 9, "--steps", steps, "--format", "ktrace",
                      "--out", steps)
            runs[str(steps)] = f"{steps:,} simulated steps"
        if not self.is_tiny:
            self.once("kelpie-node", "torture", "--minutes", 0, "--out", "torture")
            runs["torture/trace"] = "one round of `torture`"
        specs = ["--jobs", "1", "--spec", "KelpieLease", "--spec", "KelpieClusterMembership", "--spec", "KelpieWAL"]
        for folder, text in runs.items():
            alone, _ = self.checker("check", folder, *specs)
            both, report = self.checker("check", folder, *specs, "--guards", "both")
            events = sum(check["events"] for check in report["checks"])
            queries = sum(check["solver"]["queries"] for check in report["checks"])
            print_row(text, f"{events:,}", f"{queries:,}", f"{alone.seconds:.2f}", f"{both.seconds:.1f}",
                      f"{both.seconds / alone.seconds:.0f}")

    def cost(self, shape: scaling.Shape, n: int) -> scaling.Cost:
        options = argparse.Namespace(runs=self.runs, seconds=120)
        cost = scaling.measure(CHECKER, shape, 400 if self.is_tiny else n, options)
        if cost.exit_code != shape.exit_code:
            sys.exit(f"figures.py: {shape.name} at n = {n} exited with {cost.exit_code}")
        return cost

    def shapes(self) -> None:
        texts = {"orders/writers": "events of 8 writers, with a version on each row",
                 "orders/writers_one_wrong": "the same with one wrong event",
                 "orders/history": "linearizable operations of 5 clients",
                 "orders/history_stale_read": "the same with one stale read"}
        print_header("200,000 of", "CPU seconds", "MB")
        ratios = {}
        for shape in scaling.SHAPES:
            if self.is_tiny and shape.name not in texts:
                continue
            small, large = self.cost(shape, shape.n), self.cost(shape, 10 * shape.n)
            ratios[shape.name] = large.seconds / small.seconds
            if shape.name in texts:
                print_row(texts[shape.name], f"{large.seconds:.1f}", large.megabytes)
        worst = max(ratios, key=ratios.__getitem__)
        print(f"\nIn {len(ratios)} shapes of input, ten times the events take a median of "
              f"{statistics.median(ratios.values()):.1f} times as long, and at most {ratios[worst]:.1f} (`{worst}`).")

    def layers(self) -> None:
        print_header("work", "a second")
        best, report = self.checker("drive", "--spec", ROOT / "examples/drive/ring/Ring.tla", "--runs", self.size(2000),
                                    "--", PROGRAMS / "ring_adapter")
        print_row("inputs of `drive` to the C++ adapter of `examples/drive/ring`",
                  rounded(report["checks"][0]["events"] / best.seconds))
        for program, name, text in (
                ("record_bench", "Emit/names", "events recorded by one C++ thread, in bursts"),
                ("record_bench", "DrainRing/one_ring", "events that the recorder writes to its file"),
                ("trace_read_bench", "ReadFile/ktrace_10000", "events read from `.ktrace`"),
                ("trace_read_bench", "ReadFile/jsonl_10000", "events read from JSON lines"),
                ("simulate_bench", "Simulate/3_nodes_3000_steps", "steps of the simulator"),
                ("node_bench", "CommitCalls/rocksdb", "committed calls of a real node on RocksDB, 64 actors"),
                ("node_bench", "ReadCalls/one_at_a_time", "read-only calls of a real node, one at a time"),
                ("node_bench", "ReadRows/of_64", "rows that the embedded store serves")):
            print_row(text, rounded(self.rate(program, name)))


def rounded(rate: float) -> str:
    return f"{float(f'{rate:.2g}'):,.0f}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tlc", nargs=2, metavar=("COMMAND", "FOLDER"), help="as for compare.py")
    parser.add_argument("--traces", nargs=2, metavar=("COMMAND", "FOLDER"), help="as for compare.py")
    parser.add_argument("--porcupine", nargs=2, metavar=("COMMAND", "FOLDER"),
                        help="as for compare.py, with histories of docs/histories/KeyValue.tla")
    parser.add_argument("--tiny", action="store_true", help="tries every measurement on a small input")
    options = parser.parse_args()
    agree = True
    with tempfile.TemporaryDirectory() as folder:
        figures = Figures(Path(folder), options.tiny)
        for table in (figures.simulated_runs, figures.guards, figures.shapes, figures.layers):
            table()
            print()
    if options.porcupine:
        command, histories = options.porcupine
        check = ["--spec", str(ROOT / "docs/histories/KeyValue.tla"), "--repairs", "0"]
        agree = compare_with_porcupine(shlex.split(command), sorted(Path(histories).iterdir()), check, "cpu")
        print()
    if options.traces:
        command, models = options.traces
        agree = compare_trace_validation(shlex.split(command), sorted(Path(models).rglob("*.cfg")), "cpu") and agree
        print()
    if options.tlc:
        command, models = options.tlc
        agree = compare_with_tlc(shlex.split(command), sorted(Path(models).rglob("*.cfg")), "wall") and agree
    return 0 if agree else 1


if __name__ == "__main__":
    sys.exit(main())
