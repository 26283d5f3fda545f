"""usage: check RUN FOLDER_OF_THE_ORIGINALS

Checks a trace of the reference system against the three original specifications (README.md beside this file).
$KELPIE names the command, by default `kelpie`. The exit codes are those of `kelpie check`.
"""
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
KELPIE = os.environ.get("KELPIE", "kelpie")
TICKS_PER_TTL = 20
Json = dict[str, Any]


@dataclass
class Check:
    title: str
    spec: str
    mapping: str
    model: str
    lines: list[Json]
    omitted: str = "0"


def plain(fields: Json) -> Any:
    """Replaces the tagged values of the trace format by strings, lists and objects."""
    for tag in ("#model", "#set", "#tup"):
        if tag in fields:
            return fields[tag]
    return {str(key): value for key, value in fields["#map"]} if "#map" in fields else fields


def steps_of(events: list[Json], spec: str) -> Iterator[tuple[Json, Json, Json]]:
    """Yields each step of the specification with its event, and the value that it shows for each variable."""
    for event in events:
        for claim in event.get("claims", [event]):
            for step in claim.get("steps", [claim]) if claim.get("spec") == spec else []:
                shown = step.get("updates", {})
                if isinstance(shown, list):
                    shown = {update["path"][0]: update.get("value") for update in shown}
                if "action" in step:
                    yield event, step, shown


def set_text(names: list[str]) -> str:
    return "{" + ", ".join(json.dumps(name) for name in names) + "}"


def lease_check(constants: Json, events: list[Json]) -> Check:
    lines: list[Json] = []
    first_ns = None
    for event, step, shown in steps_of(events, "KelpieLease"):
        first_ns = event["true_ns"] if first_ns is None else first_ns
        tick = (event["true_ns"] - first_ns) * TICKS_PER_TTL // (constants["TtlMs"] * 1_000_000)
        line = {"action": step["action"], "tick": tick, "event": event["versions"]["world"], **step.get("args", {})}
        if "fencingTokens" in shown:
            line["counter"] = shown["fencingTokens"]
        lines.append(line)
    model = f"""CONSTANTS Nodes = {set_text(constants["Nodes"])} Actors = {set_text(constants["Actors"])}
LeaseDuration = {TICKS_PER_TTL + 1} GracePeriod = 7 MaxClockSkew = 1 MaxClock = 1000000000 UseSafeVersion = TRUE
SPECIFICATION Spec
INVARIANTS TypeOK LeaseUniqueness BeliefConsistency RenewalRequiresOwnership LeaseValidityBounds FencingTokenMonotonic
ClockSkewSafety"""
    return Check("KelpieLease", "KelpieLease", "LeaseMap", model, lines)


def membership_check(constants: Json, events: list[Json]) -> Check:
    lines: list[Json] = []
    readings = {node: 0 for node in constants["Nodes"]}
    for event, step, shown in steps_of(events, "KelpieClusterMembership"):
        if "nodeClocks" in shown:
            readings = {node: reading // 1000 for node, reading in shown["nodeClocks"].items()}
        arguments = step.get("args", {})
        line = {"action": step["action"], "event": event["versions"]["world"], "n": arguments.get("n")}
        if "command" in arguments:
            line.update(by=arguments["command"]["node"], members=arguments["command"]["members"])
        if "primary" in shown:
            line.update(term=shown["primary"]["term"], readings=readings)
        if "deadline" in shown:
            line["deadline"] = shown["deadline"]
        lines.append(line)
    # With any one node, the voters are a majority.
    voters = [f"voter {number}" for number in range(1, max(3, len(constants["Nodes"])))]
    model = f"""CONSTANTS Nodes = {set_text(constants["Nodes"] + voters)} Voters = {set_text(voters)}
MaxViewNum = 1000000 BUGGY_MODE = FALSE
Joining = Joining Active = Active Leaving = Leaving Failed = Failed Left = Left NoPrimary = NoPrimary
SPECIFICATION Spec
INVARIANTS TypeOK JoinAtomicity NoSplitBrain"""
    return Check("KelpieClusterMembership", "KelpieClusterMembership", "MembersMap", model, lines)


def call_of(fields: Json) -> Json:
    client, key = (fields["c"], fields["key"]) if "c" in fields else (fields["client"], fields["idempotencyKey"])
    return {"key": f"{client} #{key}", "data": fields["data"]}


def log_check(name: str, events: list[Json]) -> Check:
    lines: list[Json] = []
    log: list[Json] = []
    longest = 0
    for event, step, shown in steps_of(events, name):
        action, arguments = step["action"], step.get("args", {})
        line = {"action": "Execute" if action.startswith("Execute") else action, "event": event["versions"]["world"]}
        if "op" in arguments or "data" in arguments:
            line["call"] = call_of(arguments.get("op", arguments))
        if action in ("Crash", "ScanLog") and "wal" in shown:
            log = [call_of(record) for record in shown["wal"]]
        if action == "ScanLog":
            line["found"] = list(log)  # a log that is reopened after a failed sync is shown only if it lost records
        if action == "AppendToWal":
            log.append(line["call"])
        if action == "Cleanup":
            del log[:1]
        longest = max(longest, len(log))
        lines.append(line)
    model = f"""CONSTANTS Clients <- Slots MaxEntries = {longest + 1} MaxOperations = 1
SPECIFICATION SafetySpec
INVARIANTS TypeOK Durability Idempotency AtomicVisibility"""
    return Check(name, "KelpieWAL", "LogMap", model, lines, "omitted")


def run_check(check: Check, originals: Path, folder: Path) -> int:
    log, model = folder / f"{check.title}.jsonl", folder / "model.cfg"
    log.write_text("".join(json.dumps(line) + "\n" for line in check.lines))
    model.write_text(check.model + "\n")
    command = [KELPIE, "check", str(log), "--map", str(HERE / f"{check.mapping}.tla"), "--config", str(model),
               "--spec", str(originals / f"{check.spec}.tla"), "--list-hidden", "0", "--repairs", "0", "--json"]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    result = json.loads(done.stdout)["checks"][0]
    if done.returncode != 0:
        print(f"{check.title}: {result['text']}")
        return done.returncode
    counted = subprocess.run([*command, "--at", str(len(check.lines)), "--eval", f"<<invented, {check.omitted}>>"],
                             stdout=subprocess.PIPE, text=True, check=True)
    invented, omitted = map(max, zip(*json.loads(counted.stdout)["checks"][0]["values"]))
    print(f"{check.title}: conforms; {result['events']} steps checked, {invented + result['hidden_steps']} invented"
          + (f", crashes left out: {omitted}" if omitted else ""))
    return 0


def main(run: str, originals: Path, folder: Path) -> int:
    merged = folder / "run.jsonl"
    if subprocess.run([KELPIE, "trace", "merge", "-o", str(merged), "--", run], stdout=subprocess.DEVNULL).returncode:
        return 3
    first, *events = [json.loads(line, object_hook=plain) for line in merged.read_text().splitlines()] or [{}]
    header = first.get("header", {})
    names = [spec if isinstance(spec, str) else spec["name"] for spec in header.get("specs", [])]
    constants = header.get("constants", {})
    if "KelpieNodeLeases" in names and "KelpieLease" not in names:
        print(f"{run}: an earlier release projected this trace; project its records again", file=sys.stderr)
        return 3
    codes = []
    checks = [log_check(name, events) for name in names if name.partition("@")[0] == "KelpieWAL"]
    if "KelpieClusterMembership" in names:
        checks.insert(0, membership_check(constants, events))
    if constants.get("OwnClocks"):
        print("KelpieLease: inconclusive, because the original needs a true time, and this run has none")
        codes.append(2)
    elif constants.get("MixedTtls"):
        print("KelpieLease: inconclusive, because the original has one lease duration, and this run has several TTLs")
        codes.append(2)
    elif "KelpieLease" in names:
        checks.insert(0, lease_check(constants, events))
    if not checks:
        print(f"{run}: the trace has no events of leases, membership or logs", file=sys.stderr)
        return 3
    codes += [run_check(check, originals, folder) for check in checks]
    return max(codes, key=lambda code: [0, 2, 3, 1].index(code) if 0 <= code <= 3 else 4)


if __name__ == "__main__":
    if len(sys.argv) != 3 or not Path(sys.argv[2], "KelpieLease.tla").is_file():
        print(__doc__, "The folder must hold the original KelpieLease.tla and the two others.", file=sys.stderr)
        sys.exit(3)
    with tempfile.TemporaryDirectory() as temporary:
        sys.exit(main(sys.argv[1], Path(sys.argv[2]), Path(temporary)))
