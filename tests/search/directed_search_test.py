"""Hidden steps that are too many to list: a directed search finds them, and its failure is never a violation."""

import random
import unittest

from evidence_fixture import EvidenceTest, mapping, run_verb
from seeds import for_each_seed
from time_limits import on_cpu_clock

MODEL = "INIT Init\nNEXT Next\n"

# A source writes entries and posts them to its copies. Nothing limits the entries, so no closure ends.
MIRROR = {
    "Mirror.tla": r"""---- MODULE Mirror ----
EXTENDS Naturals
Copy == {"b", "c"}
VARIABLES top, have, wire, up
Init == top = 0 /\ have = [c \in Copy |-> 0] /\ wire = {} /\ up = TRUE
Write == up /\ top' = top + 1 /\ UNCHANGED <<have, wire, up>>
Post(c, n) == up /\ <<c, n>> \notin wire /\ wire' = wire \cup {<<c, n>>} /\ UNCHANGED <<top, have, up>>
Take(c) == <<c, have[c] + 1>> \in wire /\ have' = [have EXCEPT ![c] = @ + 1] /\ UNCHANGED <<top, wire, up>>
Stop == up /\ up' = FALSE /\ UNCHANGED <<top, have, wire>>
Resume == ~up /\ up' = TRUE /\ UNCHANGED <<top, have, wire>>
Next == Write \/ Stop \/ Resume \/ \E c \in Copy : Take(c) \/ \E n \in 1..top : Post(c, n)
Short == top <= 11
StaysShort == [][top' <= 11]_top
====
""",
    "Mirror.cfg": MODEL,
}
MIRROR_RULES = r"""Mapping == \/ event.op = "stop" /\ Stop
           \/ event.op = "resume" /\ Resume
           \/ event.op = "holds" /\ have[event.copy] = event.entries
           \/ event.op = "took" /\ Take(event.copy) /\ have'[event.copy] = event.entries
"""
ANY = "Hidden == [Write |-> Nat, Post |-> Nat, Take |-> Nat]\n"
CATCH_UP = "op=stop\nop=holds copy=b entries=12\nop=holds copy=c entries=11\n"

# Only the guards of the logged actions say what the hidden ones must do.
BALLOT = {
    "Ballot.tla": r"""---- MODULE Ballot ----
EXTENDS Naturals, FiniteSets
Voter == 1..30
VARIABLES round, mail, counted, open
Init == round = 0 /\ mail = {} /\ counted = {} /\ open = FALSE
Call == round' = round + 1 /\ counted' = {} /\ open' = TRUE /\ UNCHANGED mail
Vote(v) == open /\ mail' = mail \cup {[from |-> v, round |-> round]} /\ UNCHANGED <<round, counted, open>>
Count(m) == m.round = round /\ counted' = counted \cup {m.from} /\ mail' = mail \ {m} /\ UNCHANGED <<round, open>>
Close == open /\ open' = FALSE /\ UNCHANGED <<round, mail, counted>>
Decide == 2 * Cardinality(counted) > Cardinality(Voter) /\ counted' = {} /\ UNCHANGED <<round, mail, open>>
Next == Call \/ Close \/ Decide \/ (\E v \in Voter : Vote(v)) \/ \E m \in mail : Count(m)
====
""",
    "Ballot.cfg": MODEL,
}
BALLOT_RULES = r"""Mapping ==
  (event.op = "call" /\ Call) \/ (event.op = "close" /\ Close) \/ (event.op = "decide" /\ Decide)
Hidden == [Vote |-> Nat, Count |-> Nat]
"""

# Nothing forces a voter to answer, so each round leaves calls behind. An old call is refused in the present round.
POLL = {
    "Poll.tla": r"""---- MODULE Poll ----
EXTENDS Naturals
Node == {"a", "b", "c"}
VARIABLES round, choice, mail
Init == round = [n \in Node |-> 0] /\ choice = [n \in Node |-> "none"] /\ mail = {}
Letter(kind, from, to, r) == [kind |-> kind, from |-> from, to |-> to, round |-> r]
Call(n) == /\ round' = [round EXCEPT ![n] = @ + 1] /\ choice' = [choice EXCEPT ![n] = n]
           /\ mail' = mail \cup {Letter("call", n, other, round[n] + 1) : other \in Node \ {n}}
Learn == \E m \in mail : /\ m.round > round[m.to] /\ round' = [round EXCEPT ![m.to] = m.round]
                         /\ choice' = [choice EXCEPT ![m.to] = "none"] /\ UNCHANGED mail
Answer == \E m \in mail :
  LET agrees == m.round = round[m.to] /\ choice[m.to] = "none" IN
  /\ m.kind = "call" /\ m.round <= round[m.to] /\ UNCHANGED round
  /\ choice' = IF agrees THEN [choice EXCEPT ![m.to] = m.from] ELSE choice
  /\ mail' = (mail \ {m}) \cup {Letter(IF agrees THEN "yes" ELSE "no", m.to, m.from, round[m.to])}
Count == \E m \in mail : /\ m.kind = "yes" /\ m.round = round[m.to] /\ UNCHANGED <<round, choice>>
                         /\ mail' = (mail \ {m}) \cup {[m EXCEPT !.kind = "counted"]}
Win(n, voter) == Letter("counted", voter, n, round[n]) \in mail /\ choice' = [choice EXCEPT ![n] = "won"]
                 /\ UNCHANGED <<round, mail>>
Next == Learn \/ Answer \/ Count \/ \E n \in Node : Call(n) \/ \E voter \in Node : Win(n, voter)
====
""",
    "Poll.cfg": MODEL,
}
POLL_RULES = r"""Mapping == \/ event.op = "call" /\ Call(event.by) /\ round'[event.by] = event.round
           \/ event.op = "win" /\ Win(event.by, event.voter)
Hidden == [Learn |-> Nat, Answer |-> Nat, Count |-> Nat]
"""


def draw_poll_run(rng, winner_count):
    lines, rounds = [], 0
    for _ in range(winner_count):
        winner, voter = rng.sample("abc", 2)
        for _ in range(rng.randint(1, 2)):
            rounds += 1
            lines.append(f"op=call by={winner} round={rounds}\n")
        lines.append(f"op=win by={winner} voter={voter}\n")
    return "".join(lines)


def module(extends, body, log_fields="<<>>"):
    return mapping(body, log_fields, extends)


def draw_mirror_run(rng, length):
    """The lines of a correct run, and each copy's entries at its end."""
    lines, top, posted, have, up = [], 0, {"b": 0, "c": 0}, {"b": 0, "c": 0}, True
    while len(lines) < length:
        top += rng.randrange(4) if up else 0
        for copy in have:
            posted[copy] = rng.randint(posted[copy], top) if up else posted[copy]
            have[copy] = rng.randint(have[copy], posted[copy])
        copy = rng.choice("bc")
        if rng.randrange(3) == 0:
            lines.append("op=stop" if up else "op=resume")
            up = not up
        else:
            lines.append(f"op=holds copy={copy} entries={have[copy]}")
    return lines, have


class DirectedSearchTest(EvidenceTest):
    def mirror(self, exit_code, log, hidden=ANY, options=()):
        self.write(MIRROR, module("Mirror", MIRROR_RULES + hidden), {"a.log": log})
        return self.check_json(exit_code, "a.log", "--map", "M.tla", *options)

    def test_steps_go_into_an_earlier_gap(self):
        result = self.mirror(0, CATCH_UP, options=("--witness", "w.jsonl"))
        before_stop = {use["action"] for use in result["hidden"] if use["before"] == 1}
        self.assertLessEqual({"Write", "Post"}, before_stop)
        self.assertGreaterEqual(result["hidden_steps"], 12 + 2 * 23)
        self.run_verb(0, "recheck", "w.jsonl")

    def test_the_option_takes_any(self):
        options = ("--hidden", "Write:any", "--hidden", "Post:any", "--hidden", "Take:any")
        self.mirror(0, CATCH_UP, "", options)

    def test_a_value_after_the_step_directs_the_search(self):
        self.mirror(0, "op=stop\nop=took copy=b entries=15\n")

    def test_bounds_keep_their_meaning(self):
        self.mirror(0, CATCH_UP, "Hidden == [Write |-> 15, Post |-> 30, Take |-> 30]\n", ("--max-hidden", "60"))
        self.mirror(0, CATCH_UP, "Hidden == [Write |-> 12, Post |-> Nat, Take |-> Nat]\n")
        self.mirror(2, CATCH_UP, "Hidden == [Write |-> 11, Post |-> Nat, Take |-> Nat]\n", ("--max-cuts", "40000"))
        self.mirror(2, CATCH_UP, options=("--max-hidden", "20", "--max-cuts", "40000"))

    def test_hidden_steps_obey_the_rule_and_the_invariants(self):
        self.mirror(0, CATCH_UP, ANY + "HiddenStep == top' <= 12\n")
        self.assertIn(self.exit_code_of(CATCH_UP, ANY + "HiddenStep == top' <= 11\n"), (1, 2))
        self.write({"Short.cfg": MODEL + "INVARIANT Short\n"})
        self.assertIn(self.exit_code_of(CATCH_UP, ANY, "--config", "Short.cfg"), (1, 2))

    def test_an_invariant_that_stops_the_hidden_steps_is_named(self):
        self.write(MIRROR, module("Mirror", 'Mapping == event.op = "top" /\\ top = event.entries\n' + ANY),
                   {"Short.cfg": MODEL + "INVARIANT Short\n", "a.log": "op=top entries=14\n"})
        options = ("a.log", "--map", "M.tla", "--max-cuts", "40000", "--config")
        text = self.check(1, *options, "Short.cfg")
        self.assert_wording(text, "hidden Write", "Short")
        # The proof does not use action properties.
        self.write({"Slow.cfg": MODEL + "PROPERTY StaysShort\n"})
        self.assertIn("that step violates StaysShort", self.check(2, *options, "Slow.cfg"))
        self.write(module("Mirror", 'Mapping == event.op = "top" /\\ top = event.entries\nHidden == [Write |-> 20]\n'))
        self.assertIn("that step violates Short", self.check(1, *options, "Short.cfg"))

    def exit_code_of(self, log, hidden=ANY, *options):
        self.write(MIRROR, module("Mirror", MIRROR_RULES + hidden), {"a.log": log})
        return run_verb(self.folder, "check", "a.log", "--map", "M.tla", "--max-cuts", "40000", *options).returncode

    def test_a_dead_end_names_the_conjunct_and_the_nearest_value(self):
        self.write(MIRROR, module("Mirror", MIRROR_RULES + ANY + "HiddenStep == top' <= 40 \\/ top' = top\n"),
                   {"a.log": "op=holds copy=b entries=3\nop=holds copy=c entries=45\n"})
        text = self.check(2, "a.log", "--map", "M.tla", "--max-cuts", "400000")
        for words in ("a.log:2", "no hidden steps were found", "45", "40"):
            self.assertIn(words, text)

    def test_an_exhausted_search_is_a_violation(self):
        result = self.mirror(1, "op=stop\nop=holds copy=b entries=1\n", "Hidden == [Post |-> Nat, Take |-> Nat]\n")
        self.assertEqual(result["failed_at"], 2)

    def test_guards_direct_the_search(self):
        self.write(BALLOT, module("Ballot", BALLOT_RULES), {"a.log": "op=call\nop=close\nop=decide\n" * 5})
        self.assertGreaterEqual(self.check_json(0, "a.log", "--map", "M.tla")["hidden_steps"], 5 * 32)

    def test_old_messages_do_not_widen_each_gap(self):
        self.write(POLL, module("Poll", POLL_RULES), {"a.log": draw_poll_run(random.Random(1), 100)})
        self.check(0, "a.log", "--map", "M.tla", "--max-cuts", "20000")

    def test_a_deposed_writer_keeps_entries_that_nobody_copied(self):
        """The last line needs writes from before the step that an earlier line needs."""
        self.write({"Tails.cfg": MODEL, "Tails.tla": r"""---- MODULE Tails ----
EXTENDS Naturals, Sequences
Node == {"a", "b"}
VARIABLES era, writers, book
Init == era = [n \in Node |-> 1] /\ writers = {"a"} /\ book = [n \in Node |-> <<0>>]
Last(n) == book[n][Len(book[n])]
Write(n) == n \in writers /\ book' = [book EXCEPT ![n] = Append(@, era[n])] /\ UNCHANGED <<era, writers>>
Copy(n, from) == /\ n \notin writers /\ Len(book[n]) < Len(book[from]) /\ book[from][Len(book[n])] = Last(n)
                 /\ book' = [book EXCEPT ![n] = Append(@, book[from][Len(@) + 1])] /\ UNCHANGED <<era, writers>>
Yield(n, to) == era[to] > era[n] /\ era' = [era EXCEPT ![n] = era[to]] /\ writers' = writers \ {n} /\ UNCHANGED book
Seize(n) == era' = [era EXCEPT ![n] = @ + 1] /\ writers' = writers \cup {n} /\ UNCHANGED book
Next == \E n, m \in Node : Write(n) \/ Copy(n, m) \/ Yield(n, m) \/ Seize(n)
====
"""})
        self.write(module("Tails", r"""Holds == Len(book[event.by]) = event.size /\ Last(event.by) = event.last
Mapping == \/ event.op = "seize" /\ Seize(event.by) /\ Holds
           \/ event.op = "follow" /\ era[event.by] = event.era
           \/ event.op = "show" /\ era[event.by] = event.era /\ Holds
Hidden == [Write |-> Nat, Copy |-> Nat, Yield |-> Nat]
"""), {"a.log": "op=seize by=b size=3 last=1\nop=follow by=a era=2\nop=show by=a era=2 size=6 last=1\n"})
        self.check(0, "a.log", "--map", "M.tla", "--max-cuts", "40000")

    def test_the_guard_of_the_last_hidden_step_directs_those_before_it(self):
        self.write({"Deals.cfg": MODEL, "Deals.tla": r"""---- MODULE Deals ----
EXTENDS Naturals
Deal == 1..40
Party == 1..4
VARIABLES heard, outcome
Init == heard = [d \in Deal |-> {}] /\ outcome = [d \in Deal |-> "open"]
Hear(d, p) == outcome[d] = "open" /\ heard' = [heard EXCEPT ![d] = @ \cup {p}] /\ UNCHANGED outcome
Settle(d, how) == outcome[d] = "open" /\ outcome' = [outcome EXCEPT ![d] = how] /\ UNCHANGED heard
Sign(d) == heard[d] = Party /\ Settle(d, "signed")
Drop(d) == Settle(d, "dropped")
Next == \E d \in Deal : Sign(d) \/ Drop(d) \/ \E p \in Party : Hear(d, p)
====
"""})
        log = "".join(f"deal={deal} outcome={'signed' if deal % 3 else 'dropped'}\n" for deal in range(40, 0, -1))
        self.write(module("Deals", "Mapping == outcome[event.deal] = event.outcome\n"
                                   "Hidden == [Hear |-> Nat, Sign |-> Nat, Drop |-> Nat]\n"),
                   {"good.log": log, "bad.log": log + "deal=7 outcome=dropped\n"})
        self.check(0, "good.log", "--map", "M.tla")
        self.assertEqual(self.check_json(1, "bad.log", "--map", "M.tla")["failed_at"], 41)

    def test_lines_of_one_time_are_tried_in_both_orders(self):
        def stamped(*lines):
            return "".join(f"2026-03-01T10:00:0{second}Z {text}\n" for second, text in lines)

        self.write(MIRROR, module("Mirror", MIRROR_RULES + ANY, "[clock_error |-> 0]"))
        for early, late in (("a", "z"), ("z", "a")):
            self.write({f"run/{early}.log": stamped((1, "op=stop"), (2, "op=holds copy=b entries=9")),
                        f"run/{late}.log": stamped((1, "op=resume"), (2, "op=holds copy=b entries=14"))})
            self.check(0, "run", "--map", "M.tla")

    def test_hidden_steps_of_independent_ids_do_not_multiply(self):
        self.write({"Ids.cfg": MODEL, "Ids.tla": r"""---- MODULE Ids ----
EXTENDS Naturals
VARIABLE state
Init == state = [s \in 0..99 |-> "new"]
Go(s, from, to) == state[s] \in from /\ state' = [state EXCEPT ![s] = to]
Open(s) == Go(s, {"new"}, "busy")
Doze(s) == Go(s, {"busy"}, "idle")
Shut(s) == Go(s, {"busy", "idle"}, "gone")
Next == \E s \in 0..99 : Open(s) \/ Doze(s) \/ Shut(s)
====
"""})
        log = "".join(f"op=open id={i}\n" + (f"op=shut id={i - 40}\n" if i >= 40 else "") for i in range(100))
        rules = 'Mapping == (event.op = "open" /\\ Open(event.id)) \\/ (event.op = "shut" /\\ Shut(event.id))\n'
        self.write(module("Ids", rules), {"good.log": log, "bad.log": log + "op=shut id=7\n"})
        for bound in ("Doze", "Doze:any"):
            self.check(0, "good.log", "--map", "M.tla", "--hidden", bound)
            self.assertEqual(self.check_json(1, "bad.log", "--map", "M.tla", "--hidden", bound)["failed_at"], 161)

    def test_a_pipe_gets_no_verdict(self):
        self.write(MIRROR, module("Mirror", MIRROR_RULES + ANY))
        self.assert_wording(self.check(2, "-", "--map", "M.tla", input=CATCH_UP), "inconclusive", "<stdin>:1")

    def test_a_report_claims_no_other_orders(self):
        self.write(MIRROR, module("Mirror", MIRROR_RULES + ANY),
                   {"a.log": CATCH_UP + "op=holds copy=b entries=3\n"})
        text = self.check(1, "a.log", "--map", "M.tla", "--max-cuts", "20000")
        self.assertNotIn("several orders", text)
        self.assertNotIn("suspect", text)
        self.assertNotIn("the hidden action", text)  # Take only leads further away

    def test_the_limit_hidden_is_a_sentence(self):
        self.write({"Time.cfg": MODEL, "a.log": "op=at t=5\nop=at t=3\n", "Time.tla": r"""---- MODULE Time ----
EXTENDS Naturals
VARIABLE now
Init == now = 0
Wait(t) == t > now /\ now' = t
Next == \E t \in Nat : Wait(t)
====
"""}, module("Time", 'Mapping == event.op = "at" /\\ now = event.t\nHidden == [Wait |-> 1]'))
        self.assert_wording(self.check(2, "a.log", "--map", "M.tla"), "inconclusive", "a.log:2")

    @on_cpu_clock(5)
    def test_the_time_limit_names_the_furthest_event(self, seconds):
        log = "op=other\n" + "op=stop\nop=resume\n" * 3 + "op=holds copy=b entries=3\nop=holds copy=c entries=900000\n"
        noise = 'IgnoredLines == event.op = "other"\n'
        self.write(MIRROR, module("Mirror", noise + MIRROR_RULES + ANY), {"a.log": log})
        text = self.check(2, "a.log", "--map", "M.tla", "--seconds", seconds, "--max-cuts", "1000000000")
        self.assertIn(f"the limit seconds ({seconds}) was reached at event 9", text)
        self.assertRegex(text, "checked [78] events")
        self.assertNotIn("never:", text)

    def test_at_says_that_it_lacks_states(self):
        self.write(MIRROR, module("Mirror", MIRROR_RULES + ANY), {"a.log": CATCH_UP})
        text = self.check(0, "a.log", "--map", "M.tla", "--at", "2")
        self.assert_wording(text, "event 2", "1 state")
        self.assertFalse(self.check_json(0, "a.log", "--map", "M.tla", "--at", "2")["complete"])
        self.write(module("Mirror", MIRROR_RULES + ANY + "HiddenStep == have' = have\n"))
        text = self.check(2, "a.log", "--map", "M.tla", "--at", "3", "--max-cuts", "4000")
        self.assertRegex(text, "inconclusive .* at event 2")
        self.write(module("Mirror", MIRROR_RULES + "Hidden == [Take |-> Nat]\n"))
        self.assertIn(": 1 state\n", self.check(0, "a.log", "--map", "M.tla", "--at", "1"))

    def test_sensitivity_follows_a_value_to_a_later_event(self):
        rules = r"""Mapping == (event.op = "put" /\ Put(event.put)) \/ (event.op = "get" /\ held = event.got)
Hidden == [Tick |-> Nat]"""
        self.write({"Cell.cfg": MODEL, "a.log": "op=put put=4\nop=get got=4\n", "Cell.tla": r"""---- MODULE Cell ----
EXTENDS Naturals
VARIABLES held, now
Init == held = 0 /\ now = 0
Put(v) == held' = v /\ UNCHANGED now
Tick == now' = now + 1 /\ UNCHANGED held
Next == Tick \/ \E v \in 0..9 : Put(v)
====
"""}, module("Cell", rules))
        self.assertRegex(self.check(0, "a.log", "--map", "M.tla", "--sensitivity"), r"\n +put +1 of 1\b")

    def test_entities_say_that_they_cannot_search(self):
        self.write({"Ids.cfg": MODEL + 'CONSTANT Id = {"a", "b"}\n', "Ids.tla": r"""---- MODULE Ids ----
EXTENDS Naturals
CONSTANT Id
VARIABLE n
Init == n = [i \in Id |-> 0]
Tick(i) == n' = [n EXCEPT ![i] = @ + 1]
Next == \E i \in Id : Tick(i)
====
"""}, module("Ids", "Mapping == n[event.id] = event.n\nHidden == [Tick |-> Nat]\nEntities == {event.id}\n"))
        for last in (4, 2):
            self.write({"a.log": f"id=a n=3\nid=b n=1\nid=a n={last}\n"})
            self.assertIn("without Entities", self.check(2, "a.log", "--map", "M.tla"))

    def test_the_law_of_drawn_runs(self):
        """A correct run conforms, with a witness that holds. A copy that has lost an entry never does."""
        def law(seed):
            rng = random.Random(seed)
            lines, have = draw_mirror_run(rng, 25)
            lines.append(f"op=holds copy=b entries={have['b']}")
            self.mirror(0, "\n".join(lines) + "\n", options=("--witness", "w.jsonl"))
            self.run_verb(0, "recheck", "w.jsonl")
            lines.append(f"op=holds copy=b entries={have['b'] - 1}")
            self.assertIn(self.exit_code_of("\n".join(lines) + "\n"), (1, 2))

        for_each_seed(self, 6, law)


if __name__ == "__main__":
    unittest.main()
