"""A report shows the element that makes a formula false, and the line that put it there or took it away.

The law plants one fault at a drawn line, so the log itself says what the report must name.
"""

import json
import random
import re
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping
from seeds import for_each_seed

# Each form is false because one ticket is void. The variables hold the same tickets in four shapes.
OFFENDED = (
    r"\A t \in sold : ~IsVoid(t)",
    r"~\E t \in Voided : t.price > 0",
    r"Cardinality(Voided) < 1",
    r'"void" \notin {t.status : t \in sold}',
    r'{t.status : t \in sold} = {"valid"}',
    r'\A s \in {t.status : t \in sold} : s = "valid"',
    r"LET dear == {t \in sold : t.price > 50} IN Cardinality(dear) = 0",
    r"(CHOOSE t \in sold : \A u \in sold : t.price >= u.price).price < 50",
    r"\A t, u \in sold : t.status = u.status",
    r"Max({t.price : t \in sold}) < 50",
    r"FoldSet(LAMBDA t, n : n + (IF IsVoid(t) THEN 1 ELSE 0), 0, sold) = 0",
    r"CountVoid(queue) = 0",
    r"SelectSeq(queue, IsVoid) = <<>>",
    r"\A t \in Range(queue) : t.price < 50",
    r"{n \in DOMAIN bySerial : IsVoid(bySerial[n])} = {}",
    r'{t \in UNION {byDoor[d] : d \in {"east", "west"}} : IsVoid(t)} = {}',
    r"{t \in UNION Range(byDoor) : IsVoid(t)} = {}",
    r"NoneVoid(sold) \/ Len(queue) > 9999",
)
QUADRATIC = ("CHOOSE", "t, u", "CountVoid")
# Each form is false because one ticket was refunded. WANTED stands for its serial number.
MISSING = (
    r"\E t \in sold : t.serial = WANTED",
    r"WANTED \in {t.serial : t \in sold}",
    r"Cardinality({t \in sold : t.serial = WANTED}) = 1",
    r"Cardinality(sold) = Len(queue)",
    r"FoldSet(LAMBDA t, n : n + t.price, 0, sold) = 8 * Len(queue)",
    r"\E t \in sold : t.serial = WANTED /\ isOpen' = FALSE",
)
SPEC = r"""---- MODULE Hall ----
EXTENDS Naturals, Sequences, FiniteSets, FiniteSetsExt, Functions, TLC
VARIABLES sold, queue, bySerial, byDoor, isOpen
Ticket == [door : {"east", "west"}, price : Nat, serial : Nat, show : {"saturday-matinee"}, status : {"valid", "void"}]
IsVoid(t) == t.status = "void"
Voided == {t \in sold : IsVoid(t)}
NoneVoid(all) == {t \in all : IsVoid(t)} = {}
RECURSIVE CountVoid(_)
CountVoid(q) == IF q = <<>> THEN 0 ELSE (IF IsVoid(Head(q)) THEN 1 ELSE 0) + CountVoid(Tail(q))
Init == sold = {} /\ queue = <<>> /\ bySerial = <<>> /\ byDoor = [east |-> {}, west |-> {}] /\ isOpen = TRUE
Sell(k) == /\ sold' = sold \cup {k} /\ queue' = Append(queue, k) /\ bySerial' = (k.serial :> k) @@ bySerial
           /\ byDoor' = [byDoor EXCEPT ![k.door] = @ \cup {k}] /\ UNCHANGED isOpen
Refund(k) == sold' = sold \ {k} /\ UNCHANGED <<queue, bySerial, byDoor, isOpen>>
Close == /\ isOpen
         /\ GUARD
         /\ isOpen' = FALSE /\ UNCHANGED <<sold, queue, bySerial, byDoor>>
Admit(k) == UNCHANGED <<sold, queue, bySerial, byDoor, isOpen>>
Next == Close \/ (\E k \in Ticket : Sell(k) \/ Refund(k)) \/ \E k \in sold : Admit(k)
Inv == ~isOpen => (INVARIANT)
===="""
TRACE_SPEC = r"""---- MODULE T ----
EXTENDS Hall, Json
VARIABLE l
Log == ndJsonDeserialize("run.jsonl")
Is(action) == l <= Len(Log) /\ Log[l].action = action /\ l' = l + 1
TraceInit == Init /\ l = 1
TraceNext == (Is("Sell") /\ Sell(Log[l].args.k)) \/ (Is("Refund") /\ Refund(Log[l].args.k)) \/ (Is("Close") /\ Close)
===="""
PLACES = ("guard", "invariant", "mapping", "trace spec")


def ticket(serial, is_void=False, **fields):
    return {"door": ("east", "west")[serial % 2], "price": 70 if is_void else 8, "serial": serial,
            "show": "saturday-matinee", "status": "void" if is_void else "valid"} | fields


def sales(count, void=()):
    """The ticket of line N has the serial number 5000 + N."""
    return [("Sell", ticket(5000 + line, line in void)) for line in range(1, count + 1)]


def named_lines(text):
    return {int(number) for number in re.findall(r"(?:by|until) (?:event|line) (\d+)", text)}


class HallTest(EvidenceTest):
    def report(self, form, steps, place="guard", options=()):
        spec = SPEC.replace("GUARD", form if place in ("guard", "trace spec") else "TRUE")
        lines = [{"action": action, "args": {"k": one}} for action, one in steps] + [{"action": "Close"}]
        self.write({"Hall.tla": spec.replace("INVARIANT", form if place == "invariant" else "TRUE"),
                    "Hall.cfg": "INIT Init NEXT Next INVARIANT Inv", "run.jsonl": json_lines(lines)})
        if place == "trace spec":
            self.write({"T.tla": TRACE_SPEC, "T.cfg": "INIT TraceInit NEXT TraceNext"})
            return self.run_verb(1, "explore", "T.tla").partition("the last steps")[0]
        if place == "mapping":
            self.write({"run.jsonl": json_lines({"op": one["action"]} | one.get("args", {}) for one in lines)},
                       mapping(r'Mapping == (event.op = "Sell" /\ Sell(event.k)) \/ (event.op = "Refund" /\ '
                               rf'Refund(event.k)) \/ (event.op = "Close" /\ Close /\ ({form}))', extends="Hall"))
        source = ("--map", "M.tla") if place == "mapping" else ("--spec", "Hall.tla")
        return self.check(1, "run.jsonl", *source, "--repairs", "0", *options)

    def explanation(self):
        return self.check_json(1, "run.jsonl", "--spec", "Hall.tla", "--repairs", "0")["explanations"][0]


class EnabledTest(HallTest):
    def test_a_disabled_action_shows_its_false_guard(self):
        shut = r"isOpen /\ isOpen' = FALSE /\ Len(queue) < 3"
        for form in (f"ENABLED ({shut})", f"LET Shut == {shut} IN ENABLED Shut",
                     rf"ENABLED ((~isOpen /\ isOpen' = TRUE) \/ ({shut}))",
                     f"ENABLED (IF isOpen THEN {shut} ELSE UNCHANGED isOpen)"):
            for place in ("guard", "trace spec"):
                with self.subTest(form=form, place=place):
                    self.assertRegex(self.report(form, sales(5), place),
                                     r"Len\(queue\) < 3 +FALSE.*\n +queue += .* 5 items")

    def test_a_disabled_action_over_a_set_shows_the_guard_of_its_nearest_binding(self):
        take = r"t.serial = 5017 /\ IsVoid(t) /\ Refund(t)"
        for body in (take, r"Refund(t) /\ t.serial = 5017 /\ IsVoid(t)", rf"(~isOpen /\ Sell(t)) \/ ({take})"):
            for place in ("guard", "trace spec"):
                with self.subTest(body=body, place=place):
                    text = self.report(rf"ENABLED (\E t \in sold : {body})", sales(40), place)
                    self.assertRegex(text, r't.status = "void" +FALSE')
                    self.assertIn("serial |-> 5017,", text)
                    self.assertNotIn("byDoor", text)

    def test_a_disabled_action_over_a_set_shows_the_element_that_it_lacks(self):
        form = r"ENABLED (\E t \in sold : t.serial = 5017 /\ Refund(t))"
        self.assertEqual(named_lines(self.report(form, [*sales(40), ("Refund", ticket(5017))])), {41})
        self.assertRegex(self.report(form, []), r"\n +sold += \{\}")


class OffendersLawTest(HallTest):
    def law(self, seed):
        rng, forms = random.Random(seed), OFFENDED + MISSING
        form, place = forms[seed % len(forms)], PLACES[seed // len(forms) % len(PLACES)]
        count = rng.choice((8, 40, 60) if any(word in form for word in QUADRATIC) else (8, 40, 60, 60, 150, 1300))
        line = rng.randint(2, count - 1)
        serials = rng.sample(range(10_000, 99_999), count)
        serial = serials[line - 1 if form in OFFENDED else rng.randrange(line - 1)]
        steps = [("Sell", ticket(one, form in OFFENDED and one == serial)) for one in serials]
        if form in MISSING:
            count = min(count, line + 100)
            steps[line - 1:] = [("Refund", ticket(serial)), *steps[line:count]]
        text = self.report(form.replace("WANTED", str(serial)), steps, "guard" if "'" in form else place)
        self.assertIn(f"serial |-> {serial},", text)
        self.assertEqual(named_lines(text), {line}, text)
        self.assertNotIn("...", text)
        self.assertLessEqual(len(text.splitlines()), 25, text)

    def test_law_the_report_names_the_planted_element_and_only_its_line(self):
        for_each_seed(self, len(PLACES) * len(OFFENDED + MISSING), self.law)


class OffendersTest(HallTest):
    def test_two_elements_that_collide_are_both_named(self):
        steps = sales(50)
        steps[39] = ("Sell", ticket(5011, price=9))
        text = self.report(r"Cardinality({t.serial : t \in sold}) = Cardinality(sold)", steps)
        self.assertEqual(named_lines(text), {11, 40}, text)

    def test_a_few_offenders_are_all_named_and_of_many_the_first(self):
        text = self.report("Voided = {}", sales(50, (7, 20, 33)))
        self.assertEqual(named_lines(text), {7, 20, 33}, text)
        self.assertNotIn("further elements", text)
        text = self.report("Voided = {}", sales(50, range(10, 40, 2)))
        self.assertEqual(named_lines(text), {10}, text)
        self.assert_wording(text, "further elements")

    def test_a_count_above_its_bound_blames_the_line_that_exceeded_it(self):
        for form, line in (("Cardinality(sold) <= 30", 31), ("Len(queue) < 50", 50), ("Cardinality(sold) < 3", 3)):
            text = self.report(form, sales(50))
            self.assertEqual(named_lines(text), {line}, text)
            self.assertEqual(self.explanation()["last_held"]["event"]["line"], line)

    def test_a_formula_that_never_held_blames_no_line(self):
        for form in (r"\E t \in sold : t.serial = 7", "Len(queue) > 70", r"Max({t.price : t \in sold}) = 99"):
            text = self.report(form, sales(50))
            self.assertIn("this was TRUE in no earlier state", text)
            self.assertEqual(named_lines(text), set(), text)
            self.assertNotIn("serial |->", text)

    def test_an_entry_is_blamed_on_the_change_that_made_it_offend(self):
        steps = [*sales(30), ("Sell", ticket(5004, True)), ("Sell", ticket(5004, True, price=3)), *sales(2)]
        text = self.report(r"{n \in DOMAIN bySerial : IsVoid(bySerial[n])} = {}", steps)
        self.assertRegex(text, r"5004 is a key of bySerial, with .*: changed by event 31 ")
        self.assertEqual(self.explanation()["elements"][0]["entry"], ticket(5004, True, price=3))

    def test_a_table_with_fixed_keys_is_blamed_on_the_change_of_its_entry(self):
        steps = [*sales(30), ("Sell", ticket(5004, True)), ("Sell", ticket(5009, price=3))]
        text = self.report(r"{n \in 5001..5030 : IsVoid(bySerial[n])} = {}", steps)
        self.assertEqual(named_lines(text), {31}, text)
        self.assertIn('where bySerial[5004].status changes from "valid" to "void"', text)

    def test_an_argument_that_has_left_the_set_of_next_names_the_line_that_removed_it(self):
        text = self.report("TRUE", [*sales(20), ("Refund", ticket(5003)), *sales(25)[20:], ("Admit", ticket(5003))])
        self.assertRegex(text, r"\bk .* sold: removed .*event 21 ")
        self.assertEqual(text.count("serial |-> 5003"), 1, text)

    def test_an_absent_record_is_compared_with_the_nearest_element(self):
        absent = '[door |-> "east", price |-> 9, serial |-> 5012, show |-> "saturday-matinee", status |-> "valid"]'
        text = self.report(absent + r" \in sold", sales(30))
        self.assertIn("the nearest element is [price |-> 8, and 4 equal fields]", text)

    def test_two_long_values_are_shown_by_their_difference(self):
        self.assertRegex(self.report("queue[1] = queue[3]", sales(5)),
                         r"left side is +\[serial \|-> 5001, and 4 equal fields]\n.*\[serial \|-> 5003, and 4")

    def test_a_long_conjunct_is_wrapped_without_its_comments(self):
        form = " + ".join(f"Cardinality({{t \\in Voided : t.price > {n}}})" for n in range(8)) + " = 0"
        text = self.report(form.replace("+", "+ (* a (* b *) c *) \\* d\n" + " " * 20, 1), sales(9, [4]))
        self.assertIn(f"> {form} FALSE", " ".join(text.split()))
        self.assertNotIn("isOpen", text)

    def test_a_bulleted_list_keeps_its_alignment(self):
        form = ("\n" + " " * 12).join((r"\E t \in sold : /\ \/ t.price = 1", r"                   \/ t.price = 2",
                                       r"                /\ IsVoid(t)"))
        self.assertIn("  > " + form.replace("\n" + " " * 8, "\n"), self.report(form, sales(3)))

    def test_a_false_exists_shows_the_binding_that_stands_out(self):
        for form in (r"\E t \in sold : t.serial = 5017 /\ IsVoid(t)",
                     r"\E t \in sold : LET n == t.serial IN t.price = 8 /\ n = 5017 /\ IsVoid(t)",
                     r"\E i \in DOMAIN queue : queue[i].serial = 5017 /\ IsVoid(queue[i])"):
            text = self.report(form, sales(40))
            self.assertRegex(text, r'(?s)the nearest binding fails.*because t.status = "void"')
            self.assertEqual(named_lines(text), {17}, text)
        self.assertNotIn("nearest", self.report(r"\E t \in sold : t.price = 8 /\ t.serial = 7", sales(40)))

    def test_a_false_exists_shows_both_of_two_bindings_that_are_equally_near(self):
        for form in (r"\E t \in sold : t.serial \in {5003, 5017} /\ IsVoid(t)",
                     r"\E i \in DOMAIN queue : queue[i].serial \in {5003, 5017} /\ IsVoid(queue[i])",
                     r"ENABLED (\E t \in sold : t.serial \in {5003, 5017} /\ IsVoid(t) /\ Refund(t))"):
            with self.subTest(form=form):
                text = self.report(form, sales(40))
                self.assertIn("serial |-> 5003,", text)
                self.assertIn("serial |-> 5017,", text)

    def test_a_name_that_only_an_inner_quantifier_uses_is_shown(self):
        text = self.report(r"\A n \in 5001..5041 : \E t \in sold : t.serial = n", sales(40))
        self.assertRegex(text, r" n += 5041\n")

    def test_a_comparison_of_computed_sets_names_what_is_missing(self):
        serials = r"{t.serial : t \in sold}"
        for form in (rf"5001..5043 \subseteq {serials}", rf"(5001..5043) \ {serials} = {{}}", f"{serials} = 5001..5043",
                     r"5001..5043 \subseteq DOMAIN bySerial"):
            self.assertRegex(self.report(form, sales(40)), r"only the \w+ side has \{5041, 5042, 5043}")

    def test_the_disjunct_that_would_give_the_logged_values_is_explained(self):
        ship, drop = r'''(paid /\ x' = "shipped")''', r'''(x = "new" /\ ~paid /\ x' = "dropped")'''
        for body in (rf"{ship} \/ {drop}", rf"{drop} \/ {ship}", rf"LET Ship == {ship} IN {drop} \/ Ship"):
            self.write({"A.tla": rf"""---- MODULE A ----
                VARIABLES x, paid
                Init == x = "new" /\ paid = TRUE
                Refund == paid' = FALSE /\ x' = x
                Decide == paid' = paid /\ ({body})
                Next == Refund \/ Decide
                ====""", "A.cfg": "INIT Init NEXT Next",
                        "run.jsonl": '{"action": "Refund"}\n{"action": "Decide", "updates": {"x": "shipped"}}\n'})
            self.assertRegex(self.check(1, "run.jsonl", "--spec", "A.tla"),
                             r"another disjunct of Decide .*\n  > paid .*\n +paid += FALSE +set by event 1 ")

    def test_an_action_is_explained_for_the_element_that_fits_the_logged_values(self):
        for source in ("bids", r"{b \in bids : b.amount > 0}", "Open"):
            self.write({"A.tla": rf"""---- MODULE A ----
                EXTENDS Naturals
                VARIABLES bids, best
                Init == bids = {{[kind |-> k, amount |-> 10 * n] : k \in {{"ask", "bid"}}, n \in 1..6}} /\ best = 0
                Open == bids \ {{}}
                Take == \E b \in {source} : b.kind = "bid" /\ b.amount > best /\ best' = b.amount /\ bids' = bids
                Spec == Init /\ [][Take \/ UNCHANGED <<bids, best>>]_best
                ====""", "A.cfg": "SPECIFICATION Spec"})
            for first in (50, 60):  # after the second, no bid is enabled
                self.write({"run.jsonl": json_lines({"action": "Take", "updates": {"best": n}} for n in (first, 30))})
                self.assertRegex(self.check(1, "run.jsonl", "--spec", "A.tla"),
                                 r"> b.amount > best .*\n +b.amount += 30\n")

    def test_the_search_says_when_it_reaches_its_limit(self):
        text = self.report("Cardinality(Voided) = 0", sales(900, [444]), options=("--max-explain", "10000"))
        self.assertIn("raise it with --max-explain", text)
        self.assertNotRegex(text, "(set|added) by")

    def test_a_report_states_that_it_has_not_removed_each_element_of_a_large_set(self):
        form, steps = "FoldSet(LAMBDA t, n : n + t.price, 0, sold) = 8 * 149", sales(150, [44])
        self.assertIn("raise it with --max-explain", self.report(form, steps, options=("--html", "page.html")))
        self.assertRegex((self.folder / "page.html").read_text(), "every element[^<]*--max-explain")
        self.assertEqual(named_lines(self.report(form, steps, options=("--max-explain", "100000000"))), {44})
        self.assertNotIn("--max-explain", self.report(r"\E t \in sold : t.serial = 7", sales(100)))

    def test_a_formula_that_is_false_of_the_empty_set_names_an_old_element_of_a_large_one(self):
        for form, line in ((r'{t.status : t \in sold} = {"valid"}', 1), (r"{t.price : t \in Range(queue)} = {8}", 70),
                           (r"Cardinality({t.status : t \in sold}) = 1", 200)):
            with self.subTest(form):
                text = self.report(form, sales(1300, [line]))
                self.assertIn(f"serial |-> {5000 + line},", text)
                self.assertEqual(named_lines(text), {line}, text)
        self.assertEqual(named_lines(self.report("Cardinality(sold) = 1", sales(300))), {2})

    def test_an_exact_total_that_one_element_reaches_alone_blames_no_innocent_one(self):
        amounts = [1000, *((i // 2 % 17 + 2) * (-1) ** i for i in range(200))]
        amounts[75:77] = 0, 50
        lines = [{"action": "Add", "args": {"i": i, "v": amount}} for i, amount in enumerate(amounts)]
        text = self.small_report(r"""INSTANCE FiniteSetsExt
            Init == s = {}
            Add(i, v) == s' = s \cup {<<i, v>>}
            Audit == FoldSet(LAMBDA x, sum : sum + x[2], 0, s) = 1000 /\ UNCHANGED s
            Next == Audit \/ \E i \in Nat, v \in (0 - 99)..1000 : Add(i, v)""", [*lines, {"action": "Audit"}])
        self.assertEqual(named_lines(text), {77}, text)

    def test_only_a_higher_limit_checks_the_trace_again_for_old_states(self):
        form = r"\E t \in sold : t.serial = 5002"
        steps = [*sales(3), ("Refund", ticket(5002)), *[("Admit", ticket(5001))] * 1100, *sales(4)[3:]]
        self.assertIn("a higher --max-explain tries more", self.report(form, steps))
        self.assertEqual(named_lines(self.report(form, steps, options=("--max-explain", "30000000"))), {4})

    def test_json_has_the_elements_of_later_false_conjuncts(self):
        for later in (r"5003 \notin DOMAIN bySerial", r"queue[3] \notin byDoor.west"):
            text = self.report("Voided = {}\n         /\\ " + later, sales(9, [5]))
            self.assertEqual(named_lines(text), {5}, text)
            why = self.explanation()
            self.assertEqual([one["event"]["line"] for one in why["elements"]], [5, 3])
            self.assertEqual(why["written_by"][why["elements"][1]["path"]]["line"], 3)

    def small_report(self, definitions, lines, model=""):
        self.write({"A.tla": f"---- MODULE A ----\nEXTENDS Naturals\nVARIABLE s\n{definitions}\n====",
                    "A.cfg": "INIT Init NEXT Next " + model, "run.jsonl": json_lines(lines)})
        return self.check(1, "run.jsonl", "--spec", "A.tla", "--repairs", "0")

    def test_two_sets_that_begin_alike_are_not_called_the_same(self):
        sets = [{"#set": [*range(1, 61), last]} for last in (77, 88)]
        text = self.small_report(r"""Init == s = {}
            Put(p) == s' = s \cup {(1..60) \cup {99}}
            Get(q) == (\A e \in s : 99 \notin e) /\ s' = s
            Next == \E p \in SUBSET Nat : Put(p) \/ Get(p)""",
                                 [{"action": name, "args": [one]} for name, one in zip(("Put", "Get"), sets)])
        self.assertIn("Put(p = {1, 2, ", text)
        self.assertNotIn("q is in s", text)

    def test_a_guard_is_explained_beside_an_action_with_an_infinite_argument(self):
        text = self.small_report(r"""Init == s = {1, 2, 3}
            Clear(k) == {e \in s : e > k} = {} /\ s' = {}
            Add(n) == s' = s \cup {n}
            Next == \E n \in Nat, k \in 1..2 : Clear(k) \/ Add(n)""", [{"action": "Clear", "args": [2]}])
        self.assert_wording(text, "3 is in s")

    def test_an_invariant_is_explained_in_the_state_after_the_step(self):
        text = self.small_report(r"""Row(n, v) == [id |-> n, double |-> 2 * n, kind |-> "row", value |-> v]
            Init == s = {Row(n, 0) : n \in 1..6}
            Put(n) == s' = s \cup {Row(n, 1)}
            Next == \E n \in 7..9 : Put(n)
            Inv == \A r \in s : Row(r.id, 0) \in s
            Ends == <>(s = {})""", [{"action": "Put", "args": [8]}], "INVARIANT Inv PROPERTY Ends")
        self.assertIn("the nearest element is [double |-> 16, id |-> 8, ", text)
        self.assertNotIn("pending since", text)

    def test_the_page_has_the_element_and_the_step_after_which_the_formula_was_false(self):
        for form, words in (("Voided = {}", "(added by event 4 "), ("Len(queue) < 7", "was TRUE until event 7 ")):
            self.report(form, sales(9, [4]), options=("--html", "page.html"))
            self.assertIn(words, (self.folder / "page.html").read_text())

    def test_a_deadlock_names_the_step_that_added_the_element(self):
        self.write({"D.tla": r"""---- MODULE D ----
            EXTENDS Naturals, FiniteSets
            VARIABLES s, n
            Init == s = {} /\ n = 0
            Grow == n < 9 /\ n' = n + 1 /\ s' = s \cup {[id |-> n, ok |-> n # 4]}
            Reset == n = 9 /\ Cardinality({e \in s : ~e.ok}) = 0 /\ s' = {} /\ n' = 0
            Next == Grow \/ Reset
            ====""", "D.cfg": "INIT Init NEXT Next"})
        self.assert_wording(self.run_verb(1, "explore", "D.tla"), "[id |-> 4, ok |-> FALSE]", "state 6, Grow")
        explanations = json.loads(self.run_verb(1, "explore", "D.tla", "--json"))["stuck"]["explanations"]
        self.assertEqual([one["event"]["index"] for why in explanations for one in why["elements"]], [6])

    def test_a_liveness_report_quotes_the_line_that_began_the_obligation(self):
        self.write({"J.tla": r"""---- MODULE J ----
            VARIABLE open
            Ask(j) == open' = open \cup {j}
            End(j) == open' = open \ {j}
            Spec == open = {} /\ [][\E j \in {1, 2, 3} : Ask(j) \/ End(j)]_open
            Served == \A j \in {1, 2, 3} : j \in open ~> j \notin open
            ====""", "J.cfg": "SPECIFICATION Spec PROPERTY Served"},
                   mapping('Mapping == IF event.op = "ask" THEN Ask(event.j) ELSE End(event.j)', extends="J"),
                   {"run.jsonl": json_lines({"op": op, "j": j} for op, j in (("ask", 1), ("ask", 2), ("end", 1)))})
        text = self.check(1, "run.jsonl", "--map", "M.tla", "--assume-end")
        self.assertIn('pending since      event 2 (run.jsonl:2)   {"op": "ask", "j": 2}', text)
        self.assertNotIn('"end"', text)


if __name__ == "__main__":
    unittest.main()
