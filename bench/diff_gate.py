#!/usr/bin/env python3
"""Measures the false alarms and the findings of `kelpie diff` on an example service, with default options.

A batch has 20 runs, and several runs are recorded at a time. Keep the machine busy meanwhile.
"""
import argparse
import itertools
import json
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from compare import CHECKER

EXAMPLES = Path(__file__).resolve().parents[1] / "examples"
RUN_COUNT = 20


@dataclass
class Service:
    program: Path
    mapping: Path
    run_suffix: str
    change_option: list[str]
    parallel_runs: int
    causes: dict[str, str]  # what a finding that names each regression looks like


SERVICES = {
    "jobs": Service(EXAMPLES / "jobs/service.py", EXAMPLES / "jobs/JobsMap.tla", ".log", [], 10, {
        "extra_retry": "Retry", "changed_order": "step after (Fetch|Validate|Enrich)", "starved_worker": "w4",
        "slower_step": "time from Validate to Enrich", "slow_tail": r"to Fetch.*tail", "no_repair": "action Repair",
        "larger_batch": "size in Claim 5", "dies_early": "steps in a run"}),
    "shop": Service(EXAMPLES / "shop/shop.py", EXAMPLES / "shop/ShopLog.tla", "", ["--regression"], 3, {
        "more_errors": "higher.*(ERROR request failed|TimeoutError)", "new_message": "gained.*deprecated",
        "lost_message": "lost.*receipt sent", "wrong_amount": "higher postage", "lost_id": "gained tracking.*None",
        "slow_tail": "higher (bank_ms|time from .* to (Charge|.*card charged)).*tail",
        "slower_step": "higher (carrier_ms|time from (Charge to Ship|.*(charged|receipt).* to .*parcel shipped))",
        "more_declines": "higher.*(Decline|card declined)",
        "changed_order": "step after (RejectAddress|Refund|Release)", "one_carrier": "carrier in.*(post|courier)$"}),
}


def record(service: Service, folder: Path, batches: list[str], in_turns: bool) -> None:
    def record_run(batch: str, number: int) -> None:
        run = folder / batch / f"{number}{service.run_suffix}"
        run.parent.mkdir(parents=True, exist_ok=True)
        change = [*service.change_option, batch] if batch in service.causes else []
        if not run.exists():
            subprocess.run([sys.executable, service.program, run, *change])

    runs = list(itertools.product(batches, range(RUN_COUNT)))
    if in_turns:
        runs.sort(key=lambda run: run[1])
    with ThreadPoolExecutor(service.parallel_runs) as pool:
        list(pool.map(lambda run: record_run(*run), runs))


def measure(options: argparse.Namespace, folder: Path) -> None:
    service = SERVICES[options.service]
    clean = [f"clean{number}" for number in range(options.clean)]
    mixed = itertools.chain.from_iterable(itertools.zip_longest(clean, service.causes))
    record(service, folder, [batch for batch in mixed if batch], options.in_turns)
    command = [options.checker, "diff", "--json", *([] if options.no_map else ["--map", service.mapping])]
    for base in clean:
        subprocess.run([*command, "--base", *(folder / base).iterdir(), "--save-baseline", folder / f"{base}.jsonl"],
                       stdout=subprocess.DEVNULL, check=True)

    def findings(base: str, head: str) -> list[tuple[str, float]]:
        done = subprocess.run([*command, "--baseline", folder / f"{base}.jsonl", "--head", *(folder / head).iterdir()],
                              stdout=subprocess.PIPE)
        return [(f"{one['change']} {one['measure']} {one['outcome']}", one["p"])
                for one in json.loads(done.stdout)["findings"]]

    pairs = list(itertools.combinations(clean, 2))
    alarms = [f"{pair}: {found[0][0]}, p = {found[0][1]}" for pair in pairs if (found := findings(*pair))]
    print(f"clean: {len(alarms)} of {len(pairs)} pairs alarm", *alarms, sep="\n  ")
    for change, cause in service.causes.items():
        results = [findings(base, change) for base in clean[:options.bases]]
        ranked = sum(any(re.search(cause, finding) for finding, _ in found[:2]) for found in results)
        print(f"{change}: found against {sum(map(bool, results))} of {len(results)} bases, "
              f"among the first two in {ranked}", *(text for text, _ in results[0][:2]), sep="\n  ", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("service", nargs="?", choices=SERVICES, default="jobs")
    parser.add_argument("--checker", type=Path, default=CHECKER)
    parser.add_argument("--logs", type=Path, help="a folder that keeps the logs for the next call")
    parser.add_argument("--clean", type=int, default=8, help="batches without a regression; all pairs are compared")
    parser.add_argument("--bases", type=int, default=8, help="of those, how many each regression is compared with")
    parser.add_argument("--in-turns", action="store_true", help="record a run of each batch in turn, not whole batches")
    parser.add_argument("--no-map", action="store_true", help="compare without the mapping and the specification")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        measure(options, options.logs or Path(folder))


if __name__ == "__main__":
    main()
