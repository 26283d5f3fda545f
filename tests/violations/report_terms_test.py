"""A report blames the cause, and names each event by its file and line."""

import html
import re
import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping

MODEL = "INIT Init\nNEXT Next\n"
CLOCK = "[clock_error |-> 0]"
CLUB = {"Club.cfg": MODEL, "Club.tla": r"""---- MODULE Club ----
EXTENDS Naturals
VARIABLES backers, chair
Init == backers = 0 /\ chair = FALSE
Back == backers' = backers + 1 /\ UNCHANGED chair
Win == backers >= 2 /\ chair' = TRUE /\ UNCHANGED backers
Wave == UNCHANGED <<backers, chair>>
Next == Back \/ Win \/ Wave
====
"""}
DOOR = {"Door.cfg": MODEL, "Door.tla": r"""---- MODULE Door ----
VARIABLE open
Init == open = FALSE
Open == ~open /\ open' = TRUE
Pass == open /\ UNCHANGED open
Shut == open /\ open' = FALSE
Next == Open \/ Pass \/ Shut
Closes == open ~> ~open
====
"""}
DOOR_RULES = r"""Says(p) == Matches(event.text, p)
Mapping == (Says("opened") /\ Open) \/ (Says("passed") /\ Pass) \/ (Says("shut") /\ Shut)
IgnoredLines == Says("metrics") \/ Says("bye")"""
WITH_END = '[clock_error |-> 0, kind |-> IF Matches(event.text, "bye") THEN "end" ELSE "step"]'
SHOP = {"Shop.cfg": MODEL, "Shop.tla": r"""---- MODULE Shop ----
VARIABLE stage
Orders == {"a", "b", "c"}
Init == stage = [o \in Orders |-> "new"]
Go(o, from, to) == stage[o] = from /\ stage' = [stage EXCEPT ![o] = to]
Place(o) == Go(o, "new", "placed")
Pay(o) == Go(o, "placed", "paid")
Ship(o) == Go(o, "paid", "shipped")
Next == \E o \in Orders : Place(o) \/ Pay(o) \/ Ship(o)
====
"""}
JOBS = {"Jobs.cfg": MODEL + 'CONSTANT Jobs = {"j1"}\n', "Jobs.tla": r"""---- MODULE Jobs ----
EXTENDS Naturals
CONSTANT Jobs
VARIABLE attempt
Init == attempt = [j \in Jobs |-> 0]
Lease(j, a) == a = attempt[j] + 1 /\ attempt' = [attempt EXCEPT ![j] = a]
Next == \E j \in Jobs, a \in 1..3 : Lease(j, a)
====
"""}
QUEUE = {"Queue.cfg": MODEL + "CONSTANT Jobs = {j1, j2}\n", "Queue.tla": r"""---- MODULE Queue ----
EXTENDS Naturals
CONSTANT Jobs
VARIABLES state, attempt
Init == state = [j \in Jobs |-> "new"] /\ attempt = [j \in Jobs |-> 0]
Go(j, from, to) == state[j] = from /\ state' = [state EXCEPT ![j] = to]
Submit(j) == Go(j, "new", "queued") /\ UNCHANGED attempt
Lease(j, a) == Go(j, "queued", "leased") /\ a = attempt[j] + 1 /\ attempt' = [attempt EXCEPT ![j] = a]
Expire(j) == Go(j, "leased", "queued") /\ UNCHANGED attempt
Complete(j, a) == Go(j, "leased", "done") /\ attempt[j] = a /\ UNCHANGED attempt
Next == \E j \in Jobs : Submit(j) \/ Expire(j) \/ \E a \in 1..3 : Lease(j, a) \/ Complete(j, a)
====
"""}


def stamped(*lines: tuple[int, str]) -> str:
    return "".join(f"2026-03-01 10:00:{second:02}.000 {text}\n" for second, text in lines)


class BlameTest(EvidenceTest):
    def club(self, greeting: str, log_fields: str = CLOCK, backers: int = 1, later: int = 0) -> None:
        rules = rf"""Says(p) == Matches(event.text, p)
Mapping == (Says("backer") /\ Back) \/ (Says("won") /\ Win) \/ (Says("waves") /\ Wave)
           \/ (Says("greets") /\ {greeting})"""
        self.write(CLUB, mapping(rules, log_fields, "Club, Kelpie"), {
            "run/alice.log": stamped((2, "greets"), *[(3, "waves")] * later),
            "run/zoe.log": stamped(*[(1, "backer")] * backers, (2, "won"))})

    def test_a_rejected_step_is_blamed_before_an_observation_of_it(self) -> None:
        for greeting in ("chair = TRUE", "chair", r"chair = TRUE /\ Wave", r"chair /\ backers > 0"):
            for log_fields in (CLOCK, "<<>>") if "Wave" not in greeting else (CLOCK,):
                with self.subTest(greeting=greeting, log_fields=log_fields):
                    self.club(greeting, log_fields)
                    order = () if log_fields == CLOCK else ("--order", "causal")
                    text = self.check(1, "run", "--map", "M.tla", *order)
                    self.assertIn("violated at event 3 (zoe.log:2)\n", text)
                    self.assertRegex(text, "> backers >= 2 +FALSE")

    def test_the_same_holds_in_a_long_log(self) -> None:
        self.club("chair = TRUE", later=3000)
        self.assertIn("violated at event 3 (zoe.log:2)\n", self.check(1, "run", "--map", "M.tla"))

    def test_an_observation_that_the_step_would_not_explain_is_blamed(self) -> None:
        self.club("backers = 7")
        self.assertIn("violated at event 2 (alice.log:1)\n", self.check(1, "run", "--map", "M.tla"))

    def test_an_observation_of_a_correct_step_passes(self) -> None:
        self.club("chair = TRUE", backers=2)
        self.check(0, "run", "--map", "M.tla")


class PlaceTest(EvidenceTest):
    def door(self, log: str, log_fields: str = CLOCK, more: str = "") -> None:
        self.write(DOOR, mapping(DOOR_RULES + more, log_fields, "Door, Kelpie"), {"gate.log": log})

    def assert_places(self, text: str) -> None:
        """In a log of one file, the number of each event has its line beside it."""
        named = re.findall(r"\b(?:events?|\) and) (\d+)( \(gate\.log:\d+\))?", text)
        self.assertTrue(named, text)
        self.assertEqual([number for number, place in named if not place], [], text)
        self.assertNotRegex(text, r"incarnation|seq \d|#\d|check \d")

    def test_a_violation_in_text_and_html(self) -> None:
        for stamps in ((1, 2, 3), (2, 1, 3)):  # stamps that go back begin a lane
            self.door(stamped(*[(one, "metrics") for one in stamps], (4, "opened"), (5, "shut"), (6, "passed"),
                              (7, "opened"), (8, "opened")))
            text = self.check(1, "gate.log", "--map", "M.tla", "--html", "r.html")
            page = re.sub(r"(?s)<(script|style)\b.*?</\1>|<[^>]*>", "", (self.folder / "r.html").read_text())
            for report in (text, html.unescape(page)):
                self.assert_places(report)
                self.assertIn("violated at event 6 (gate.log:6)", report)
                self.assertIn("accepted if events 5 (gate.log:5) and 6 (gate.log:6) were swapped; "
                              "event 8 (gate.log:8) is rejected then", report)

    def test_a_hidden_step_also_after_a_checkpoint(self) -> None:
        self.door(stamped((1, "metrics"), *[(2, "passed")] * 3000), "<<>>", '\nHidden == [Open |-> 1]')
        options = ("gate.log", "--map", "M.tla")
        self.assertIn("hidden before event 2 (gate.log:2): Open()",
                      self.check(0, *options, "--checkpoint", "state", "--checkpoint-every", "0"))
        self.assertIn("hidden before event 2 (gate.log:2): Open()", self.check(0, *options, "--resume", "state"))

    def test_a_pending_property_names_the_log_without_an_end(self) -> None:
        self.door("", WITH_END)
        self.write({"Door.cfg": MODEL + "PROPERTY Closes\n", "run/a.log": stamped((1, "opened"), (2, "bye")),
                    "run/b.log": stamped((3, "passed"))})
        text = self.check(2, "run", "--map", "M.tla")
        self.assertIn("since event 1 (a.log:1)", text)
        self.assertRegex(text, r"; b .*no end.* b.log:1 \[open-obligation]")
        self.write(mapping(DOOR_RULES, CLOCK, "Door, Kelpie"), {"gate.log": stamped((1, "opened"))})
        self.assertRegex(self.check(2, "gate.log", "--map", "M.tla"), r'LogFields .* "end" \[open-obligation]')

    def test_a_line_after_the_end(self) -> None:
        self.door("", WITH_END)
        self.write({"run/api.log": stamped((1, "opened"), (2, "bye"), (3, "shut")), "run/b.log": stamped((4, "bye"))})
        self.assert_wording(self.check(2, "run", "--map", "M.tla", "--require-end"), "cause: api.log:3", "api.log:2")

    def test_the_counts_add_up_to_the_events_that_were_read(self) -> None:
        self.door("")
        self.write({"run/a.log": stamped((1, "metrics"), (1, "metrics"), (2, "passed"), (5, "opened")),
                    "run/b.log": stamped((2, "shut"), (6, "shut"))})
        self.assertIn("checked 1 event of 6 read (2 ignored, 3 not reached)", self.check(1, "run", "--map", "M.tla"))

    def test_a_copied_log_reaches_no_limit(self) -> None:
        self.door("")
        self.write({"run/app.log": stamped((1, "opened"), (2, "shut"), (3, "opened")),
                    "run/error.log": stamped((2, "shut"))})
        text = self.check(2, "run", "--map", "M.tla")
        self.assert_wording(text, "inconclusive", "error.log:1", "copied-lines")
        self.assertIn("to resolve copied-lines: move the copy", text)

    def test_strict_tells_unused_rules_from_doubts(self) -> None:
        self.write(LOCK, mapping(r"""Mapping ==
  \/ event.op = "acquire" /\ Acquire(event.who)
  \/ event.op = "release" /\ Release(event.who)
  \/ event.op = "drop" /\ Release(event.who)"""),
                   {"a.log": json_lines({"op": op, "who": "ann"} for op in ("acquire", "release"))})
        self.assertRegex(self.check(2, "a.log", "--map", "M.tla", "--strict"), "--strict .*: mapping rule M.tla:8\n")

    def test_arguments_are_in_the_order_of_the_parameters(self) -> None:
        self.write(JOBS, mapping("Mapping == Lease(event.job, event.n)", extends="Jobs"), {
            "a.log": json_lines([{"job": "j1", "n": 2}]),
            "t.jsonl": json_lines([{"action": "Lease", "args": {"a": 2, "j": "j1"}}])})
        for text in (self.run_verb(0, "lines", "a.log", "--map", "M.tla"), self.check(1, "a.log", "--map", "M.tla"),
                     self.check(1, "t.jsonl", "--spec", "Jobs.tla")):
            self.assertIn('Lease(j = "j1", a = 2)', text)
        self.write({"a.log": json_lines([{"job": "j1", "n": 1}])})
        self.assertIn("arguments Lease(j, a)", self.check(0, "a.log", "--map", "M.tla"))


class RepairChoiceTest(EvidenceTest):
    def repairs(self, steps: str) -> tuple[str, str]:
        """Returns the repairs of the text, and those of JSON."""
        self.write(SHOP, {"t.jsonl": json_lines({"action": step.split(":")[0], "args": {"o": step.split(":")[1]}}
                                                for step in steps.split())})
        options = ("t.jsonl", "--spec", "Shop.tla")
        shown = [line for line in self.check(1, *options).splitlines() if "accepted if" in line]
        listed = self.check_json(1, *options)["explanations"][0]["repairs"]
        return "\n".join(shown), "\n".join(one["text"] for one in listed if one["helps"])

    def test_the_step_of_another_order_is_left_out(self) -> None:
        shown, listed = self.repairs("Place:b Pay:b Place:a Ship:a")
        self.assertIn('Pay(o = "a") had happened before it', shown)
        self.assertIn('it were Pay(o = "a")', shown)
        for other in ('o were "b"', 'it were Place(o = "c")'):
            self.assertNotIn(other, shown)
            self.assertIn(other, listed)

    def test_another_id_is_shown_if_only_it_explains_the_later_events(self) -> None:
        shown, _ = self.repairs("Place:b Place:a Pay:a Ship:a Pay:a Ship:b")
        self.assertIn('the argument o were "b" instead of "a"', shown)

    def test_a_repair_that_the_next_event_refutes_is_left_out(self) -> None:
        shown, listed = self.repairs("Place:a Ship:a Pay:a")
        self.assertIn("were swapped", shown)
        self.assertNotIn('Pay(o = "a") had happened', shown)
        self.assertIn('Pay(o = "a") had happened', listed)


class OtherVerbsTest(EvidenceTest):
    def test_init_names_its_guess_that_mixes_a_constant(self) -> None:
        logs: dict[int, list[dict[str, object]]] = {4000: [], 4101: [], 4102: []}

        def log(pid: int, msg: str, **fields: object) -> None:
            time = 1700000000000 + sum(map(len, logs.values()))
            logs[pid].append({"time": time, "pid": pid, **fields, "msg": msg})

        for i in range(6):  # with more jobs, init uses up its five seconds and writes only an outline
            job, worker = f"{i * 0x1357 + 0xa0b0c0d0:x}", 4101 + i % 2
            log(4000, "job submitted", jobId=job)
            for attempt in range(1, 2 + i % 3):
                if attempt > 1:
                    log(4000, "lease expired", jobId=job)
                log(4000, "job leased", jobId=job, attempt=attempt)
                log(worker, "job started", attempt=attempt)
            log(worker, "job finished", attempt=attempt)
            log(4000, "job completed", jobId=job, attempt=attempt)
        self.write(QUEUE, {f"run/p{pid}.log": json_lines(lines) for pid, lines in logs.items()})
        text = self.run_verb(2, "init", "run", "--spec", "Queue.tla", "--out", "M.tla")
        self.assert_wording(text, "warning:", "Jobs", "event.pid")

    def test_the_page_of_diff_without_a_mapping(self) -> None:
        for i in range(10):
            self.write({f"base/{i}.log": stamped((i, "job done")),
                        f"head/{i}.log": stamped((i, "job done"), (i + 1, "disk full"))})
        self.run_verb(1, "diff", "--base", *(f"base/{i}.log" for i in range(10)),
                      "--head", *(f"head/{i}.log" for i in range(10)), "--html", "d.html")
        page = re.sub(r"(?s)<(script|style)\b.*?</\1>", "", (self.folder / "d.html").read_text())
        self.assertIn("<code>* disk full</code>", page)
        self.assertNotIn("`", page)
        self.assertNotIn("The share of each action", page)


if __name__ == "__main__":
    unittest.main()
