"""A log that a trace specification does not accept, a deadlock and a false ENABLED are explained."""

import json
import random
import unittest
from xml.etree import ElementTree

from evidence_fixture import EvidenceTest, json_lines, mapping, run_verb
from seeds import for_each_seed

SHELF = {"Shelf.tla": r"""---- MODULE Shelf ----
EXTENDS Integers
Item == {"pen", "ink"}
VARIABLES stock, lamp
Init == stock = [i \in Item |-> 0] /\ lamp = FALSE
Put(i, n) == stock[i] + n <= 9 /\ stock' = [stock EXCEPT ![i] = @ + n] /\ UNCHANGED lamp
Take(i, n) ==
  /\ n > 0
  /\ n <= stock[i]
  /\ stock' = [stock EXCEPT ![i] = @ - n]
  /\ UNCHANGED lamp
Flicker == lamp' = ~lamp /\ UNCHANGED stock
Next == Flicker \/ \E i \in Item, n \in 0..9 : Put(i, n) \/ Take(i, n)
Small == \A i \in Item : stock[i] <= 7
====
""", "Shelf.cfg": "INIT Init\nNEXT Next\n"}

IS = r"Is(op) == l <= Len(Log) /\ E.op = op /\ l' = l + 1"
PLAIN = r'Step == (Is("put") /\ Put(E.item, E.n)) \/ (Is("take") /\ Take(E.item, E.n))'
BY_DIAMETER = "POSTCONDITION Accepted\nCHECK_DEADLOCK FALSE\n"
UNASKED = "CHECK_DEADLOCK FALSE\n"


def trace_spec(step=PLAIN, model=BY_DIAMETER, entry="Log[l]", first=1, is_rule=IS):
    module = f"""---- MODULE T ----
EXTENDS Shelf, Sequences, Json, TLC
VARIABLE l
Log == SelectSeq(ndJsonDeserialize("log.ndjson"), LAMBDA x : x.op # "noise")
E == {entry}
{is_rule}
Start == Init /\\ l = {first}
{step}
Accepted == TLCGet("stats").diameter = Len(Log) + 1
====
"""
    return {"T.tla": module, "T.cfg": "INIT Start\nNEXT Step\n" + model}


def log(*lines):
    return {"log.ndjson": json_lines(dict(zip(("op", "item", "n"), line)) for line in lines)}


GOOD = [("put", "pen", 4), ("put", "ink", 2), ("take", "pen", 3), ("take", "pen", 1), ("put", "ink", 1)]
BAD = GOOD[:3] + [("take", "pen", 2)] + GOOD[4:]


def first_false(explanation):
    return next(one for one in explanation["conjuncts"] if one["value"] is False)


class StuckTest(EvidenceTest):
    def explore(self, exit_code, *arguments):
        return self.run_verb(exit_code, "explore", "T.tla", *arguments)

    def result(self, exit_code, *arguments):
        done = run_verb(self.folder, "explore", "T.tla", "--json", *arguments)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def codes(self, exit_code, *arguments):
        return [one["code"] for one in self.result(exit_code, *arguments)["diagnostics"]]

    def assert_blames_take(self, exit_code=1, *arguments):
        stuck = self.result(exit_code, *arguments)["stuck"]
        self.assertEqual((stuck["kind"], stuck["position"], stuck["length"]), ("no_step", 4, 5))
        nearest = stuck["explanations"][0]
        self.assertEqual(first_false(nearest)["text"], "n <= stock[i]")
        self.assertEqual(nearest["written_by"]["stock.pen"]["line"], 3)
        return stuck

    def test_the_report_has_the_line_the_conjunct_and_the_writer(self):
        self.write(SHELF, trace_spec(), log(("noise", "", 0), *BAD))
        report = self.explore(1, "--html", "page.html", "--junit", "cases.xml", "--eval", "stock.ink")
        for words in ("up to line 3 of 5; no step takes line 4", 'the nearest action is Take(i = "pen", n = 2)',
                      'set by line 3, Take(i = "pen", n = 3)', 'changes from 4 to 1', "stock.ink = 2"):
            self.assertIn(words, report)
        self.assertRegex(report, r"> n <= stock\[i\] +FALSE +Shelf.tla:9")
        self.assertNotIn("not proved", report)
        for name in ("page.html", "cases.xml"):
            self.assertIn("n <= stock[i]", "".join(ElementTree.parse(self.folder / name).getroot().itertext()))
        self.assertTrue(self.assert_blames_take()["proved"])
        self.assertEqual(len(self.result(1)["trace"]), 4)

    def test_each_way_to_read_the_log_has_its_position(self):
        level = r'Is(op) == TLCGet("level") <= Len(Log) /\ E.op = op /\ UNCHANGED l'
        ahead = r"Is(op) == l < Len(Log) /\ l' = l + 1 /\ E.op = op"
        styles = {
            "a parameter": trace_spec(entry="LET At(k) == Log[k] IN At(l)"),
            "from 0": trace_spec(entry="Log[l + 1]", first=0, is_rule=ahead),
            "primed": trace_spec(entry="Log[l']", first=0, is_rule=ahead),
            "level": trace_spec(entry='Log[TLCGet("level")]', is_rule=level,
                                step=PLAIN + '\nSeen == <<stock, TLCGet("level")>>', model=BY_DIAMETER + "VIEW Seen\n"),
            "a field": trace_spec(entry="Log[l.at]", first="[at |-> 1]",
                                  is_rule=r"Is(op) == l.at <= Len(Log) /\ E.op = op /\ l' = [at |-> l.at + 1]"),
            "looking around": trace_spec(is_rule=IS + r" /\ (l > 1 => Log[l - 1].n > 0)"
                                                      r" /\ (l < Len(Log) => Log[l + 1].n > 0)"),
            "selector last": trace_spec(r'Step == l <= Len(Log) /\ ((Put(E.item, E.n + 9) /\ Is("none")) \/ '
                                        r'(Put(E.item, E.n) /\ Is("put")) \/ (Take(E.item, E.n) /\ Is("take")))'),
            "bound": trace_spec(r'Step == \E i \in Item : (Is("put") /\ Put(i, E.n) /\ E.item = i) \/ '
                                r'(Is("take") /\ Take(i, E.n) /\ E.item = i)'),
        }
        for name, files in styles.items():
            with self.subTest(name):
                self.write(SHELF, files, log(*BAD))
                self.assertEqual(self.assert_blames_take(), self.assert_blames_take(1, "--coverage"))
                self.assertRegex(self.explore(1), r"\n +n += 2\n")
                self.write(log(*GOOD))
                self.assertEqual((self.result(0)["stuck"], self.codes(0)), (None, []))

    def test_each_way_to_ask_for_the_end_is_explained(self):
        more = "\nEnds == <>(l > Len(Log))\nFair == Start /\\ [][Step]_<<stock, lamp, l>> /\\ WF_l(Step)" \
               "\nGoesOn == l <= Len(Log) => ENABLED Step"
        self.write(SHELF, log(*BAD))
        for model in ("INIT Start\nNEXT Step\n", "INIT Start\nNEXT Step\nINVARIANT GoesOn\n",
                      "SPECIFICATION Fair\nPROPERTY Ends\n" + UNASKED):
            with self.subTest(model):
                self.write(trace_spec(PLAIN + more), {"T.cfg": model})
                self.assert_blames_take()
                self.assertNotIn("state 1", self.explore(1))
        self.write(trace_spec(model=""), log(*GOOD))
        self.assertRegex(self.explore(1), r"whole log .*\(5 lines\)")

    def test_a_silent_action_is_never_blamed(self):
        silent = r" \/ (Flicker /\ UNCHANGED l) \/ (stock.pen >= 0 /\ stock.ink >= 0 /\ lamp \in BOOLEAN /\ l > 0" \
                 r" /\ stock.pen < 99 /\ stock.ink < 99 /\ stock.pen > 50 /\ Flicker /\ l' = l)"
        self.write(SHELF, trace_spec(PLAIN + silent, ""), log(*BAD))
        stuck = self.assert_blames_take(2)
        self.assertEqual((stuck["state_count"], len(stuck["explanations"])), (2, 1))
        self.assertEqual(self.codes(2), ["unread-log"])
        self.assertIn("only 3 of 5 lines were read", self.explore(2))
        self.assertEqual(self.result(2, "--workers", "4")["stuck"], stuck)
        self.write(log(*GOOD))
        self.assertEqual(self.codes(0), [])
        self.write(log(("noise", "", 0)))
        self.assertEqual(self.codes(2), ["empty-log"])

    def test_many_states_or_a_limit_prove_nothing(self):
        silent = r" \/ (\E n \in 0..9 : Put(" + '"ink"' + r", n) /\ UNCHANGED l) \/ (Flicker /\ UNCHANGED l)"
        self.write(SHELF, trace_spec(PLAIN + silent + r" \/ (Take(" + '"ink"' + r", 1) /\ l' = l)", ""), log(*BAD))
        self.assertIn("not proved: 16 of the 20 states", self.explore(2))
        self.write(trace_spec())
        self.assertIn("up to line 1 of 5 when the search ended", self.explore(2, "--depth", "2"))
        self.assertEqual(self.codes(1, "--max-explain", "1"), ["incomplete-report"])
        self.explore(2, "--depth", "2", "--checkpoint", "saved")
        self.assert_blames_take(1, "--resume", "saved")

    def test_a_line_that_no_action_takes(self):
        self.write(SHELF, trace_spec(), log(*GOOD[:2], ("sell", "pen", 1)))
        report = self.explore(1)
        self.assert_wording(report, "no action")
        self.assertNotIn("FALSE", report)
        self.write(log(*GOOD[:2], ("take", "pen", 0)))
        self.assertRegex(self.explore(1), r"> n > 0 +FALSE")

    def test_the_nearest_element_of_a_set_is_compared_field_by_field(self):
        step = r"""Offers == {[item |-> i, n |-> stock[i]] : i \in Item}
Fits(m) == m.item = E.item /\ m.n = E.n
Step == (Is("put") /\ Put(E.item, E.n)) \/ (Is("take") /\ \E m \in Offers : Fits(m) /\ Take(m.item, m.n))"""
        self.write(SHELF, trace_spec(step), log(*BAD))
        report = self.explore(1)
        self.assertRegex(report, r"no element .*Offers.*\n  > m.n = E.n +FALSE")
        self.assertRegex(report, r"m.n += 4\n +m += .*\n +E.n += 3\n\n")

    def test_two_next_values_are_both_shown(self):
        logged = r"stock' = [pen |-> E.n, ink |-> 0]"
        for step, sentence in ((f'Is("put") /\\ Put("pen", 4) /\\ {logged}', "is 8, but this conjunct needs 9"),
                               (f'Is("put") /\\ {logged} /\\ Put("pen", 4)', "is 9, but this conjunct needs 8")):
            self.write(SHELF, trace_spec("Step == " + step), log(("put", "pen", 4), ("put", "pen", 9)))
            report = self.explore(1)
            self.assertIn("stock'.pen " + sentence, report)
            self.assertRegex(report, r"stock.pen += 4 +set by line 1, Put")
            self.assertNotIn("the spec says", report)

    def test_a_line_that_gives_the_next_state_selects_the_action_with_those_changes(self):
        step = r"""Given(op) == Is(op) /\ stock' = [stock EXCEPT ![E.item] = E.n]
IsPut == Given("put") /\ \E i \in Item, n \in 1..4 : Put(i, n)
IsTake == Given("take") /\ \E i \in Item, n \in 1..4 : Take(i, n)
Step == IsPut \/ IsTake"""
        self.write(SHELF, trace_spec(step), log(("put", "ink", 4), ("put", "pen", 1), ("take", "pen", -2)))
        report = self.explore(1)
        self.assertRegex(report, r'nearest action is Take\(i = "pen", n = 3\).*\n  > n <= stock\[i\]')
        self.assertIn('set by line 2, Put(i = "pen", n = 1)', report)

    def test_a_log_whose_definition_may_print_shows_its_values_and_no_choice(self):
        self.write(SHELF, trace_spec(), log(*BAD))
        module = trace_spec()["T.tla"].replace("Log == ", 'Log == IF Item = {} THEN Print("none", <<>>) ELSE ')
        self.write({"T.tla": module})
        report = self.explore(1)
        self.assertRegex(report, r"\n +n += 2\n")
        self.assertNotIn("IF takes", report)

    def test_a_log_that_is_written_out_needs_the_name_of_one(self):
        lines = ", ".join(f'[op |-> "{op}", item |-> "{item}", n |-> {n}]' for op, item, n in BAD)
        module = trace_spec()["T.tla"].replace('ndJsonDeserialize("log.ndjson")', f"<<{lines}>>")
        self.write(SHELF, trace_spec(model=UNASKED), {"T.tla": module})
        self.assert_blames_take(2)
        self.write({"T.tla": module.replace("Log", "Catalog")})
        self.assertEqual(self.codes(0, "--accept-doubt", "nothing-checked"), [])
        self.assert_blames_take(2, "--cursor", "l")

    def test_a_look_at_the_next_line_hides_no_last_line(self):
        self.write(SHELF, trace_spec(is_rule=IS + r" /\ (l < Len(Log) => Log[l + 1].n > 0)", model=UNASKED))
        self.write(log(*GOOD, ("sell", "pen", 1)))
        self.assertEqual(self.codes(2), ["unread-log"])
        pairs = r"Is(op) == l < Len(Log) /\ Log[l].n >= 0 /\ E.op = op /\ l' = l + 1"
        self.write(trace_spec(entry="Log[l + 1]", is_rule=pairs, model=UNASKED), log(("start", "", 0), *GOOD))
        self.assertEqual(self.codes(0), [])
        self.write(log(("start", "", 0), *BAD))
        self.assertEqual(self.result(2)["stuck"]["position"], 5)

    def test_late_silent_steps_are_examined_too(self):
        step = r"""Step == \/ Put("pen", 1) /\ l' = l
        \/ Put("ink", 1) /\ l' = l
        \/ Is("take") /\ Take("pen", 9) /\ stock.ink = E.n"""
        self.write(SHELF, trace_spec(step), log(("take", "pen", 10)))
        self.assertRegex(self.explore(1), r"16 of the 100 states(.|\n)*> stock.ink = E.n +FALSE")

    def test_a_variable_that_no_step_changes_is_no_cursor(self):
        self.write(SHELF, trace_spec(r"Step == E.n > 0 /\ Flicker /\ UNCHANGED l", UNASKED), log(*GOOD))
        self.assertEqual(self.codes(2), ["unknown-cursor"])

    def test_an_invariant_about_the_coming_line_names_it(self):
        self.write(SHELF, trace_spec(PLAIN + "\nFew == l <= Len(Log) => E.n # 3", "INVARIANT Few\n"), log(*GOOD))
        self.assertIn("the step at line 3 fails", self.explore(1))

    def test_the_last_steps_are_the_same_with_several_workers(self):
        step = r"""Step == Is("put") /\ UNCHANGED lamp /\ E.n <= stock.pen[1]
        /\ stock' = [stock EXCEPT !.ink = Append(@, {E.n})]
Wide == l = 1 /\ lamp = FALSE /\ stock = [pen |-> [k \in 1..80 |-> 4], ink |-> [k \in 1..80 |-> {}]]"""
        self.write(SHELF, trace_spec(step), {"T.cfg": "INIT Wide\nNEXT Step\n" + BY_DIAMETER})
        self.write(log(("put", "ink", 1), ("put", "ink", 2), ("put", "ink", 5)))
        one, four = (self.explore(1, "--workers", count).partition("states generated")[0] for count in "14")
        self.assertEqual(one, four)
        self.assertRegex(one, r"line 2, .*\n +stock.ink\[82\] is new, with \{2\}\n\n")

    def test_a_composition_is_explained_inside(self):
        logged = PLAIN.replace("Step", "Logged") + "\nQuiet == Flicker /\\ l' = l\n"
        for step in (r"Step == IF ENABLED Logged THEN Logged ELSE Quiet \cdot Logged", r"Step == Logged \cdot Quiet",
                     r'Step == (Is("put") /\ Put(E.item, E.n)) \/ (Is("take") /\ (Quiet \cdot Take(E.item, E.n)))'):
            with self.subTest(step):
                self.write(SHELF, trace_spec(logged + step), log(*BAD))
                self.assertEqual(self.assert_blames_take()["explanations"][0]["nearest_action"], "Take")
                self.write(log(*GOOD[:2], ("sell", "pen", 1)))
                self.assert_wording(self.explore(1), "no action")
        self.write(trace_spec(logged + r"""Step == (Put("pen", 1) /\ l' = l) \cdot Logged"""), log(("take", "pen", 2)))
        self.assertRegex(self.explore(1), r"stock\[i\] += 1 +set by line 1, a step \[step 1 of 2\]")

    def test_a_constraint_or_a_view_that_drops_the_step_is_named(self):
        more = "\nInside == l <= Len(Log)\nSeen == lamp"
        self.write(SHELF, trace_spec(PLAIN + more, UNASKED + "CONSTRAINT Inside\n"), log(*GOOD))
        self.assertEqual(self.codes(0), [])
        self.write(trace_spec(PLAIN + more, BY_DIAMETER + "CONSTRAINT Small\n"), log(*GOOD[:2], ("put", "pen", 4)))
        self.assertRegex(self.explore(1), r"the CONSTRAINT Small excludes(.|\n)*stock\[i\] += 8")
        self.write(trace_spec(PLAIN + more, BY_DIAMETER + "VIEW Seen\n"))
        self.assertIn("the VIEW", self.explore(1))

    def test_a_log_may_be_read_by_a_constraint(self):
        module = r"""Step == Next /\ UNCHANGED l
Seen == <<stock, lamp, TLCGet("level")>>
Follows == /\ TLCGet("level") <= Len(Log)
           /\ (E.op = "put" /\ Put(E.item, E.n)) \/ (E.op = "take" /\ Take(E.item, E.n))
Shows == TLCGet("level") <= Len(Log) /\ stock.pen = E.n"""
        level = {"entry": 'Log[TLCGet("level")]', "is_rule": ""}
        self.write(SHELF, trace_spec(module, BY_DIAMETER + "VIEW Seen\nACTION_CONSTRAINT Follows\n", **level))
        self.write(log(*BAD))
        self.assert_blames_take()
        self.write(trace_spec(module, UNASKED + "VIEW Seen\nACTION_CONSTRAINT Follows\n", **level))
        for lines, codes in ((BAD, ["unread-log"]), (BAD[:4], ["unread-log"]), (GOOD[:1] + [("sell", "pen", 1)],
                                                                                ["unread-log"]), (GOOD, [])):
            self.write(log(*lines))
            self.assertEqual(self.codes(2 if codes else 0), codes)
        self.write(trace_spec(module, UNASKED + "VIEW Seen\nCONSTRAINT Shows\n", **level))
        for last, codes in ((9, []), (10, ["unread-log"])):
            self.write(log(("is", "pen", 0), ("is", "pen", 4), ("is", "pen", last)))
            self.assertEqual(self.codes(2 if codes else 0), codes)

    def test_the_state_with_the_closest_value_is_shown(self):
        step = r"""Step == \/ Is("put") /\ \E n \in 1..7 : Put(E.item, n)
        \/ Is("take") /\ Len([k \in 1..stock.pen |-> k]) = E.n /\ Flicker"""
        self.write(SHELF, trace_spec(step), log(("put", "pen", 0), ("take", "pen", 8)))
        self.assertRegex(self.explore(1), r"7 states reach this line(.|\n)* +Len\(.*\) += 7\n")

    def test_a_broken_refinement_blames_the_action_with_the_fewest_false_conjuncts(self):
        step = r"""Step == Is("take") /\ stock' = [stock EXCEPT ![E.item] = @ - E.n] /\ UNCHANGED lamp
Refines == [][Next]_<<stock, lamp>>"""
        self.write(SHELF, trace_spec(step, BY_DIAMETER + "PROPERTY Refines\n"), log(("take", "ink", 2)))
        self.assertRegex(self.explore(1), r'nearest action is Take\(i = "ink", n = 2\).*\n  > n <= stock\[i\] +FALSE')

    def test_a_log_in_a_variable_is_not_passed_in_silence(self):
        step = r"Step == l # <<>> /\ Put(Head(l).item, Head(l).n) /\ l' = Tail(l)"
        self.write(SHELF, trace_spec(step, UNASKED, first="Log", entry="0", is_rule=""), log(*GOOD, *GOOD))
        self.assertEqual(self.codes(2), ["unknown-cursor"])

    def test_a_search_that_the_model_ends_blames_no_guard(self):
        step = PLAIN + r""" \/ (Put("pen", 1) /\ l' = l)
Stop == l = Len(Log) => TLCSet("exit", TRUE)"""
        self.write(SHELF, trace_spec(step, "CONSTRAINT Stop\n"), log(("put", "ink", 1), ("take", "pen", 5)))
        self.assertEqual((self.result(2)["stuck"]["kind"], self.codes(2)), ("unfinished", ["unread-log"]))

    def test_each_blocked_process_is_listed(self):
        self.write({"T.cfg": "INIT Init\nNEXT Next\n", "T.tla": r"""---- MODULE T ----
VARIABLE pc
Init == pc = <<"wait", "wait">>
Enter(self) == pc[self] = "wait" /\ pc[1] = "done" /\ pc' = pc
Next == \E self \in {1, 2} : Enter(self)
====
"""})
        self.assertRegex(self.explore(1), r"Enter\(self = 1\) is not enabled(.|\n)*Enter\(self = 2\) is not enabled")

    def test_a_csv_file_is_read_once(self):
        module = trace_spec(model=UNASKED)["T.tla"].replace("Json", "CSV", 1).replace("E.n", "1")
        module = module.replace('ndJsonDeserialize("log.ndjson")', 'CSVRead(<<"op", "item">>, ",", "/dev/stdin")')
        self.write(SHELF, trace_spec(model=UNASKED), {"T.tla": module})
        self.assertIn("only 2 of 3 lines", self.run_verb(2, "explore", "T.tla", input="put,pen\ntake,pen\ntake,pen\n"))

    def test_a_failed_step_is_told_at_its_line(self):
        self.write(SHELF, trace_spec(model=BY_DIAMETER + "INVARIANT Small\n"), log(*GOOD[:2], ("put", "pen", 4), *GOOD))
        report = self.explore(1)
        self.assertIn("the step at line 3 fails", report)
        self.assertRegex(report, r"stock\[i\] += 8 +set by line 3")
        self.write(log(*GOOD[:3], ("put", "pen"), *GOOD))
        self.assertIn("the step at line 4 fails", self.explore(3))
        self.write(trace_spec(PLAIN + "\nUnread == l <= Len(Log)", "INVARIANT Unread\n"), log(*GOOD))
        self.assertIn("state 6", self.explore(1))
        self.write(trace_spec(first=r"1 /\ Log[1].n = 0"))
        self.assertRegex(self.explore(1), r"no initial state(.|\n)*> Log\[1\].n = 0 +FALSE")

    def test_the_cursor_is_never_guessed(self):
        table = r' /\ ndJsonDeserialize("log.ndjson")[stock.ink + 1].n >= 0'
        self.write(SHELF, trace_spec(is_rule=IS + table), log(*BAD))
        self.assertEqual((self.result(1)["stuck"], self.codes(1)), (None, ["unknown-cursor"]))
        self.assert_blames_take(1, "--cursor", "l")
        self.assertIn("--cursor lamp", self.explore(3, "--cursor", "lamp"))
        self.assertIn("--cursor:1", self.explore(3, "--cursor", "nothing"))
        threads = r"""Step == \E i \in Item : l[i] <= Len(Log) /\ Log[l[i]].n < stock[i] /\ Flicker
                                   /\ l' = [l EXCEPT ![i] = @ + 1]"""
        self.write(trace_spec(threads, "", first=r"[i \in Item |-> 1]"))
        self.assertEqual(self.codes(1), ["unknown-cursor"])
        self.assertRegex(self.explore(1), r"> Log\[l\[i\]\].n < stock\[i\] +FALSE")

    def test_a_table_that_is_read_up_and_down_is_no_log(self):
        step = r"Step == \E k \in 1..3 : E.n > 0 /\ l' = k /\ Flicker"
        self.write(SHELF, trace_spec(step, ""), log(*GOOD))
        self.assertEqual((self.result(0)["stuck"], self.codes(0)), (None, []))

    def test_tlc_explains_only_on_request_and_the_explanation_prints_nothing(self):
        self.write(SHELF, trace_spec(is_rule=IS + r' /\ PrintT("at work")'), log(*BAD))
        plain, asked = (run_verb(self.folder, "tlc", *more, "T") for more in ([], ["-explain"]))
        self.assertEqual((plain.returncode, asked.returncode, plain.stderr), (10, 10, ""))
        timeless = [[line for line in one.stdout.splitlines() if " at " not in line and "(20" not in line]
                    for one in (plain, asked)]
        self.assertEqual(*timeless)
        self.assertRegex(asked.stderr, r"> n <= stock\[i\] +FALSE")
        self.assertNotIn("at work", asked.stderr)

    def test_a_deadlock_lists_at_most_ten_actions_and_the_nearest_first(self):
        actions = "".join(f"A{i} == x > {i} /\\ x' = 0\n" for i in range(12))
        module = "---- MODULE T ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\n" + actions + \
                 "Near(n) == n > 1 /\\ x = 0 /\\ x > n /\\ x' = n\nNext == " + \
                 "".join(f"A{i} \\/ " for i in range(12)) + "\\E n \\in 1..3 : Near(n)\n====\n"
        self.write({"T.tla": module, "T.cfg": "INIT Init\nNEXT Next\n"})
        for arguments in ([], ["--simulate", "1"]):
            report = self.explore(1, "--eval", "x + 1", *arguments)
            self.assertRegex(report, r"initial\n    x = 0\n\n  Near\(n = 2\) is not enabled.*\n  > x > n +FALSE")
            self.assertEqual(report.count("is not enabled"), 10)
            self.assertIn("and 3 more actions", report)
            self.assertIn("state 1: x + 1 = 1", report)

    def test_a_false_enabled_says_why(self):
        self.write(SHELF, {"run.jsonl": json_lines([{"action": "Put", "args": {"i": "pen", "n": 1}}])})
        at = ("run.jsonl", "--spec", "Shelf.tla", "--at", "1", "--eval")
        self.assertRegex(self.check(0, *at, 'ENABLED Take("pen", 2)'), r"FALSE\n(.|\n)*> n <= stock\[i\] +FALSE")
        self.assertTrue(self.check(0, *at, 'ENABLED Take("pen", 1)').endswith("  TRUE\n"))
        explanations = self.check_json(0, *at, r'ENABLED (Take("ink", 1) \/ Put("pen", 9))')["explanations"]
        self.assertEqual([one["nearest_action"] for one in explanations[0]], ["Take", "Put"])

    def test_law_the_line_and_the_guard_are_those_of_check(self):
        rules = r"""Mapping == \/ event.op = "put" /\ Put(event.item, event.n)
           \/ event.op = "take" /\ Take(event.item, event.n)"""
        self.write(SHELF, trace_spec(), mapping(rules, extends="Shelf"))

        def law(seed):
            draw = random.Random(seed)
            lines = [(draw.choice(("put", "put", "take")), draw.choice(("pen", "ink")), draw.randint(0, 3))
                     for _ in range(60)]
            self.write(log(("put", "pen", 3), ("put", "ink", 3), *lines))
            checked = self.check_json(1, "log.ndjson", "--spec", "Shelf.tla", "--map", "M.tla")
            stuck = self.result(1)["stuck"]
            self.assertEqual(stuck["position"], checked["failed_at"])
            ours, theirs = stuck["explanations"][0], checked["explanations"][0]
            self.assertEqual(first_false(ours)["place"], first_false(theirs)["place"])
            self.assertEqual(*({place: event["line"] for place, event in one["written_by"].items()}
                               for one in (ours, theirs)))

        for_each_seed(self, 20, law)


if __name__ == "__main__":
    unittest.main()
