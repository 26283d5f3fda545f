"""`init` chooses rules, first values and constants by replay. Each draft must accept its log and reject a wrong one."""

import unittest

from evidence_fixture import EvidenceTest, json_lines

TANK = r"""VARIABLE level
Init == level = 0
Fill == level' = level + 2
Drain == level > 0 /\ level' = level - 1
Next == Fill \/ Drain
"""
JOBS = r"""CONSTANT Job
VARIABLE phase
Init == phase = [j \in Job |-> "queued"]
Launch(j) == phase[j] = "queued" /\ phase' = [phase EXCEPT ![j] = "running"]
EndKilled(j) == phase[j] = "running" /\ phase' = [phase EXCEPT ![j] = "queued"]
EndNormal(j) == phase[j] = "running" /\ phase' = [phase EXCEPT ![j] = "over"]
Purge(j) == phase[j] = "over" /\ phase' = [phase EXCEPT ![j] = "gone"]
Next == \E j \in Job : Launch(j) \/ EndKilled(j) \/ EndNormal(j) \/ Purge(j)
"""
DOCK = r"""CONSTANTS Berths, N
(* --algorithm Dock {
  variable vacant = Berths;
  process (Ship \in 1..N) {
    Approach: skip;
    Moor: await vacant > 0; vacant := vacant - 1;
    Unload: skip;
    Sail: vacant := vacant + 1; goto Approach
  }
} *)
"""
RENTAL = r"""CONSTANTS Bikes, Bills, MaxLate, Rate, Limit
VARIABLES out, owed, paid
Init == out = {} /\ owed = 0 /\ paid = {}
Rent(b) == b \notin out /\ owed < Limit /\ out' = out \cup {b} /\ UNCHANGED <<owed, paid>>
Return(b, late) == b \in out /\ out' = out \ {b} /\ owed' = owed + late * Rate /\ UNCHANGED paid
Settle(r, n) == r \notin paid /\ n = owed /\ paid' = paid \cup {r} /\ owed' = 0 /\ UNCHANGED out
Next == \/ \E b \in Bikes : Rent(b) \/ \E late \in 0..MaxLate : Return(b, late)
        \/ \E r \in Bills, n \in 1..owed : Settle(r, n)
"""
RENTAL_MODEL = 'INIT Init\nNEXT Next\nCONSTANTS Bikes = {{"b"}} Bills = {{"r"}} MaxLate = 2 Rate = {} Limit = {}\n'
RENTAL_LOG = "".join(f"09:00:{i:02},000 INFO shop: {text}\n" for i, text in enumerate(
    text for bike, first, second in (("k7a", 3, 4), ("k2c", 5, 1), ("k9e", 2, 6)) for text in (
        f"bike rented bike={bike}", f"rental refused bike={bike}",
        f"bike returned bike={bike} days_late={first} owed={first * 25}", f"bike rented bike={bike}",
        f"bike returned bike={bike} days_late={second} owed={(first + second) * 25}",
        f"money came in bill=x{bike} sum={(first + second) * 25}")))


def rows(form, *values):
    return "".join(form.format(*row.split()) + "\n" for row in values)


def dock_log(berths, moves):
    """In the format of Python's logging. A positive move is a ship that comes, a negative one a ship that goes."""
    messages = [f"harbour opens with {berths} places"]
    for move in moves:
        berths -= 1 if move > 0 else -1
        messages.append(f"ship-{abs(move)} {'tied up' if move > 0 else 'cast off'}, {berths} vacant")
    return "".join(f"2026-03-01 10:00:{i:02},{i * 37 % 1000:03} INFO port.dock: {text}\n"
                   for i, text in enumerate(messages))


class ReplayTest(EvidenceTest):
    def draft(self, body, log, constants="", exit_code=0):
        self.write({"S.tla": f"---- MODULE S ----\nEXTENDS Integers, Sequences, Bags\n{body}====\n", "log": log,
                    "S.cfg": "INIT Init\nNEXT Next\n" + (constants and f"CONSTANTS {constants}\n")})
        for written in self.folder.glob("SMap.*"):
            written.unlink()
        self.summary = self.run_verb(0, "init", "--spec", "S.tla", "log")
        return self.expect(exit_code, log)

    def expect(self, exit_code, log):
        self.write({"log": log})
        try:
            return self.check(exit_code, "log", "--map", "SMap.tla")
        except AssertionError as error:
            raise AssertionError(f"{self.summary}\n{error}") from None

    def reject(self, log, old, new):
        self.assertIn(old, log)
        self.expect(1, log.replace(old, new, 1))

    def test_arguments_are_not_taken_from_a_roster(self):
        spec = r"""VARIABLE at
Init == at = "x"
Fly(p, q) == at = p /\ p # q /\ at' = q
Next == \E p, q \in {"x", "y", "z"} : Fly(p, q)
"""
        for hubs in (["xy"] * 4, ["xy", "xz", "yz", "xy"]):
            log = json_lines({"op": "fly", "hubs": list(pair), "leg": {"src": p, "dst": q}}
                             for pair, (p, q) in zip(hubs, ("xz", "zy", "yx", "xy")))
            self.draft(spec, log)
            self.assertIn("Fly(event.leg.src, event.leg.dst)", self.summary)

    def test_fields_describe_one_added_record(self):
        for empty, added in (("<<>>", "Append(out, r)"), ("{}", r"out \cup {r}"),
                             ("EmptyBag", "out (+) SetToBag({r})")):
            spec = (f"VARIABLES out, n\nInit == out = {empty} /\\ n = 0\n"
                    f"Bill == \\E k \\in 1..3 : LET r == [serial |-> n + 7, net |-> k, gross |-> 2 * k] "
                    f"IN out' = {added} /\\ n' = n + 1\n"
                    "Next == Bill\n")
            log = rows("op=Bill serial={} net={} gross={}", "7 1 2", "8 3 6", "9 2 4")
            self.draft(spec, log)
            self.reject(log, "serial=9 net=2 gross=4", "serial=7 net=1 gross=2")
            self.reject(log, "gross=6", "gross=2")

    def test_an_argument_from_all_strings_is_found(self):
        spec = r"""VARIABLES peer, n
Init == peer = "" /\ n = 0
Meet(a) == peer' = a /\ n' = 0
Hear(a) == peer = a /\ n' = n + 1 /\ UNCHANGED peer
Next == \E a \in STRING : Meet(a) \/ Hear(a)
"""
        log = rows("op={} who={}", "meet ann", "hear ann", "meet bob", "meet cy", "hear cy", "hear cy")
        self.draft(spec, log)
        self.reject(log, "hear who=cy", "hear who=bob")

    def test_a_field_is_the_new_member(self):
        spec = r"""VARIABLE used
Init == used = {}
Allot == \E k \in (1..9) \ used : used' = used \cup {k}
Next == Allot
"""
        log = rows("op=allot port={}", "4", "2", "7", "5")
        self.draft(spec, log)
        self.reject(log, "port=7", "port=4")

    def test_a_field_of_a_record_in_a_variable(self):
        spec = r"""VARIABLE acct
Init == acct = [c \in {"a", "b"} |-> [debt |-> 0, open |-> TRUE]]
Lend(c) == acct' = [acct EXCEPT ![c].debt = @ + 5]
Next == \E c \in {"a", "b"} : Lend(c)
"""
        log = rows("op=lend who={} debt={}", "a 5", "b 5", "a 10")
        self.draft(spec, log)
        self.reject(log, "debt=10", "debt=5")

    def test_sets_come_from_the_log_that_is_checked(self):
        for constants in ("", "Job = {a, b}", 'Job = {"a"}'):
            self.draft(JOBS, rows("op={} job={}", "Launch a", "Launch b", "EndNormal a") + "starting\n", constants)
            later = rows("op={} job={}", "Launch c", "Launch a", "Launch d", "EndNormal d")
            self.expect(0, later)
            self.reject(later, "EndNormal job=d", "EndNormal job=e")

    def test_two_fields_give_the_kind(self):
        for killed, normal in (("killed", "normal"), ("red", "green")):
            life = rows("op=launch job=J\nop=end job=J why={}", killed, normal) + "op=purge job=J\n"
            log = life.replace("J", "j1") + life.replace("J", "j2")
            self.draft(JOBS, log, "Job = {j1, j2}")
            self.reject(log, killed, normal)
            self.reject(log, normal, killed)

    def test_one_kind_is_either_of_two_actions(self):
        log = rows("op={} job=j1", "launch", "end", "launch", "end", "purge")
        self.draft(JOBS, log, "Job = {j1}")
        self.expect(1, rows("op={} job=j1", "launch", "end", "end"))

    def test_a_kind_is_any_step_of_a_process(self):
        log = rows("type=MoorMaster self={} pc={} vacant={}",
                   "1 Moor 2", "1 Unload 1", "2 Moor 1", "1 Sail 1", "1 Approach 2")
        self.draft(DOCK, log, "Berths = 2 N = 2")
        self.assertIn("Ship(event.self)", self.summary)
        self.assertNotRegex(self.summary, "warning|bug")
        self.reject(log, "pc=Sail", "pc=Moor")
        self.reject(log, "Sail vacant=1", "Sail vacant=2")

    def test_a_result_is_compared_whatever_the_action_is_called(self):
        operation = "{{:process 0 :type :invoke :f :{0} :value {1}}}\n{{:process 0 :type :ok :f :{0} :value {2}}}"
        log = rows(operation, "put 4 4", "get nil 4", "put 6 6", "get nil 6", "put 7 7", "get nil 7")
        stale = log.replace(":get :value 7", ":get :value 4")
        for look in (r"Glance \/", ""):
            spec = ("VARIABLE x\nInit == x = 0\nGlance == UNCHANGED x\nPut(v) == x' = v\n"
                    f"Next == {look} \\E v \\in 0..9 : Put(v)\n")
            self.draft(spec, log)
            self.expect(1, stale)
            self.draft(spec, stale, exit_code=1)

    def test_the_first_state_comes_from_the_log(self):
        spec = r"""VARIABLE stock
Init == stock = [s \in {"n", "w"} |-> 0]
Supply(s) == stock' = [stock EXCEPT ![s] = @ + 10]
Next == \E s \in {"n", "w"} : Supply(s)
"""
        for west in (15, 40):
            log = rows("op=supply shop={} stock={}", "n 15", f"w {west}", "n 25", f"w {west + 10}", "n 35")
            self.draft(spec, log)
            self.assertIn("LogInit assumes", self.summary)
            self.reject(log, "stock=35", "stock=25")

    def test_a_wrong_first_line_is_no_other_start(self):
        self.draft(TANK, rows("op=fill level={}", "3", "4", "6", "8"))
        self.assertNotIn("LogInit", self.summary)
        self.assertIn("not confirmed: level' = event.level", self.summary)

    def test_a_comparison_that_holds_once_is_dropped_and_listed(self):
        self.draft(TANK, "op=fill level=77\n" * 29 + "op=drain level=57\n")
        self.assertIn("no field is compared", self.summary)
        self.assertIn("not confirmed: level", self.summary)

    def test_the_state_overrules_names(self):
        log = rows("op={} level={}", "drain 2", "drain 4", "fill 3", "drain 5", "fill 4", "fill 3")
        self.draft(TANK, log)
        self.assert_wording(self.summary, "warning:", "drain", "Drain")
        self.reject(log, "level=5", "level=2")

    def test_an_algorithm_and_a_text_log(self):
        log = dock_log(3, [1, 2, -1, 3, 1, -2, -3, -1])
        for saved in (log, "\ufeff" + log.replace("\n", "\r\n")):
            self.draft(DOCK, saved, "Berths = 2 N = 2")
            self.assertRegex(self.summary, "warning: .* Approach, Unload .*Hidden")
            self.reject(log, "0 vacant", "1 vacant")
            self.expect(0, dock_log(5, [6, 5, 4, 3, 2, -4, 1, -6]))
            self.expect(1, dock_log(2, [1, 2, 3]))

    def test_a_bug_in_the_sample_is_not_explained_away(self):
        for moves, line in (([1, 2, -1, 3, -2, -2, -3], 7), ([1, 2, -1, -2] * 3 + [1, 1, -1], 15),
                            ([1, -1, 2, 3, -3, 3, 1, 4, -2], 9)):
            self.assertIn(f"violated at event {line}", self.draft(DOCK, dock_log(3, moves), "Berths = 3 N = 2", 1))

    def test_names_in_sentences_are_values(self):
        log = rows("INFO:root:{} was {}", "backup launched", "report launched", "backup killed",
                   "index launched", "report killed", "backup launched")
        self.draft(JOBS, log)
        self.expect(0, rows("INFO:root:{} was {}", "other launched", "other killed"))
        self.reject(log, "report was killed", "backup was killed")

    def test_a_line_before_the_step_is_no_step(self):
        spec = r"""(* --algorithm Till {
  variables clerk = 0, cash = 0;
  process (P \in 1..2) {
    a: await clerk = 0; clerk := self;
    b: with (d \in 1..9) { cash := cash + d };
    c: clerk := 0; goto a
  }
} *)
"""
        turn = ("thread 1 queues\nthread 2 queues\nthread 1 sits down\nthread 1 rings up 3, cash={}\n"
                "thread 1 goes for a break\n"
                "thread 2 sits down\nthread 2 rings up 5, cash={}\nthread 2 goes for a break\n")
        log = turn.format(3, 8) + turn.format(11, 16)
        self.draft(spec, log)
        self.reject(log, "up 5", "up 4")
        self.reject(log, "thread 1 goes for a break\n", "")
        self.draft(spec, log + "thread 1 sits down\nthread 2 sits down\n", exit_code=1)

    def test_no_step_is_guessed_without_a_trial(self):
        spec = "---- MODULE S ----\nEXTENDS Naturals\nCONSTANT Rate\n" + TANK.replace("+ 2", "+ Rate") + "====\n"
        self.write({"S.tla": spec, "log": rows("op={} level={}", "up 2", "down 1", "up 3")})
        self.assertNotIn("by replay", self.run_verb(2, "init", "--spec", "S.tla", "log"))

    def test_a_broken_invariant_changes_no_rule(self):
        self.write({"S.trace.cfg": "INIT Init\nNEXT Next\nINVARIANT Low\n"})
        log = rows("op={} level={}", "up 2", "down 1", "up 3", "up 5")
        self.assertIn("Low", self.draft(TANK + "Low == level < 5\n", log, exit_code=1))

    def test_lines_without_a_rule_are_not_counted_as_conforming(self):
        noise = rows("op={} hits={}", *(f"cache {i}" for i in range(5)))
        spec = TANK + "Low == level < 2\n"
        self.write({"S.trace.cfg": "INIT Init\nNEXT Next\nINVARIANT Low\n"})
        self.draft(spec, noise + rows("op={} level={}", "fill 2", "drain 1", "fill 3") + noise, exit_code=1)
        self.assert_wording(self.summary, "10 lines", "log:6")
        self.draft(spec.replace("< 2", "< 3"), noise + rows("op={} level={}", "fill 2", "drain 1", "fill 3") + noise,
                   exit_code=1)
        self.assertIn("The log conforms for 7 of 13 lines.", self.summary)

    def test_a_draft_that_fails_under_the_numbers_of_the_small_model_names_them(self):
        self.write({"S.tla": f"---- MODULE S ----\nEXTENDS Integers\n{RENTAL}====\n", "log": RENTAL_LOG,
                    "S.cfg": RENTAL_MODEL.format(1, 2)})
        summary = self.run_verb(2, "init", "--spec", "S.tla", "log")
        self.assertRegex(summary, "warning: .* Rate, Limit;.*--config")
        self.assertIn("Bills <- LoggedBills", (self.folder / "SMap.cfg").read_text())

    def test_names_choose_the_steps_if_no_draft_explains_the_log(self):
        log = "".join(line for line in RENTAL_LOG.splitlines(keepends=True) if "refused" not in line)
        log = log.replace("shop: ", "").replace("bike returned", "return").replace("money came in", "open bill settled")
        report = self.draft(RENTAL, log, 'Bikes = {"b"} Bills = {"r"} MaxLate = 2 Rate = 1 Limit = 2', exit_code=1)
        self.assertIn("owed < Limit", report)
        self.assertIn("Settle(event.bill, event.sum)\n", self.summary)

    def test_last_lines_are_proposed_as_ends_that_decide_liveness(self):
        ends = r'Ends == \A j \in Job : phase[j] = "running" ~> phase[j] = "gone"'
        spec = f"---- MODULE S ----\n{JOBS}{ends}\n====\n"
        steps = rows("op={} job={}", "launch a", "end_normal a", "purge a", "launch b", "end_normal b", "purge b")
        model = 'INIT Init\nNEXT Next\nCONSTANT Job = {"a", "b"}\n'
        for name, log, properties, is_proposed in (
                ("Safe", steps + "op=bye\n", "", False), ("Open", steps, "PROPERTY Ends\n", False),
                ("Often", "op=bye\n" + steps + "op=bye\n", "PROPERTY Ends\n", False),
                ("Ended", steps + "op=bye\n", "PROPERTY Ends\n", True)):
            self.write({"S.tla": spec, "S.cfg": model + properties, "log": log})
            (self.folder / "SMap.tla").unlink(missing_ok=True)
            (self.folder / "SMap.cfg").unlink(missing_ok=True)
            summary = self.run_verb(0, "init", "--spec", "S.tla", "log")
            draft = (self.folder / "SMap.tla").read_text()
            has_note = "a run with unfinished work has no verdict" in summary
            self.assertEqual((has_note, 'THEN "end"' in draft), (is_proposed,) * 2, name)
        self.write({"lost": steps.replace("op=purge job=b\n", "op=bye\n")})
        self.assertIn("property Ends: pending", self.check(2, "lost", "--map", "SMap.tla"))
        self.write({"SMap.tla": draft.replace("LogFields == <<>>\n", "").replace("\\* LogFields ==", "LogFields ==")})
        self.check(0, "log", "--map", "SMap.tla", "--require-end")
        self.assertIn("property Ends: violated", self.check(1, "lost", "--map", "SMap.tla"))

    def test_a_boolean_as_python_prints_it_is_an_argument(self):
        spec = TANK.replace("Next ==", "Gauge(high) == high = (level > 1) /\\ UNCHANGED level\n"
                                       "Next == (\\E b \\in BOOLEAN : Gauge(b)) \\/")
        log = "".join(f"09:00:{i:02},000 INFO tank: {text}\n" for i, text in enumerate(
            ["gauge high=False", "fill", "gauge high=True", "drain", "gauge high=False"]))
        self.draft(spec, log)
        self.reject(log, "high=True", "high=False")

    def test_the_refusal_of_an_action_that_has_a_rule_is_ignored(self):
        self.write({"S.tla": f"---- MODULE S ----\nEXTENDS Integers\n{RENTAL}====\n", "log": RENTAL_LOG,
                    "S.cfg": RENTAL_MODEL.format(1, 2), "Real.cfg": RENTAL_MODEL.format(25, 300)})
        self.summary = self.run_verb(0, "init", "--spec", "S.tla", "log", "--config", "Real.cfg")
        self.assertNotIn("warning", self.summary)
        self.assertIn('ignored 3 lines with no rule', self.expect(0, RENTAL_LOG))
        self.reject(RENTAL_LOG, "rental refused", "bike rented")


if __name__ == "__main__":
    unittest.main()
