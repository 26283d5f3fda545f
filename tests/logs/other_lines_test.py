"""Which lines need a declaration, OtherLines, the counts of ignored lines, and what `init` writes for them."""

import json
import re
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping

OPEN = LOCK_RULES + 'OtherLines == "ignored"\n'
GOOD = [{"op": "acquire", "who": "ann"}, {"op": "release", "who": "ann"}]
OPERATIONS = "[node |-> event.who, kind |-> event.phase]"
CHECK = ("log", "--map", "M.tla")


def operation(op, who, returns=True):
    return [{"op": op, "who": who, "phase": phase} for phase in ("call", "return")[:1 + returns]]


class OtherLinesTest(EvidenceTest):
    def use(self, log, rules=LOCK_RULES, **options):
        self.write(LOCK, mapping(rules, **options), {"log": log if isinstance(log, str) else json_lines(log)})

    def assert_other_line(self, line, text, *more):
        result = self.check_json(3, *CHECK, *more)
        self.assertEqual(result["verdict"], "bad_input")
        self.assertIn(f"log:{line}: error[other-line]", result["text"])
        self.assertRegex(self.check(3, *CHECK, *more), f"(?s)  log:{line}  .*{re.escape(text)}")

    def test_any_other_line_is_bad_input_wherever_it_stands(self):
        for line, text in (('{"op": "steal"}', "steal"), ("panic: oh no", "panic: oh no"), ("{}", "{}"),
                           ('{"msg": null}', "no field tells its kind"), ("level=warn a=1", "warn")):
            for at in (0, 1, 2):
                with self.subTest(line=line, at=at):
                    self.use(json_lines(GOOD[:at]) + line + "\n" + json_lines(GOOD[at:]))
                    self.assert_other_line(at + 1, text)

    def test_the_declaration_has_two_values(self):
        log = GOOD + [{"op": "ping"}]
        self.use(log, OPEN)
        self.check(0, *CHECK, "--strict")
        self.use(log, LOCK_RULES + 'OtherLines == "error"')
        self.assert_other_line(3, "ping")
        for value in ('== "errors"', "== TRUE", '== event.op = "x"', '(a) == "error"'):
            self.use(log, LOCK_RULES + "OtherLines " + value)
            self.assertIn("OtherLines is neither", self.check(3, *CHECK))

    def test_a_mapping_that_ignores_other_lines_doubts_those_near_a_step(self):
        inner = OPEN.replace("Acquire(event.who)", 'IF event.who = "cy" THEN FALSE ELSE Acquire(event.who)')
        compared = OPEN.replace("Acquire(event.who)", "Acquire(event.who) /\\ event.a = event.b")
        for rules, line, code in ((OPEN, "op=Acquire who=cy", "similar"), (inner, "op=acquire who=cy", "excluded"),
                                  (compared, "op=acquire who=cy a=1 b=2", "similar")):
            self.use(f"op=acquire who=ann a=1 b=1\n{line}\n", rules)
            self.assertIn(f"[{code}-line]", self.check(2, *CHECK))

    def test_declarations_count_in_an_extended_module_and_where_a_rule_applies_them(self):
        self.write({"Base.tla": '---- MODULE Base ----\nEXTENDS Lock\nOtherLines == "ignored"\n===='})
        self.use(GOOD + [{"op": "pong"}], extends="Base")
        self.check(0, *CHECK)
        rules = 'IgnoredLines == event.op = "ping"\n' + LOCK_RULES.replace("Acquire", "~IgnoredLines /\\ Acquire")
        self.use(GOOD + [{"op": "ping"}, {"op": "pong"}], rules)
        self.assert_other_line(4, "pong")

    def test_described_lines_are_ignored(self):
        self.use(json_lines(GOOD + [{"op": "ping"}]) + "  at Main\n",
                 LOCK_RULES + 'IgnoredLines == event.op = "ping" \\/ Matches(event.text, "^ +at ")',
                 extends="Lock, Kelpie")
        result = self.check_json(0, *CHECK, "--strict")
        self.assertEqual((result["events"], result["ignored"]), (2, 2))

    def test_a_line_that_an_inner_condition_excludes(self):
        self.use(GOOD + [{"op": "acquire", "who": "cy"}],
                 LOCK_RULES.replace("Acquire(event.who)", 'IF event.who = "cy" THEN FALSE ELSE Acquire(event.who)'))
        self.assert_other_line(3, "cy")

    def test_a_line_that_its_kind_withholds(self):
        self.use(GOOD + [{"kind": "mark", "op": "steal"}], log_fields=None)
        self.assert_other_line(3, "define LogFields")
        self.use(GOOD + [{"kind": "end"}], log_fields=None)
        self.check(0, *CHECK)

    def test_operations_are_reported_at_their_call(self):
        for returns in (True, False):
            self.use(operation("acquire", "ann") + operation("steal", "bob", returns) + operation("release", "ann"),
                     log_fields=OPERATIONS)
            self.assert_other_line(3, "steal")
        self.use([{"op": "acquire", "who": "ann", "t": 1}, {"op": "steal", "t": 5}],
                 log_fields="[start |-> event.t, end |-> event.t + 1]", extends="Lock, Naturals")
        self.assert_other_line(2, "steal")

    def test_in_the_search_over_orders(self):
        log = [GOOD[0], {"op": "acquire", "who": "bob"}, GOOD[1]]
        causal = '[node |-> event.who, order |-> "causal"]'
        self.use(log, log_fields=causal)
        self.check(0, *CHECK)
        self.use(log + [{"op": "steal", "who": "cy"}], log_fields=causal)
        self.assert_other_line(4, "steal")

    def test_an_earlier_violation_stands(self):
        self.use([GOOD[0], GOOD[0], {"op": "ping"}])
        self.check(1, *CHECK)

    def test_text_in_a_file_with_a_header(self):
        self.use('{"header": {"format": "kelpie.trace/1"}}\n' + json_lines({"args": line} for line in GOOD) + "panic\n",
                 log_fields=None)
        self.assertIn("log:4: error[other-line]", self.check(3, *CHECK))
        self.check(0, *CHECK, "--skip-text")

    def test_an_end_of_log_fields_is_no_other_line(self):
        fields = '[kind |-> IF event.op = "stop" THEN "end" ELSE "step"]'
        self.use([*GOOD, {"op": "stop"}], log_fields=fields)
        self.check(0, *CHECK, "--require-end")
        self.use([*GOOD, {"op": "stop", "kind": "end"}], log_fields=None)
        self.assertIn("define LogFields", self.check(3, *CHECK))
        self.use([GOOD[0], {"op": "release", "who": "bob"}], log_fields=fields.replace("stop", "release"))
        self.assertRegex(self.check(2, *CHECK, "--strict"), r"(?s)\[withheld-line].*--assume-end")

    def test_lines(self):
        self.use(operation("acquire", "ann") + operation("steal", "bob", False), log_fields=OPERATIONS)
        self.assertIn("log:3: error[other-line]", self.run_verb(3, "lines", *CHECK))

    def test_diff(self):
        self.use(GOOD + [{"op": "steal"}])
        self.write({"good": json_lines(GOOD)})
        self.assertIn("IgnoredLines does not describe", self.run_verb(3, "diff", "good", *CHECK))

    def test_an_ignored_operation_is_not_checked(self):
        for returns in (True, False):
            self.use(operation("acquire", "ann") + operation("peek", "bob", returns),
                     LOCK_RULES + 'IgnoredLines == event.op = "peek"', log_fields=OPERATIONS)
            result = self.check_json(0, *CHECK)
            self.assertEqual((result["events"], result["ignored"]), (2, 1 + returns))

    def test_a_violation_names_the_similar_line(self):
        self.use("op,who\nAcquire,ann\nrelease,ann\n", OPEN)
        self.assertRegex(self.check(2, *CHECK), r'log:2: .*"acquire".*\[similar-line\]')


class InitTest(EvidenceTest):
    CHECK = ("log", "--map", "LockMap.tla")

    def init(self, log, *more):
        self.write(LOCK, {"log": log})
        (self.folder / "LockMap.tla").unlink(missing_ok=True)
        return self.run_verb(0, "init", "--spec", "Lock.tla", "log", *more)

    def test_the_draft_accepts_its_log_and_no_other_kind(self):
        history = "".join(f"{{:process {process} :type :{phase} :f :{f} :value :ann}}\n" for process, phase, f in (
            (0, "invoke", "acquire"), (":nemesis", "info", "kill"), (0, "ok", "acquire"), (1, "ok", "release"),
            (0, "invoke", "peek"), (0, "ok", "peek"), (0, "invoke", "release"), (0, "ok", "release")))
        for log, new in (
                (json_lines(GOOD + [{"op": "ping"}, {"op": 7}]) + "starting\n", '{"op": "steal"}'),
                ("starting v1\n10:01 acquire by ann\nport=80 up\n10:02 release by ann\n", "10:03 steal by bob"),
                ("op,who\nacquire,ann\nping,\nrelease,ann\n", "steal,bob"),
                (history, "{:process 0 :type :invoke :f :steal}")):
            with self.subTest(log=log):
                self.assertNotIn("warning: any line", self.init(log))
                self.check(0, *self.CHECK)
                self.write({"log": log + new + "\n"})
                self.assertIn("[other-line]", self.check(3, *self.CHECK))

    def test_a_violation_comes_before_a_kind_without_a_rule(self):
        good = "acquire lock for ann\nrelease lock for ann\nacquire lock for bob\nrelease lock for bob\n"
        self.write(LOCK, {"log": good * 5 + "release lock for bob\n" + good + "will try to acquire it later for cy\n"})
        self.assertIn("violation at log:21", self.run_verb(2, "init", "--spec", "Lock.tla", "log"))
        self.assertIn("(log:21)", self.check(1, *self.CHECK))

    def test_a_log_that_is_longer_than_the_sample(self):
        known = json_lines((GOOD + [{"op": "ping"}]) * 3)
        self.assertNotIn("will stop", self.init(known, "--max-lines", "3"))
        self.check(0, *self.CHECK)
        self.assertIn("will stop at log:10", self.init(known + '{"op": "steal"}\n', "--max-lines", "3"))
        self.assertIn("log:10", self.check(3, *self.CHECK))

    def test_too_many_kinds_leave_other_lines_ignored(self):
        words = ["".join("abcdefghij"[int(digit)] for digit in str(i)) for i in range(510)]
        log = json_lines([{"msg": f"{op} by ann 1"} for op in ("acquire", "release")] +
                         [{"msg": f"x{word} y"} for word in words])
        self.assertIn("more than 500 kinds", json.loads(self.init(log, "--json"))["notes"][-1])
        self.assertIn('OtherLines == "ignored"', (self.folder / "LockMap.tla").read_text())


if __name__ == "__main__":
    unittest.main()
