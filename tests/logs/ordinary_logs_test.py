"""Stack traces, exports, lines that were sent twice, the caps of audits, and the line that a report blames."""

import json
import unittest

from evidence_fixture import LOCK_RULES, json_lines, mapping
from log_fixture import BAD, GOOD, LogTest, lines
from logs.time_stamps_test import MILLIS, stamped

CAP = "[audit-cap]"
ADVICE_CAP = "[advice-cap]"
CRASHES = 'IgnoredLines == Matches(event.text, "^(panic: |Exception in thread |Node.js v|Traceback )")'
SKIPS = '\nOtherLines == "ignored"\n'
ACCEPTS_CAP = ("--accept-doubt", "audit-cap")
TRACES = {
    "python": """Traceback (most recent call last):
  File "app.py", line 3, in send
    rows[key]
    ~~~~^^^^^
KeyError: 'x'

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "app.py", line 5, in send
    raise Stop
app.Stop
""",
    "java": """Exception in thread "main" java.lang.IllegalStateException
\tat app.Mailer.send(Mailer.java:31)
\tSuppressed: java.io.IOException: closed
\t\tat app.Pipe.close(Pipe.java:9)
\t\t... 1 more
Caused by: java.lang.NullPointerException
\tat app.Mailer.open(Mailer.java:12)
\t... 3 more
""",
    "logback": """java.lang.NullPointerException
\tat app.Mailer.open(Mailer.java:12) ~[app.jar:1.0]
\t... 12 common frames omitted
""",
    "go": """panic: runtime error: invalid memory address or nil pointer dereference
[signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x47e0d6]

goroutine 1 [running]:
main.(*Mailer).send(0x0, {0x4a1b2c, 0x3})
\t/app/main.go:12 +0x16
main.main()
\t/app/main.go:20 +0x25
exit status 2
""",
    "node": """/app/mail.js:3
  throw new Error("gone");
  ^

Error: gone
    at send (/app/mail.js:3:9)
    at node:internal/main/run_main_module:23:47 {
  code: 'EPIPE'
}

Node.js v18.19.0
""",
    "node's own": """node:events:491
      throw er; // Unhandled 'error' event
      ^

Error: connect ECONNREFUSED 127.0.0.1:25
    at TCPConnectWrap.afterConnect [as oncomplete] (node:net:1494:16)
Emitted 'error' event on Socket instance at:
    at emitErrorNT (node:internal/streams/destroy:151:8) {
  errno: -111,
  code: 'ECONNREFUSED'
}

Node.js v18.19.0
""",
}


def records(events: list[tuple[str, str]]) -> list[dict[str, str]]:
    return [{"op": op, "who": who} for op, who in events]


class StackTraces(LogTest):
    def test_a_trace_is_no_other_line(self) -> None:
        self.write(mapping(LOCK_RULES + CRASHES, extends="Lock, Kelpie"))
        for trace in TRACES.values():
            for level in "ERROR", "INFO":
                form = f"10:00:00 {level} op=OP who=WHO"
                self.expect(0, lines(form, GOOD[:1]) + trace + lines(form, GOOD[1:]))
                self.expect(1, lines(form, BAD[:1]) + trace + lines(form, BAD[1:]))
                self.expect(3, lines(form, GOOD[:1]) + trace + "no space\n" + lines(form, GOOD[1:]), "no space")

    def test_a_crash_needs_a_declaration(self) -> None:
        self.write(mapping(LOCK_RULES))
        for name, trace in TRACES.items():
            for level in "ERROR", "INFO":
                is_logged = name == "logback" or (name, level) == ("python", "ERROR")
                with self.subTest(name=name, level=level):
                    self.expect(0 if is_logged else 3, lines(f"10:00:00 {level} op=OP who=WHO", GOOD) + trace)

    def test_such_a_line_without_a_trace_is_an_other_line(self) -> None:
        self.write(mapping(LOCK_RULES + 'OtherLines == "error"'))
        for line in "panic: oh no", "exit status 1", "Traceback (most recent call last):", "ValueError":
            self.expect(3, lines("10:00:00 INFO op=OP who=WHO", GOOD) + line + "\n", "other-line")

    def test_a_rule_may_take_a_crash(self) -> None:
        for name, word in ("python", "^Traceback"), ("go", "nil pointer"):
            rule = f'  \\/ Matches(event.text, "{word}") /\\ holder\' = "nobody"\nOtherLines == "error"'
            self.write(mapping(LOCK_RULES + rule, extends="Lock, Kelpie"))
            form = "10:00:00 INFO op=OP who=WHO"
            trace = TRACES[name].split("During")[0]
            self.expect(0, lines(form, GOOD[:1]) + trace + lines(form, GOOD[2:]), strict=False,
                        options=("--accept-doubt", "continued-line"))


class Exports(LogTest):
    def test_the_records_in_one_object_are_lines(self) -> None:
        for events, exit_code in (GOOD, 0), (BAD, 1):
            watched = [{"timestamp": 1772442000000 + i, "ingestionTime": 1, "message": json.dumps(one)}
                       for i, one in enumerate(records(events))]
            for export in ({"Records": records(events)}, {"count": 4, "rows": records(events), "tags": ["a"]},
                           {"result": {"took": 1, "items": records(events)}},
                           {"events": watched, "searchedLogStreams": [{"logStreamName": "api"}]}):
                for indent in None, 2:
                    self.expect(exit_code, json.dumps(export, indent=indent) + "\n", name="a.json")
        self.expect(1, '{"events": [\n' + ",\n".join(map(json.dumps, records(BAD))) + "\n]}", "a.log:5")

    def test_an_export_with_a_further_page(self) -> None:
        self.expect(2, json.dumps({"events": records(GOOD), "nextToken": "x"}), "[lost-lines]")

    def test_other_objects_stay_lines(self) -> None:
        self.write(mapping(LOCK_RULES + SKIPS))
        self.expect(0, json_lines([{"plugins": records(BAD)}, *records(GOOD)]), strict=False)
        self.expect(1, json.dumps({"tries": records(GOOD), "op": "release", "who": "cy"}), '"cy"')
        self.expect(3, json.dumps({"first": records(GOOD), "second": records(BAD)}))


class ResentLines(LogTest):
    LOG = stamped([0.1, 1.2, 2.3, 3.4], form=MILLIS).splitlines(keepends=True)

    def sent(self, *indices: int) -> str:
        return "".join(self.LOG[i] for i in indices)

    def test_a_violation_that_needs_the_copies_is_inconclusive(self) -> None:
        by_stamps = "[clock_error |-> 0]"
        for fields, entities in ("<<>>", ""), (by_stamps, ""), (by_stamps, "Entities == {event.who}\n"):
            self.write(mapping(entities + LOCK_RULES, fields))
            for indices in (0, 1, 2, 1, 2, 3), (0, 1, 2, 0, 3), (0, 1, 2, 3, 1, 2, 3):
                self.expect(2, self.sent(*indices), "[copied-lines]", "a copy of line", strict=False)

    def test_a_fault_beside_copies_stays_one(self) -> None:
        fault = stamped([9], [("release", "cy")], MILLIS)
        self.expect(1, self.sent(0, 1, 2, 1, 2, 3) + fault, "violates at", "a.log:7")

    def test_equal_lines_in_a_row_and_late_lines_that_differ_are_no_copies(self) -> None:
        self.expect(1, self.sent(0, 1, 1, 2, 3))
        self.expect(1, self.sent(0, 1, 2) + stamped([1.25], GOOD[1:], MILLIS))


class Spellings(LogTest):
    def setUp(self) -> None:
        super().setUp()
        self.write({"Lock.tla": """---- MODULE Lock ----
VARIABLE held
Init == held = {}
Acquire(w) == w \\notin held /\\ held' = held \\cup {w}
Release(w) == w \\in held /\\ held' = held \\ {w}
Next == \\E w \\in STRING : Acquire(w) \\/ Release(w)
====
"""})

    def test_a_blank_at_an_end_is_a_spelling(self) -> None:
        for entities in "", "Entities == {event.who}\n":
            self.write(mapping(entities + LOCK_RULES))
            for other in "ann ", " ann", "ann  ":
                self.expect(2, json_lines(records([*GOOD, GOOD[0], ("acquire", other)])), "[value-spelling]", "a.log:6")
                self.expect(2, json_lines(records([GOOD[0], ("release", other)])), "[value-spelling]", strict=False)
            self.expect(0, json_lines(records([("acquire", "ann "), ("release", "ann ")])))

    def test_the_cap_is_a_doubt(self) -> None:
        for count, word in (1_200, "[value-spelling]"), (100_000, CAP):
            pairs = [(op, f"r{i}.") for i in range(count) for op in ("acquire", "release")]
            self.expect(2, lines("INFO op=OP who=WHO", [*pairs, ("acquire", "ann"), ("acquire", "ann.")]), word)


class Caps(LogTest):
    def test_copies_among_many_logs(self) -> None:
        self.write(mapping(log_fields="[clock_error |-> 0]"))
        for count, word in (70, "[copied-lines]"), (500, CAP):
            logs = {f"n{i}x.log": stamped([2 * i, 2 * i + 1]) for i in range(count)}
            self.expect(2, {**logs, "copy.log": logs["n7x.log"]}, word, strict=False)

    def test_many_sets_of_fields(self) -> None:
        self.write(mapping(LOCK_RULES + SKIPS))
        for count, exit_code in (990, 0), (1_000, 2):
            self.expect(exit_code, json_lines([*({f"k{i}": 1} for i in range(count)), *records(GOOD)]),
                        *([CAP] if exit_code else []))

    def test_many_kinds_of_ignored_lines(self) -> None:
        rules = 'Mapping == \\/ Matches(event.msg, "^ann locks") /\\ Acquire("ann")\n' \
                '           \\/ Matches(event.msg, "^ann unlocks") /\\ Release("ann")'
        self.write(mapping(rules + SKIPS, extends="Lock, Kelpie"))
        steps = [{"msg": "ann locks it"}, {"msg": "ann unlocks it"}]
        noise = [{"msg": "saw " + "".join("abcdefghij"[int(digit)] for digit in str(i))} for i in range(10_000)]
        self.expect(0, json_lines([*steps, *noise, *steps]))
        self.expect(0, json_lines([*noise[1:], *steps]))
        self.expect(2, json_lines([*noise, *steps]), CAP, "10000 kinds")

    def test_many_names_of_fields(self) -> None:
        def log(last: dict[str, object]) -> str:
            return json_lines([{**one, "seen": {f"u{i}": 1 for i in range(1_000)} | last} for one in records(GOOD)])

        self.expect(0, log({"z": {"size": 1}}))
        self.expect(2, log({"z": {"holder": "cy"}}), ADVICE_CAP, "1000 names")
        self.expect(0, log({"z": {"holder": "cy"}}), ADVICE_CAP, strict=False)
        self.expect(0, log({"z": {"holder": "cy"}}), ADVICE_CAP, options=ACCEPTS_CAP)
        self.write(mapping(LOCK_RULES + 'UnreadFields == {"seen"}'))
        self.expect(0, log({"z": {"holder": "cy"}}))

    def test_many_values_of_a_field(self) -> None:
        def log(key: str, count: int, before: str = "") -> str:
            pairs = "".join(f'"{key}": "v{i}", ' for i in range(count - 1))
            return json_lines(records(GOOD)) + "{" + before + pairs + f'"{key}": "release", "who": "cy"}}\n'

        self.write(mapping(LOCK_RULES.replace("event.op", '"op" \\in DOMAIN event /\\ event.op') + SKIPS))
        self.expect(3, log("op", 8), "no single value")
        self.expect(2, log("op", 9), CAP, "8 values", "a.log:5")
        self.expect(0, log("tag", 9).replace('"release", "who": "cy"', '"v"'))
        repeated = "".join(f'"k{i}": 1, "k{i}": 2, ' for i in range(64))
        self.expect(2, log("op", 2, repeated).replace('"release", "who": "cy"', '"v"'), CAP, "64 repeated")

    def test_many_or_deep_fields_under_sensitivity(self) -> None:
        for extra, cap in (({"a": [[1]]}, ""), ({"a": [[[[[[[1]]]]]]]}, "7 levels"),
                           ({f"u{i}": 1 for i in range(1_000)}, "1000 altered")):
            self.write({"a.log": json_lines([records(GOOD)[0] | extra, *records(GOOD[1:])])})
            out = self.check(0, "a.log", "--map", "M.tla", "--sensitivity")
            self.assertEqual((ADVICE_CAP in out, cap in out), (bool(cap), True), out)

    def test_a_joined_line_is_found_behind_many_keys(self) -> None:
        for count in 1, 40:
            keys = " ".join(f"k{i}=1" for i in range(count))
            joined = f"INFO {keys} op=acquire who=cy WARN op=release who=cy\n"
            self.expect(3, lines("INFO op=OP who=WHO", GOOD) + joined, "a.log:5", "two sets of the same fields")

    def test_many_returns_without_a_call(self) -> None:
        call = {"kind": "call", "operation": "open", "action": "Acquire", "args": ["ann"]}
        for count in 999, 1_000:
            returns = [{"kind": "return", "operation": f"o{i}"} for i in range(count)]
            self.write({"t.jsonl": json_lines([{"action": "Acquire", "args": ["bob"]}, *returns, call])})
            out = self.check(2 if count == 1_000 else 0, "t.jsonl", "--spec", "Lock.tla")
            self.assertEqual(CAP in out, count == 1_000)

    def test_many_specifications_that_no_header_lists(self) -> None:
        step = {"action": "Acquire", "args": ["ann"]}
        for count in 99, 100:
            self.write({"t.jsonl": json_lines([step, *({"spec": f"S{i}", **step} for i in range(count))])})
            out = self.check(2 if count == 100 else 0, "t.jsonl", "--spec", "Lock.tla")
            self.assertEqual(CAP in out, count == 100)

    def test_many_runs_of_late_lines_put_a_violation_in_doubt(self) -> None:
        self.write(mapping(log_fields="[clock_error |-> 0.1]"))
        log = "".join(stamped([(70 - i) / 1000] * 2, form=MILLIS) for i in range(70))
        for exit_code, options in (2, ()), (1, ACCEPTS_CAP):
            self.expect(exit_code, stamped([-9], [("release", "cy")], MILLIS) + log, CAP, "64 overlapping",
                        options=options)

    def test_many_processes_put_a_violation_in_doubt(self) -> None:
        log = "".join(stamped([i, i], form=f"%Y-%m-%d %H:%M:%S pid={i} op=OP who=WHO") for i in range(70))
        self.expect(0, log)
        for exit_code, options in (2, ()), (1, ACCEPTS_CAP):
            self.expect(exit_code, log + stamped([99], [("release", "cy")]), CAP, "64 processes", options=options)


class Blame(LogTest):
    def test_a_banner_with_a_process_id_stays_in_its_place(self) -> None:
        steps = ("acquire", "ann"), ("acquire", "bob"), ("release", "bob")
        for field in "pid", "process", "process_id":
            log = [{"ts": "2026-03-01T10:00:01Z", "op": op, "who": who} for op, who in steps]
            log[0][field] = "7"
            self.write(mapping(), {"t.log": json_lines(log)})
            self.assertIn("violated at event 2", self.check(1, "t.log", "--map", "M.tla"))

    def test_lines_that_are_ignored_on_purpose_do_not_fill_the_report(self) -> None:
        others = ["alpha", "beta", "gamma", "delta", "kappa", "sigma", "theta", "omega"]
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.op # "omega"' + SKIPS),
                   {"t.log": json_lines([{"op": "acquire", "who": "ann"}, *({"op": op} for op in others)])})
        self.assertRegex(self.check(0, "t.log", "--map", "M.tla", "--show-ignored"),
                         r'(?s)"omega".*3 more lines of 3 other kinds')

    def test_a_report_names_the_line_that_the_reading_with_more_orders_rejects(self) -> None:
        steps = [(1, "acquire", "ann"), (2, "acquire", "bob"), (2, "release", "ann"), (3, "release", "bob"),
                 (4, "acquire", "ann"), (5, "release", "cy")]
        log = [{"ts": f"2026-03-01T10:00:0{second}.000Z", "op": op, "who": who, "pid": who}
               for second, op, who in steps]
        for fields in "<<>>", "[clock_error |-> 0]", "[time |-> event.ts, clock_error |-> 0]":
            with self.subTest(fields=fields):
                self.write(mapping(log_fields=fields), {"t.log": json_lines(log), "good.log": json_lines(log[:-1])})
                self.assertIn("[shared-log]", self.check(2, "good.log", "--map", "M.tla"))
                self.assertRegex(self.check(1, "t.log", "--map", "M.tla"), r"violated at event 6 \(t.log:6\)")
                self.assertRegex(self.check(1, "t.log", "--map", "M.tla"), r"first, .* t.log:2\b")
                self.assertIn("violates at <stdin>:6", self.check(1, "-", "--map", "M.tla", input=json_lines(log)))
                self.check(0, "t.log", "--map", "M.tla", "--at", "5")


if __name__ == "__main__":
    unittest.main()
