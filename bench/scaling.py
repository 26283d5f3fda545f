#!/usr/bin/env python3
"""Checks generated traces of n and of 10 n events, and prints how the processor time and the memory grow.

Exits with 1 if a check gives another exit code than its shape expects, or takes over 13 times as long at 10 n.

To add a shape, write a function that fills a folder for n events, and decorate it with @shape.
"""
import argparse
import collections
import json
import os
import random
import re
import resource
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

RATIO_MAX = 13
Event = dict[str, Any]


class Case:
    """The files of one check. The trace is the folder `run`, and the specification is `S.tla`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.random = random.Random(1)
        self.options: list[str] = []
        (folder / "run").mkdir()

    def spec(self, body: str, model: str = "") -> None:
        head = "---- MODULE S ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n"
        (self.folder / "S.tla").write_text(f"{head}{body}\n====\n")
        (self.folder / "S.cfg").write_text(f"INIT Init NEXT Next {model}\n")

    def mapping(self, body: str) -> None:
        (self.folder / "M.tla").write_text(f"---- MODULE M ----\nEXTENDS S\nVARIABLE event\n{body}\n====\n")
        self.options += ["--map", "M.tla"]

    def events(self, events: Iterable[Event]) -> None:
        """Writes one file for each value of `node`."""
        files = {}
        for event in events:
            node = event.get("node", "log")
            if node not in files:
                files[node] = (self.folder / "run" / f"{node}.jsonl").open("w")
            files[node].write(json.dumps(event) + "\n")
        for file in files.values():
            file.close()


@dataclass
class Shape:
    name: str
    n: int
    exit_code: int
    write: Callable[[Case, int], None]


SHAPES: list[Shape] = []


def shape(name: str, n: int, exit_code: int = 0) -> Callable[[Callable[[Case, int], None]], None]:
    return lambda write: SHAPES.append(Shape(name, n, exit_code, write))


ROWS = r"""VARIABLE hits
Init == hits = [r \in 1..30 |-> 0]
Hit(r) == hits' = [hits EXCEPT ![r] = @ + 1]
Next == \E r \in 1..30 : Hit(r)"""


def hits(case: Case, n: int) -> Iterator[tuple[str, int]]:
    """Which of eight writers changes which row."""
    return ((f"w{case.random.randrange(8)}", case.random.randint(1, 30)) for _ in range(n))


@shape("merge/versions", 20_000)
def merge_by_versions(case: Case, n: int) -> None:
    versions: collections.Counter[int] = collections.Counter()

    def event(writer: str, row: int) -> Event:
        versions[row] += 1
        return {"node": writer, "action": "Hit", "args": [row], "versions": {f"r{row}": versions[row]}}

    case.spec(ROWS)
    case.events(event(writer, row) for writer, row in hits(case, n))


@shape("merge/vector_clocks", 10_000)
def merge_by_vector_clocks(case: Case, n: int) -> None:
    clocks: dict[str | int, collections.Counter[str]] = collections.defaultdict(collections.Counter)

    def event(writer: str, row: int) -> Event:
        clocks[writer] = clocks[row] = (clocks[writer] | clocks[row]) + collections.Counter([writer])
        return {"node": writer, "action": "Hit", "args": [row], "vclock": clocks[writer]}

    case.spec(ROWS)
    case.events(event(writer, row) for writer, row in hits(case, n))


def growing(name: str, start: str, grown: str, invariant: str, ids: str = "rising") -> None:
    """A variable h that gains one entry for each id."""

    @shape(name, 10_000)
    def write(case: Case, n: int) -> None:
        case.spec(f"VARIABLE h\nInit == h = {start}\nPut(id) == h' = {grown}\n"
                  f"Next == \\E id \\in {'STRING' if ids == 'names' else 'Nat'} : Put(id)\nInv == {invariant}",
                  "INVARIANT Inv")
        numbers = range(1, n + 1) if ids == "rising" else case.random.sample(range(1, 1 << 30), n)
        case.events({"action": "Put", "args": [f"r{i:x}" if ids == "names" else i]} for i in numbers)


def history(name: str, invariant: str) -> None:
    growing(f"history/{name}", "<<>>", "Append(h, [term |-> id])", invariant)


history("previous", r"\A i \in 2..Len(h) : h[i - 1].term <= h[i].term")
history("next", r"\A i \in 1..Len(h) - 1 : h[i].term <= h[i + 1].term")
history("domain", r"\A i \in DOMAIN h : i > 1 => h[i - 1].term <= h[i].term")
history("domain_without_first", r"\A i \in DOMAIN h \ {1} : h[i - 1].term <= h[i].term")
history("length_in_body", r"\A i \in 1..Len(h) : i < Len(h) => h[i].term <= h[i + 1].term")
history("domain_in_body", r"\A i \in DOMAIN h : i + 1 \in DOMAIN h => h[i].term <= h[i + 1].term")
history("none_exists", r"~\E i \in 2..Len(h) : h[i - 1].term > h[i].term")
growing("history/concatenated", "<<>>", r"h \o <<id>>", r"\A i \in 2..Len(h) : h[i - 1] <= h[i]")
growing("function/key_last", "<<>>", "h @@ (id :> id)", r"\A k \in DOMAIN h : h[k] = k", "random")
growing("function/key_first", "<<>>", "(id :> id) @@ h", r"\A k \in DOMAIN h : h[k] = k", "names")
growing("function/rising_keys", "<<>>", "h @@ (id :> id)", r"\A k \in DOMAIN h : h[k] = k")
growing("function/typed", "<<>>", "h @@ (id :> 1)", r"DOMAIN h \subseteq STRING /\ h \in [DOMAIN h -> Nat]", "names")
growing("set/union", "{}", r"h \union {id}", r"\A k \in h : k > 0", "random")
growing("set/union_first", "{}", r"{id} \union h", r"h \subseteq STRING", "names")


@shape("function/snapshots", 8_000)
def snapshots(case: Case, n: int) -> None:
    """A table is copied into a row, which an invariant compares with it."""
    case.spec(rf"""VARIABLES store, copies, missed
Keys == 1..{n}
Empty == [k \in Keys |-> 0]
Init == store = Empty /\ copies = [t \in 1..3 |-> Empty] /\ missed = [t \in {{}} |-> {{}}]
Open(t) == copies' = [copies EXCEPT ![t] = store] /\ missed' = (t :> {{}}) @@ missed /\ UNCHANGED store
Close(t, k) == /\ store' = [store EXCEPT ![k] = @ + 1] /\ copies' = [copies EXCEPT ![t] = Empty]
               /\ missed' = [u \in DOMAIN missed \ {{t}} |-> missed[u] \cup {{k}}]
Next == \E t \in 1..3 : Open(t) \/ \E k \in Keys : Close(t, k)
Inv == \A t \in DOMAIN missed : \A k \in Keys : store[k] # copies[t][k] => k \in missed[t]""", "INVARIANT Inv")
    case.events({"action": "Close", "args": [(i + 2) % 3 + 1, case.random.randint(1, n)]} if i % 2 else
                {"action": "Open", "args": [i % 3 + 1]} for i in range(n))


@shape("hidden/none_needed", 10_000)
def hidden_steps(case: Case, n: int) -> None:
    case.spec("""VARIABLES beats, backlog
Init == beats = 0 /\\ backlog = 0
Beat == beats' = beats + 1 /\\ UNCHANGED backlog
Queue == backlog' = backlog + 1 /\\ UNCHANGED beats
Next == Beat \\/ Queue""")
    case.mapping("LogFields == <<>>\nMapping == Beat /\\ beats' = event.n\nHidden == [Queue |-> 1]")
    case.events({"n": i + 1} for i in range(n))


SWITCHES = r"""VARIABLES mode, count
Init == mode \in 1..%d /\ count = 0
Count == count' = count + 1 /\ UNCHANGED mode
Reset == count' = 0 /\ UNCHANGED mode
Next == Count \/ Reset"""


@shape("initial_states/more_events", 10_000)
def many_initial_states(case: Case, n: int) -> None:
    case.spec(SWITCHES % 20_000)
    case.options += ["--hidden", "Reset"]
    case.events({"action": "Count"} for _ in range(n))


@shape("initial_states/more_states", 20_000)
def more_initial_states(case: Case, n: int) -> None:
    case.spec(SWITCHES % n)
    case.options += ["--hidden", "Reset"]
    case.events([{"action": "Count"}, {"kind": "observe", "updates": {"mode": n}}])


@shape("repairs/open_arguments", 2_000, exit_code=1)
def repairs(case: Case, n: int) -> None:
    case.spec(r"""VARIABLE db
Init == db = [k \in {"x", "y"} |-> 0]
RECURSIVE Run(_, _), Ok(_, _)
Step(s, m) == IF m[1] = "w" THEN [s EXCEPT ![m[2]] = m[3]] ELSE s
Run(s, t) == IF t = <<>> THEN s ELSE Run(Step(s, t[1]), Tail(t))
Ok(s, t) == t = <<>> \/ ((t[1][1] = "r" => s[t[1][2]] = t[1][3]) /\ Ok(Step(s, t[1]), Tail(t)))
Txn(t) == Ok(db, t) /\ db' = Run(db, t)
Next == \E t \in Seq({"w", "r"} \X {"x", "y"} \X Nat) : Txn(t)""")
    case.events({"action": "Txn", "args": {"t": [["w", "x", i + 1] if i < n - 1 else ["r", "x", 0]]}} for i in range(n))


def transfers(name: str, is_faulty: bool) -> None:
    """Eight writers move money between versioned rows, under an invariant over all rows."""
    @shape(name, 20_000, int(is_faulty))
    def write(case: Case, n: int) -> None:
        balances = dict.fromkeys(range(1, 31), 0)
        versions: collections.Counter[int] = collections.Counter()

        def event(index: int) -> Event:
            source, target = case.random.sample(range(1, 31), 2)
            balances[source] -= 1
            balances[target] += 1
            versions.update([source, target])
            shown = balances[source] + (is_faulty and index == n * 9 // 10)
            return {"node": f"w{case.random.randrange(8)}", "action": "Move", "args": [source, target],
                    "updates": [{"path": ["balance", source], "value": shown}],
                    "versions": {f"r{row}": versions[row] for row in (source, target)}}

        case.spec(r"""VARIABLE balance
Init == balance = [r \in 1..30 |-> 0]
Move(a, b) == balance' = [balance EXCEPT ![a] = @ - 1, ![b] = @ + 1]
Next == \E a, b \in 1..30 : Move(a, b)
Inv == \E r \in 1..30 : balance[r] >= 0""", "INVARIANT Inv")
        case.events(event(index) for index in range(n))


transfers("orders/writers", False)
transfers("orders/writers_one_wrong", True)


def registers(name: str, has_stale_read: bool) -> None:
    """Five clients read and write ten registers. An operation takes effect some time before it returns."""
    @shape(name, 20_000, int(has_stale_read))
    def write(case: Case, n: int) -> None:
        def events() -> Iterator[Event]:
            values = dict.fromkeys(range(1, 11), 0)
            calls: dict[int, Event] = {}
            returns: dict[int, Event] = {}
            is_stale_due = has_stale_read
            called = 0
            while called < n or calls or returns:
                client = case.random.randrange(5)
                if client in returns:
                    yield returns.pop(client)
                elif client in calls:
                    key, *written = calls.pop(client)["args"]
                    returns[client] = {"kind": "return", "operation": str(client)}
                    if written:
                        values[key] = written[0]
                    else:
                        is_stale = is_stale_due and called > n * 9 // 10
                        is_stale_due = is_stale_due and not is_stale
                        returns[client]["reads"] = [{"path": ["value", key], "value": 0 if is_stale else values[key]}]
                elif called < n:
                    called += 1
                    args = [case.random.randint(1, min(10, 1 + n // 100)), called][:case.random.randint(1, 2)]
                    calls[client] = {"kind": "call", "operation": str(client), "args": args,
                                     "action": "Write" if len(args) == 2 else "Read"}
                    yield calls[client]

        case.spec(r"""VARIABLE value
Init == value = [k \in 1..10 |-> 0]
Read(k) == UNCHANGED value
Write(k, v) == value' = [value EXCEPT ![k] = v]
Next == \E k \in 1..10 : Read(k) \/ \E v \in Nat : Write(k, v)""")
        case.events(events())


registers("orders/history", False)
registers("orders/history_stale_read", True)


@dataclass
class Cost:
    seconds: float
    megabytes: int
    exit_code: int


def measure(checker: Path, one: Shape, n: int, options: argparse.Namespace) -> Cost:
    """The least of several runs. A run that reaches the time limit has a negative exit code."""
    def limit_time() -> None:
        resource.setrlimit(resource.RLIMIT_CPU, (options.seconds, options.seconds))

    with tempfile.TemporaryDirectory() as folder:
        case = Case(Path(folder))
        # A child's peak memory starts at that of its parent, so another process generates the input.
        if (writer := os.fork()) == 0:
            one.write(case, n)
            (case.folder / "options").write_text(json.dumps(case.options))
            os._exit(0)
        os.waitpid(writer, 0)
        command = [checker, "check", "run", "--spec", "S.tla", *json.loads((case.folder / "options").read_text())]
        costs = []
        for _ in range(options.runs):
            with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, preexec_fn=limit_time) as process:
                _, status, usage = os.wait4(process.pid, 0)
            exit_code = os.waitstatus_to_exitcode(status)
            costs.append(Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024, exit_code))
            if exit_code != one.exit_code:
                return costs[-1]
        return min(costs, key=lambda cost: cost.seconds)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pattern", nargs="?", default="", help="only the shapes whose names match")
    parser.add_argument("--bin", required=True, help="the folder of kelpie-checker")
    parser.add_argument("--scale", type=float, default=1, help="multiplies each shape's n")
    parser.add_argument("--runs", type=int, default=3, help="of each check; the fastest counts")
    parser.add_argument("--seconds", type=int, default=60, help="of processor time for one check")
    parser.add_argument("--tiny", action="store_true", help="checks the exit codes at n = 40, and no ratio")
    options = parser.parse_args()
    checker = Path(options.bin).resolve() / "kelpie-checker"
    shapes = [one for one in SHAPES if re.search(options.pattern, one.name)]
    if not shapes:
        parser.error(f"no shape matches {options.pattern}")
    print("| shape | n | s at n | s at 10 n | ratio | MB at n | MB at 10 n |\n" + "| --- " * 7 + "|")
    is_met = True
    for one in shapes:
        n = 40 if options.tiny else max(2, round(one.n * options.scale))
        small, large = (measure(checker, one, size, options) for size in (n, 10 * n))
        ratio = large.seconds / max(small.seconds, 0.001)
        faults = [f"exit {cost.exit_code}" for cost in (small, large) if cost.exit_code != one.exit_code]
        if ratio > RATIO_MAX and not options.tiny:
            faults.append(f"over {RATIO_MAX}")
        is_met = is_met and not faults
        print(f"| {one.name} | {n:,} | {small.seconds:.2f} | {large.seconds:.2f} | {ratio:.1f} | {small.megabytes} "
              f"| {large.megabytes} |" + (f" FAILED: {', '.join(faults)}" if faults else ""), flush=True)
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
