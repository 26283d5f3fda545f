#!/usr/bin/env python3
"""Measures `kelpie diff` on the reference system. Exits with 1 if a target is missed.

alarms       clean runs against other clean runs; at most 1 alarm in 20 trials
regressions  the four changes that conform; each must be found, rare_retry_storm with --fail-faster
bugs         the share of planted bugs that raise an alarm; at least 80 %
cost         two long runs, against checking both; at most 3 times, under 500 MB

The two sides never share a seed.
"""
import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

HEAD_SEED = 1_000_001
# The kind of finding that each regression must have, and a part of its name.
REGRESSIONS = {
    "retry_storm": ("action", "higher", "RequestSession"),
    "rare_retry_storm": ("latency", "lower", "RequestSession to RequestSession"),
    "slow_takeover": ("latency", "higher", "holder"),
    "no_release": ("action", "lost", "ReleaseLease"),
}


class Bench:
    def __init__(self, options: argparse.Namespace, scratch: Path) -> None:
        self.options = options
        self.scratch = scratch
        self.checker = str(Path(options.bin) / "kelpie-checker")
        self.simulator = str(Path(options.bin) / "kelpie-simulate")

    def simulate(self, name: str, seed: int, *more: str) -> tuple[str, str]:
        """Returns the folder of the runs and their system."""
        folder = str(self.scratch / name)
        command = [self.simulator, "--runs", str(self.options.runs), "--steps", str(self.options.steps)]
        command += ["--seed", str(seed), "--format", "ktrace", "--jobs", str(self.options.jobs)]
        text = subprocess.check_output(command + ["--out", folder, "--force", "--json", *more])
        return folder, json.loads(text)["runs"][0]["run"]["system"]

    def diff(self, *arguments: str) -> Any:
        command = [self.checker, "diff", "--json", "--jobs", str(self.options.jobs), *arguments]
        done = subprocess.run(command, stdout=subprocess.PIPE, check=False)
        if done.returncode > 1:
            sys.exit(f"exit {done.returncode}: {' '.join(command)}")
        return json.loads(done.stdout)

    def baseline(self, system: str) -> str:
        path = self.scratch / f"{system}.baseline"
        if not path.exists():
            self.diff("--base", self.simulate("base", 1, "--system", system)[0], "--save-baseline", str(path))
            print(f"baseline of {system}: {path.stat().st_size // 1000} kB")
            shutil.rmtree(self.scratch / "base")
        return str(path)

    def against_baseline(self, *more: str, fails_faster: bool = False) -> Any:
        folder, system = self.simulate("head", HEAD_SEED, *more)
        options = ["--fail-faster"] if fails_faster else []
        return self.diff("--baseline", self.baseline(system), "--head", folder, *options)

    def alarms(self) -> bool:
        count = 0
        for trial in range(self.options.trials):
            with tempfile.TemporaryDirectory(dir=self.scratch) as name:
                seed = 1 + 2 * trial * self.options.runs
                base = self.simulate(f"{name}/base", seed, "--system", self.options.system)[0]
                head = self.simulate(f"{name}/head", seed + self.options.runs, "--system", self.options.system)[0]
                count += self.diff("--base", base, "--head", head)["exit"]
        print(f"clean against clean, system {self.options.system}: {count} alarms in {self.options.trials} trials")
        return bool(20 * count <= self.options.trials)

    def regressions(self) -> bool:
        found = 0
        for name, (kind, change, word) in REGRESSIONS.items():
            fails_faster = (kind, change) == ("latency", "lower")
            findings = self.against_baseline("--regression", name, fails_faster=fails_faster)["findings"]
            is_found = any(f["kind"] == kind and f["change"] == change and word in f["measure"] + f["outcome"]
                           for f in findings)
            found += is_found
            print(f"{name}: {'found' if is_found else 'MISSED'}; {describe(findings)}")
        return found == len(REGRESSIONS)

    def bugs(self) -> bool:
        listed = json.loads(subprocess.check_output([self.simulator, "--list-bugs", "--json"]))["bugs"]
        names = [bug["name"] for bug in listed][::self.options.every]
        count = 0
        for name in names:
            findings = self.against_baseline("--bug", name)["findings"]
            count += bool(findings)
            print(f"{name}: {describe(findings)}", flush=True)
        print(f"{count} of {len(names)} planted bugs raise an alarm ({100 * count // len(names)} %)")
        return 5 * count >= 4 * len(names)

    def cost(self) -> bool:
        runs = [str(self.scratch / name) for name in ("left", "right")]
        for run, form in zip(runs, ("ktrace", "jsonl")):
            command = [self.simulator, "--steps", str(self.options.long_steps), "--format", form, "--out", run]
            events = json.loads(subprocess.check_output(command + ["--json"]))["summary"]["events"]
        check_seconds, check_mb = timed([self.checker, "check", *runs])
        diff_seconds, diff_mb = timed([self.checker, "diff", "--by-meaning", *runs])
        print(f"two runs of {events} events: check {check_seconds:.1f} s, {check_mb} MB; "
              f"diff {diff_seconds:.1f} s, {diff_mb} MB; {diff_seconds / check_seconds:.2f} times")
        return diff_seconds <= 3 * check_seconds and diff_mb < 500


def describe(findings: Any) -> str:
    if not findings:
        return "no alarm"
    first = findings[0]
    return f"{len(findings)} findings, first: {first['change']} {first['measure']}: {first['outcome']}"


def timed(command: list[str]) -> tuple[float, int]:
    """Returns the processor seconds and the peak memory in MB of a command that must succeed."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"failed: {' '.join(command)}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1000


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="+", choices=["alarms", "regressions", "bugs", "cost"])
    parser.add_argument("--bin", required=True, help="the folder of kelpie-checker and kelpie-simulate")
    parser.add_argument("--runs", type=int, default=20, help="runs a side")
    parser.add_argument("--steps", type=int, default=6000, help="of each of them")
    parser.add_argument("--trials", type=int, default=20)
    parser.add_argument("--system", default="lease", help="for alarms")
    parser.add_argument("--every", type=int, default=1, help="take only every N-th bug")
    parser.add_argument("--long-steps", type=int, default=900_000, help="for cost; about a million events")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    is_met = True
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(options, Path(scratch))
        for part in options.parts:
            begin = time.monotonic()
            is_met = getattr(bench, part)() and is_met
            print(f"{part} took {time.monotonic() - begin:.0f} s", flush=True)
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
