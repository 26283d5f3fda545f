"""The directed search gets the first turn for every Hidden, and that changes no verdict."""

import itertools
import random
import unittest

from evidence_fixture import EvidenceTest, mapping, run_verb
from hidden_fixture import MODEL, bakery, baking_day
from seeds import are_fixed, for_each_seed
from time_limits import limit_cpu

CHECK = ("a.log", "--map", "M.tla")

# A delivery is explained at once by Borrow, and only a later audit shows that the van was loaded before it left.
DEPOT = {"Depot.cfg": MODEL, "Depot.tla": r"""---- MODULE Depot ----
EXTENDS Naturals
Van == 1..9
VARIABLES place, parcels, slips
Init == place = [v \in Van |-> "dock"] /\ parcels = [v \in Van |-> 0] /\ slips = 0
Add(v, n) == parcels' = [parcels EXCEPT ![v] = @ + n]
Load(v) == place[v] = "dock" /\ Add(v, 1) /\ UNCHANGED <<place, slips>>
Borrow(v) == place[v] = "road" /\ Add(v, 1) /\ slips' = slips + 1 /\ UNCHANGED place
Leave(v) == place[v] = "dock" /\ place' = [place EXCEPT ![v] = "road"] /\ UNCHANGED <<parcels, slips>>
Deliver(v) == place[v] = "road" /\ parcels[v] > 0 /\ Add(v, 0 - 1) /\ UNCHANGED <<place, slips>>
Next == \E v \in Van : Load(v) \/ Borrow(v) \/ Leave(v) \/ Deliver(v)
====
""", **mapping(r"""Mapping == \/ event.op = "leave" /\ Leave(event.van)
           \/ event.op = "deliver" /\ Deliver(event.van)
           \/ event.op = "audit" /\ slips = event.slips
           \/ event.op = "idle" /\ place[9] = "dock"
Hidden == [Load |-> Nat, Borrow |-> Nat]""", extends="Depot")}


# A restart is explained as well by a job that was finished as by one that was requeued.
RESTARTS = {"Jobs.cfg": MODEL, "Jobs.tla": r"""---- MODULE Jobs ----
EXTENDS Naturals, Sequences, TLC
Job == {"j" \o ToString(i) : i \in 1..99}
Worker == 1..12
VARIABLES ready, running, done, up
Init == ready = {} /\ running = {} /\ done = {} /\ up = Worker
Submit(j) == ready' = ready \cup {[id |-> j]} /\ UNCHANGED <<running, done, up>>
Take(w, j) == /\ w \in up /\ \A r \in running : r.by # w
              /\ \E m \in ready : m.id = j /\ ready' = ready \ {m}
              /\ running' = running \cup {[id |-> j, by |-> w]} /\ UNCHANGED <<done, up>>
Finish == \E r \in running : /\ r.by \in up /\ running' = running \ {r} /\ done' = done \cup {r.id}
                             /\ UNCHANGED <<ready, up>>
Requeue == \E r \in running : /\ r.by \notin up /\ running' = running \ {r} /\ ready' = ready \cup {[id |-> r.id]}
                              /\ UNCHANGED <<done, up>>
Crash(w) == w \in up /\ up' = up \ {w} /\ UNCHANGED <<ready, running, done>>
Start(w) == w \notin up /\ (\A r \in running : r.by # w) /\ up' = up \cup {w} /\ UNCHANGED <<ready, running, done>>
Next == Finish \/ Requeue \/ \E j \in Job : Submit(j) \/ \E w \in Worker : Take(w, j) \/ Crash(w) \/ Start(w)
====
""", **mapping(r"""Mapping == \/ event.op = "submit" /\ Submit(event.job)
           \/ event.op = "take" /\ Take(event.by, event.job)
           \/ event.op = "start" /\ Start(event.by)
Hidden == [Finish |-> Nat, Requeue |-> Nat, Crash |-> Nat]""", extends="Jobs")}


def after_hidden_steps(ovens, brown_max, burn_max):
    """An oven is a sorted tuple of trays with their states."""
    reached = set()
    for oven in ovens:
        choices = [("raw", "brown", "burnt") if state == "raw" else (state,) for _, state in oven]
        for states in itertools.product(*choices):
            changed = [new for (_, old), new in zip(oven, states) if new != old]
            if changed.count("brown") <= brown_max and changed.count("burnt") <= burn_max:
                reached.add(tuple((tray, new) for (tray, _), new in zip(oven, states)))
    return reached


def after_line(ovens, operation, number):
    if operation == "load":
        return {tuple(sorted((*oven, (number, "raw")))) for oven in ovens}
    if operation == "count":
        return {oven for oven in ovens if sum(state == "raw" for _, state in oven) == number}
    taken = (number, "brown" if operation == "sell" else "burnt")
    return {tuple(item for item in oven if item != taken) for oven in ovens if taken in oven}


class FirstTurn(EvidenceTest):
    def passes_by_directed_search(self, files, *options):
        self.write(files)
        result = self.check_json(0, *CHECK, *options)
        self.assertRegex(result["text"], "order .* hidden steps visited")
        # The depth-first search would list every step of every tray at each line.
        self.assertLess(result["cuts"], 30_000)
        return result

    def test_a_small_bound(self):
        self.assertEqual(self.passes_by_directed_search(bakery(baking_day()), "--witness", "w.jsonl")["events"], 600)
        self.run_verb(0, "recheck", "w.jsonl")

    def test_a_liveness_property(self):
        for bound in "Nat", 2:
            self.passes_by_directed_search(bakery(baking_day(), bound, bound, model="PROPERTY AllLeave\n"),
                                           "--assume-end", "--strict", "--accept-doubt", "unused-rule")

    def test_an_action_that_no_line_takes_does_not_repeat_the_check(self):
        self.write(bakery([line.replace("bin", "sell") for line in baking_day()]))
        result = self.check_json(2, *CHECK, "--strict", "--accept-doubt", "unused-rule")
        self.assertEqual(result["vacuity"]["never_taken"], ["Bin"])
        self.assertLess(result["cuts"], 30_000)

    def test_a_pass_that_fails_strict_by_its_behavior_gets_the_other_searches(self):
        lines = [f"op=load tray={tray}" for tray in range(1, 8)] + ["op=count raw=6", "op=sell tray=1", "op=bin tray=2"]
        files = bakery(lines, trays=8, model="INVARIANT Never\n")
        files["M.tla"] = files["M.tla"].replace("====", "Never == 8 \\in shelf => 8 \\in out\n====")
        self.write(files)
        self.assertIsNotNone(self.check_json(0, *CHECK)["cuts"])
        self.assertIsNone(self.check_json(2, *CHECK, "--strict")["cuts"])

    def test_a_step_belongs_to_an_earlier_gap(self):
        for vans, idle_count in (2, 0), (3, 2), (2, 20), (7, 20):
            with self.subTest(vans=vans, idle_count=idle_count):
                lines = [f"op={op} van={van}" for op in ("leave", "deliver") for van in range(1, vans + 1)]
                lines += ["op=idle"] * idle_count + ["op=audit slips=0", "op=leave van=8", "op=deliver van=8",
                                                     "op=audit slips=1"]
                self.write(DEPOT, {"a.log": "".join(line + "\n" for line in lines)})
                self.check(0, *CHECK, "--witness", "w.jsonl")
                self.run_verb(0, "recheck", "w.jsonl")
                self.write({"a.log": "".join(line + "\n" for line in [*lines, "op=audit slips=0"])})
                self.assertEqual(self.check_json(1, *CHECK)["failed_at"], len(lines) + 1)

    def test_a_count_is_explained_by_the_steps_that_later_lines_need(self):
        for count in 12, 30:
            with self.subTest(count):
                sold = range(2, count + 1, 2)
                lines = [f"op=load tray={tray}" for tray in range(1, count + 1)] + [f"op=count raw={count // 2}"]
                lines += [f"op=sell tray={tray}" for tray in sold] + [f"op=count raw={count // 2}"]
                self.write(bakery(lines, "Nat", "Nat", count))
                self.check(0, *CHECK, "--max-cuts", "400000", "--witness", "w.jsonl")
                self.run_verb(0, "recheck", "w.jsonl")

    def test_the_steps_before_a_restart_are_replaced_by_those_that_a_later_line_needs(self):
        for lines_between, cuts in itertools.product((3, 6, 12, 25), ("400000", "1000000")):
            with self.subTest(lines_between=lines_between, cuts=cuts):
                lines = [f"op=submit job=j{job}" for job in range(1, 61)]
                lines += [f"op=take by={job % 12 + 1} job=j{job}" for job in range(1, 31)] + ["op=start by=7"]
                lines += [f"op=take by={8 + job % 5} job=j{31 + job}" for job in range(lines_between)]
                self.write(RESTARTS, {"a.log": "".join(line + "\n" for line in [*lines, "op=take by=7 job=j30"])})
                self.check(0, *CHECK, "--max-cuts", cuts, "--witness", "w.jsonl", preexec_fn=limit_cpu(60))
                self.run_verb(0, "recheck", "w.jsonl")

    def test_law_the_verdict_is_that_of_all_hidden_steps(self):
        outcomes = set()

        def law(seed):
            rng = random.Random(seed)
            brown, burn = rng.choice([1, 1, 2, "Nat"]), rng.choice([1, 1, 2, "Nat"])
            bounds = [99 if bound == "Nat" else bound for bound in (brown, burn)]
            has_liveness = rng.random() < 0.4
            length = rng.choice([9, 14, 20, 70])
            fault_at = rng.randrange(7, length + 1) if rng.random() < 0.5 else None
            ovens, lines, loaded, rejected_at = {()}, [], 0, None
            while len(lines) < length and rejected_at is None:
                ovens = after_hidden_steps(ovens, *bounds)
                inside = [tray for tray, _ in min(ovens)]
                if len(inside) < 5 or (len(inside) < 6 and rng.random() < 0.7):
                    loaded += 1
                    line = ("load", loaded)
                else:
                    tries = [(rng.choice(["sell", "bin"]), rng.randint(1, loaded)) if rng.random() < 0.6
                             else ("count", rng.randint(0, 7)) for _ in range(40)]
                    is_wanted = fault_at is None or len(lines) + 1 < fault_at
                    line = next((one for one in tries if bool(after_line(ovens, *one)) == is_wanted), tries[0])
                ovens = after_line(ovens, *line)
                lines.append(f"op={line[0]} {'raw' if line[0] == 'count' else 'tray'}={line[1]}")
                rejected_at = None if ovens else len(lines)
            if has_liveness and ovens and rng.random() < 0.7:
                ovens = after_hidden_steps(ovens, *bounds)
                most = max(sum(state == "raw" for _, state in oven) for oven in ovens)
                ovens = after_line(ovens, "count", most)
                lines.append(f"op=count raw={most}")
            is_live = any(all(state != "raw" for _, state in oven) for oven in after_hidden_steps(ovens, *bounds))
            expected = 1 if rejected_at or (has_liveness and not is_live) else 0
            self.write(bakery(lines, brown, burn, loaded, "PROPERTY AllBake\n" if has_liveness else ""))
            result = self.check_json(expected, *CHECK, "--assume-end", "--repairs", "0")
            if rejected_at and "first suspect" not in result["summary"]:
                self.assertEqual(result["failed_at"], rejected_at)
            if expected == 0:
                self.assertEqual(run_verb(self.folder, "check", *CHECK, "--witness", "w.jsonl").returncode, 0)
                self.run_verb(0, "recheck", "w.jsonl")
            outcomes.add((expected, rejected_at is not None, result["cuts"] is not None))

        for_each_seed(self, 24, law)
        if are_fixed():
            self.assertLessEqual({(0, False, True), (1, True, True), (1, False, False)}, outcomes)


if __name__ == "__main__":
    unittest.main()
