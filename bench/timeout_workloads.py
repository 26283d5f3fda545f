"""Shared objects whose clients may time out: a specification, and a seeded run with or without one late fault.

Each fault is a violation whatever the timed-out calls did.
"""
import copy
from collections.abc import Callable
from typing import Any

from order_workloads import Line, Operation, Recording

State = dict[str, Any]


def record(run: Recording, state: State, operate: Callable[[State, int, int], Operation]) -> None:
    """A random client calls, takes effect or returns. Half of the calls that time out have no effect."""
    calls: dict[int, Line] = {}
    returns: dict[int, Line] = {}
    started = 0
    while started < run.count or calls:
        client = run.draw.randrange(run.workers)
        if client in returns:
            number = int(calls.pop(client)["operation"])
            run.lines.append({"kind": "return", "operation": str(number), **returns.pop(client)})
            if number == run.faulty:
                run.faulty_line = len(run.lines)
        elif client in calls:
            call, number = calls[client], int(calls[client]["operation"])
            times_out = run.draw.random() < run.timeout_share
            is_lost = times_out and run.draw.random() < 0.5
            call["action"], call["args"], result = operate(copy.deepcopy(state) if is_lost else state, client, number)
            returns[client] = {"outcome": "unknown"} if times_out and number != run.faulty else {"args": result}
        elif started < run.count:
            started += 1
            calls[client] = {"kind": "call", "operation": str(started)}
            run.lines.append(calls[client])


def container(run: Recording, value_of: Callable[[int], int], next_of: Callable[[list[int]], int]) -> None:
    """The fault delivers the first value again."""
    def operate(state: State, client: int, number: int) -> Operation:
        items = state["items"]
        if run.draw.random() < 0.48:
            items.append(value_of(number))
            return "Put", {"v": items[-1]}, {}
        if not items:
            return "Get", {}, {"v": 0}
        if run.errs(number):
            return "Get", {}, {"v": state["first"]}
        value = next_of(items)
        items.remove(value)
        state.setdefault("first", value)
        return "Get", {}, {"v": value}
    record(run, {"items": []}, operate)


def stack(run: Recording) -> None:
    run.spec = r"""VARIABLE items
Init == items = <<>>
Put(v) == items' = <<v>> \o items
Get(v) == IF items = <<>> THEN v = 0 /\ UNCHANGED items ELSE v = Head(items) /\ items' = Tail(items)
Next == (\E v \in Nat : Put(v)) \/ Get(IF items = <<>> THEN 0 ELSE Head(items))"""
    container(run, lambda number: number, lambda items: items[-1])


def priority_queue(run: Recording) -> None:
    run.spec = r"""VARIABLE items
Init == items = {}
Least == IF items = {} THEN 0 ELSE CHOOSE v \in items : \A w \in items : v <= w
Put(v) == items' = items \cup {v}
Get(v) == v = Least /\ items' = items \ {v}
Next == (\E v \in Nat : Put(v)) \/ Get(Least)"""
    container(run, lambda number: run.draw.randrange(100) * 100_000 + number, min)


def bank(run: Recording) -> None:
    """The fault reads the accounts between the two halves of a transfer."""
    run.spec = r"""VARIABLE balance
Account == 1..5
Init == balance = [a \in Account |-> 20]
Transfer(a, b, n, ok) == /\ ok = (balance[a] >= n)
                         /\ balance' = IF ok THEN [balance EXCEPT ![a] = @ - n, ![b] = @ + n] ELSE balance
Read(all) == all = balance /\ UNCHANGED balance
Next == Read(balance) \/ \E a, b \in Account, n \in 1..9 : Transfer(a, b, n, balance[a] >= n)"""

    def operate(state: State, client: int, number: int) -> Operation:
        balance = state["balance"]
        if run.draw.random() < 0.4:
            return "Read", {}, {"all": [balance[0] + 3 * run.errs(number), *balance[1:]]}
        (source, target), amount = run.draw.sample(range(5), 2), run.draw.randint(1, 9)
        is_covered = balance[source] >= amount
        balance[source] -= amount * is_covered
        balance[target] += amount * is_covered
        return "Transfer", {"a": source + 1, "b": target + 1, "n": amount}, {"ok": is_covered}
    record(run, {"balance": [20] * 5}, operate)


def semaphore(run: Recording) -> None:
    """The fault counts more holders than there are permits."""
    run.spec = r"""VARIABLE holders
Init == holders = {}
IsFree(c) == c \notin holders /\ Cardinality(holders) < 3
Acquire(c, ok) == ok = IsFree(c) /\ holders' = IF ok THEN holders \cup {c} ELSE holders
Release(c) == c \in holders /\ holders' = holders \ {c}
Count(n) == n = Cardinality(holders) /\ UNCHANGED holders
Next == Count(Cardinality(holders)) \/ \E c \in 0..15 : Acquire(c, IsFree(c)) \/ Release(c)"""

    def operate(state: State, client: int, number: int) -> Operation:
        holders = state["holders"]
        if run.draw.random() < 0.1:
            return "Count", {}, {"n": 4 if run.errs(number) else len(holders)}
        if client in holders:
            holders.remove(client)
            return "Release", {"c": client}, {}
        if len(holders) < 3:
            holders.add(client)
        return "Acquire", {"c": client}, {"ok": client in holders}
    record(run, {"holders": set()}, operate)


def read_write_lock(run: Recording) -> None:
    """The fault shows a reader an old version."""
    run.spec = r"""VARIABLES readers, writers, version
Init == readers = {} /\ writers = {} /\ version = 0
Seen == IF writers = {} THEN version ELSE -1
ReadLock(c, v) == /\ v = Seen /\ UNCHANGED <<writers, version>>
                  /\ readers' = IF v >= 0 THEN readers \cup {c} ELSE readers
WriteLock(c, ok) == /\ ok = (readers \cup writers = {}) /\ UNCHANGED readers
                    /\ IF ok THEN writers' = {c} /\ version' = version + 1 ELSE UNCHANGED <<writers, version>>
Unlock(c) == c \in readers \cup writers /\ readers' = readers \ {c} /\ writers' = writers \ {c} /\ UNCHANGED version
Next == \E c \in 0..15 : ReadLock(c, Seen) \/ WriteLock(c, readers \cup writers = {}) \/ Unlock(c)"""

    def operate(state: State, client: int, number: int) -> Operation:
        holders = state["holders"]
        if holders.pop(client, None):
            return "Unlock", {"c": client}, {}
        if run.draw.random() < 0.8:
            if not holders:
                holders[client] = "writer"
                state["version"] += 1
            return "WriteLock", {"c": client}, {"ok": client in holders}
        if "writer" in holders.values():
            return "ReadLock", {"c": client}, {"v": -1}
        holders[client] = "reader"
        return "ReadLock", {"c": client}, {"v": state["version"] // (1 + run.errs(number))}
    record(run, {"holders": {}, "version": 0}, operate)


def sized_set(run: Recording) -> None:
    """The fault loses an element that nobody removes."""
    run.spec = r"""VARIABLE members
Init == members = {0}
Add(v, new) == new = (v \notin members) /\ members' = members \cup {v}
Remove(v, had) == had = (v \in members) /\ members' = members \ {v}
Has(v, has) == has = (v \in members) /\ UNCHANGED members
Size(n) == n = Cardinality(members) /\ UNCHANGED members
Next == \/ Size(Cardinality(members))
        \/ \E v \in 0..20 : Add(v, v \notin members) \/ Remove(v, v \in members) \/ Has(v, v \in members)"""

    def operate(state: State, client: int, number: int) -> Operation:
        members, value, chance = state["members"], run.draw.randint(1, 20), run.draw.random()
        had = value in members
        if chance < 0.35:
            members.add(value)
            return "Add", {"v": value}, {"new": not had}
        if chance < 0.7:
            members.discard(value)
            return "Remove", {"v": value}, {"had": had}
        if chance < 0.85:
            return "Size", {}, {"n": len(members)}
        return ("Has", {"v": 0}, {"has": False}) if run.errs(number) else ("Has", {"v": value}, {"has": had})
    record(run, {"members": {0}}, operate)


def transactions(run: Recording) -> None:
    """The fault reads the initial value of a key."""
    run.spec = r"""VARIABLE db
Key == 0..19
Init == db = [k \in Key |-> 0]
Write(a, b, v) == db' = [db EXCEPT ![a] = v, ![b] = v]
Read(a, b, x, y) == x = db[a] /\ y = db[b] /\ UNCHANGED db
Swap(a, b, v, x) == x = db[a] /\ db' = [db EXCEPT ![b] = v]
Next == \E a, b \in Key : Read(a, b, db[a], db[b]) \/ \E v \in Int : Write(a, b, v) \/ Swap(a, b, v, db[a])"""

    def operate(state: State, client: int, number: int) -> Operation:
        db, action = state["db"], run.draw.choice(["Write", "Read", "Swap"])
        first, second = run.draw.randrange(20), run.draw.randrange(20)
        keys, seen = {"a": first, "b": second}, db[first]
        if action == "Read":
            return action, keys, {"x": seen, "y": 0 if run.errs(number) else db[second]}
        db[second] = number
        if action == "Swap":
            return action, {**keys, "v": number}, {"x": seen}
        db[first] = number
        return action, {**keys, "v": number}, {}
    record(run, {"db": [0] * 20}, operate)


def topic(run: Recording) -> None:
    """The fault delivers the first message again."""
    run.spec = r"""VARIABLES log, offset
Init == log = <<>> /\ offset = [g \in 0..1 |-> 0]
Due(g) == IF offset[g] < Len(log) THEN log[offset[g] + 1] ELSE 0
Publish(v, at) == at = Len(log) + 1 /\ log' = Append(log, v) /\ UNCHANGED offset
Poll(g, v) == v = Due(g) /\ offset' = (IF v = 0 THEN offset ELSE [offset EXCEPT ![g] = @ + 1]) /\ UNCHANGED log
Lag(g, n) == n = Len(log) - offset[g] /\ UNCHANGED <<log, offset>>
Next == (\E v \in Int : Publish(v, Len(log) + 1)) \/ \E g \in 0..1 : Poll(g, Due(g)) \/ Lag(g, Len(log) - offset[g])"""

    def operate(state: State, client: int, number: int) -> Operation:
        log, offset, group, chance = state["log"], state["offset"], run.draw.randrange(2), run.draw.random()
        if chance < 0.3:
            log.append(number)
            return "Publish", {"v": number}, {"at": len(log)}
        if chance > 0.92:
            return "Lag", {"g": group}, {"n": len(log) - offset[group]}
        if offset[group] == len(log):
            return "Poll", {"g": group}, {"v": 0}
        if run.errs(number):
            return "Poll", {"g": group}, {"v": log[0]}
        offset[group] += 1
        return "Poll", {"g": group}, {"v": log[offset[group] - 1]}
    record(run, {"log": [], "offset": [0, 0]}, operate)


def rate_limiter(run: Recording) -> None:
    """The fault grants a request and reports a full bucket."""
    run.spec = r"""VARIABLE tokens
Init == tokens = [u \in 1..3 |-> 10]
Left(u, n) == IF tokens[u] >= n THEN tokens[u] - n ELSE -1
Take(u, n, left) == left = Left(u, n) /\ tokens' = IF left < 0 THEN tokens ELSE [tokens EXCEPT ![u] = left]
Refill == tokens' = [u \in 1..3 |-> IF tokens[u] > 6 THEN 10 ELSE tokens[u] + 4]
Next == Refill \/ \E u \in 1..3, n \in 1..3 : Take(u, n, Left(u, n))"""

    def operate(state: State, client: int, number: int) -> Operation:
        tokens, user, count = state["tokens"], run.draw.randrange(3), run.draw.randint(1, 3)
        if run.draw.random() < 0.13:
            tokens[:] = [min(10, left + 4) for left in tokens]
            return "Refill", {}, {}
        if tokens[user] < count:
            return "Take", {"u": user + 1, "n": count}, {"left": -1}
        if run.errs(number):
            return "Take", {"u": user + 1, "n": count}, {"left": 10}
        tokens[user] -= count
        return "Take", {"u": user + 1, "n": count}, {"left": tokens[user]}
    record(run, {"tokens": [10] * 3}, operate)


def measured_queue(run: Recording) -> None:
    """A push returns the length. The fault delivers the first value again."""
    run.spec = r"""VARIABLE items
Init == items = <<>>
Put(v, n) == n = Len(items) + 1 /\ items' = Append(items, v)
Get(v) == IF items = <<>> THEN v = 0 /\ UNCHANGED items ELSE v = Head(items) /\ items' = Tail(items)
Next == (\E v \in Nat : Put(v, Len(items) + 1)) \/ Get(IF items = <<>> THEN 0 ELSE Head(items))"""

    def operate(state: State, client: int, number: int) -> Operation:
        items = state["items"]
        if run.draw.random() < 0.48:
            items.append(number)
            return "Put", {"v": number}, {"n": len(items)}
        if not items:
            return "Get", {}, {"v": 0}
        first = state.setdefault("first", items[0])
        return "Get", {}, {"v": first if run.errs(number) else items.pop(0)}
    record(run, {"items": []}, operate)


def audited_bank(run: Recording) -> None:
    """The states are too many to list. The fault is an audit with a wrong total."""
    run.spec = r"""VARIABLE balance
Init == balance = [a \in 1..4 |-> 1000]
Transfer(a, b, n) == balance[a] >= n /\ balance' = [balance EXCEPT ![a] = @ - n, ![b] = @ + n]
Audit(all) == all = balance /\ UNCHANGED balance
Next == Audit(balance) \/ \E a, b \in 1..4, n \in 1..30 : Transfer(a, b, n)"""

    def operate(state: State, client: int, number: int) -> Operation:
        balance = state["balance"]
        (source, target), amount = run.draw.sample(range(4), 2), run.draw.randint(1, 30)
        if run.draw.random() < 0.3 or balance[source] < amount:
            return "Audit", {}, {"all": [balance[0] - run.errs(number), *balance[1:]]}
        balance[source] -= amount
        balance[target] += amount
        return "Transfer", {"a": source + 1, "b": target + 1, "n": amount}, {}
    record(run, {"balance": [1000] * 4}, operate)


def sorted_set(run: Recording) -> None:
    """The fault delivers the first job again."""
    run.spec = r"""VARIABLE jobs
Init == jobs = <<>>
Add(j, p) == jobs' = (j :> p) @@ jobs
Pop(j) == /\ j \in DOMAIN jobs /\ \A k \in DOMAIN jobs : jobs[j] <= jobs[k]
          /\ jobs' = [k \in DOMAIN jobs \ {j} |-> jobs[k]]
Next == (\E j \in DOMAIN jobs : Pop(j)) \/ \E j \in Nat, p \in 0..9 : Add(j, p)"""

    def operate(state: State, client: int, number: int) -> Operation:
        jobs = state["jobs"]
        if run.draw.random() < 0.42 or not jobs:
            jobs[number] = run.draw.randrange(10)
            return "Add", {"j": number, "p": jobs[number]}, {}
        job = min(jobs, key=jobs.get)
        first = state.setdefault("first", job)
        if run.errs(number):
            return "Pop", {}, {"j": first}
        del jobs[job]
        return "Pop", {}, {"j": job}
    record(run, {"jobs": {}}, operate)


ALL = (stack, priority_queue, bank, semaphore, read_write_lock, sized_set, transactions, topic, rate_limiter,
       measured_queue, audited_bank, sorted_set)
