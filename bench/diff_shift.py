#!/usr/bin/env python3
"""Measures how `kelpie diff` separates a slower or faster machine from a regression, on generated batches of runs.

Workers take jobs through three to five steps of 50 us to 2 ms; in half of the systems one is a timer of 5 to 50 ms.
Each batch has its own machine, which multiplies the steps but not the timer, and adds a constant to each. An uneven
machine gives each step from half to one and a half times its factor's effect. A regression multiplies one step of the
head. Exits with 1 if more than 10 % of the clean pairs alarm, or fewer than 80 % of the doubled steps are found.
"""
import argparse
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

# The factor, the added microseconds, and whether the machine is uneven.
MACHINES = {
    "same": (1.0, 0, False),
    "+50us": (1.0, 50, False),
    "-30us": (1.0, -30, False),
    "x1.3": (1.3, 0, False),
    "x2": (2.0, 0, False),
    "x0.7": (0.7, 0, False),
    "x1.3+50us": (1.3, 50, False),
    "x1.3-uneven": (1.3, 0, True),
}


def write_batch(folder: Path, steps_us: list[float], chance: random.Random, options: argparse.Namespace) -> None:
    for run in range(options.runs):
        speed = chance.lognormvariate(0, 0.03)
        lines = []
        for worker in range(2):
            now_us = 0.0
            for job in range(options.jobs):
                for index, step_us in enumerate(steps_us):
                    now_us += step_us * speed * chance.lognormvariate(0, 0.2)
                    lines.append(f'{{"node":"w{worker}","action":"S{index}","args":{{"job":"{run}.{worker}.{job}"}},'
                                 f'"wall_ns":{int(now_us * 1000)}}}\n')
        (folder / str(run)).mkdir(parents=True, exist_ok=True)
        (folder / str(run) / "run.jsonl").write_text("".join(lines))


def trial(seed: int, machine: str, regression: float, options: argparse.Namespace, scratch: Path) -> list[bool]:
    """Whether there is a finding, by default and with --same-machine. That of a regression must name its step."""
    chance = random.Random(seed)
    base = [50 * 40 ** chance.random() for _ in range(chance.randint(3, 5))]
    timer = chance.randrange(len(base)) if seed % 2 else None
    if timer is not None:
        base[timer] = 5000 * 10 ** chance.random()
    factor, added_us, is_uneven = MACHINES[machine]
    changed = chance.randrange(len(base))
    head = []
    for index, step_us in enumerate(base):
        effect = 0 if index == timer else (factor - 1) * (chance.uniform(0.5, 1.5) if is_uneven else 1)
        head.append(step_us * (regression if index == changed else 1) * (1 + effect) + added_us)
    write_batch(scratch / "base", base, chance, options)
    write_batch(scratch / "head", head, chance, options)
    command = [f"{options.bin}/kelpie-checker", "diff", "--base", f"{scratch}/base", "--head", f"{scratch}/head"]
    done = subprocess.run([*command, "--json", "--accept-doubt", "slower-machine"], stdout=subprocess.PIPE, check=False)
    if done.returncode > 1:
        sys.exit(f"exit {done.returncode}: {command}")
    result = json.loads(done.stdout)
    name = f" to S{changed} "
    return [any(regression == 1 or (one["change"] == "higher" and name in one["measure"]) for one in found)
            for found in (result["findings"], result["findings"] + result["shifted"])]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", default="build/release/bin", help="the folder of the programs")
    parser.add_argument("--trials", type=int, default=30, help="pairs of batches for each figure")
    parser.add_argument("--runs", type=int, default=20, help="runs of a batch")
    parser.add_argument("--jobs", type=int, default=10, help="jobs of a worker in a run")
    parser.add_argument("--seed", type=int, default=1001)
    options = parser.parse_args()
    print(f"pairs with a finding, of {options.trials}; in parentheses with --same-machine")
    print(f"{'machine':14}{'clean':12}{'one step x1.5':16}one step x2")
    alarm_count = found_count = 0
    with tempfile.TemporaryDirectory() as scratch:
        for machine in MACHINES:
            counts = []
            for regression in (1, 1.5, 2):
                seeds = range(options.seed, options.seed + options.trials)
                results = [trial(seed, machine, regression, options, Path(scratch)) for seed in seeds]
                counts.append([sum(column) for column in zip(*results)])
            clean, small, large = (f"{own} ({plain})" for own, plain in counts)
            print(f"{machine:14}{clean:12}{small:16}{large}", flush=True)
            alarm_count += counts[0][0]
            found_count += counts[2][0]
    total = options.trials * len(MACHINES)
    return 0 if alarm_count <= 0.1 * total and found_count >= 0.8 * total else 1


if __name__ == "__main__":
    sys.exit(main())
