#!/usr/bin/env python3
"""Runs the checker on each kind of work that must be fast, so that an instrumented build writes its profile.

Exit 3 if a program ends with an unexpected exit code.
"""
import argparse
import json
import os
import sys
import tempfile
from pathlib import Path

import scaling
from compare import CHECKER, fail, run

BENCH = Path(__file__).resolve().parent
SPECS = BENCH.parent / "tla/specs"
ORDERS = BENCH.parent / "examples/orders"
MODELS = ("Ballots", "Buckets", "Queues", "Reach", "Rows", "Subsets", "Tickets", "Tiles", "Tokens")


class Training:
    def __init__(self, folder: Path, scale: float) -> None:
        self.folder = folder
        self.scale = scale

    def size(self, full: int) -> int:
        return round(full * self.scale)

    def run(self, *command: object, exit_codes: tuple[int, ...] = (0,)) -> str:
        words = list(map(str, command))
        done = run(words, self.folder, "cpu")
        if done.exit_code not in exit_codes:
            fail(f"{' '.join(words)} exited with {done.exit_code}\n{done.output[-2000:]}")
        return done.output

    def script(self, path: Path, *arguments: object) -> str:
        return self.run(sys.executable, "-B", path, *arguments)

    def traces(self) -> None:
        for shape in scaling.SHAPES:
            cost = scaling.measure(CHECKER, shape, self.size(shape.n), argparse.Namespace(runs=1, seconds=600))
            if cost.exit_code != shape.exit_code:
                fail(f"the shape {shape.name} exited with {cost.exit_code}")

    def simulated_runs(self) -> None:
        simulate = CHECKER.with_name("kelpie-simulate"), "--seed", 3, "--steps", self.size(30_000)
        for form in "ktrace", "jsonl":
            self.run(*simulate, "--nodes", 5, "--actors", 100, "--format", form, "--out", form)
            self.run(CHECKER, "check", form, "--spec", SPECS / "KelpieLease.tla")
        self.run(*simulate, "--system", "node", "--format", "ktrace", "--out", "node")
        self.run(CHECKER, "check", "node")
        self.run(CHECKER, "check", "node", "--spec", "KelpieLease", "--spec", "KelpieWAL", "--guards", "both")

    def logs(self) -> None:
        self.script(BENCH / "entities.py", "--lines", self.size(40_000))
        self.script(BENCH / "entities.py", "--lines", max(20_000, self.size(30_000)), "--deadline")
        with open(self.folder / "orders.log", "w") as log:
            for line in self.script(ORDERS / "write_log.py", self.size(100_000)).splitlines():
                (_, stamp), order, (_, operation), *others = json.loads(line).items()
                print(stamp, "INFO", operation, *(f"{key}={value}" for key, value in (order, *others)), file=log)
        self.run(CHECKER, "check", "orders.log", "--spec", ORDERS / "Order.tla",
                 "--map", BENCH.parent / "docs/performance/OrderText.tla")

    def searches(self) -> None:
        self.script(BENCH / "orders.py", "--scale", self.scale / 2)
        self.script(BENCH / "timeouts.py", "stack|transactions|limiter", "--scale", self.scale / 2)
        self.script(BENCH / "hidden_steps.py", "bound|liveness")
        self.script(BENCH / "real_servers.py")

    def models(self) -> None:
        def explore(spec: Path, *options: object) -> None:
            self.run(CHECKER, "explore", spec, "--max-states", self.size(40_000), *options, exit_codes=(0, 2))

        for name in MODELS:
            explore(BENCH / f"specs/{name}.tla")
        explore(BENCH / "specs/Tokens.tla", "--workers", 2)
        explore(SPECS / "KelpieLeaseOwnership.tla")
        explore(SPECS / "KelpieLease.tla", "--checkpoint", "saved")
        self.run(CHECKER, "explore", SPECS / "KelpieLease.tla", "--simulate", self.size(500), exit_codes=(0, 2))
        self.run(CHECKER, "explore", SPECS / "KelpieWAL.tla", "--config", SPECS / "KelpieWAL_Liveness.cfg")
        ballots = (BENCH / "specs/Ballots.tla").read_text()
        (self.folder / "Ballots.tla").write_text(ballots)
        (self.folder / "S.tla").write_text("---- MODULE S ----\nEXTENDS Ballots, TLC\n"
                                           "Swaps == Permutations(Acceptors)\n====\n")
        (self.folder / "S.cfg").write_text((BENCH / "specs/Ballots.cfg").read_text() + "SYMMETRY Swaps\n")
        explore(self.folder / "S.tla")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--scale", type=float, default=1, help="multiply the length of each input")
    scale = parser.parse_args().scale
    os.environ["KELPIE_BIN"] = str(CHECKER.parent)
    with tempfile.TemporaryDirectory() as folder:
        training = Training(Path(folder), scale)
        for part in training.traces, training.simulated_runs, training.logs, training.searches, training.models:
            print("training on", part.__name__.replace("_", " "), flush=True)
            part()


if __name__ == "__main__":
    main()
