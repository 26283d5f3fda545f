"""--keep-going, and --accept for a log without entities."""

import json
import random
import re
import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping
from seeds import for_each_seed

POST = {
    "Post.tla": r"""---- MODULE Post ----
EXTENDS Integers, FiniteSets
VARIABLES cash, bag, open
Init == cash = [d \in {"a", "b"} |-> 0] /\ bag = {} /\ open = TRUE
Sell(d, n) == open /\ n < 10 /\ cash' = [cash EXCEPT ![d] = @ + n] /\ UNCHANGED <<bag, open>>
Refund(d, n) == cash' = [cash EXCEPT ![d] = @ - n] /\ UNCHANGED <<bag, open>>
Send(id, kg) == /\ \A p \in bag : p.id # id
                /\ kg <= 20
                /\ bag' = bag \cup {[id |-> id, kg |-> kg]} /\ UNCHANGED <<cash, open>>
Deliver(p) == bag' = bag \ {p} /\ UNCHANGED <<cash, open>>
Drop(id) == \E p \in bag : p.id = id /\ bag' = bag \ {p} /\ UNCHANGED <<cash, open>>
Close == open /\ open' = FALSE /\ UNCHANGED <<cash, bag>>
Open == ~open /\ open' = TRUE /\ UNCHANGED <<cash, bag>>
Next == \/ \E d \in {"a", "b"}, n \in 1..50 : Sell(d, n) \/ Refund(d, n)
        \/ \E id \in 1..100000 : Drop(id) \/ \E kg \in 1..50 : Send(id, kg)
        \/ \E p \in bag : Deliver(p)
        \/ Close \/ Open
NoDebt == \A d \in DOMAIN cash : cash[d] >= 0
Emptied == []<>(bag = {})
====
""",
    "Post.cfg": "INIT Init\nNEXT Next\nINVARIANT NoDebt\n",
}
RULES = r"""Mapping ==
  \/ event.op = "sell" /\ Sell(event.desk, event.n) /\ cash'[event.desk] = event.cash
  \/ event.op = "refund" /\ Refund(event.desk, event.n)
  \/ event.op = "count" /\ cash[event.desk] = event.cash
  \/ event.op = "size" /\ Cardinality(bag) = event.size
  \/ event.op = "send" /\ Send(event.id, event.kg)
  \/ event.op = "drop" /\ Drop(event.id)
  \/ event.op = "deliver" /\ \E p \in bag : p.id = event.id /\ p.kg = event.kg /\ Deliver(p)
  \/ event.op = "close" /\ Close
IgnoredLines == event.op = "ping"
"""
TIMED = "[node |-> event.host, time |-> event.t, clock_error |-> 0]"
CHECK = ("log", "--map", "M.tla")
GOING = (*CHECK, "--keep-going")
HEAVY = "Send: kg <= 20 is false"


def line(op, **fields):
    return {"op": op, **fields}


def sell(n, cash, desk="a"):
    return line("sell", desk=desk, n=n, cash=cash)


def count(cash):
    return line("count", desk="a", cash=cash)


def send(number, kg=1):
    return line("send", id=number, kg=kg)


def draw_log(rng, length):
    """Returns a log, and the numbers of its faulty lines."""
    log, faulty, cash, bag = [], [], {"a": 0, "b": 0}, {}
    for number in range(1, length + 1):
        is_faulty = number % 8 == 0 and rng.random() < 0.5
        op = rng.choice(["sell", "sell", "send", "deliver"] + ([] if is_faulty else ["ping", "deliver"]))
        fault = rng.randrange(3) if is_faulty else None
        if op == "sell":
            desk, n = rng.choice("ab"), rng.randint(10, 60) if fault == 0 else rng.randint(1, 9)
            cash[desk] += n + (number if fault == 1 else 0)
            log.append(sell(n, cash[desk] + (1000 * number if fault == 2 else 0), desk))
        elif op == "deliver" and bag:
            parcel = rng.choice(sorted(bag))
            log.append(line(op, id=number, kg=99) if is_faulty else line(op, id=parcel, kg=bag.pop(parcel)))
        elif op == "ping":
            log.append(line(op))
        else:
            bag[number] = rng.randint(21, 60) if is_faulty else rng.randint(1, 20)
            log.append(send(number, bag[number]))
        faulty += [number] * is_faulty
    return log, faulty


class KeepGoingTest(EvidenceTest):
    def use(self, log, rules=RULES, **options):
        self.write(POST, mapping(rules, extends="Post", **options), {"log": json_lines(log), "known": HEAVY + "\n"})

    def assert_findings(self, lines, arguments=GOING):
        found = self.check_json(1, *arguments)["divergences"]
        self.assertEqual(([one["line"] for one in found["findings"]], found["stopped"]), (lines, None))
        return found

    def assert_stops(self, code, *arguments, **options):
        result = self.check_json(1, *arguments, "--accept", "known", **options)
        self.assertEqual(result["divergences"]["stopped"]["code"], code)
        self.assertIn(result["divergences"]["stopped"]["reason"], result["text"])
        return result

    def test_law_the_findings_are_the_planted_faults_after_the_plain_report(self):
        def law(seed):
            log, faulty = draw_log(random.Random(seed), 3000 if seed % 10 == 9 else 160)
            self.use(log)
            plain, result = self.check_json(1, *CHECK), self.check_json(1, *GOING)
            found = result["divergences"]
            # An argument above 50 fails the set in Next, and also the guard. No parcel has a wrong delivery's weight.
            twice = [number for number in faulty if 50 < log[number - 1].get("n", log[number - 1].get("kg", 0))]
            self.assertEqual([one["line"] for one in found["findings"]], sorted(faulty + twice))
            self.assertEqual(sum(cause["count"] for cause in found["causes"]), len(faulty + twice))
            self.assertTrue(result["text"].startswith(plain["text"]))
            for field in set(plain) - {"text", "divergences", "seconds", "replay", "slow_formula"}:
                self.assertEqual(result[field], plain[field], field)
            sales = [number in faulty for number, one in enumerate(log, 1) if one["op"] == "sell"]
            self.assertEqual(found["actions"]["Sell"], {"explained": sales.count(False), "rejected": sum(sales)})
            titles = [cause["title"] for cause in found["causes"]]
            for exit_code, known in ((0, titles), (1, titles[:-1])):
                self.write({"known": "\n".join(known)})
                self.check(exit_code, *CHECK, "--accept", "known")
        for_each_seed(self, 10, law)

    def test_a_step_that_only_some_guesses_can_force_loses_no_guess(self):
        for op, rounds in ("deliver", 2), ("drop", 2), ("deliver", 3), ("drop", 4):
            with self.subTest(op=op, rounds=rounds):
                numbers = range(1, rounds + 1)
                log = [one for number in numbers for one in (send(number), line(op, id=90 + number, kg=1))]
                self.use(log + [line(op, id=number, kg=1) for number in numbers])
                self.assert_findings([2 * number for number in numbers])

    def test_a_pass_is_the_same(self):
        self.use([sell(1, 1), send(1)])
        self.assertEqual(self.check_json(0, *GOING)["text"], self.check_json(0, *CHECK)["text"])
        self.assertIn("unused-acceptance", self.check(0, *CHECK, "--accept", "known"))

    def test_a_plain_report_names_the_option_if_the_log_goes_on(self):
        for log, times in (([send(1, 30), send(2)], 1), ([send(2), send(1, 30)], 0)):
            self.use(log)
            self.assertEqual(self.check(1, *CHECK).count("--keep-going"), times)

    def test_later_lines_decide_between_a_wrong_state_and_a_misprint(self):
        comparison = "cash'[event.desk] = event.cash"
        for form in (comparison, r"\A d \in {event.desk} : cash'[d] = event.cash",
                     "cash'[event.desk] = event.cash + Cardinality(bag)", f"({comparison} \\/ (Close /\\ ~open))"):
            for wrong in (sell(1, 7), count(7)):
                for cash in (7, 2 if "n" in wrong else 1):
                    with self.subTest(form=form, wrong=wrong, cash=cash):
                        self.use([sell(1, 1), wrong, sell(1, cash + 1), count(0)], RULES.replace(comparison, form))
                        self.assert_findings([2, 4])

    def test_only_a_repeated_line_may_be_skipped(self):
        self.use([sell(10, 10), sell(10, 10), count(10), sell(11, 21), count(10)])
        self.assert_findings([1, 2, 4, 5])

    def test_a_forced_step_takes_no_other_element(self):
        for op in ("deliver", "drop"):
            self.use([send(1), send(2), line(op, id=3, kg=1), line("size", size=1), line(op, id=1, kg=1),
                      line(op, id=4, kg=1), line(op, id=2, kg=1)])
            self.assert_findings([3, 4, 6])

    def test_an_invariant_counts_again_once_it_has_been_true(self):
        refund = line("refund", desk="a", n=2)
        self.use([refund, refund, sell(5, 1), send(1), refund])
        found = self.assert_findings([1, 5])
        self.assertEqual(found["false_invariants"], {"NoDebt": 2})

    def use_properties(self, log, definitions, model):
        self.use(log)
        self.write({"Post.tla": POST["Post.tla"].replace("====", definitions + "\n===="),
                    "Post.cfg": POST["Post.cfg"] + model + "\n"})

    def assert_each_cause_must_be_accepted(self, lines, last, spec="Post"):
        titles = [cause["title"] for cause in self.assert_findings(lines)["causes"]]
        self.assertIn(last, titles[-1])
        self.write({"known": "\n".join(titles[:-1])})
        text = self.check(1, *CHECK, "--accept", "known")
        self.assertTrue(text.startswith(f"log: {spec} violated at event {lines[-1]} "), text)
        self.assertIn(last, text.split("--keep-going has")[0])
        self.assertEqual(re.findall(r"log:(\d+) +log:\d+ +(.*)", text)[0], (str(lines[-1]), titles[-1]))
        self.assertRegex(text, r"guessed \[accepted-cause]")
        self.write({"known": "\n".join(titles)})
        self.check(0, *CHECK, "--accept", "known")

    def test_what_a_forced_step_breaks_is_a_cause(self):
        for kind, formula in (("INVARIANT", r"\A p \in bag : p.kg < 40"),
                              ("PROPERTY", r"[][\A p \in bag' \ bag : p.kg < 40]_bag")):
            for first, lines in ((1, [2, 2]), (30, [1, 2, 2])):
                with self.subTest(kind=kind, first=first):
                    self.use_properties([send(1, first), send(2, 45), send(3)], "Light == " + formula, kind + " Light")
                    self.assert_each_cause_must_be_accepted(lines, "Light")
            self.write({"log": json_lines([send(1, 30), send(2)]), "known": HEAVY})
            self.check(0, *CHECK, "--accept", "known")

    def test_an_invariant_counts_when_the_other_guesses_are_ruled_out(self):
        self.use([sell(1, -5), send(1), count(-5), send(2)])
        self.assert_each_cause_must_be_accepted([1, 3], "NoDebt")
        self.use([sell(1, -5), send(1), count(1)])
        self.assert_findings([1])

    def test_an_accepted_invariant_hides_no_other(self):
        self.use_properties([line("refund", desk="a", n=9), send(1)], 'Solvent == cash["a"] > -5', "INVARIANT Solvent")
        self.assert_each_cause_must_be_accepted([1, 1], "Solvent")

    def test_a_number_that_stays_wrong_does_not_lose_track(self):
        self.use([one for i in range(1, 21) for one in (send(i), line("size", size=i + 1))])
        self.assertEqual(len(self.assert_findings(list(range(2, 41, 2)))["causes"]), 1)

    def test_each_branch_that_is_as_near_is_forced(self):
        rules = RULES.replace("Refund(event.desk, event.n)", r'(Sell("a", event.n) \/ Sell("b", event.n))')
        for cash in (0, 10):
            self.use([line("refund", n=10), count(cash), count(3)], rules)
            self.assert_findings([1, 3])

    def test_hidden_steps(self):
        self.use([line("close"), sell(10, 10), line("close"), sell(1, 11), line("close"), sell(1, 5), count(12)])
        found = self.assert_findings([2, 2, 6], (*GOING, "--hidden", "Open"))
        self.assertEqual(found["findings"][1]["cause"], "Sell: n < 10 is false")

    def test_a_line_of_several_steps(self):
        self.use([send(1, 30), count(1), sell(1, 2), send(2, 30), line("drop", id=2), count(3), count(4)],
                 RULES.replace("Send(event.id, event.kg)", r'(Send(event.id, event.kg) \cdot Sell("a", 1))'))
        self.assert_findings([1, 4, 7])

    def test_a_trace_without_a_mapping(self):
        steps = [("Acquire", "ann"), ("Acquire", "bob"), ("Release", "bob"), ("Release", "cy"), ("Acquire", "cy")]
        self.write(LOCK, {"log": json_lines({"action": action, "args": {"w": who}} for action, who in steps)})
        self.assert_findings([2, 4], ("log", "--spec", "Lock.tla", "--keep-going"))

    def test_lines_with_one_stamp_are_tried_in_each_order(self):
        log, cash = [], 0
        for t in range(300):
            first, second = "xy" if t % 2 else "yx"
            log += [dict(sell(2, cash + 3), host=first, t=10 * t), dict(sell(1, cash + 1), host=second, t=10 * t),
                    dict(send(t + 1, 30 if t % 100 == 5 else 1), host="z", t=10 * t)]
            cash += 3
        self.use(log, log_fields=TIMED)
        self.assert_findings([18, 318, 618])
        self.check(0, *CHECK, "--accept", "known")

    def test_it_says_why_it_cannot_go_on(self):
        log = [dict(send(1, 30), host="x", t=1), dict(send(2), host="y", t=2), dict(send(3), host="x", t=9)]
        for code, fields in (("orders", '[node |-> event.host, order |-> "causal"]'),
                             ("operations", "[start |-> event.t, end |-> event.t + 3]")):
            self.use(log, log_fields=fields)
            self.assert_stops(code, *CHECK)
            self.assertNotIn("--keep-going", self.check(1, *CHECK))
        self.use(log)
        self.assert_stops("input", "-", *CHECK[1:], input=json_lines(log))
        self.use(log, RULES.replace("Send(event.id, event.kg)",
                                    r"IF event.id = 1 THEN Send(1, 30) ELSE \E kg \in 1..20 : Send(event.id, kg)"))
        self.assert_stops("limit", *CHECK, "--max-frontier", "30")

    def test_an_accepted_guard_hides_no_wrong_value_of_its_line(self):
        self.write({"R.tla": r"""---- MODULE R ----
            EXTENDS Sequences
            VARIABLES reads, last
            Init == reads = <<>> /\ last = 0
            Next == reads = <<>> /\ reads' = Append(reads, 7) /\ last' = 7
            ====""", "R.cfg": "INIT Init NEXT Next", "known": "reads = <<>> is false\n"})
        for comparison in ("reads'[Len(reads')] = event.n", "last' = event.n", "<<last'>> = <<event.n>>"):
            for second, exit_code in (7, 0), (8, 1):
                self.write(mapping(r"Mapping == Next /\ " + comparison, extends="R"), {"log": f"n=7\nn={second}\n"})
                self.check(exit_code, "log", "--map", "M.tla", "--accept", "known")

    def test_an_accepted_guard_about_a_named_element_hides_no_later_guard_and_no_lost_step(self):
        for guard in "b.kg < 5", r"b.kg \in 1..4", "b.kg = 1":
            self.write({"R.tla": rf"""---- MODULE R ----
                EXTENDS Naturals
                VARIABLE boxes
                Init == boxes = [id : 1..2, kg : {{9}}]
                Ship(i) == \E b \in boxes : b.id = i /\ {guard} /\ i # 2 /\ boxes' = boxes \ {{b}}
                Next == \E i \in 1..2 : Ship(i)
                ====""", "R.cfg": "INIT Init NEXT Next", "known": f"Ship: {guard} is false\n"},
                       mapping(r'Mapping == IF event.op = "ship" THEN Ship(event.n) ELSE Cardinality(boxes) = event.n',
                               extends="R, FiniteSets"))
            for shipped, left, exit_code in (1, 1, 0), (2, 1, 1), (1, 2, 1):
                self.write({"log": f"op=count n=2\nop=ship n={shipped}\nop=count n={left}\n"})
                self.check(exit_code, "log", "--map", "M.tla", "--accept", "known")

    def test_an_accepted_guard_about_an_unnamed_element_hides_no_later_guard(self):
        take = r"msgs' = msgs \ {m} /\ UNCHANGED up"
        for later in "up = n", "n = 1", "m.size >= n", "Fits(m, n)":
            for rule in "Recv(event.n)", r"\E m \in msgs : m.term >= 2 /\ Handle(m, event.n)":
                self.write({"R.tla": rf"""---- MODULE R ----
                    EXTENDS Naturals
                    VARIABLES msgs, up
                    Init == msgs = [term : 0..1, size : {{1}}] /\ up = 1
                    Fits(m, n) == n <= m.size
                    Recv(n) == \E m \in msgs : m.term >= 2 /\ {later} /\ {take}
                    Handle(m, n) == {later} /\ {take}
                    Next == \E n \in 1..2 : Recv(n) \/ \E m \in msgs : Handle(m, n)
                    ====""", "R.cfg": "INIT Init NEXT Next", "log": "op=up n=1\nop=recv n=1\n"},
                           mapping(f'Mapping == IF event.op = "up" THEN up = event.n ELSE {rule}', extends="R"))
                with self.subTest(later=later, rule=rule):
                    (cause,) = self.assert_findings([2])["causes"]
                    self.write({"known": cause["title"]})
                    self.check(0, *CHECK, "--accept", "known")
                    self.write({"log": "op=up n=1\nop=recv n=2\n"})
                    self.check(1, *CHECK, "--accept", "known")

    def test_an_accepted_equation_hides_no_missing_element(self):
        for rule in ("Recv(event.t, event.i)", r"Adopt(event.t) /\ last' = event.i",
                     r"\E m \in msgs : m.term = event.t /\ m.id = event.i /\ Take(m)",
                     r"\E m \in msgs : event.t = m.term /\ m.id >= event.i /\ Take(m)"):
            self.write({"R.tla": r"""---- MODULE R ----
                EXTENDS Naturals
                VARIABLES msgs, last
                Init == msgs = [term : {1}, id : 1..2] /\ last = 0
                Take(m) == msgs' = msgs \ {m} /\ last' = m.id
                Recv(t, i) == \E m \in msgs : m.term = t /\ m.id = i /\ Take(m)
                Adopt(t) == \E m \in msgs : m.term = t /\ Take(m)
                Next == (\E t, i \in 1..9 : Recv(t, i) \/ Adopt(t)) \/ \E m \in msgs : Take(m)
                ====""", "R.cfg": "INIT Init NEXT Next", "log": "t=1 i=2\nt=2 i=7\n"},
                       mapping("Mapping == " + rule, extends="R"))
            with self.subTest(rule=rule):
                self.assert_each_cause_must_be_accepted([2, 2], "m.id", "R")
                self.assert_wording(self.check(1, *GOING), "missing", "nearest")
                self.write({"log": "t=1 i=2\nt=1 i=7\n"})
                self.check(1, *CHECK, "--accept", "known")

    def test_an_accepted_cause_hides_no_other_fault_of_its_line(self):
        sale, total = 'Sell("a", event.n)', """cash'["a"] = event.cash"""
        for rule in (rf'({sale} \/ Sell("b", event.n)) /\ {total}',
                     rf"({sale} /\ {total}) \/ (Open /\ {total})",
                     rf"""{sale} /\ cash'["a"] >= event.cash""",
                     rf"{sale} \cdot (Close /\ {total})",
                     r"\E d \in DOMAIN cash : Sell(d, event.n) /\ cash'[d] = event.cash"):
            for cash, exit_code in (10, 0), (11, 1):
                with self.subTest(rule=rule, cash=cash):
                    self.use([count(0), sell(10, cash)],
                             rf'Mapping == IF event.op = "sell" THEN {rule} ELSE bag = {{}}')
                    self.write({"known": "Sell: n < 10 is false"})
                    self.check(exit_code, *CHECK, "--accept", "known")
        self.use([line("close"), sell(1, 1), sell(10, 11)])
        self.assert_each_cause_must_be_accepted([2, 3, 3], "n < 10")

    def test_a_line_with_another_value_is_no_repeat(self):
        self.write({"R.tla": r"""---- MODULE R ----
            EXTENDS Integers
            VARIABLES last, fresh, zero
            Init == last = 0 /\ fresh = TRUE /\ zero = 0
            Put(n) == fresh /\ last' = n /\ fresh' = FALSE /\ UNCHANGED zero
            Pick == \E k \in 1..9 : fresh /\ last' = k /\ fresh' = FALSE /\ UNCHANGED zero
            Next == Pick \/ \E n \in 1..9 : Put(n)
            ====""", "R.cfg": "INIT Init NEXT Next", "known": "Put: fresh is false\nPick: fresh is false\n"})
        for second, exit_code in (7, 0), (8, 1):
            for rule in (r"Put(event.n + zero) /\ last' = 7", r"Put(7) /\ last' = event.n + zero",
                         r"\E k \in {event.n + zero} : Put(k) /\ last' = 7"):
                with self.subTest(rule=rule, second=second):
                    self.write(mapping("Mapping == " + rule, extends="R"), {"log": f"n=7\nn={second}\n"})
                    self.check(exit_code, *CHECK, "--accept", "known")
            self.write({"log": json_lines({"action": "Pick", "args": {"k": k}, "updates": {"last": 7}}
                                          for k in (7, second))})
            self.check(exit_code, "log", "--spec", "R.tla", "--accept", "known")

    def test_guesses_about_a_history_do_not_pile_up(self):
        for empty, added in (("<<>>", "Append(past, n)"), ("{}", r"past \cup {<<Cardinality(past), n>>}")):
            self.write({"R.tla": rf"""---- MODULE R ----
                EXTENDS Integers, Sequences, FiniteSets
                VARIABLES last, past
                Init == last = 0 /\ past = {empty}
                Put(n) == n > 0 /\ n # last /\ last' = n /\ past' = {added}
                Next == \E n \in Int : Put(n)
                ====""", "R.cfg": "INIT Init NEXT Next"}, mapping("Mapping == Put(event.n)", extends="R"))
            for length, is_long in (100, False), (300, True):
                self.write({"log": "".join(f"n={n}\n" * (1 if n % 30 else 2) for n in range(1, length)) + "n=0\n"})
                found = self.check_json(1, *GOING)["divergences"]
                self.assertEqual("other state" not in found["causes"][1]["text"], is_long)
                self.assertEqual(found["dropped_guesses"] > 0, is_long)

    def test_only_causes_that_are_not_accepted_lose_track(self):
        burst = [send(1)] + [send(i, 30) for i in range(2, 30)]
        self.use(burst)
        self.check(0, *CHECK, "--accept", "known")
        self.use(burst + [sell(10, 10 * i) for i in range(1, 30)])
        self.assertIn("lost track at event 39 (log:39)", self.assert_stops("lost-track", *CHECK)["text"])

    def test_liveness_is_decided_after_a_rejected_line(self):
        self.use([send(1, 30), send(2)])
        self.write({"Post.cfg": POST["Post.cfg"] + "PROPERTY Emptied\n"})
        self.assertIn("[open-obligation]", self.check(2, *CHECK, "--accept", "known"))
        self.assertIn("Emptied: violated", self.check(1, *CHECK, "--accept", "known", "--assume-end"))
        self.write({"log": json_lines([send(1)])})
        self.assert_stops("liveness", *CHECK, "--assume-end")

    def test_a_log_may_consist_of_accepted_rejections(self):
        for log in [send(1, 30)], [send(1, 30), send(2, 30)], [line("ping"), send(1, 30)]:
            self.use(log)
            self.check(0, *CHECK, "--accept", "known")
            self.check(2, *CHECK, "--accept", "known", "--strict")

    def test_later_errors_are_never_accepted(self):
        self.use([send(1, 30), line("send", id=2), send(3, 30)])
        self.write({"known": "\n".join(cause["title"] for cause in self.assert_findings([1, 2, 3])["causes"])})
        self.assertIn("log:2", self.check(3, *CHECK, "--accept", "known").split("\n\n")[0])

    def test_an_accepted_pass_has_the_audits_of_a_pass(self):
        self.use([send(1, 30), send(2)])
        self.assertIn("to resolve accepted-cause", self.check(2, *CHECK, "--accept", "known", "--strict"))
        self.check(2, *CHECK, "--accept", "known", "--require-end")
        self.write({"log": json_lines([send(1, 30)] + [send(i) for i in range(2, 50)]) + '{"op": "se'})
        self.assertIn("cut-off", self.check(0, *CHECK, "--accept", "known"))

    def test_the_outputs_for_ci_agree_with_the_exit_code(self):
        for exit_code, last in ((0, sell(1, 1)), (1, sell(10, 10))):
            self.use([send(1, 30), last])
            self.write({"kelpie.toml": '[[check]]\nname = "post"\ntraces = "log"\nmap = "M.tla"\nkeep-going = true\n'
                                       'accept = "known"\n'})
            self.write({"result.json": self.check(exit_code, "--json", "--html", "page.html", "--coverage")})
            self.assertIn("(accepted)", (self.folder / "page.html").read_text())
            for command in (["check"], ["report", "result.json"]):
                self.run_verb(exit_code, *command, "--junit", "out.xml", "--sarif", "out.sarif")
                self.assertEqual((self.folder / "out.xml").read_text().count("<failure"), exit_code)
                results = json.loads((self.folder / "out.sarif").read_text())["runs"][0]["results"]
                errors = [one["message"]["text"] for one in results if one["level"] == "error"]
                self.assertEqual(["n < 10" in text for text in errors], [True] * exit_code)


if __name__ == "__main__":
    unittest.main()
