"""ThisEntity: in the text of a mapping, and as the set of ids of an unchanged specification."""

import json
import random
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping

ORDERS = r"""---- MODULE Orders ----
EXTENDS Naturals
CONSTANT Id
VARIABLES stage, total, paid, back
Stages == {"none", "open", "shipped", "delivered", "cancelled", "closed"}
TypeOK == stage \in [Id -> Stages] /\ total \in [Id -> Nat] /\ paid \in [Id -> Nat] /\ back \in [Id -> Nat]
NoLoss == \A o \in Id : back[o] <= paid[o]
Zero == [o \in Id |-> 0]
Init == stage = [o \in Id |-> "none"] /\ total = Zero /\ paid = Zero /\ back = Zero
Go(o, s) == stage' = [stage EXCEPT ![o] = s] /\ UNCHANGED <<total, paid, back>>
Create(o, n) == /\ stage[o] = "none" /\ stage' = [stage EXCEPT ![o] = "open"]
                /\ total' = [total EXCEPT ![o] = n] /\ UNCHANGED <<paid, back>>
Pay(o, n) == /\ stage[o] = "open"
             /\ paid[o] + n <= total[o]
             /\ paid' = [paid EXCEPT ![o] = @ + n] /\ UNCHANGED <<stage, total, back>>
Ship(o) == stage[o] = "open" /\ paid[o] = total[o] /\ Go(o, "shipped")
Deliver(o) == stage[o] = "shipped" /\ Go(o, "delivered")
Refund(o, n) == stage[o] = "delivered" /\ back' = [back EXCEPT ![o] = @ + n] /\ UNCHANGED <<stage, total, paid>>
Cancel(o) == stage[o] = "open" /\ paid[o] = 0 /\ Go(o, "cancelled")
Close(o) == stage[o] \in {"delivered", "cancelled"} /\ Go(o, "closed")
Next == \E o \in Id : \/ Ship(o) \/ Deliver(o) \/ Cancel(o) \/ Close(o)
                      \/ \E n \in Nat : Create(o, n) \/ Pay(o, n) \/ Refund(o, n)
====
"""
ORDER_RULES = r"""Entities == {Key}
EntityStart == LineNumber < 9999 /\ TypeOK /\ NoLoss
EntityDone == \A o \in Id : stage[o] = "closed"
Mapping ==
  \/ event.op = "create"  /\ Create(Key, event.amount)
  \/ event.op = "pay"     /\ Pay(Key, event.amount) /\ total[Key] - paid'[Key] = event.due
  \/ event.op = "ship"    /\ Ship(Key)
  \/ event.op = "deliver" /\ Deliver(Key)
  \/ event.op = "refund"  /\ Refund(Key, event.amount)
  \/ event.op = "cancel"  /\ Cancel(Key)
  \/ event.op = "close"   /\ Close(Key)
"""
# OP:AMOUNT:DUE; a star marks the wrong line.
LIVES = ["create:9 pay:4:5 pay:5:0 ship deliver refund:2 close", "create:9 cancel close",
         "create:9 pay:4:5 *ship deliver", "create:9 pay:9:0 *pay:9:0 ship", "create:9 *pay:4:9 pay:5:0",
         "create:9 pay:9:0 ship deliver *refund:12 close", "create:9 cancel *deliver close",
         "create:9 cancel close *pay:9:0"]

SESSIONS = r"""---- MODULE Sessions ----
EXTENDS Naturals
CONSTANT Id
VARIABLES state, now
Init == state = [s \in Id |-> "new"] /\ now = 0
Go(s, from, to) == state[s] \in from /\ state' = [state EXCEPT ![s] = to] /\ now' = now
Login(s) == Go(s, {"new"}, "active")
Doze(s) == Go(s, {"active"}, "idle")
Logout(s) == Go(s, {"active", "idle"}, "closed")
Tick == now' = now + 1 /\ UNCHANGED state
Next == Tick \/ \E s \in Id : Login(s) \/ Doze(s) \/ Logout(s)
====
"""
SESSION_RULES = r"""Mapping == \/ event.op = "login" /\ Login(event.id)
           \/ event.op = "logout" /\ Logout(event.id)
"""
SLICED = "INIT Init NEXT Next CONSTANT Id <- ThisEntity\n"

LEASES = r"""---- MODULE Leases ----
EXTENDS Integers, Sequences
CONSTANTS Id, Term(_)
ASSUME Id # {}
VARIABLES lease, held, now
vars == <<lease, held, now>>
Clock == INSTANCE Clock WITH time <- now
RECURSIVE Sum(_)
Sum(q) == IF q = <<>> THEN 0 ELSE Head(q) + Sum(Tail(q))
Over(k) == lease[k].until <= now
Lapsed == {k \in Id : Over(k)}
Init == lease = [k \in Id |-> [until |-> 0, uses |-> <<>>]] /\ held = {} /\ Clock!Init
With(Test(_), k) == Test(k)
Take(k) == /\ With(LAMBDA j : j \notin held, k)
           /\ lease' = [lease EXCEPT ![k].until = now + Term(k), ![k].uses = Append(@, 1)]
           /\ held' = held \cup {k} /\ UNCHANGED now
Tick(t) == Clock!Set(t) /\ held' = {k \in held : lease[k].until > t} /\ UNCHANGED lease
Next == (\E k \in Id : Take(k)) \/ \E t \in Nat : Tick(t)
Spec == Init /\ [][Next]_vars /\ \A k \in Id : WF_vars(Take(k))
Safe == held \cap Lapsed = {} /\ \A k \in DOMAIN lease : Sum(lease[k].uses) < 3
Ends == \A k \in Id : k \in held ~> k \notin held
====
"""
CLOCK = r"""---- MODULE Clock ----
EXTENDS Naturals
VARIABLE time
Init == time = 0
Set(t) == t >= time /\ time' = t
====
"""
LEASE_RULES = r"""Five(k) == 5
Entities == IF event.op = "tick" THEN AllEntities ELSE {event.id}
Free(k) == k \notin held
EntityDone == \A k \in Id : Free(k)
Mapping == \/ event.op = "take" /\ Take(event.id)
           \/ event.op = "free" /\ Free(event.id)
           \/ event.op = "tick" /\ Tick(event.t)
"""

BANK = r"""---- MODULE Bank ----
EXTENDS Integers
CONSTANT Id
VARIABLES sum, seen
Init == sum = [a \in Id |-> 5] /\ seen = {}
Audit(a) == sum[a] > 0 /\ seen' = seen \cup {a} /\ UNCHANGED sum
Transfer(a, b, n) == /\ sum[a] >= n
                     /\ sum' = [sum EXCEPT ![a] = @ - n, ![b] = sum[b] + n]
                     /\ seen' = seen \ {b}
Next == \E a \in Id : Audit(a) \/ \E b \in Id \ {a}, n \in Nat : Transfer(a, b, n)
====
"""


def order_log(count, key_of):
    """The lines, and the numbers of the wrong ones."""
    draw = random.Random(1)
    live = [(n, LIVES[n % len(LIVES)].split()) for n in range(count)]
    lines, wrong = [], []
    while live:
        at = draw.randrange(min(len(live), 20))
        number, words = live[at]
        op, *numbers = words.pop(0).split(":")
        lines.append({"op": op.lstrip("*"), **key_of(number), **dict(zip(["amount", "due"], map(int, numbers)))})
        if op.startswith("*"):
            wrong.append(len(lines))
        if not words:
            del live[at]
    return lines, wrong


class Slicing(EvidenceTest):
    def failures(self, *arguments):
        (self.folder / "failed.jsonl").unlink(missing_ok=True)
        text = self.check(1, "a.log", "--map", "M.tla", "--write-failures", "failed.jsonl", *arguments)
        return text, [json.loads(line) for line in (self.folder / "failed.jsonl").read_text().splitlines()]

    def test_orders_fail_at_their_wrong_lines_in_six_causes_whatever_a_key_is(self):
        for key, key_of, shown in [("event.order", lambda n: {"order": f"o{n}"}, r'o = "o\d+"'),
                                   ("event.order", lambda n: {"order": n}, r"o = \d+"),
                                   ("<<event.shop, event.n>>", lambda n: {"shop": n % 3, "n": n // 3}, r"o = <<\d, ")]:
            with self.subTest(shown):
                lines, wrong = order_log(80, key_of)
                self.write({"Orders.tla": ORDERS, "M.cfg": SLICED + "INVARIANTS TypeOK NoLoss\n",
                            "a.log": json_lines(lines)},
                           mapping(f"Key == {key}\n" + ORDER_RULES, extends="Orders, Kelpie"))
                text, failed = self.failures()
                self.assertEqual(sorted(one["line"] for one in failed), wrong)
                self.assertEqual(len({one["cause"] for one in failed}), 6)
                self.assertRegex(text, shown)
                self.assertNotIn("this entity>", text)

    def write_sessions(self, declarations, model):
        words = [f"login s{i}" for i in range(60)] + [f"logout s{i}" for i in [*range(20), 7]]
        self.write({"Sessions.tla": SESSIONS, "M.cfg": model,
                    "a.log": "".join("op={} id={}\n".format(*line.split()) for line in words)},
                   mapping(declarations + "\n" + SESSION_RULES, extends="Sessions, Kelpie"))

    def test_hidden_steps_of_many_ids_do_not_multiply(self):
        self.write_sessions("Entities == {event.id}", SLICED)
        _, failed = self.failures("--hidden", "Doze")
        self.assertEqual([(one["entity"], one["line"]) for one in failed], [("s7", 81)])

    def test_the_model_file_of_the_mapping_counts_without_log_fields(self):
        self.write({"Orders.tla": ORDERS, "Orders.cfg": "INIT Init NEXT Next CONSTANT Id = {1} INVARIANT NoLoss\n",
                    "M.cfg": "CONSTANT Id <- ThisEntity\n", "a.log": json_lines(order_log(6, lambda n: {"o": n})[0])},
                   mapping("Key == event.o\n" + ORDER_RULES, log_fields=None, extends="Orders, Kelpie"))
        self.assertEqual(len(self.failures()[1]), 4)
        text, failed = self.failures("--config", "M.cfg")
        self.assertEqual(len(failed), 3)
        self.assertIn("not checked: NoLoss of Orders.cfg", text)

    def write_carts(self, first, rule, more=""):
        self.write({"Carts.tla": r"""---- MODULE Carts ----
EXTENDS Naturals
CONSTANT Id
VARIABLE count
Init == count = [c \in Id |-> 0]
Buy(c) == count' = [count EXCEPT ![c] = @ + 1]
Next == \E c \in Id : Buy(c)
====
""", "M.cfg": SLICED, "a.log": "cart=a n=17\ncart=b n=17\ncart=a n=17\n"},
                   mapping(f"VARIABLE kept\nLogInit == kept = {first}\nEntities == {{event.cart}}\n{more}\n"
                           f"Mapping == Buy(event.cart) /\\ {rule}", extends="Carts, Kelpie"))

    def test_a_variable_of_the_mapping_that_relates_ids_is_refused(self):
        for first, rule in (("{}", r"event.n \notin kept /\ kept' = kept \cup {event.n}"),
                            ("0", r"kept' = event.n /\ kept' > kept"),
                            ("0", r"kept' = kept + 17 /\ kept' = event.n"),
                            ("0", r"(IF kept = 0 THEN TRUE ELSE event.n = 0) /\ kept' = 1")):
            with self.subTest(rule):
                self.write_carts(first, rule)
                self.assert_wording(self.check(3, "a.log", "--map", "M.tla"), "[model-conflict]")

    def test_a_variable_of_the_mapping_may_belong_to_each_id(self):
        own = r"event.n > kept[event.cart] /\ kept' = [kept EXCEPT ![event.cart] = event.n]"
        self.write_carts(r"[c \in Id |-> 0]", own)
        self.assertEqual([(one["entity"], one["line"]) for one in self.failures()[1]], [("a", 3)])
        self.write_carts("0", "kept' = event.n", "EntityDone == kept = 99")
        self.check(0, "a.log", "--map", "M.tla")

    def test_entities_reads_an_array_as_a_set(self):
        lines = [{"op": "acquire", "who": who, "hall": "h", "locks": locks}
                 for who, locks in (("ann", [1, 2, 2]), ("bob", [3]), ("cy", [4, 2]))]
        for keys in ("event.locks", r"{<<event.hall, k>> : k \in event.locks}", r"event.locks \ {4}",
                     r"{k \in event.locks : k # 4}"):
            with self.subTest(keys):
                self.write(LOCK, {"a.log": json_lines(lines)}, mapping(f"Entities == {keys}\n" + LOCK_RULES))
                self.assertEqual([one["line"] for one in self.failures()[1]], [3])

    def test_a_hidden_step_of_all_ids_is_refused(self):
        self.write_sessions("Entities == {event.id}", SLICED)
        text = self.check(3, "a.log", "--map", "M.tla", "--hidden", "Tick")
        self.assertIn("Sessions.tla:10", text)
        self.assert_wording(text, "[model-conflict]", "`now' = now + 1`", "Tick")

    def test_entity_start_has_to_give_a_clock_its_value(self):
        self.write_sessions('Entities == {event.id}\n'
                            'EntityStart == LineNumber < 9999 /\\ state \\in [Id -> {"active"}]', SLICED)
        self.assert_wording(self.check(3, "a.log", "--map", "M.tla"), "[model-conflict]", "now")

    def test_an_inconclusive_check_says_whether_it_could_be_sliced(self):
        seen = ("Seen == {LogLines[i].id : i \\in DOMAIN LogLines}\n"
                "One == \\A i, j \\in Id : state[i] # state[j] \\/ now >= 0")
        for invariant, is_noted in [("", True), ("INVARIANT One", False)]:
            self.write_sessions(seen, "INIT Init NEXT Next CONSTANT Id <- Seen " + invariant)
            text = self.check(2, "a.log", "--map", "M.tla", "--hidden", "Doze", "--max-frontier", "20")
            self.assertEqual("CONSTANT Id <- ThisEntity in its model file [independent-ids]" in text, is_noted, text)
        self.write_sessions(seen, "INIT Init NEXT Next CONSTANT Id <- Seen")
        self.write({"a.log": (self.folder / "a.log").read_text().splitlines(keepends=True)[0]})
        self.assertNotIn("independent-ids", self.check(2, "a.log", "--map", "M.tla", "--require-end"))

    def test_the_usual_forms_of_a_specification_pass_the_proof(self):
        words = "take a,take b,tick 4,tick 5,free a,take a,take c,free c,tick 10,take a,take b"
        lines = [{"op": op, "t": int(what)} if op == "tick" else {"op": op, "id": what}
                 for op, what in map(str.split, words.split(","))]
        self.write({"Leases.tla": LEASES, "Clock.tla": CLOCK, "a.log": json_lines(lines),
                    "M.cfg": "SPECIFICATION Spec INVARIANT Safe PROPERTY Ends CONSTANTS Id <- ThisEntity Term <- Five"},
                   mapping(LEASE_RULES, extends="Leases, Kelpie"))
        text, failed = self.failures()
        self.assertEqual([(one["entity"], one["line"]) for one in failed], [("c", 8), ("a", 10)], text)

    def test_a_rule_of_one_account_learns_which_key_it_is_checked_for(self):
        account = ("---- MODULE Account ----\nEXTENDS Integers\nVARIABLE sum\nInit == sum = 5\n"
                   "Debit(n) == sum >= n /\\ sum' = sum - n\nCredit(n) == sum' = sum + n\n"
                   "Next == \\E n \\in Nat : Debit(n) \\/ Credit(n)\n====\n")
        moves = [(1, 2, 5), (2, 3, 10), (3, 1, 15), (2, 1, 1), (1, 3, 16)]
        for is_debited in ["event.from \\in ThisEntity", "event.from = Me"]:
            rules = ("Entities == {event.from, event.to}\nMe == CHOOSE k \\in ThisEntity : TRUE\n"
                     f"Mapping == IF {is_debited} THEN Debit(event.n) ELSE Credit(event.n)")
            self.write({"Account.tla": account, "Account.cfg": "INIT Init NEXT Next",
                        "a.log": json_lines({"from": a, "to": b, "n": n} for a, b, n in moves)},
                       mapping(rules, extends="Account, Kelpie"))
            self.assertEqual([(one["entity"], one["line"]) for one in self.failures()[1]], [("2", 4)])

    def test_a_line_of_all_entities_has_no_key_but_a_variable_can_tell_them_apart(self):
        message = ('---- MODULE Message ----\nVARIABLE stage\nInit == stage = "new"\n'
                   """Send == stage = "new" /\\ stage' = "sent"\nReset == stage' = "new"\n"""
                   "Next == Send \\/ Reset\n====\n")
        sends = [{"op": "send", "client": client, "id": 1} for client in "ab"]
        for is_reset, lines in (("client = event.client", [5]), ("ThisEntity # {}", [4, 5])):
            rules = ('VARIABLE client\nLogInit == client = ""\n'
                     'Entities == IF event.op = "reset" THEN AllEntities ELSE {<<event.client, event.id>>}\n'
                     """Mapping == \\/ event.op = "send" /\\ Send /\\ client' = event.client\n"""
                     f'           \\/ event.op = "reset" /\\ IF {is_reset} THEN Reset ELSE UNCHANGED stage')
            self.write({"Message.tla": message, "Message.cfg": "INIT Init NEXT Next",
                        "a.log": json_lines([*sends, {"op": "reset", "client": "a"}, *sends])},
                       mapping(rules, extends="Message, Kelpie"))
            self.assertEqual(sorted(one["line"] for one in self.failures()[1]), lines)

    def test_a_transfer_is_checked_for_each_of_its_two_accounts(self):
        moves = [(1, 2, 5, 0), (2, 3, 10, 0), (3, 1, 15, 0), (2, 1, 1, -1), (1, 3, 6, 11), (4, 4, 1, 5)]
        rules = ("Entities == {event.from, event.to}\n"
                 "Mapping == Transfer(event.from, event.to, event.n) /\\ sum'[event.from] = event.left")
        self.write({"Bank.tla": BANK, "M.cfg": SLICED,
                    "a.log": json_lines({"from": a, "to": b, "n": n, "left": left} for a, b, n, left in moves)},
                   mapping(rules, extends="Bank, Kelpie"))
        text, failed = self.failures("--hidden", "Audit")
        self.assertEqual([(one["entity"], one["line"]) for one in failed], [("2", 4), ("1", 5), ("4", 6)], text)
        self.assertNotIn("this entity>", text)
        self.assert_wording(self.check(3, "a.log", "--map", "M.tla", "--hidden", "Transfer"),
                            "[model-conflict]", "Transfer")

    def test_an_action_property_beyond_the_limit_of_the_proof_names_it(self):
        for depth, claim, code, expected in [(3, "state'[s] = state[s]", 1, "Kept"),
                                             (3, "state'[s] # state[s]", 3, "because another one takes a step"),
                                             (10, "state'[s] = state[s]", 3, "at most 2,000 formulas")]:
            doubled = "".join(f"A{i + 1}(s) == A{i}(s) /\\ A{i}(s)\n" for i in range(depth))
            added = f"A0(s) == {claim}\n{doubled}Kept == [][\\A s \\in Id : A{depth}(s)]_state\n===="
            self.write_sessions("Entities == {event.id}", SLICED + "PROPERTY Kept\n")
            self.write({"Sessions.tla": SESSIONS.replace("====", added)})
            self.assertIn(expected, self.check(code, "a.log", "--map", "M.tla"))

    def test_entities_cannot_read_this_entity(self):
        self.write_sessions("Entities == {event.id} \\cup ThisEntity", SLICED)
        self.assertRegex(self.check(3, "a.log", "--map", "M.tla"), r"error: Entities .*`event`.*\[level]")


if __name__ == "__main__":
    unittest.main()
