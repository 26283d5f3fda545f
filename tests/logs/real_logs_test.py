"""What the logs of real servers need: unlogged actions, the file of a line, Repeat of a choice, and init's outline."""

import json
import random
import re
import unittest

from evidence_fixture import EvidenceTest, mapping, run_verb

CHECK = ("--map", "M.tla")


def spec(body: str, model: str = "") -> dict[str, str]:
    return {"S.tla": f"---- MODULE S ----\nEXTENDS Integers, Sequences\n{body}====\n",
            "S.cfg": f"INIT Init\nNEXT Next\n{model}\n"}


def rules(body: str, log_fields: str = "<<>>") -> dict[str, str]:
    return mapping(body, log_fields, extends="S, Kelpie")


DOOR = r"""VARIABLE open
Init == open = FALSE
Open == ~open /\ open' = TRUE
Shut == open /\ open' = FALSE
Jam == ~open /\ UNCHANGED open
Creak == open /\ UNCHANGED open
Noise == Jam \/ Creak
Next == Open \/ Shut \/ Noise
"""
DOOR_RULES = r"""Mapping == (event.op = "open" /\ Open) \/ (event.op = "shut" /\ Shut)
"""


class UnloggedTest(EvidenceTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(spec(DOOR), {"a.log": "op=open id=1\nop=shut id=1\n", "b.log": "op=open id=2\n"})

    def test_a_declared_action_is_listed_and_not_required(self) -> None:
        self.write(rules(DOOR_RULES))
        for option in ("--strict", "--require-coverage"):
            self.assertIn('Unlogged == {"Creak"}', self.check(2, "a.log", *CHECK, option))
        for declaration in ('Unlogged == {"Jam", "Creak"}', 'Unlogged == {"Noise"}', "Hidden == [Noise |-> 1]",
                            'Unlogged == {"Jam"}\nHidden == [Creak |-> 1]'):
            with self.subTest(declaration):
                self.write(rules(DOOR_RULES + declaration))
                self.assert_wording(self.check(0, "a.log", *CHECK, "--strict"), "Creak, Jam", "declared")
                vacuity = self.check_json(0, "a.log", *CHECK, "--strict")["vacuity"]
                self.assertEqual((vacuity["never_taken"], vacuity["unlogged"]), ([], ["Creak", "Jam"]))
                self.check(0, "a.log", "b.log", *CHECK, "--require-coverage")
                self.assertIn("never taken: Shut;", self.check(2, "b.log", *CHECK, "--require-coverage"))

    def test_shards_keep_the_declaration(self) -> None:
        for declarations, logs in (("", ("a.log", "b.log")), ("Entities == {event.id}\n", ("c.log",))):
            self.write(rules(DOOR_RULES + declarations + 'Unlogged == {"Noise"}'),
                       {"c.log": "".join(f"op={op} id={i}\n" for i in range(8) for op in ("open", "shut"))})
            options = (*logs, *CHECK, "--strict", "--require-coverage")
            self.check(0, *options)
            for shard in "12":
                self.check(0, *options, "--shard", shard + "/2", "--save-json", shard + ".json")
            self.run_verb(0, "report", "1.json", "2.json")

    def test_a_name_that_is_no_action_is_bad_input(self) -> None:
        self.write(rules(DOOR_RULES + 'Unlogged == {"Jam",\n  "Crack"}'))
        self.assertRegex(self.check(3, "a.log", *CHECK), 'M.tla:7:3: .*"Crack" is no action')

    def test_another_definition_of_that_name_is_no_declaration(self) -> None:
        self.write(spec("CONSTANT Word\n" + DOOR, "CONSTANT Word = {}"))
        for definition in ("Unlogged == 3", "Unlogged(x) == {x}", "Unlogged == Jam",
                           'Unlogged == {"ping"}\nIgnoredLines == event.op \\in Unlogged'):
            self.write(rules(DOOR_RULES + definition))
            self.assertEqual(self.check_json(0, "a.log", *CHECK)["vacuity"]["unlogged"], [])
        self.write(rules(DOOR_RULES + 'Unlogged == {"ping"}'),
                   {"M.cfg": "CONSTANT Word <- Unlogged\nINIT Init NEXT Next"})
        self.check(0, "a.log", *CHECK, "--config", "M.cfg")

    def test_a_line_that_takes_a_declared_action_is_reported(self) -> None:
        for hidden in ("", "Hidden == [Shut |-> 1]"):
            self.write(rules(DOOR_RULES + 'Unlogged == {"Noise", "Shut"}\n' + hidden))
            self.assertRegex(self.check(0, "a.log", *CHECK, "--strict"), "took the action Shut.*logged-action")
        self.write({"c.log": "op=open\nop=open\n"})
        self.assertNotIn("logged-action", self.check(0, "c.log", *CHECK))

    def test_strict_leaves_the_actions_to_the_base(self) -> None:
        self.write(rules(DOOR_RULES))
        self.check(0, "a.log", *CHECK, "--save-json", "base.json")
        self.check(0, "a.log", *CHECK, "--strict", "--base-coverage", "base.json")
        report = self.check(2, "b.log", *CHECK, "--strict", "--accept-doubt", "unused-rule", "--base-coverage",
                            "base.json")
        self.assertRegex(report, "--base-coverage .*never taken: Shut")


STORE = r"""VARIABLES role, synced, sealed, copy, lost
Init == role = "idle" /\ synced = [i \in 1..2 |-> 0] /\ sealed = FALSE /\ copy = 0 /\ lost = FALSE
Lead == role' = "leader" /\ UNCHANGED <<synced, sealed, copy, lost>>
Sync(i) == synced[i] < 3 /\ synced' = [synced EXCEPT ![i] = @ + 1] /\ UNCHANGED <<role, sealed, copy, lost>>
Boot(i) == role' = "idle" /\ synced' = [synced EXCEPT ![i] = 0] /\ UNCHANGED <<sealed, copy, lost>>
Seal == sealed' = (synced[1] > 0) /\ copy' = synced[2] /\ UNCHANGED <<role, synced, lost>>
Next == Lead \/ Seal \/ \E i \in 1..2 : Sync(i) \/ Boot(i)
Synced == \A i \in 1..2 : synced[i] > 0 => synced[i] < 4
Led == (role = "leader" /\ synced[1] > 0) => copy < 4
Sealed == sealed => copy < 4
Copied == copy > 0 => copy < 4
Lost == lost => sealed
"""
STORE_RULES = r"""Mapping ==
  (event.op = "lead" /\ Lead) \/ (event.op = "boot" /\ Boot(event.id)) \/ (event.op = "seal" /\ Seal)
"""


class UnloggedInvariantTest(EvidenceTest):
    LOG = {"a.log": "op=lead\nop=seal\nop=boot id=1\n"}

    def test_an_invariant_that_only_unlogged_actions_exercise_is_listed(self) -> None:
        for declaration in ('Unlogged == {"Sync"}', "Hidden == [Sync |-> 1]", "Hidden == [Sync |-> Nat]"):
            with self.subTest(declaration):
                self.write(spec(STORE, "INVARIANTS Synced Led"), rules(STORE_RULES + declaration), self.LOG)
                text = self.check(0, "a.log", *CHECK, "--strict")
                self.assert_wording(text, "Synced, Led")
                vacuity = self.check_json(0, "a.log", *CHECK, "--require-coverage")["vacuity"]
                self.assertEqual((vacuity["trivial_invariants"], vacuity["unlogged"]), ([], ["Sync", "Synced", "Led"]))

    def test_the_argument_of_an_unlogged_action_may_range_over_an_infinite_set(self) -> None:
        for step in (r"\E n \in Nat : Add(n)", r"\E n \in Int : n > 0 /\ Add(n)", r"\E n, m \in Nat : Add(n + m)",
                     r"\E s \in Seq(1..2) : Add(Len(s))"):
            for action, exit_code in ("UNCHANGED sum", 0), ("sum' \\in {0, 1}", 2):
                with self.subTest(step=step, action=action):
                    body = (f"VARIABLE sum\nInit == sum = 0\nAdd(n) == sum' = sum + n\nLook == {action}\n"
                            f"Next == Look \\/ {step}\nSummed == sum > 0 => sum # 0\n")
                    self.write(spec(body, "INVARIANT Summed"), {"a.log": "sum=0\n"},
                               rules('Unlogged == {"Add"}\nMapping == Look /\\ sum\' = event.sum'))
                    self.check(exit_code, "a.log", *CHECK, "--strict")

    def test_an_invariant_that_a_logged_action_or_none_exercises_is_required(self) -> None:
        for invariant in ("Sealed", "Copied", "Lost"):
            self.write(spec(STORE, "INVARIANTS Synced " + invariant), rules(STORE_RULES + 'Unlogged == {"Sync"}'),
                       self.LOG)
            self.assertIn(f"held only vacuously: {invariant}; if other", self.check(2, "a.log", *CHECK, "--strict"))

    def test_without_a_declaration_it_is_required(self) -> None:
        self.write(spec(STORE, "INVARIANT Synced"), rules(STORE_RULES + 'Unlogged == {"Seal"}'), self.LOG)
        self.assertEqual(self.check_json(0, "a.log", *CHECK)["vacuity"]["trivial_invariants"], ["Synced"])


class NodeNameTest(EvidenceTest):
    def test_a_log_whose_stamps_go_back_keeps_one_name(self) -> None:
        def stamped(*lines: tuple[int, str]) -> str:
            return "".join(f"2026-03-01T10:00:{second:02}Z op={op}\n" for second, op in lines)

        declared = DOOR_RULES + 'IgnoredLines == event.op = "noise"\n'
        self.write(spec(DOOR), rules(declared + "Hidden == [Shut |-> 1]", "[clock_error |-> 0]"),
                   {"run/n1.log": stamped((2, "noise"), (1, "noise"), (5, "open"), (3, "open")),
                    "run/n2.log": stamped((4, "noise"))})
        self.assertIn("#2", self.check(0, "run", *CHECK, "--json"))
        texts = [self.check(0, "run", *CHECK), self.run_verb(0, "lines", "run", *CHECK)]
        self.write(rules(declared, "[clock_error |-> 0]"))
        texts.append(self.check(1, "run", *CHECK))
        self.assertIn("event 5 (n1.log:3)", texts[-1])
        self.assertNotIn("#2", "".join(texts))

    def test_a_name_from_the_line_stays(self) -> None:
        self.write(spec(DOOR), rules(DOOR_RULES, "[node |-> event.who]"), {"a.log": "op=shut who=pool#2\n"})
        self.assertIn('node: "pool#2"', self.run_verb(0, "lines", "a.log", *CHECK))


TURNS = r"""CONSTANT Worker
VARIABLE holder
Init == holder = "none"
Acquire(w) == holder = "none" /\ holder' = w
Release(w) == holder = w /\ holder' = "none"
Next == \E w \in Worker : Acquire(w) \/ Release(w)
"""


def turns(form: str, *moves: str, folder: str = "run") -> dict[str, str]:
    """Each move is a worker and its verb."""
    files: dict[str, str] = {}
    for second, move in enumerate(moves):
        worker, verb = move.split()
        name = f"{folder}/{worker}.log"
        files[name] = files.get(name, "") + f"2026-02-02 09:00:{second:02}.100 {form.format(verb)}\n"
    return files


GOOD_TURNS = [f"{worker} {verb}" for worker in "w1 w2 w1 w3 w2 w3".split() for verb in ("acquire", "release")]


class LineFileTest(EvidenceTest):
    def values(self, expression: str) -> str:
        self.write(spec(TURNS, "CONSTANT Worker <- Files"),
                   rules(f"Files == {{{expression} : i \\in DOMAIN LogLines}}\nMapping == holder = holder",
                         "[clock_error |-> 0]"))
        return self.check(0, "run", *CHECK, "--at", "1", "--eval", "Worker")

    def test_a_line_of_the_log_has_its_place(self) -> None:
        self.write(turns("op={}", "a acquire", "a release", "b acquire"))
        self.assertIn('{<<"a.log", 1>>, <<"a.log", 2>>, <<"b.log", 1>>}',
                      self.values("<<LogLines[i].LineFile, LogLines[i].LineNumber>>"))
        self.assertNotIn("Line", self.values("DOMAIN LogLines[i]"))

    def test_a_field_of_the_same_name_stays(self) -> None:
        self.write(turns("op={} LineFile=own", "a acquire"), turns("op={} x=1", "b release"))
        self.assertIn('{"b.log", "own"}', self.values("LogLines[i].LineFile"))


BELT = r"""VARIABLES loaded, moved
Init == loaded = FALSE /\ moved = 0
Load == ~loaded /\ loaded' = TRUE /\ UNCHANGED moved
Unload == loaded /\ loaded' = FALSE /\ moved' = moved + 1
Next == Load \/ Unload
"""
DIALS = r"""VARIABLES x, y
Init == x = 0 /\ y = 0
Add(n) == x' = (x + n) % 5 /\ UNCHANGED y
Twice == x' = (2 * x) % 5 /\ UNCHANGED y
Copy == x > y /\ y' = x /\ UNCHANGED x
Drop == y > 0 /\ y' = y - 1 /\ UNCHANGED x
Next == Twice \/ Copy \/ Drop \/ \E n \in 1..3 : Add(n)
"""


class RepeatTest(EvidenceTest):
    def test_a_choice_is_made_in_each_state(self) -> None:
        self.write(spec(BELT), rules(r"Mapping == Repeat(Load \/ Unload, 0, 20) /\ moved' = event.total"),
                   {"a.log": "total=3\ntotal=13\n", "b.log": "total=3\ntotal=14\n"})
        self.assertEqual(self.check_json(0, "a.log", *CHECK, "--witness", "w.jsonl")["coverage"]["Unload"], 13)
        self.assertEqual(self.check_json(1, "b.log", *CHECK)["failed_at"], 2)

    def test_unbounded_hidden_steps_do_not_refute_a_mixed_sequence(self) -> None:
        self.write(spec(BELT.replace("Next ==", "Wait == UNCHANGED <<loaded, moved>>\nNext == Wait \\/")),
                   {"a.log": "total=2\ntotal=4\n"},
                   rules("Mapping == Repeat(Load \\/ Unload, 4, 4) /\\ moved' = event.total\nHidden == [Wait |-> Nat]"))
        self.check(0, "a.log", *CHECK)

    def test_paths_to_one_state_are_followed_once(self) -> None:
        self.write(spec(DIALS), {"a.log": "y=4\ny=0\n", "b.log": "y=5\n"},
                   rules(r"Mapping == Repeat(Twice \/ Copy \/ Drop \/ \E n : Add(n), 40, 40) /\ y' = event.y"))
        self.check(0, "a.log", *CHECK)
        self.check(1, "b.log", *CHECK)
        self.assertIn("max-frontier", self.check(2, "a.log", *CHECK, "--max-frontier", "8"))

    def test_a_repeat_reaches_the_states_of_its_written_out_form(self) -> None:
        options = ["Twice", "Copy", "Drop", "Add(1)", "Add(k)", r"(\E n \in {2, 3} : Add(n))", r"(Add(1) \cdot Copy)",
                   r"(x = k /\ Twice)", r"(IF y = 0 THEN Add(2) ELSE Drop)", r"(event.n = 1 /\ Add(3))",
                   r"Repeat(Add(2) \/ Copy, 2, 2)"]
        frames = [r"\E k \in {1, 2} : @", r"\E k \in {1, 3} : (Add(k) \cdot @ \cdot Add(k)) /\ x' # x",
                  r"\E k \in {2} : @ \cdot Repeat(Twice \/ Drop, 2, 2)", r"\E k \in 1..3 : @ /\ x' > k",
                  r"\E k : (@ \cdot Add(k)) /\ k \in {x + 1}"]
        self.write(spec(DIALS), {"a.log": "n=1\nn=2\n"})
        generator = random.Random(1)
        for frame in frames * 4:
            choice = "(" + r" \/ ".join(generator.sample(options, 3)) + ")"
            written = "(" + r" \/ ".join("(" + r" \cdot ".join([choice] * count) + ")" for count in (2, 3)) + ")"
            states = []
            for form in (f"Repeat({choice}, 2, 3)", written):
                self.write(rules("Mapping == event.n > 0 /\\ " + frame.replace("@", form)))
                done = run_verb(self.folder, "check", "a.log", *CHECK, "--at", "1")
                self.assertLess(done.returncode, 2, done.stdout + done.stderr)
                states.append((done.returncode, done.returncode or sorted(
                    line for line in done.stdout.splitlines() if "state " not in line)))
            self.assertEqual(states[0], states[1], frame + choice)


TERMS = r"""VARIABLES term, boss
Init == term = [n \in {"a", "b"} |-> 0] /\ boss = "a"
Tick(n) == term' = [term EXCEPT ![n] = @ + 1] /\ UNCHANGED boss
Win(n, by) == boss # n /\ boss' = n /\ UNCHANGED term
Next == \E n \in {"a", "b"} : Tick(n) \/ \E by \in 1..2 : Win(n, by)
"""


class RepeatOverlapTest(EvidenceTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(spec(TERMS), {"a.log": "op=len n=a len=2\nop=len n=a len=2\nop=len n=a len=3\nop=win n=b\n"})

    def doubts(self, steps: str, other_rule: str = "FALSE", exit_code: int = 0) -> list[str]:
        self.write(rules(rf"""Mapping == \/ event.op = "len" /\ {steps} /\ term'[event.n] = event.len
           \/ event.op = "win" /\ Win(event.n, 1)
           \/ {other_rule}"""))
        return re.findall(r"\[overlapping-rules\]", self.check(exit_code, "a.log", *CHECK))

    def test_counts_and_options_are_no_rival_rules(self) -> None:
        for steps in ("Repeat(Tick(event.n), 0, event.len)", "Repeat(Tick(event.n), event.len - 2, 3)",
                      r'Repeat(event.n = "a" /\ Tick("a"), 0, 2)',
                      r'Repeat((event.len > 0 /\ Tick("a")) \/ (event.len > 0 /\ event.n = "a" /\ Tick("b")), 0, 2)',
                      r'(Repeat(Tick("a"), 0, event.len) \cdot Repeat(Tick("b"), 0, event.len))'):
            with self.subTest(steps):
                self.assertEqual(self.doubts(steps), [])

    def test_bounds_do_not_make_a_rule_more_specific(self) -> None:
        self.assertEqual(self.doubts("Repeat(Tick(event.n), 1, event.len)", r'event.op = "len" /\ UNCHANGED term'), [])

    def test_a_rule_that_overlaps_with_a_repeat_is_doubted(self) -> None:
        for steps in ("Repeat(Tick(event.n), 0, event.len)", "Repeat(Tick(event.n), 0, 2)"):
            rival = r"""event.op = "len" /\ event.len = 2 /\ Tick("a") /\ term'.a = 9"""
            self.assertTrue(self.doubts(steps, rival, exit_code=2))


class ReportedValueTest(EvidenceTest):
    HELPERS = r"""Word(p) == Captures(event.text, p)[1]
Number(p) == atoi(Word(p))
Me == Word("node (\\w+)")
Ahead(n) == term[n] + 1
"""

    def values(self, formula: str) -> dict[str, str]:
        self.write(spec(TERMS), {"a.log": "node a sees b at 3 of 7\n"},
                   mapping(f'{self.HELPERS}Mapping == Matches(event.text, "sees") /\\ ({formula})', "<<>>",
                           "S, Kelpie, IOUtils"))
        return dict(re.findall(r"^ {8}(\S.*?) += (\S+)", self.check(1, "a.log", *CHECK), re.MULTILINE))

    def test_each_application_of_an_operator_has_its_own_value(self) -> None:
        at, of, seen = 'Number("at (.)")', 'Number("of (.)")', 'Word("sees (.)")'
        for formula, expected in (
                (f"term[Me] >= {at}", {"term[Me]": "0", "Me": '"a"', at: "3"}),
                (f"term.a >= {of} - {at}", {"term.a": "0", f"{of} - {at}": "4", of: "7", at: "3"}),
                (f"term[Me] > term[{seen}]", {"term[Me]": "0", "Me": '"a"', f"term[{seen}]": "0", seen: '"b"'}),
                (f"Ahead(Me) > Ahead({seen})",
                 {"Ahead(Me)": "1", f"Ahead({seen})": "1", "Me": '"a"', seen: '"b"', "term.a": "0", "term.b": "0"})):
            with self.subTest(formula):
                self.assertEqual(self.values(formula), expected)

    def test_a_hidden_step_has_the_arguments_that_all_its_instances_share(self) -> None:
        self.write(spec(TERMS), {"a.log": "op=boss n=b\nop=never n=b\n"},
                   rules(r"""Mapping == (event.op = "boss" /\ boss = event.n) \/ (event.op = "never" /\ boss \in {"c"})
Hidden == [Win |-> 1]"""))
        self.assertRegex(self.check(1, "a.log", *CHECK), r'hidden Win\(n = "[ab]", by = \?\)')


GOSSIP = r"""VARIABLES best, offers, queue
Init == best = 4 /\ offers = {} /\ queue = <<>>
Hear(v) == offers' = offers \cup {v} /\ UNCHANGED <<best, queue>>
Prefer(v) == v \in offers /\ v < best /\ best' = v /\ UNCHANGED <<offers, queue>>
Forget == offers = {1, 2} /\ offers' = {} /\ UNCHANGED <<best, queue>>
Take == queue # <<>> /\ best' = Head(queue) /\ queue' = Tail(queue) /\ UNCHANGED offers
Raise == best < 6 /\ best' = best + 1 /\ UNCHANGED <<offers, queue>>
Announce(v) == best = v /\ UNCHANGED <<best, offers, queue>>
Next == Forget \/ Take \/ Raise \/ \E v \in 1..9 : Hear(v) \/ Prefer(v) \/ Announce(v)
"""


class BlockedTest(EvidenceTest):
    def blocked(self, hidden: str, step: str = "Announce(event.id)",
                log: str = "op=heard id=8\nop=heard id=7\nop=backing id=7\n") -> list[tuple[str, object, list[str]]]:
        self.write(spec(GOSSIP), {"a.log": log},
                   rules(f'Mapping == (event.op = "heard" /\\ Hear(event.id)) \\/ (event.op = "backing" /\\ {step})\n'
                         f"Hidden == [{hidden}]"))
        return [(one["action"], one["args"], [part["text"] for part in one["conjuncts"] if part["value"] is False])
                for one in self.check_json(1, "a.log", *CHECK)["explanations"][0]["blocked"]]

    def test_the_nearest_instance_of_each_writer_is_shown(self) -> None:
        for step in ("Announce(event.id)", "best = event.id", "best >= event.id /\\ best <= event.id",
                     r"Hear(1) \cdot Announce(event.id)", r"\E v \in {event.id} : Announce(v)"):
            with self.subTest(step):
                self.assertEqual(self.blocked("Prefer |-> 2, Forget |-> 1", step),
                                 [("Prefer", {"v": 7}, ["v < best"])])
        self.assertRegex(self.check(1, "a.log", *CHECK, "--html", "a.html"),
                         r"the hidden action Prefer\(v = 7\) .*\n  > v < best +FALSE +S.tla:6")
        self.assertIn("but could not happen", (self.folder / "a.html").read_text())

    def test_an_action_whose_effect_needs_its_guard(self) -> None:
        self.assertEqual(self.blocked("Take |-> 1"), [("Take", {}, ["queue # <<>>"])])

    def test_a_guard_that_only_hidden_steps_make_false(self) -> None:
        self.assertEqual(self.blocked("Raise |-> 5"), [("Raise", {}, ["best < 6"])])

    def test_an_action_that_only_its_bound_stops_is_not_shown(self) -> None:
        self.assertEqual(self.blocked("Raise |-> 1", "Announce(event.id - 1)", "op=backing id=7\n"), [])


# As in Raft, the actions choose their messages themselves, and a reply carries the guard of the vote.
VOTES = r"""VARIABLES net, term, role, voted, votes
Node == {"a", "b", "c"}
Init == /\ net = {} /\ term = [n \in Node |-> 0] /\ role = [n \in Node |-> "idle"]
        /\ voted = [n \in Node |-> "none"] /\ votes = [n \in Node |-> {}]
Message(kind, from, to, t, ok) == [kind |-> kind, from |-> from, to |-> to, term |-> t, ok |-> ok]
Run(n) == /\ role[n] = "idle" /\ role' = [role EXCEPT ![n] = "running"] /\ term' = [term EXCEPT ![n] = @ + 1]
          /\ net' = net \cup {Message("ask", n, to, term[n] + 1, FALSE) : to \in Node \ {n}}
          /\ voted' = [voted EXCEPT ![n] = n] /\ UNCHANGED votes
Yield == \E m \in net : /\ m.term > term[m.to] /\ term' = [term EXCEPT ![m.to] = m.term]
                        /\ role' = [role EXCEPT ![m.to] = "idle"] /\ UNCHANGED <<net, voted, votes>>
Follow == \E m \in net : /\ m.kind = "beat" /\ role' = [role EXCEPT ![m.to] = "idle"]
                         /\ UNCHANGED <<net, term, voted, votes>>
Answer == \E m \in net :
  LET grant == voted[m.to] \in {"none", m.from} IN
  /\ m.kind = "ask" /\ m.term = term[m.to]
  /\ (grant /\ voted' = [voted EXCEPT ![m.to] = m.from]) \/ (~grant /\ UNCHANGED voted)
  /\ net' = net \cup {Message("reply", m.to, m.from, m.term, grant)} /\ UNCHANGED <<term, role, votes>>
Count == \E m \in net : /\ m.kind = "reply" /\ UNCHANGED <<net, term, role, voted>>
                        /\ votes' = IF m.ok THEN [votes EXCEPT ![m.to] = @ \cup {m.from}] ELSE votes
Next == Follow \/ Yield \/ Answer \/ Count \/ \E n \in Node : Run(n)
"""


class BlockedMessageTest(EvidenceTest):
    def blocked(self, log: str) -> list[tuple[str, list[str]]]:
        self.write(spec(VOTES), {"a.log": log}, rules(r"""Mapping ==
  \/ event.op = "run" /\ Run(event.who)
  \/ event.op = "count" /\ Count /\ event.from \in votes'[event.who]
Hidden == [Follow |-> Nat, Yield |-> Nat, Answer |-> Nat]"""))
        return [(one["action"], [part["text"] for part in one["conjuncts"] if part["value"] is False])
                for one in self.check_json(1, "a.log", *CHECK)["explanations"][0]["blocked"]]

    def test_the_guard_is_that_of_the_message_that_would_help(self) -> None:
        self.assertEqual(self.blocked("op=run who=a\nop=run who=b\nop=count who=a from=c\nop=count who=b from=c\n"),
                         [("Answer", ["grant"])])

    def test_the_nearest_action_is_named_alone(self) -> None:
        log = "op=run who=a\nop=count who=a from=c\nop=run who=a\n"
        self.assertEqual(self.blocked(log), [("Yield", ["m.term > term[m.to]"])])


class InitTest(EvidenceTest):
    def test_an_argument_comes_from_the_file(self) -> None:
        wrong = GOOD_TURNS[:3] + ["w1 release", "w2 acquire", "w2 release"]
        for form, model in (("+{} lock store 10.0.0.7", 'CONSTANT Worker = {"a", "b"}'), ("op={}", "")):
            with self.subTest(form):
                self.setUp()
                self.write(spec(TURNS, model), turns(form, *GOOD_TURNS), turns(form, *wrong, folder="wrong"),
                           turns(form, "x acquire", "x release", "y acquire", folder="other"))
                self.assertIn("Acquire(Captures(LineFile", self.run_verb(0, "init", "--spec", "S.tla", "run"))
                for folder, exit_code in (("run", 0), ("other", 0), ("wrong", 1)):
                    self.check(exit_code, folder, "--map", "SMap.tla")

    def test_a_value_that_is_no_process_does_not_come_from_the_file(self) -> None:
        self.write(spec(TURNS.replace("Worker", "Ticket").replace("(w)", "(t)").replace("= w", "= t")
                        .replace("E w", "E t"), 'CONSTANT Ticket = {"a", "b"}'), turns("op={}", *GOOD_TURNS))
        self.assertNotIn("LineFile", self.run_verb(0, "init", "--spec", "S.tla", "run"))

    def test_a_log_that_no_draft_accepts_gets_an_outline(self) -> None:
        self.write(spec("CONSTANTS Worker, Limit\n" + TURNS.split("\n", 1)[1] + "Low == 0 < Limit\n"),
                   {"a.log": "".join(f"worker-{i} took a ticket at desk {i + 4}\nshift over holder=none\n"
                                     f"bell rang holder=none\nworker-{i} went home\n" for i in range(1, 5))})
        summary = json.loads(self.run_verb(2, "init", "--spec", "S.tla", "a.log", "--json"))
        self.assertEqual([kind["action"] for kind in summary["kinds"]], [None] * 4)
        outline = (self.folder / "SMap.tla").read_text()
        self.assertIn("Acquire(w) Release(w)", outline)
        self.assertIn('4 lines like a.log:1: w[1] = "worker-1", atoi(w[2]) = 5', outline)
        self.assertEqual(outline.count("/\\ HOLE"), 4)
        for step in ("Acquire(w[1])", "holder # event.holder", "holder # event.holder", "Release(w[1])"):
            outline = outline.replace("\\* \\/", "\\/", 1).replace("/\\ HOLE", f"/\\ ({step})", 1)
        workers = ", ".join(f'"worker-{i}"' for i in range(1, 5))
        self.write({"SMap.tla": outline, "SMap.cfg": f"INIT Init NEXT Next CONSTANTS Limit = 1 Worker = {{{workers}}}"})
        self.assertEqual(self.check_json(0, "a.log", "--map", "SMap.tla", "--config", "SMap.cfg")["events"], 16)


if __name__ == "__main__":
    unittest.main()
