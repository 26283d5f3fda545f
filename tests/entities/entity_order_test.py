"""A declaration orders the lines of a key alike in a file, a pipe, a followed log and after a checkpoint."""

import itertools
import re
import shlex
import unittest

from logs.order.drawn_orders import draw_run
from entities.entity_deadlines_test import (BY_STAMP, CHECK, EXPIRING, RULES as HOLD_RULES, failures_of, files, stamp,
                                            stamped)
from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping, run_verb
from logs.order.order_differences import KINDS, compare, describe
from logs.order.order_modes import MODES
from logs.order.sorted_inputs_test import NODES, ONE_KEY, RULES, STAMPS, TIMES, log, turns

OPTIONS = "--map", "M.tla", "--strict", "--accept-doubt", "unknown-end"
RESUME = "--checkpoint", "state", "--resume", "state"


class OneKey(EvidenceTest):
    def expect(self, exit_code: int, fields: str, text: str) -> None:
        self.write(LOCK, mapping(RULES + ONE_KEY, fields), {"a.log": text})
        for trace, more in ("a.log", ""), ("-", ""), ("-", "--follow"), ("-", "--checkpoint state"):
            with self.subTest(fields=fields, text=text[-300:], trace=trace, more=more):
                self.check(exit_code, trace, *more.split(), *OPTIONS, input=text)

    def resume(self, fields: str, *texts: str) -> int:
        """Checks each text in turn as the content of one file, and returns the last exit code."""
        (self.folder / "state").unlink(missing_ok=True)
        for text in texts:
            self.write(LOCK, mapping(RULES + ONE_KEY, fields), {"a.log": text})
            done = run_verb(self.folder, "check", "a.log", *RESUME, *OPTIONS)
        return done.returncode

    def test_an_ignored_line_lets_no_equal_stamps_change_places(self) -> None:
        for noise, count in itertools.product(("9001?cy", "8999?cy", "9009?cy 9002?cy", "9001?cy " * 300), (1, 127)):
            self.expect(1, "<<>>", log(f"{turns(0, count)} 9000-ann {noise} 9000+ann"))

    def test_a_late_step_has_a_doubt_until_an_order_is_declared_even_if_both_orders_conform(self) -> None:
        for steps in "11+ann 11-ann 10+ann 11-ann", "12+ann 12-ann 10+bob 11-bob":
            self.expect(2, "<<>>", log(steps))
            self.assertRegex(self.check(2, "a.log", "--map", "M.tla"), r"a.log:3: .*\[time-goes-back]")
            self.expect(0, TIMES, log(steps))
            self.write(mapping(RULES + ONE_KEY, "[seq |-> LineNumber]", extends="Lock, Kelpie"))
            self.check(0, "a.log", *OPTIONS)
            self.check(0, "-", *OPTIONS, input=log(steps))

    def test_a_late_step_and_those_after_it_are_concurrent_with_the_earlier_ones(self) -> None:
        self.expect(0, TIMES, log("11+ann 12-bob 10-ann 13+bob"))
        self.expect(1, TIMES, log("11+ann 12-bob 10-ann 15+bob"))

    def test_a_number_has_the_clock_error_in_its_own_unit(self) -> None:
        for first, (last, exit_code) in itertools.product((0, 1740787200, 1740787200000), ((13, 0), (15, 1))):
            steps = (11, "acquire", "ann"), (12, "release", "bob"), (10, "release", "ann"), (last, "acquire", "bob")
            self.expect(exit_code, "[time |-> event.ts, clock_error |-> 2]",
                        json_lines({"ts": first + time, "op": op, "who": who} for time, op, who in steps))

    def test_the_buffer_of_a_node_neither_hides_an_overlap_nor_makes_one(self) -> None:
        for before in "", turns(0, 8), turns(0, 100):
            self.expect(1, NODES, log(f"{before} 9000+ann 9900-ann 9500+bob 9600-bob"))
            self.expect(0, NODES, log(f"{before} 9000+ann 9500+bob 9600-bob 9400-ann"))

    def test_a_sorted_log_may_grow_by_late_steps_again_and_again(self) -> None:
        for fields, (late, exit_code) in itertools.product((STAMPS, TIMES, NODES), (
                ("50+cy 60-cy", 0), ("250+cy 260-cy", 0), ("50+cy 150-cy", 1), ("250+cy 350-cy", 1))):
            with self.subTest(fields=fields, late=late):
                parts = "100+ann 200-ann 300+bob 400-bob", late, "500+ann 600-ann", "450+bob 460-bob"
                self.assertEqual(self.resume(fields, *itertools.accumulate(map(log, parts))), exit_code)

    def test_a_sorted_log_may_not_change_its_covered_lines(self) -> None:
        for steps in "100+ann 201-ann 50+cy 60-cy", "100+ann 50+cy 60-cy 200-ann", "100+ann":
            self.assertEqual(self.resume(STAMPS, log("100+ann 200-ann"), log(steps)), 3, steps)

    def test_a_late_step_among_dropped_lines_is_a_doubt(self) -> None:
        first = log(turns(0, 20, 10_000))
        self.assertEqual(self.resume(STAMPS, first, first + log("50+ann 60-ann")), 2)

    def test_the_next_file_may_begin_after_midnight(self) -> None:
        first = "ts=23:59:58.000 op=acquire who=ann\n"
        for fields, (who, exit_code) in itertools.product((STAMPS, TIMES), (("ann", 0), ("bob", 1))):
            self.resume(fields, first)
            self.write({"a.log": f"ts=00:00:01.000 op=release who={who}\n"})
            self.check(exit_code, "a.log", *RESUME, "--map", "M.tla")

    def test_a_folder_with_a_checkpoint_gets_its_other_reading(self) -> None:
        for steps, exit_code in ("20-ann 10+ann", 2), ("20+ann 10-ann", 2), ("30+ann 40-ann 10+bob 20-bob", 0):
            self.write(LOCK, mapping(RULES + ONE_KEY), {"run/a.log": log(steps), "run/b.log": log("0+cy 1-cy")})
            self.check(exit_code, "run", "--checkpoint", "state", *OPTIONS)

    def test_drawn_logs_of_rare_kinds_agree_with_the_oracle(self) -> None:
        for seed, (name, mode) in itertools.product((1155, 1196, 1238, 1285, 1594, 1635, 1774, 1858), MODES.items()):
            if mode.by_entity and mode.takes(run := draw_run(seed)):
                with self.subTest(seed=seed, mode=name):
                    comparison = compare(run, mode)
                    self.assertFalse(comparison.kind in KINDS, describe(comparison))


class Ticks(EvidenceTest):
    def test_the_ticks_between_concurrent_steps_do_not_use_up_the_search(self) -> None:
        pings = [(t / 100, "ping", "", 0) for t in range(1500)]
        for mode, (end, failed) in itertools.product(((), ("--checkpoint", "c")), ((7, set()), (12, {"a"}))):
            with self.subTest(mode=mode, end=end):
                steps = (1, "begin", "a", 1), (2, "renew", "a", 2), (4, "renew", "a", 1), (end, "settle", "a", 2)
                self.write(files(tick=EXPIRING.format(n=6000), invariant="TRUE"),
                           mapping(BY_STAMP.replace("LineTime", "LineTimeMs") + HOLD_RULES,
                                   "[time |-> event.ts, clock_error |-> 5, node |-> event.w]", "Hold, Kelpie"),
                           {"t.log": json_lines({"ts": stamp(t), "op": op, "id": key, "w": w}
                                                for t, op, key, w in sorted([*pings, *steps]))})
                self.assertEqual(set(failures_of(self.check_json(len(failed), *CHECK, *mode))), failed)


JOB = r"""---- MODULE Job ----
EXTENDS Naturals
VARIABLES stage, size
Init == stage = "none" /\ size \in SIZES
Open == stage = "none" /\ stage' = "open" /\ UNCHANGED size
Hold == stage = "open" /\ stage' = "held" /\ UNCHANGED size
Close == stage = "held" /\ stage' = "done" /\ UNCHANGED size
Boot == UNCHANGED <<stage, size>>
Next == Open \/ Hold \/ Close \/ Boot
Sized == stage = "PREMISE" => size >= 0
====
"""
JOB_RULES = r"""Entities == IF event.op = "boot" THEN AllEntities ELSE {event.id}
Unlogged == {"Open", "Boot"}
Mapping == \/ event.op = "open" /\ Open
           \/ event.op = "hold" /\ Hold
           \/ event.op = "close" /\ Close
           \/ event.op = "boot" /\ Boot
"""


class Jobs(EvidenceTest):
    def write_logs(self, **logs: str) -> None:
        """Each word is `op@second`."""
        for name, words in logs.items():
            steps = (word.split("@") for word in words.split())
            self.write({f"run/{name}.log": stamped(*((float(second), op, "j") for op, second in steps))})

    def write_spec(self, sizes: str = "{0}", premise: str = "held", more: str = "") -> None:
        self.write(mapping(JOB_RULES + more, "[clock_error |-> 1]", "Job, Kelpie"),
                   {"Job.tla": JOB.replace("SIZES", sizes).replace("PREMISE", premise),
                    "Job.cfg": "INIT Init NEXT Next INVARIANT Sized"})

    def test_a_premise_counts_in_a_state_that_only_a_replay_has_passed(self) -> None:
        begun = 'EntityStart == LineNumber < 9999 /\\ stage = "open" /\\ size \\in '
        for sizes, more, one, other in (
                ("{0}", "", "open@0 close@0.2", "hold@0.4"),  # another order
                ("0..1000000", "", "open@0 hold@0.1 close@0.2", "boot@9"),  # too many initial states
                ("{0}", begun + "{0}\n", "hold@0.1 close@0.2", "boot@9"),  # a list of later states
                ("{0}", begun + "Nat\n", "hold@0.1 close@0.2", "boot@9")):  # a region of later states
            self.write_logs(one=one, other=other)
            for premise, exit_code in ("held", 0), ("lost", 2):
                with self.subTest(sizes=sizes, more=more, premise=premise):
                    self.write_spec(sizes, premise, more)
                    text = self.check(exit_code, "run", *OPTIONS, "--accept-doubt", "unused-rule")
                    self.assertEqual("Sized" in text, exit_code == 2, text)

    def test_a_replay_counts_an_action_whose_rule_also_sets_a_variable_of_the_mapping(self) -> None:
        self.write_logs(one="open@0 close@0.2", other="hold@0.4 boot@9")
        self.write_spec()
        plain = self.check_json(0, "run", *OPTIONS[:2])["coverage"]
        self.assertEqual(plain["Hold"], 1)
        rules = re.sub(r"(Hold|Boot)$", r"\1 /\\ who' = event.op", JOB_RULES, flags=re.MULTILINE)
        self.write(mapping(f"VARIABLE who\n{rules}", "[clock_error |-> 1]", "Job, Kelpie"))
        self.assertEqual(self.check_json(0, "run", *OPTIONS[:2])["coverage"], plain)

    def test_the_replay_command_of_a_line_without_a_key_repeats_its_error(self) -> None:
        step = {"op": "open", "id": "j"}
        self.write_spec()
        self.write(mapping(JOB_RULES, extends="Job, Kelpie"), {"t.log": json_lines([step, {"op": "hold"}])})
        first = run_verb(self.folder, "check", *CHECK)
        self.assert_wording(first.stdout, "without a key")
        command = re.findall(r"replay: kelpie check (.*)", first.stdout)[0]
        self.assertIn("t.log:2", self.check(first.returncode, *shlex.split(command)))

    def test_a_key_that_may_have_begun_before_a_line_of_all_keys_gets_remedies_that_work(self) -> None:
        self.write_spec()
        self.write_logs(one="boot@0", other="open@0.5 close@30")
        text = self.check(2, "run", *OPTIONS[:2])
        self.assertRegex(text, r"entity-late-line .*Entities.*clock_error \|-> 0")
        self.assertNotIn("--entity KEY", text)
        for rules, error in (JOB_RULES.partition("\n")[2], 1), (JOB_RULES, 0):
            self.write(mapping(rules, f"[clock_error |-> {error}]", "Job, Kelpie"))
            self.check(1, "run", *OPTIONS[:2])


if __name__ == "__main__":
    unittest.main()
