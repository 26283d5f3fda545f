"""What a mapping leaves open about a line gets another reading, as a whole log and by entity."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

LOCKS = {
    "Locks.tla": r"""---- MODULE Locks ----
VARIABLE holder
Keys == {"k1", "k2"}
Init == holder = [k \in Keys |-> "nobody"]
Lock(k, u) == holder[k] = "nobody" /\ holder' = [holder EXCEPT ![k] = u]
Unlock(k, u) == holder[k] = u /\ holder' = [holder EXCEPT ![k] = "nobody"]
Next == \E k \in Keys, u \in {"ann", "ann.", "ann!", "bob", "bob."} : Lock(k, u) \/ Unlock(k, u)
====
""",
    "Locks.cfg": "INIT Init\nNEXT Next\n",
}
TILL = {
    "Till.tla": r"""---- MODULE Till ----
EXTENDS Integers
VARIABLE cash
Init == cash = 0
PayIn(n) == cash' = cash + n
PayOut(n) == n <= cash /\ cash' = cash - n
Next == \E n \in 1..100 : PayIn(n) \/ PayOut(n)
====
""",
    "Till.cfg": "INIT Init\nNEXT Next\n",
}
SAYS = "Says(p) == Matches(event.text, p)\n"
LOCK, UNLOCK = "Lock(event.key, event.user)", "Unlock(event.key, event.user)"
PAY_IN, PAY_OUT = r'event.what = "in" /\ PayIn(event.n)', r'event.what = "out" /\ PayOut(event.n)'
BY_TILL = "Entities == {event.till}\n"


def rules(*disjuncts: str) -> str:
    return "Mapping ==\n" + "".join(f"  \\/ {one}\n" for one in disjuncts)


def sentences(*texts: str) -> str:
    return "".join(f"2026-03-02 10:00:{second:02}.100 INFO {text}\n" for second, text in enumerate(texts))


def payments(*lines: tuple[str, int, str]) -> str:
    return json_lines({"till": "t", "what": what, "n": n, "level": level} for what, n, level in lines)


TAKEN_AND_FREED = SAYS + rules(rf'Says("lock taken") /\ {LOCK}', rf'Says("lock freed") /\ {UNLOCK}')


class MappingGuessTest(EvidenceTest):
    def use(self, spec: dict[str, str], body: str) -> None:
        self.write(spec, mapping(body, extends=min(spec).split(".")[0] + ", Kelpie"))

    def expect(self, exit_code: int, log: str, *doubts: tuple[str, int]) -> None:
        """The check under --strict has these doubts, each with its line."""
        self.write({"a.log": log})
        result = self.check_json(exit_code, "a.log", "--map", "M.tla", "--strict")
        self.assertEqual([(one["code"], one["line"]) for one in result["doubts"] if one["class"] == "doubt"],
                         list(doubts))


class OverlappingRules(MappingGuessTest):
    ANN = ("locked key=k1 user=ann", "unlocked key=k1 user=ann")
    OVERDRAFT = payments(("in", 50, "info"), ("out", 10, "info"), ("out", 90, "warn"), ("slow", 0, "warn"))
    COVERED = OVERDRAFT.replace("90", "9")
    WARNINGS = rules(PAY_IN, PAY_OUT, r'event.level = "warn" /\ UNCHANGED cash')

    def test_a_pattern_that_is_part_of_another(self) -> None:
        disjuncts = (rf'Says("locked") /\ {LOCK}', rf'Says("unlocked") /\ {UNLOCK}')
        for body in (rules(*disjuncts), rules(*reversed(disjuncts))):
            self.use(LOCKS, SAYS + body)
            line = 3 if body == rules(*reversed(disjuncts)) else 2  # that the first rule cannot explain
            self.expect(2, sentences(*self.ANN, "unlocked key=k1 user=bob"), ("overlapping-rules", line))
            self.expect(2, sentences(*self.ANN, *self.ANN), ("overlapping-rules", 2))
            self.assertIn("M.tla:7 and M.tla:8", self.check(2, "a.log", "--map", "M.tla"))
            self.expect(1, sentences(self.ANN[0], "unlocked key=k1 user=bob"))
        self.use(LOCKS, SAYS + rules(disjuncts[0].replace("locked", " locked"), disjuncts[1]))
        self.expect(0, sentences(*self.ANN, *self.ANN))
        self.expect(1, sentences(*self.ANN, "unlocked key=k1 user=bob"))

    def test_rules_with_equally_many_conditions(self) -> None:
        self.use(TILL, rules(r'event.level = "low" /\ PayIn(event.n)', PAY_OUT))
        self.expect(2, payments(("out", 5, "low")), ("overlapping-rules", 1))
        self.expect(2, payments(("in", 5, "low"), ("out", 5, "low"), ("out", 5, "info")), ("overlapping-rules", 3))

    def test_a_rule_between_two_that_excuse_its_step(self) -> None:
        self.use(TILL, rules(r'event.level = "warn" /\ UNCHANGED cash', PAY_OUT, PAY_IN, "UNCHANGED cash"))
        self.expect(2, payments(("out", 90, "warn")), ("overlapping-rules", 1))

    def test_a_check_with_a_checkpoint_cannot_try_the_rules(self) -> None:
        for entities in ("", BY_TILL):
            self.use(TILL, entities + self.WARNINGS)
            self.write({"a.log": self.OVERDRAFT})
            text = self.check(2, "a.log", "--map", "M.tla", "--checkpoint", f"state{len(entities)}")
            self.assertIn("[overlapping-rules]", text)

    def test_patterns_below_a_common_condition(self) -> None:
        inner = rf'(Says("locked") /\ {LOCK}) \/ (Says("unlocked") /\ {UNLOCK})'
        self.use(LOCKS, SAYS + rf'Mapping == "key" \in DOMAIN event /\ ({inner})')
        self.expect(2, sentences(*self.ANN, "unlocked key=k1 user=bob"), ("overlapping-rules", 2))
        self.use(LOCKS, SAYS + rf'Mapping == "key" \in DOMAIN event /\ ({inner})'.replace('"locked"', '" locked"'))
        self.expect(0, sentences(*self.ANN))

    def test_a_rule_for_other_lines_excuses_a_step(self) -> None:
        for entities in ("", BY_TILL):
            self.use(TILL, entities + self.WARNINGS)
            self.expect(2, self.OVERDRAFT, ("overlapping-rules", 3))
            self.expect(0, self.COVERED)

    def test_a_rule_for_all_lines_excuses_a_step(self) -> None:
        self.use(TILL, rules(PAY_IN, PAY_OUT, "UNCHANGED cash"))
        self.expect(2, self.OVERDRAFT, ("overlapping-rules", 3))
        self.expect(0, self.COVERED)

    def test_each_of_the_rules_may_be_meant(self) -> None:
        self.use(TILL, rules(PAY_IN, PAY_OUT, r'event.what = "in" /\ event.level = "warn" /\ UNCHANGED cash'))
        self.expect(2, payments(("in", 5, "info"), ("in", 50, "warn"), ("out", 20, "info")), ("overlapping-rules", 3))
        self.expect(0, payments(("in", 5, "info"), ("in", 50, "warn"), ("out", 5, "info")))

    def test_a_choice_that_the_mapping_offers_is_no_guess(self) -> None:
        took_effect = payments(("in", 50, "warn"), ("out", 20, "info"))
        either = r'PayIn(event.n) \/ (event.level = "warn" /\ UNCHANGED cash)'
        self.use(TILL, rules(PAY_OUT, rf'event.what = "in" /\ ({either})'))
        self.expect(0, took_effect)
        self.use(TILL, rules(PAY_IN, PAY_OUT, r'event.what = "in" /\ UNCHANGED cash'))
        self.expect(0, took_effect)

    def test_a_pipe_and_an_accepted_doubt(self) -> None:
        self.use(TILL, self.WARNINGS)
        self.assertIn("[overlapping-rules]", self.check(2, "-", "--map", "M.tla", "--strict", input=self.OVERDRAFT))
        self.check(0, "-", "--map", "M.tla", "--strict", "--accept-doubt", "overlapping-rules", input=self.OVERDRAFT)


class Noise(MappingGuessTest):
    def test_a_line_with_all_the_fields_of_an_action_raises_no_doubt(self) -> None:
        """A logger with bound context writes such lines."""
        self.use(LOCKS, TAKEN_AND_FREED + 'OtherLines == "ignored"')
        for text in ("upstream slow, retrying key=k1 user=ann attempt=1", "progress key=k1 user=ann done=50"):
            self.expect(0, sentences("lock taken key=k1 user=ann", text, "lock freed key=k1 user=ann"))


class Spellings(MappingGuessTest):
    def test_punctuation_is_no_cause_of_a_violation(self) -> None:
        for entities in ("", "Entities == {event.key}\n"):
            self.use(LOCKS, entities + TAKEN_AND_FREED)
            for taker, freer, line in (("ann", "ann.", 2), ("ann!", "ann", 1)):
                self.expect(2, sentences(f"lock taken key=k1 user={taker}", f"lock freed key=k1 user={freer}"),
                            ("value-spelling", line))

    def test_a_spelling_hides_no_violation(self) -> None:
        body = rules(r'event.op = "in" /\ PayIn(event.n)', r'event.op = "out" /\ cash = 0 /\ UNCHANGED cash')
        self.use(TILL, BY_TILL + body)
        for one, other in (("t1", "t1:"), ("41", "41.0")):
            self.expect(2, sentences(f"till={other} op=out", f"till={one} op=in n=5", f"till={other} op=out"),
                        ("value-spelling", 1))

    def test_a_check_with_a_checkpoint_cannot_try_the_other_spelling(self) -> None:
        self.use(LOCKS, TAKEN_AND_FREED)
        self.write({"a.log": sentences("lock taken key=k1 user=ann", "lock freed key=k1 user=ann.")})
        self.assertIn("[value-spelling]", self.check(2, "a.log", "--map", "M.tla", "--checkpoint", "state"))

    def test_a_verdict_that_does_not_depend_on_it_stays(self) -> None:
        self.use(LOCKS, TAKEN_AND_FREED)
        ann = ("lock taken key=k1 user=ann", "lock freed key=k1 user=ann")
        self.expect(0, sentences(*ann, *(one + "." for one in ann)))
        self.expect(1, sentences(ann[0], "lock freed key=k1 user=bob."))

    def test_a_string_of_json_is_meant_as_it_is(self) -> None:
        self.use(LOCKS, rules(rf'event.op = "lock" /\ {LOCK}', rf'event.op = "free" /\ {UNLOCK}'))
        lock = {"op": "lock", "key": "k1", "user": "ann"}
        self.expect(1, json_lines([lock, {**lock, "op": "free", "user": "ann."}]))


if __name__ == "__main__":
    unittest.main()
