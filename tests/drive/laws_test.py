"""Laws that hold two implementations together: of the verdict on a driven run, and of the inputs of an action."""
import json
import random
import unittest

from drive_fixture import DriveTest
from seeds import are_fixed, for_each_seed

# Refused and Idle restate a refusal and an idle event as ordinary steps, which the search over orders decides.
POOL = r"""
    EXTENDS Naturals
    VARIABLE n
    Init == n = 0
    Put(k) == n # k /\ n' = k
    Take == n > 1 /\ n' = n - 1
    Get(v) == v = n /\ UNCHANGED n
    Spill == n = 3 /\ n' = 0
    Refused(k) == n = k /\ UNCHANGED n
    Idle(waits) == n # 3 /\ (waits => n <= 1) /\ UNCHANGED n
    Next == Take \/ Spill \/ (\E waits \in BOOLEAN : Idle(waits)) \/ \E k \in 0..3 : Put(k) \/ Get(k) \/ Refused(k)
    Spec == Init /\ [][Next]_n /\ WF_n(Take) /\ WF_n(Spill)
    NeverOne == n # 1
    NoJump == [][n' # n + 2]_n
"""


def generate(chance):
    """Returns a driven run, the same with ordinary steps, and the same without its refusals and idle events."""
    driven, plain, bare, calls, values = [], [], [], [], [0]

    def add(event, **request):
        driven.append({**event, **request})
        plain.append(event)
        bare.append(event)

    add({"kind": "init", "updates": {"n": 0}}, input={"kind": "init"})
    for number in range(chance.randint(4, 12)):
        kind = chance.choices(["call", "return", "refusal", "idle"], [4, 5, 1, 1])[0] if calls else "call"
        if kind == "call":
            action = chance.choice(["Put", "Put", "Put", "Take", "Get"])
            request = {"action": action, "args": {"k": chance.randrange(4)} if action == "Put" else {}}
            values += request["args"].values()
            calls.append({"kind": "call", "operation": str(number), **request})
            add(calls[-1], input=request)
        elif kind == "return":
            call = calls.pop(chance.randrange(len(calls)))
            outcome = chance.choices(["ok", "failed", "unknown"], [5, 1, 1])[0]
            if call["action"] == "Put" and chance.random() < 0.2:
                written = next(event for event in driven if event.get("operation") == call["operation"])
                written["input"] = {**written["input"], "refused": True}
                plain[plain.index(call)] = {**call, "action": "Refused"}
                add({"kind": "return", "operation": call["operation"], "outcome": "failed"})
                plain[-1] = {**plain[-1], "outcome": "ok"}
                continue
            output = {"args": {"v": chance.choice(values)}} if (call["action"], outcome) == ("Get", "ok") else {}
            add({"kind": "return", "operation": call["operation"], "outcome": outcome, **output})
        elif kind == "refusal":
            request = {"action": "Put", "args": {"k": chance.choice(values)}}
            driven.append({**request, "outcome": "refused", "input": request})
            plain.append({**request, "action": "Refused"})
        else:
            driven.append({"kind": "observe", "input": {"kind": "idle", "inputs": ["Put", "Take", "Get"]}})
            # A fair call that is still open has not taken effect, so it may as well be made later.
            waiting = [call for call in calls if call["action"] == "Take"]
            plain[:] = [event for event in plain if event not in waiting]
            plain += [{"action": "Idle", "args": {"waits": bool(waiting)}}, *waiting]
    return driven, plain, bare


class VerdictLawTest(DriveTest):
    def verdicts(self, runs, name, options):
        files = [f"{seed}.jsonl" for seed in range(len(runs))]
        for file, events in zip(files, runs):
            lines = [{"header": {"format": "kelpie.trace/1", "run": name}}, *events]
            self.write(file, "".join(json.dumps(line) + "\n" for line in lines))
        report = self.kelpie(1, "check", *files, "--spec", "Spec.tla", "--json", "--repairs", 0, *options)
        return [check["verdict"] for check in json.loads(report)["checks"]]

    def test_refusals_and_idle_events_get_the_verdict_of_the_search(self):
        self.spec(POOL)
        for_each_seed(self, 1, self.compare_batch)

    def compare_batch(self, batch):
        driven, plain, bare = zip(*(generate(random.Random(300 * batch + run)) for run in range(300)))
        for model, *options in [""], ["", "--hidden", "Spill"], ["INVARIANT NeverOne"], ["PROPERTY NoJump"]:
            self.write("Spec.cfg", f"SPECIFICATION Spec\n{model}")
            expected = self.verdicts(plain, "plain", options)
            for run, verdict in enumerate(self.verdicts(driven, "kelpie.drive/1.1 law", options)):
                self.assertEqual(verdict, expected[run], (model, options, driven[run]))
            if are_fixed():
                pairs = list(zip(self.verdicts(bare, "bare", options), expected))
                self.assertGreater(pairs.count(("conforms", "violates")), 10, "these events decide some verdicts")
                self.assertGreater(pairs.count(("conforms", "conforms")), 50)


class InputLawTest(DriveTest):
    # Each lets Add(k) happen iff k is 1 or 2, n + k <= 4 and n # 3. None of them is direct (ClaimPaths::is_direct).
    SPELLINGS = [
        r"Step == \E k \in 1..2 : n # 3 /\ Add(k) /\ Any",
        r"When(g, A) == g /\ A  Step == When(n = 3, Reset) \/ \E k \in 1..2 : When(n # 3, Add(k))",
        r"Or(A) == A \/ Add(1)  Step == n # 3 /\ (Or(Add(2)) \/ Or(Reset))",
        r"Some(A(_), S) == \E j \in S : A(j)  Step == (n # 3 /\ Some(Add, 1..2)) \/ Some(Never, 3..4)",
        r"Some(A(_), S) == \E j \in S : A(j)  Step == Some(Add, 1..2) /\ Some(LAMBDA j : n # j /\ n' >= 0, {3})",
        r"Or(A(_), j) == A(j) \/ Never(j)  Step == \E k \in 1..2 : Or(Add, k) /\ Or(LAMBDA j : n # j /\ n' >= 0, 3)",
        r"Or(A(_), B(_), j) == A(j) \/ B(j)  Step == n # 3 /\ (Or(Add, Never, 1) \/ Or(Never, Add, 2))",
        r"Or(A(_), B(_), j) == A(j) \/ B(j)  Go(j) == n = 3 /\ n' = 4  Fit(j) == n # 3 /\ Add(j)"
        r"  Step == Or(Fit, Go, 1) \/ Or(Go, Fit, 2)",
        r"Step == \E k \in 1..2 : \A j \in {3} : n # j /\ Add(k)",
        r"Step == n # 3 /\ (\E k \in 1..3 : Add(k)) /\ \E k \in 0..2 : Add(k)",
        r"RECURSIVE Upto(_)  Upto(j) == j > 0 /\ (Add(j) \/ Upto(j - 1))  Step == n # 3 /\ Upto(2)",
        r"Inner(j) == \E k \in {j - 1} : Add(k)  Step == n # 3 /\ \E k \in 2..3 : Inner(k)",
    ]

    def test_each_spelling_of_next_gets_the_same_inputs_and_verdicts(self):
        enabled = {(n, k) for n in (0, 1, 2) for k in (1, 2)}
        system = """
            if action == "Reset": s.n = 0
            if action == "Add":
                print(json.dumps([s.n, k]), file=open("sent", "a"), flush=True)
                if k not in (1, 2) or s.n == 3 or s.n + k > %d: return REFUSED
                s.n += k
        """
        for spelling in self.SPELLINGS:
            with self.subTest(spelling):
                self.spec(rf"""
                    EXTENDS Naturals
                    VARIABLE n
                    Init == n = 0
                    Add(k) == n + k <= 4 /\ n' = n + k
                    Reset == n' = 0
                    Never(k) == n > 9 /\ n' = k
                    Any == \E k \in 0..9 : n' = k
                    {spelling}
                    Next == Step \/ Reset
                """)
                self.write("sent", "")
                self.adapter({"Add": ["k"], "Reset": []}, system % 4)
                self.drive(0, "--runs", 6)
                self.assertEqual(set(map(tuple, self.events("sent"))), enabled)
                for bound, code in (3, 1), (4, 0), (5, 1):
                    self.adapter({"Add": ["k"], "Reset": []}, system % bound, probes=["Add"])
                    self.drive(code, "--runs", 6, "--max-shrink", 0)


if __name__ == "__main__":
    unittest.main()
