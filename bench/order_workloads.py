"""Everyday concurrent workloads: a specification, and a seeded run of it with or without one late fault."""
import heapq
import random
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

Line = dict[str, Any]
Operation = tuple[str, Line, Line]  # the action, the arguments of its call, and those of its return


@dataclass
class Recording:
    workers: int
    count: int
    has_fault: bool = False
    timeout_share: float = 0.0
    variety: int = 0  # of the values; 0: each one is new
    draw: random.Random = field(default_factory=lambda: random.Random(1))
    spec: str = ""
    model: str = ""
    options: list[str] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    faulty: int = 0  # the number of the faulty operation or step
    faulty_line: int = 0

    def errs(self, number: int) -> bool:
        """Whether this operation is the faulty one: the first that asks in the last tenth of the run."""
        if self.has_fault and not self.faulty and number >= self.count * 9 // 10:
            self.faulty = number
        return self.faulty == number

    def value(self, number: int) -> int:
        return self.draw.randint(1, self.variety) if self.variety else number

    def record(self, operate: Callable[[int, int], Operation]) -> None:
        """Each worker calls, takes effect and returns, with exponential delays."""
        due = sorted((self.draw.random(), worker, 0) for worker in range(self.workers))
        calls: dict[int, Line] = {}
        results: dict[int, Line] = {}
        started = 0
        while due:
            now, worker, phase = heapq.heappop(due)
            if phase == 0 and started == self.count:
                continue
            if phase == 0:
                started += 1
                calls[worker] = {"kind": "call", "operation": str(started)}
                self.lines.append(calls[worker])
            call = calls[worker]
            number = int(call["operation"])
            if phase == 1:
                call["action"], call["args"], results[worker] = operate(worker, number)
            if phase == 2:
                is_lost = self.draw.random() < self.timeout_share and number != self.faulty
                outcome: Line = {"outcome": "unknown"} if is_lost else {"args": results[worker]}
                self.lines.append({"kind": "return", "operation": str(number), **outcome})
                if number == self.faulty:
                    self.faulty_line = len(self.lines)
            heapq.heappush(due, (now + self.draw.expovariate(1), worker, (phase + 1) % 3))


def counter(run: Recording) -> None:
    run.spec = r"""VARIABLE total
Init == total = 0
Add(n) == total' = total + n
Read(n) == n = total /\ UNCHANGED total
Next == \E n \in Int : Add(n) \/ Read(n)"""
    total = 0

    def operate(worker: int, number: int) -> Operation:
        nonlocal total
        if run.draw.random() < 0.3:
            return "Read", {}, {"n": total - 50 * run.variety * run.errs(number)}
        amount = run.value(number)
        total += amount
        return "Add", {"n": amount}, {}
    run.record(operate)


def pool(run: Recording) -> None:
    """The fault hands out a connection that is lent for the whole run."""
    run.spec = r"""VARIABLE lent
Init == lent = {0}
Take(c) == Cardinality(lent) < 12 /\ c \notin lent /\ lent' = lent \cup {c}
Refuse == Cardinality(lent) = 12 /\ UNCHANGED lent
Give(c) == c \in lent /\ lent' = lent \ {c}
Next == Refuse \/ \E c \in 0..40 : Take(c) \/ Give(c)"""
    held: dict[int, int] = {}

    def operate(worker: int, number: int) -> Operation:
        if worker in held:
            return "Give", {"c": held.pop(worker)}, {}
        if len(held) == 11:
            return "Refuse", {}, {}
        if run.errs(number):
            return "Take", {}, {"c": 0}
        held[worker] = run.draw.choice([one for one in range(1, 41) if one not in held.values()])
        return "Take", {}, {"c": held[worker]}
    run.record(operate)


def queue(run: Recording, end: int = 0) -> None:
    """The fault delivers the first value again."""
    put = "Append(items, v)" if end == 0 else r"<<v>> \o items"
    run.spec = rf"""VARIABLE items
Init == items = <<>>
Put(v) == items' = {put}
Get(v) == IF items = <<>> THEN v = 0 /\ UNCHANGED items ELSE v = Head(items) /\ items' = Tail(items)
Next == \E v \in Nat : Put(v) \/ Get(v)"""
    items: list[int] = []
    delivered: list[int] = []

    def operate(worker: int, number: int) -> Operation:
        if worker % 2 == 0 and len(items) < 8:
            items.append(run.value(number))
            return "Put", {"v": items[-1]}, {}
        if not items:
            return "Get", {}, {"v": 0}
        delivered.append(delivered[0] if run.errs(number) else items.pop(end))
        return "Get", {}, {"v": delivered[-1]}
    run.record(operate)


def stack(run: Recording) -> None:
    queue(run, -1)


def appends(run: Recording) -> None:
    """The fault reads a text without its beginning."""
    run.spec = r"""VARIABLE text
Init == text = [k \in 1..5 |-> ""]
Read(k, s) == s = text[k] /\ UNCHANGED text
Reset(k, s) == text' = [text EXCEPT ![k] = s]
Add(k, s) == text' = [text EXCEPT ![k] = @ \o s]
Next == \E k \in 1..5, s \in STRING : Read(k, s) \/ Reset(k, s) \/ Add(k, s)"""
    text = dict.fromkeys(range(1, 6), "")

    def operate(worker: int, number: int) -> Operation:
        key, chance = run.draw.randint(1, 5), run.draw.random()
        if chance < 0.5:
            return "Read", {"k": key}, {"s": text[key][run.errs(number):]}
        text[key] = (text[key] if chance < 0.9 else "") + f"v{number};"
        return "Add" if chance < 0.9 else "Reset", {"k": key, "s": f"v{number};"}, {}
    run.record(operate)


def buffer(run: Recording) -> None:
    """The fault flushes an entry twice."""
    run.spec = r"""VARIABLE entries
Init == entries = <<>>
Write(v) == entries' = Append(entries, v)
Flush(all) == all = entries /\ entries' = <<>>
Next == (\E v \in Nat : Write(v)) \/ \E all \in Seq(Nat) : Flush(all)"""
    entries: list[int] = []

    def operate(worker: int, number: int) -> Operation:
        if run.draw.random() < 0.9:
            entries.append(number)
            return "Write", {"v": number}, {}
        flushed = entries + entries[-1:] * (len(entries) > 0 and run.errs(number))
        entries.clear()
        return "Flush", {}, {"all": flushed}
    run.record(operate)


def table(run: Recording) -> None:
    """The fault reads a value that nobody wrote."""
    run.spec = r"""VARIABLE rows
Init == rows = <<>>
Put(k, v) == rows' = (k :> v) @@ rows
Delete(k) == rows' = [j \in DOMAIN rows \ {k} |-> rows[j]]
Get(k, v) == v = (IF k \in DOMAIN rows THEN rows[k] ELSE 0) /\ UNCHANGED rows
Next == \E k \in 1..50 : Delete(k) \/ \E v \in Int : Put(k, v) \/ Get(k, v)"""
    rows: dict[int, int] = {}

    def operate(worker: int, number: int) -> Operation:
        key, chance = run.draw.randint(1, 50), run.draw.random()
        if chance < 0.5:
            return "Get", {"k": key}, {"v": -1 if run.errs(number) else rows.get(key, 0)}
        rows[key] = number if chance < 0.9 else 0
        return ("Put", {"k": key, "v": number}, {}) if rows[key] else ("Delete", {"k": key}, {})
    run.record(operate)


def locks(run: Recording) -> None:
    """Locks expire unseen. The fault grants an old token."""
    run.spec = r"""VARIABLES held, token
Init == held = {} /\ token = [l \in 1..20 |-> 0]
Lock(l, t) == l \notin held /\ t = token[l] + 1 /\ held' = held \cup {l} /\ token' = [token EXCEPT ![l] = t]
Busy(l) == l \in held /\ UNCHANGED <<held, token>>
Expire(l) == held' = held \ {l} /\ UNCHANGED token
Next == \E l \in 1..20 : Expire(l) \/ Busy(l) \/ \E t \in Nat : Lock(l, t)"""
    run.options = ["--hidden", "Expire"]
    token = dict.fromkeys(range(1, 21), 0)

    def operate(worker: int, number: int) -> Operation:
        lock = run.draw.randint(1, 20)
        if token[lock] and run.draw.random() < 0.5:
            return "Busy", {"l": lock}, {}
        token[lock] += not run.errs(number)
        return "Lock", {"l": lock}, {"t": 1 if run.faulty == number else token[lock]}
    run.record(operate)


def replicas(run: Recording) -> None:
    """Messages between a leader and its followers are causes. The fault copies a wrong value."""
    run.spec = rf"""VARIABLES log, acked
Node == 1..{run.workers}
Init == log = [n \in Node |-> <<>>] /\ acked = [n \in Node |-> 0]
Store(n, v) == (n > 1 => Len(log[n]) < Len(log[1])) /\ log' = [log EXCEPT ![n] = Append(@, v)] /\ UNCHANGED acked
Ack(n, i) == i <= Len(log[n]) /\ acked' = [acked EXCEPT ![n] = i] /\ UNCHANGED log
Next == \E n \in Node, v \in Nat : Store(n, v) \/ Ack(n, v)
Agree == \A n \in Node : \A i \in 1..Len(log[n]) : log[n][i] = log[1][i]"""
    run.model = "INVARIANT Agree"
    stored: dict[int, list[list[object]]] = {node: [] for node in range(1, run.workers + 1)}
    acked, written = dict.fromkeys(stored, 0), dict.fromkeys(stored, 0)

    def log(node: int, action: str, arguments: list[int], causes: list[list[object]]) -> list[object]:
        run.lines.append({"node": f"n{node}", "action": action, "args": arguments, "causes": causes})
        written[node] += 1
        return [f"n{node}", 0, written[node]]
    while len(run.lines) < run.count:
        node = run.draw.randint(1, run.workers)
        size = len(stored[node])
        if node == 1:
            if size - min(map(len, stored.values())) < 8:
                stored[1].append(log(1, "Store", [1, size % 7], []))
        elif run.draw.random() < 0.6 and acked[node] < size:
            acked[node] += 1
            log(1, "Ack", [node, acked[node]], [stored[node][acked[node] - 1]])
        elif size < len(stored[1]):
            stored[node].append(log(node, "Store", [node, size % 7 + run.errs(len(run.lines) + 1)], [stored[1][size]]))
    run.faulty_line = run.faulty
