"""Several clients: rounds, open calls, crashes and idle answers.

The adapters have no threads. Their calls are generators, which a seeded scheduler interleaves at each `yield`.
"""
import json
import textwrap
import unittest

from drive_fixture import COUNTER_BODY, COUNTER_INPUTS, DriveTest, shrunk
from time_limits import HANG, TENTH_OF_A_SECOND, on_adapter_clock

SCHEDULER = """
import json, os, random, sys, time, types
REFUSED, WAIT = {{"outcome": "refused"}}, "wait"
random.seed(1)
def apply(action, c=None, k=None):
{body}
    return
    yield
def make_calls(calls):
    for call in calls:
        history.append({{"kind": "call", "operation": call["operation"]}})
        yield
        answer = yield from apply(call["action"], **call.get("args", {{}}))
        history.append({{"kind": "return", "operation": call["operation"], **(answer or {{}})}})
def schedule(clients):
    ready = list(clients)
    while ready:
        client = ready.pop(random.randrange(len(ready)))
        result = next(client, "done")
        if result == "done":
            clients.remove(client)
        if result != WAIT:
            ready = list(clients)
print(json.dumps({hello!r}), flush=True)
for request in map(json.loads, sys.stdin):
    history = []
    if request.get("kind") == "init":
        s, clients = types.SimpleNamespace(n=0, disk=0, busy=[], holder=None), []
    if request.get("kind") == "round":
        assert len(request["clients"]) == 3 and sum(map(len, request["clients"])) <= 6
        clients += map(make_calls, request["clients"])
        schedule(clients)
        answer = {{"history": history}}
        {after_round}
    else:
        schedule([make_calls([{{"action": request.get("kind"), "operation": "", **request}}])])
        answer = {{key: value for key, value in history[1].items() if key not in ("kind", "operation")}}
    print(json.dumps(answer), flush=True)
"""

LOCK = r"""
    VARIABLE holder
    Client == {"a", "b", "c"}
    Init == holder = "none"
    Lock(c) == holder = "none" /\ holder # c /\ holder' = c
    Unlock(c) == holder = c /\ holder' = "none"
    Next == \E c \in Client : Lock(c) \/ Unlock(c)
    Spec == Init /\ [][Next]_holder /\ \A c \in Client : WF_holder(Lock(c))
"""

REGISTER = r"""
    VARIABLE n
    Init == n = 0
    Put(k) == n' = k
    Get(v) == v = n /\ UNCHANGED n
    Crash == UNCHANGED n
    Next == Crash \/ \E k \in {0, 1, 2} : Put(k) \/ Get(k)
"""

MAPPING = r"""
    ---- MODULE Log ----
    EXTENDS Spec
    VARIABLE event
    Mapping == \/ event.action = "Add" /\ Add(event.k)
               \/ event.action = "Read" /\ Read(event.body.count)
               \/ event.action = "Reset" /\ Reset
    ====
"""


class RoundsTest(DriveTest):
    def clients(self, inputs, *bodies, after_round="pass", **fields):
        body = "".join(textwrap.indent(textwrap.dedent(one), "    ") + "\n" for one in bodies)
        hello = {"format": "kelpie.drive/1.1", "inputs": inputs, "probes": [], "clients": 3, **fields}
        self.write("adapter.py", SCHEDULER.format(body=body, hello=hello, after_round=after_round))

    def counter(self, first="", **fields):
        self.clients(COUNTER_INPUTS, first, COUNTER_BODY, **fields)

    def lock(self, wait, after_round="pass"):
        self.spec(LOCK)
        self.write("Spec.cfg", "SPECIFICATION Spec")
        lines = ["if action == 'Lock':", "s.busy.append(c)", *wait, "s.busy.remove(c)", "s.holder = c"]
        self.clients({"Lock": ["c"], "Unlock": ["c"]}, "assert c not in s.busy", "\n    ".join(lines),
                     "if action == 'Unlock': s.holder = None", after_round=after_round, blocking=["Lock"], session="c")

    def test_inputs_are_enabled_in_every_interleaving(self):
        self.counter("if action == 'Add' and random.random() < 0.2: return {'outcome': 'failed'}")
        result = self.drive(0, "--strict")
        self.assertEqual([counts["refused"] for counts in result["inputs"].values()], [0, 0, 0])
        self.assertEqual(result["steps"], {name: counts["taken"] for name, counts in result["inputs"].items()})
        self.assertGreater(result["rounds"], 50)
        pairs = [one["actions"] for one in result["overlaps"]]
        self.assertIn(["Add", "Reset"], pairs)
        self.assertNotIn(["Reset", "Reset"], pairs)

    def test_a_race_is_shrunk_and_drawn(self):
        self.counter("if action == 'Add': n = s.n; yield; s.n = n + k; return\n"
                     "if action == 'Reset': return {'steps': []}")
        result = self.violation()
        self.assertEqual(shrunk(result), ["Add 1", "Add 1", "Read"])
        self.assertTrue(result["failure"]["confirmed"])
        self.assertRegex(self.text(1, "--replay", "out/shrunk.jsonl"), r"3   (\| \+|\+ \|) Add\(k = 1\)\n")
        self.counter()
        self.assertGreaterEqual(self.drive(0, "--replay", "out/shrunk.jsonl")["replays"][0]["repeats"], 10)

    def test_a_failure_that_needs_no_race_loses_its_rounds(self):
        self.counter("if action == 'Read' and s.n == 3 and os.path.exists('raced'): return {'args': {'v': 9}}",
                     after_round="open('raced', 'w').close()")
        result = self.violation()
        self.assertIn("call", [event.get("kind") for event in self.events("out/run.jsonl")])
        self.assertNotIn("call", [event.get("kind") for event in result["failure"]["events"]])

    def test_a_refusal_after_a_round_is_checked(self):
        self.counter(probes=["Add", "Reset"])
        self.assertGreater(self.drive(0, "--strict")["inputs"]["Reset"]["refused"], 0)
        self.counter("if action == 'Read' and s.disk: return REFUSED", after_round="s.disk = 1")
        self.assertEqual(self.violation()["check"], 8)

    def test_a_refusal_in_a_round_that_no_order_allows_is_a_violation(self):
        self.spec(REGISTER)
        inputs, store = {"Put": ["k"], "Get": []}, """
            if action == "Put":
                s.busy.append(k)
                yield
                s.busy.remove(k)
                s.n = k
            if action == "Get":
                return {"outcome": "%s"} if s.busy else {"args": {"v": s.n}}
        """
        self.clients(inputs, store % "failed")
        self.assertGreater(self.drive(0)["inputs"]["Get"]["failed"], 0)
        self.clients(inputs, store % "refused")
        result = self.violation()
        self.assertEqual(sorted(text.split()[0] for text in shrunk(result)), ["Get", "Put"])
        self.assertIn("the system refused Get", result["explanations"][0]["remark"])
        self.assertIn("-> refused", self.text(1))

    def test_a_refusal_that_another_step_explains_is_no_doubt(self):
        self.spec(r"""
            VARIABLE open
            Init == open = {}
            Write(c) == open' = open \cup {c}
            Commit(c) == c \in open /\ open' = open \ {c}
            Abort(c) == open' = open \ {c}
            Next == \E c \in {"a", "b"} : Write(c) \/ Commit(c) \/ Abort(c)
        """)
        self.clients({"Write": ["c"], "Commit": ["c"]}, """
            if action == "Commit" and c not in s.busy: return REFUSED
            s.busy = [other for other in s.busy if other != c]
            if action == "Write" and random.random() < 0.5: return {"action": "Abort", "args": {"c": c}}
            if action == "Write": s.busy.append(c)
        """, probes=["Commit"], session="c")
        self.drive(0, "--strict")

    def test_a_mapping_reads_the_operations_of_a_round(self):
        self.write("Log.tla", MAPPING)
        mapped, read = ["--map", "Log.tla"], "if action == 'Read': return {'body': {'count': s.n}}\n"
        self.counter(read, probes=["Add", "Reset"])
        result = self.drive(0, "--strict", *mapped)
        self.assertGreater(result["rounds"], 50)
        self.assertEqual(result["sent"], 900)
        self.assertEqual(result["steps"], {name: counts["taken"] for name, counts in result["inputs"].items()})
        cut = "if action in ('Add', 'Read') and random.random() < 0.1: return {'outcome': 'unknown'}\n"
        self.counter(cut + read)
        self.drive(0, "--strict", *mapped)
        self.counter(read + "if action == 'Add': n = s.n; yield; s.n = n + k; return\n"
                            "if action == 'Reset': return {'steps': []}")
        self.assertEqual(shrunk(self.violation(check=mapped)), ["Add 1", "Add 1", "Read"])
        self.counter("if action == 'Read' and s.disk: return REFUSED\n" + read, after_round="s.disk = 1")
        self.assertEqual(self.violation(check=mapped)["check"], 8)
        self.counter(read, after_round="os._exit(5)")
        self.violation(check=mapped)
        self.counter("if action == 'Read' and clients: return {'body': {}}\n" + read)
        self.assertIn("count", self.text(3, *mapped))

    def test_a_mapping_reads_open_calls(self):
        self.write("Log.tla", r"""
            ---- MODULE Log ----
            EXTENDS Spec
            VARIABLE event
            Mapping == (event.action = "Lock" /\ Lock(event.c)) \/ (event.action = "Unlock" /\ Unlock(event.c))
            ====
        """)
        self.lock(["while s.holder: yield WAIT"], "answer['idle'] = True")
        self.drive(0, "--strict", "--map", "Log.tla")
        self.lock(["first = s.holder", "while first: yield WAIT"], "answer['idle'] = True")
        self.assertEqual(len(shrunk(self.violation(check=["--map", "Log.tla"]))), 3)

    def test_a_rare_race_is_shrunk(self):
        self.counter("""
            if action == "Add":
                n = s.n
                if random.random() < 0.03: yield
                s.n = n + k
                return
            if action == "Reset": return {"steps": []}
        """)
        result = self.violation("--runs", 2000, "--max-shrink", 2000)
        self.assertEqual([text.split()[0] for text in shrunk(result)], ["Add", "Add", "Read"])

    def test_a_fault_follows_a_write_whose_key_is_then_read(self):
        self.spec(r"""
            EXTENDS Naturals
            VARIABLE rows
            Init == rows = [k \in 1..40 |-> 0]
            Put(k) == rows' = [rows EXCEPT ![k] = @ + 1]
            Get(k, v) == v = rows[k] /\ UNCHANGED rows
            Crash == UNCHANGED rows
            Next == Crash \/ \E k \in 1..40 : Put(k) \/ \E v \in Nat : Get(k, v)
        """)
        # A write reaches the disk when its round ends.
        self.clients({"Put": ["k"], "Get": ["k"], "Crash": []}, """
            if action == "Put": s.busy.append(k)
            if not clients: s.disk = len(s.busy)
            if action == "Crash": del s.busy[s.disk:]
            if action == "Get": return {"args": {"v": s.busy.count(k)}}
        """)
        for seed in range(1, 6):
            self.drive(1, "--runs", 2, "--seed", seed, "--max-shrink", 0)

    def test_a_run_ends_soon_when_only_probes_are_left(self):
        self.spec("VARIABLE n\nInit == n = 0\nUse == n = 0 /\\ n' = 1\nNext == Use")
        self.clients({"Use": []}, "if s.n and action == 'Use': return REFUSED\nif action == 'Use': s.n = 1",
                     probes=["Use"])
        self.assertLess(self.drive(0)["rounds"], 40)

    def test_a_return_may_report_other_steps(self):
        reads = "[{'action': 'Read', 'args': {'v': s.n}}, {'action': 'Read', 'args': {'v': %s}}]"
        self.counter("if action == 'Add' and k == 3 and clients: return {'steps': %s}" % (reads % "s.n"))
        self.assertGreater(self.drive(0)["inputs"]["Add"]["replaced"], 0)
        self.counter("if action == 'Add' and k == 3 and clients: return {'steps': %s}" % (reads % "9"))
        self.violation()

    def test_a_call_stays_open_until_its_guard_holds(self):
        self.lock(["while s.holder: yield WAIT"], "answer['idle'] = True")
        self.assertIn(["Lock", "Unlock"], [one["actions"] for one in self.drive(0, "--strict")["overlaps"]])
        self.lock(["first = s.holder", "while first and s.holder == first: yield WAIT"])
        self.assertEqual([text.split()[0] for text in shrunk(self.violation())], ["Lock"] * 3 + ["Unlock"])

    def test_a_lost_wake_up_is_a_violation_at_once_if_the_system_is_idle(self):
        never_woken = ["first = s.holder", "while first: yield WAIT"]
        self.lock(never_woken, "answer['idle'] = True")
        result = self.violation()
        self.assertEqual(sorted(text.split()[0] for text in shrunk(result)), ["Lock", "Lock", "Unlock"])
        self.assert_wording(result["explanations"][0]["remark"], "Lock")
        self.lock(["while s.holder: yield WAIT"], "answer['idle'] = True")
        self.write("Spec.cfg", "INIT Init\nNEXT Next")
        self.assertIn("no SPECIFICATION with WF or SF", self.text(2, "--runs", 4))

    @on_adapter_clock
    def test_a_lost_wake_up_is_a_violation_after_the_timeout(self):
        self.lock(["first = s.holder", "while first: yield WAIT"], f"history or os.system({TENTH_OF_A_SECOND!r})")
        result = self.drive(1, "--timeout", 1, "--out", "out")
        self.assertEqual(sorted(text.split()[0] for text in shrunk(result)), ["Lock", "Lock", "Unlock"])
        remark = "a call of Lock stayed open beyond --timeout"
        self.assertIn(remark, self.kelpie(1, "check", "out/shrunk.jsonl", "--spec", "Spec.tla"))
        self.assertIn(remark, self.text(1, "--timeout", 1, "--replay", "out/shrunk.jsonl"))
        self.lock(["while s.holder: yield WAIT"])
        self.text(0, "--replay", "out/shrunk.jsonl")

    def test_a_hidden_step_may_explain_an_overdue_call(self):
        self.spec(LOCK.replace("Next == ", 'Steal == holder = "none" /\\ holder\' = "thief"\n    Next == Steal \\/ '))
        request = {"action": "Lock", "args": {"c": "a"}}
        lines = [{"header": {"format": "kelpie.trace/1", "run": "kelpie.drive/1.1 test"}},
                 {"kind": "init", "input": {"kind": "init"}},
                 {"kind": "call", "operation": "1", **request, "input": request},
                 {"kind": "observe", "input": {"kind": "overdue"}}]
        self.write("run.jsonl", "".join(json.dumps(line) + "\n" for line in lines))
        self.kelpie(1, "check", "run.jsonl", "--spec", "Spec.tla")
        self.kelpie(0, "check", "run.jsonl", "--spec", "Spec.tla", "--hidden", "Steal")

    def test_a_crash_in_a_round_loses_an_acknowledged_write(self):
        self.spec(REGISTER)
        store = """
            if action == "Put":
                crashes = len(s.busy)
                yield
                if len(s.busy) > crashes:
                    s.n = random.choice([s.n, k])
                    return {"outcome": "%s"}
                s.n = k
            if action == "Crash":
                s.busy.append(1)
            if action == "Get":
                return {"args": {"v": s.n}}
        """
        inputs = {"Put": ["k"], "Get": [], "Crash": []}
        self.clients(inputs, store % "unknown")
        result = self.drive(0, "--strict")
        self.assertGreater(result["inputs"]["Put"]["unknown"], 0)
        self.assertEqual(result["sent"], 900, "the runs go on")
        self.clients(inputs, store % "ok")
        self.assertCountEqual(shrunk(self.violation("--runs", 500)), ["Put 1", "Crash", "Get"])

    def test_a_death_in_a_round_is_a_violation(self):
        self.counter(after_round="os._exit(5)")
        result = self.violation()
        self.assertEqual((result["failure"]["adapter_exit"], len(shrunk(result))), ("exit code 5", 2))

    @on_adapter_clock
    def test_a_silent_adapter_is_inconclusive_but_a_call_that_hangs_is_a_violation(self):
        self.counter(after_round=f"os.system({HANG!r})")
        self.assertEqual(self.drive(2, "--timeout", 1, "--max-shrink", 0)["limit"]["name"], "timeout")
        self.counter("while clients: yield WAIT", after_round=f"os.system({TENTH_OF_A_SECOND!r})")
        self.assertIn("stayed open beyond --timeout", self.text(1, "--timeout", 1, "--max-shrink", 0))

    def test_bad_histories(self):
        for change, part in (("answer = {}", "has no history"), ("history.reverse()", "return before its call"),
                             ("history.append(history[-1])", "returned before"), ("history.append({})", "neither"),
                             ("history.insert(0, history[0])", "twice"), ("history[-1]['outcom'] = 1", "outcom"),
                             ("history[0]['operation'] = 1", "column"), ("answer['idle'] = 1", "column"),
                             ("os.write(1, b'{\"history\": []}\\n' * 99)", "answers no request")):
            self.counter(after_round=change)
            self.assertIn(part, self.text(3))

    def test_bad_first_lines(self):
        for fields, part in (({"clients": 0}, "1 to 64"), ({"blocking": ["Jump"]}, "no input"),
                             ({"session": "t"}, "names no argument"), ({"init": ["m"]}, "cannot choose"),
                             ({"probes": ["Add: k > 1"]}, "one of n + k <= 6")):
            self.counter(**fields)
            self.assertIn(part, self.text(3))
        self.counter(sesion="k")
        self.assertIn("unknown field sesion", self.text(2))

    def test_clients_that_never_overlap_are_advice(self):
        self.counter()
        self.assertIn("no-overlap", json.dumps(self.drive(2, "--strict", "--depth", 1)))


if __name__ == "__main__":
    unittest.main()
