"""Lines that continue a record, lines of one template, rules that never hold, and the kinds that `init` makes."""

import json
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping
from log_fixture import BAD, GOOD, LogTest, lines, otlp_record

STAMPED = "2026-03-01 10:00:00,000 INFO op=OP who=WHO"
FAILED = "2026-03-01 10:00:00,000 ERROR request failed\n"
DECLARED = 'IgnoredLines == Matches(event.text, "(ERROR request failed|INFO up)$|^(╭─ )?Traceback")\n'
OPEN = '\nOtherLines == "ignored"\n'
QUOTE = "no answer to op=release who=bob"
TRACES = [
    f'Traceback (most recent call last):\n\n> File "a.py", line 9, in <module>\n    send(op="release", who="bob")\n'
    f"    └ <function send>\n\nTimeoutError: {QUOTE}\n",
    f'╭─ Traceback ─╮\n│ /srv/a.py:9 in run │\n│ ❱ 9 │ send(op="release", who="bob") │\n╰─╯\nTimeoutError: {QUOTE}\n',
    f"java.lang.IllegalStateException: {QUOTE}\n\tat App.send(App.java:9)\n"
    f"Caused by: shop.Closed: at IOException: {QUOTE}\n\t... 3 more\n",
    f"shop.OutOfTime: {QUOTE}\n   at Shop.Send() in /srv/Shop.cs:line 9\n",
    f"    Error: {QUOTE}\n        at send (/srv/a.js:9:3)\n",
    f'    err: {{\n      "message": "{QUOTE} now",\n      "stack":\n          at send (/srv/a.js:9:3)\n    }}\n',
]
TEXT_RULES = "Mapping ==\n" + "".join(
    f'  \\/ LET m == Captures(event.text, "op={op} who=(\\\\w+)") IN m # <<>> /\\ {op.title()}(m[1])\n'
    for op in ("acquire", "release"))


def around(text, events=GOOD, form=STAMPED):
    """The text stands where bob holds the lock."""
    return lines(form, events[:3]) + text + lines(form, events[3:])


class ContinuedLines(LogTest):
    def setUp(self):
        super().setUp()
        self.write(mapping(LOCK_RULES + DECLARED, extends="Lock, Kelpie"))

    def test_a_trace_is_no_step_and_no_doubt(self):
        for rules in (LOCK_RULES, TEXT_RULES):
            self.write(mapping(rules + DECLARED, extends="Lock, Kelpie"))
            for trace in TRACES:
                self.expect(0, around(FAILED + trace), "checked 4 events", "text that continues a record",
                            options=["--show-ignored"])
                self.expect(1, around(FAILED + trace, BAD), '"cy"')

    def test_the_stack_of_a_goroutine(self):
        stack = ("goroutine 1 [running]:\nruntime/debug.Stack()\n\t/go/src/runtime/debug/stack.go:24 +0x65\n"
                 "main.(*Lock).Release({0x4f4c00, 0x9}, ...)\n\t/srv/main.go:39 +0x210\n"
                 "created by main.main\n\t/srv/main.go:11 +0xac\n")
        self.expect(0, around(stack), "checked 4 events", "7 lines with text that continues a record",
                    options=["--show-ignored"])
        self.expect(3, around(stack + "something else\n"), "a.log:11")

    def test_behind_the_prefix_of_a_collector(self):
        trace = f'  File "a.py", line 9, in f\n    send(op="release", who="bob")\nTimeoutError: {QUOTE}\n'
        for prefix in ("app-1  | ", "Mar  1 10:00:00 host app[7]: ", "2026-03-01T10:00:00.1Z stdout F "):
            text = around(trace, form="INFO op=OP who=WHO")
            self.expect(0, "".join(prefix + line for line in text.splitlines(True)), "checked 4 events")

    def test_a_line_that_no_frame_explains_is_a_doubt(self):
        for text in ("  then op=acquire who=cy\n", "LockError: op=acquire who=cy\n",
                     '  File "a.py", line 9, in f\n    op=acquire who=cy\n'):
            self.write(mapping(LOCK_RULES + DECLARED, extends="Lock, Kelpie"))
            self.expect(2, around(FAILED + text), "[continued-line]", "IgnoredLines")
            self.write(mapping(LOCK_RULES + DECLARED + '  \\/ Matches(event.text, "^( |Lock)")',
                               extends="Lock, Kelpie"))
            self.expect(0, around(FAILED + text))

    def test_a_step_without_the_prefix_is_a_doubt(self):
        for text in ("op=release who=bob\n", "sent op=release who=bob\n"):
            self.expect(2, lines(STAMPED, GOOD[:3]) + text, "[continued-line]", "a.log:4", "checked 4 events")
            self.expect(2, around(text), "[continued-line]", "may explain the rejection")
            self.expect(2, around(FAILED + text), "[continued-line]")

    def test_a_program_may_print_all_its_steps(self):
        for form in ("op=OP who=WHO", "step op=OP who=WHO", "    a_test.go:9: op=OP who=WHO"):
            self.expect(0, "10:00:00 INFO up\n" + lines(form, GOOD))
            self.expect(1, "10:00:00 INFO up\n" + lines(form, BAD))

    def test_a_rule_may_take_an_exception(self):
        self.write(mapping(LOCK_RULES + '  \\/ Matches(event.text, "^TimeoutError") /\\ Release("bob")\n' + DECLARED,
                           extends="Lock, Kelpie"))
        self.expect(0, lines(STAMPED, GOOD[:3]) + FAILED + TRACES[0], "checked 4 events")

    def test_log_fields_need_not_fit_a_trace(self):
        self.write(mapping(LOCK_RULES + DECLARED, extends="Lock, Kelpie",
                           log_fields='[node |-> LineFile, clock_error |-> 0, '
                           'time |-> Captures(event.text, "^([^ ]+ [^ ]+)")[1]]'))
        self.expect(0, {"a.log": lines(STAMPED, GOOD[:2]) + FAILED + TRACES[0],
                        "b.log": lines(STAMPED.replace(":00,", ":01,"), GOOD[2:])})

    def test_continued_lines_need_no_declaration(self):
        self.expect(0, around(FAILED + TRACES[4]))
        self.expect(0, around(FAILED + TRACES[2]))
        self.expect(3, around(FAILED + "lock stolen\n"), "a.log:5: error[other-line]")

    def test_an_error_field_may_quote_a_step(self):
        self.write(mapping(LOCK_RULES + OPEN))
        form = '{"op": "OP", "who": "WHO"}'
        self.expect(0, around(json.dumps({"msg": "failed", "error": QUOTE}) + "\n", form=form))
        self.expect(2, around(json.dumps({"msg": QUOTE}) + "\n", form=form), "[similar-line]")


class CapturedPairs(LogTest):
    LOG = lines("2026-03-01 10:00:00,000 INFO lock: it has changed op=OP who=WHO holder=zed tries=7", GOOD)

    def write_rules(self, acquire):
        patterns = "".join(f'{op.title()}s(t) == Captures(t, "op={op} who=(.*) holder=(.*) tries=(.*)")\n'
                           for op in ("acquire", "release"))
        self.write(mapping(f"{patterns}Mapping == \\/ Acquires(event.text) # <<>> /\\ {acquire}\n"
                           "           \\/ Releases(event.text) # <<>> /\\ Release(event.who)\n",
                           extends="Lock, Kelpie"))

    def test_a_pattern_that_only_tests_a_line_reads_no_pair(self):
        self.write_rules("Acquire(event.who)")
        self.expect(2, self.LOG, "no rule reads the fields holder, op, tries", "[unread-field]")

    def test_a_pattern_whose_groups_are_used_may_read_them(self):
        self.write_rules("Acquire(Acquires(event.text)[1])")
        self.expect(0, self.LOG, "checked 4 events")

    def test_it_does_not_read_the_pairs_of_another_pattern(self):
        self.write_rules("Acquire(Acquires(event.text)[1])")
        self.write({"M.tla": (self.folder / "M.tla").read_text().replace("op=release", "why=.*op=release")})
        log = self.LOG.replace("op=release", "why=done op=release")
        for constants in ("", "CONSTANT Free = Free\n"):
            self.write({"Lock.tla": LOCK["Lock.tla"].replace("VARIABLE", constants[:13] + "\nVARIABLE"),
                        "Lock.cfg": LOCK["Lock.cfg"] + constants})
            self.expect(0, log, "no rule reads the field why\n")


class Reading(LogTest):
    def test_a_pair_after_a_prefix(self):
        for form in ("INFO:root:op=OP who=WHO", "[main]op=OP who=WHO", "INFO|op=OP who=WHO"):
            self.expect(1, lines(form, BAD), "a.log:4")

    def test_a_printed_object(self):
        self.write(mapping(LOCK_RULES + 'IgnoredLines == Matches(event.text, "^[{}]$|id")', extends="Lock, Kelpie"))
        text = lines('{"op": "OP", "who": "WHO"}', BAD[:3]) + '{\n  "id": 4\n}\n'
        text += json_lines([{"op": "acquire", "who": "cy"}])
        self.expect(1, text, "a.log:7")
        self.expect(1, json_lines({"log": line, "stream": "stdout"} for line in text.splitlines(True)), "a.log:7")

    def test_a_trace_inside_a_quoted_value(self):
        self.write(mapping(LOCK_RULES + OPEN))
        text = 'level=error exception="Traceback:\n  File \\"a.py\\", line 9, in f\n'
        text += '    send(op=release, who=bob)\nKeyError: 4"\n'
        self.expect(2, around(text, form="op=OP who=WHO"), "checked 4 events", "[damaged-line]")

    def test_a_table_without_a_header(self):
        self.expect(3, lines('2026-03-01 10:00:00,"OP",WHO', GOOD), "seems to have no header", name="a.csv")

    def test_the_events_of_a_span(self):
        for event, exit_code in ((otlp_record("release", "cy"), 2), ({"name": "exception"}, 0)):
            spans = [{**otlp_record(*one), "events": [event]} for one in GOOD]
            self.expect(exit_code, json.dumps({"resourceSpans": [{"scopeSpans": [{"spans": spans}]}]}) + "\n")

    def test_declared_noise_raises_no_doubt(self):
        self.write(mapping(LOCK_RULES + 'IgnoredLines == Matches(event.text, "DEBUG")', extends="Lock, Kelpie"))
        for text, code in (('10:00:00 LEVEL body: {"items": [{"id": 1, "na...\n', "[damaged-line]"),
                           ("10:00:00 LEVEL 1%\r2%\n", "[carriage-return]")):
            declared = text.replace("LEVEL", "DEBUG") * 30
            form = "10:00:00 INFO op=OP who=WHO"
            self.expect(0, around(declared, form=form))
            self.expect(3, around(declared + text.replace("LEVEL", "INFO"), form=form), code, "it is damaged")


class Audit(LogTest):
    COUNTED = "".join(f"10:00:00 INFO {op} by {who} n={3 if who == 'cy' else 1} op={op} who={who}\n" for op, who in BAD)

    def use(self, rules, **options):
        self.write(mapping(rules + OPEN, extends="Lock, Kelpie, Naturals, IOUtils", **options))

    def test_a_false_test_does_not_drop_the_line(self):
        rules = LOCK_RULES.replace("Acquire(event.who)", "Acquire(event.who) /\\ event.n <= 1")
        self.use(rules)
        self.expect(2, self.COUNTED, "a.log:4", "only its values differ from a.log:1", "[similar-line]")
        self.use(rules + "IgnoredLines == event.n > 1")
        self.expect(0, self.COUNTED)

    def test_the_same_in_a_sentence(self):
        self.use(TEXT_RULES.replace('"op=acquire', '"n=1 op=acquire'))
        self.expect(2, self.COUNTED.replace(" by ann", "").replace(" by bob", "").replace(" by cy", ""), "a.log:4")

    def test_a_flag_excludes_on_purpose(self):
        self.use(LOCK_RULES.replace("Acquire(event.who)", "event.ok /\\ Acquire(event.who)"))
        self.expect(0, json_lines({"op": op, "who": who, "ok": who != "cy"} for op, who in BAD))

    def test_a_record_around_all_fields(self):
        rules = LOCK_RULES.replace("event.op", '"op" \\in DOMAIN event.data /\\ event.data.op')
        self.use(rules.replace("event.who", "event.data.who"))
        steps = json_lines({"data": {"op": op, "who": who}} for op, who in GOOD)
        self.expect(0, steps + '{"data": {"hits": 3}}\n')
        self.expect(2, steps + '{"data": {"verb": "release", "who": "cy"}}\n', "[similar-line]")

    def test_a_rule_is_used_when_it_held(self):
        self.use(LOCK_RULES + '  \\/ "who" \\in DOMAIN event /\\ holder\' = event.now')
        self.expect(2, json_lines({"op": op, "who": who, "now": "dan"} for op, who in GOOD),
                    "held for none of its lines", "[unused-rule]")
        self.expect(0, json_lines({"op": op, "who": who, "now": who if op == "acquire" else "nobody"}
                                  for op, who in GOOD))

    def test_captures_hide_no_field(self):
        log = "2026-03-01T10:00:00Z INFO op=acquire who=ann holder=cy\n2026-03-01T10:00:00Z INFO op=release who=ann\n"
        self.use(TEXT_RULES)
        self.expect(2, log, "`holder`", "[unread-field]")
        self.use(TEXT_RULES.replace("Acquire(m[1])",
                                    'Acquire(m[1]) /\\ holder\' = Captures(event.text, "(\\\\w+)$")[1]'))
        self.expect(0, log.replace("holder=cy", "holder=ann"))


class Drafts(EvidenceTest):
    def init(self, files, *more, exit_code=0):
        self.write(LOCK, files)
        (self.folder / "LockMap.tla").unlink(missing_ok=True)
        return self.run_verb(exit_code, "init", "--spec", "Lock.tla", "run", *more)

    def check_draft(self, exit_code, files):
        self.write(files)
        return self.check(exit_code, "run", "--map", "LockMap.tla", "--strict")

    def test_only_the_templates_of_the_sample_are_noise(self):
        steps = lines("INFO op=OP who=WHO", GOOD * 2)
        self.init({"run": "Mar  1 10:00:00 listening port=80 path=/a\n" + FAILED + TRACES[0] + steps})
        self.check_draft(0, {"run": "Apr 12 11:00:00 listening port=81 path=/b/c\n" + steps})
        self.assertIn("[other-line]", self.check_draft(3, {"run": steps + "ERROR lock stolen by cy\n"}))

    def test_the_words_outrank_a_minor_field(self):
        out = self.init({"run": "".join(
            f"INFO lock {op}d who={who} n=1 try=2 host=h" + (" next=acquire\n" if op == "release" else "\n")
            for op, who in GOOD * 2)})
        self.assertIn("event.text gives the kind", out)

    def test_the_user_names_the_kind(self):
        files = {"run": json_lines({"op": "lock", "code": 1 if op == "acquire" else 2, "who": who}
                                   for op, who in GOOD * 2)}
        self.assertIn("event.code gives the kind", self.init(files, "--kind", "code"))
        self.assertRegex(self.init(files, "--kind", "cod", exit_code=3), "hint: .* code, op, who")

    def test_a_bound_is_raised_only_if_the_sample_exceeds_it_and_no_later_log_raises_it(self):
        def tries(count):
            return {"run": "".join(f"op=try attempt={n + 1}\n" for n in range(count))}
        retry = {"Lock.tla": "---- MODULE Lock ----\nEXTENDS Naturals\nCONSTANT MaxTries\nVARIABLE n\nInit == n = 0\n"
                             "Try(attempt) == attempt = n + 1 /\\ n' = attempt\n"
                             "Next == \\E attempt \\in 1..MaxTries : Try(attempt)\n====\n",
                 "Lock.cfg": "INIT Init\nNEXT Next\nCONSTANT MaxTries = 2\n"}
        self.init({**retry, **tries(2)})
        self.check_draft(1, tries(3))
        (self.folder / "LockMap.cfg").unlink(missing_ok=True)
        self.init({**retry, **tries(3)})
        self.check_draft(0, tries(3))
        self.check_draft(1, tries(4))

    def test_a_draft_for_a_folder_reads_its_joined_logs(self):
        def log(*steps):
            return "".join(f"2026/03/01 10:00:0{second} op={op} who={who}\n" for second, op, who in steps)
        ann = log((1, "acquire", "ann"), (2, "release", "ann"), (3, "acquire", "ann"), (4, "release", "ann"))
        bob = log((2, "acquire", "bob"), (3, "release", "bob"))
        self.init({"run/ann.log": ann, "run/bob.log": bob})
        self.write({"joined.log": ann + bob})
        self.check(0, "joined.log", "--map", "LockMap.tla", "--strict")

    def test_stamps_order_several_logs(self):
        for form in ("2026-03-01 10:00:0N,000 INFO op=OP who=WHO", '{"ts": 177235920N.5, "op": "OP", "who": "WHO"}',
                     '2026-03-01T10:00:0NZ INFO {"op": "OP", "who": "WHO"}'):
            def run(*seconds):
                texts = [lines(form.replace("0N", f"0{second}"), [event]) for second, event in zip(seconds, GOOD)]
                return {"run/ann.log": "".join(texts[:2]), "run/bob.log": "".join(texts[2:])}
            with self.subTest(form=form):
                self.assert_wording(self.init(run(1, 2, 2, 3)), "order:", "clock_error")
                self.check_draft(0, run(3, 4, 1, 3))
                self.check_draft(1, run(1, 3, 2, 4))
                late = {name: "".join(reversed(text.splitlines(True))) for name, text in run(1, 2, 3, 4).items()}
                self.check_draft(0, late)


if __name__ == "__main__":
    unittest.main()
