"""No event vanishes in a line that a reader joins with another, or in a part of a record that it leaves out."""

import json
import unittest

from evidence_fixture import LOCK_RULES, json_lines, mapping
from log_fixture import BAD, GOOD, LogTest, lines, otlp_batch, otlp_record

HELD = "10:00:01 INFO op=acquire who=bob\n"
FREED = "10:00:09 INFO op=release who=bob\n"
BEGUN = "10:00:02 INFO op=acq"
SKIPS = LOCK_RULES + 'OtherLines == "ignored"\n'  # so that only a doubt can tell of a skipped line


def docker(*texts, **more):
    return json_lines({"log": text, "stream": "stdout", **more} for text in texts)


def journal(*entries):
    return json_lines({"__CURSOR": "c", **(one if isinstance(one, dict) else {"MESSAGE": one})} for one in entries)


class GluedLines(LogTest):
    def test_two_events_on_one_line(self):
        for glued in ("10:00:02 INFO op=acquire who=cy 10:00:03 INFO op=release who=bob",
                      "10:00:02 INFO op=acquire who=cy10:00:03 INFO op=release who=bob",
                      "10:00:02 INFO op=acquire who=cy10:00:03 INFO op=tick who=x",
                      "INFO op=acquire who=cy WARN op=release who=bob",
                      "INFO op=release who=bob INFO op=release who=bob",
                      "op=release who=bob op=release who=bob"):
            self.expect(3, HELD + glued + "\n", "a.log:2", "a rule would take a part by itself")
            self.expect(3, docker(HELD, glued + "\n"), "a.log:2")

    def test_rules_about_text(self):
        rules = 'Mapping == LET got == Captures(event.text, "INFO got ([a-z]+)") IN got # <<>> /\\ Acquire(got[1])'
        self.write(mapping(rules, extends="Lock, Kelpie"))
        self.expect(3, "10:00:02 INFO got ann10:00:03 INFO got bob\n", "a second line")

    def test_a_line_that_only_mentions_a_time_or_a_key(self):
        for line in ("10:00:02 INFO op=release who=bob at 10:00:01 UTC", "10:00:02 INFO op=release who=ann who=bob",
                     "10:00:02 INFO lock{op=release who=bob}: done op=release who=bob"):
            self.expect(0, HELD + line + "\n")

    def test_a_rule_for_all_other_lines_takes_no_part(self):
        self.write(mapping('Mapping == IF "op" \\in DOMAIN event THEN Acquire(event.who) ELSE UNCHANGED holder'))
        self.expect(0, HELD + "10:00:02 INFO next run at 10:05:00 UTC\n", strict=False)

    def test_calls_and_returns(self):
        self.write(mapping(log_fields='[node |-> event.who, kind |-> event.is]'))
        self.expect(2, "INFO is=call op=acquire who=ann INFO is=call op=acquire who=bob\n"
                       "INFO is=return op=acquire who=bob\n", "[joined-lines]")


class SeveralLinesInOneRecord(LogTest):
    def test_quotes_that_swallow_rows(self):
        for name, separator in (("a.tsv", "\t"), ("a.csv", ",")):
            rows = 'op|who|note\nacquire|bob|"was cut\nacquire|cy|disk of 3.5"\nrelease|bob|ok\n'
            self.expect(2, rows.replace("|", separator), "[joined-lines]", name + ":2", name=name)
        self.expect(0, 'op,who,note\nacquire,bob,"tried\nann, cy, and dan"\nrelease,bob,ok\n', name="a.csv")

    def test_a_message_of_several_lines(self):
        message = "INFO op=acquire who=cy\nINFO op=release who=bob"
        self.expect(2, journal(HELD, message), "[joined-lines]")
        self.expect(2, docker(HELD, message + "\n"), "[joined-lines]")
        self.expect(1, journal(HELD, json.dumps({"op": "acquire", "who": "cy"}, indent=2)), "a.log:2")

    def test_an_indented_object_after_text(self):
        self.write(mapping(SKIPS))
        text = "up\nready\n" + HELD + json.dumps({"op": "acquire", "who": "cy"}, indent=2) + "\n"
        self.expect(2, text, "[joined-lines]", "a.log:4")

    def test_repetitions_of_syslog(self):
        self.write(mapping(SKIPS))
        self.expect(2, "app: message repeated 2 times: [ op=acquire who=bob ]\n", "[joined-lines]")
        self.expect(0, HELD + "app: message repeated 2 times: [ op=tick ]\n" + FREED)


class Pieces(LogTest):
    def test_a_forwarder_strips_line_feeds(self):
        self.write(mapping(SKIPS))
        trace = "Error: disk\n  at flush\n"
        held, second, freed = (f"INFO op={op} who={who}" for op, who in BAD[2:])
        self.expect(1, docker(held, trace, second, freed), "a.log:3")
        self.expect(1, docker(trace, held, second, freed), "a.log:3")
        self.expect(1, docker(trace, *(json.dumps({"op": op, "who": who}) for op, who in BAD[2:])), "a.log:3")
        self.expect(3, docker(trace, held + " ", "WARN op=acquire who=cy\n"), "a.log:3")

    def test_pieces_are_joined(self):
        self.expect(1, docker(HELD, BEGUN, "uire who=cy\n"), "a.log:3")
        self.expect(1, docker(HELD[:-1]) + docker(BEGUN, _p="P") + docker("uire who=cy", _p="F"), "a.log:3")

    @staticmethod
    def piece(text, ordinal, is_last=False, line="p"):
        return {"MESSAGE": text, "CONTAINER_PARTIAL_ID": line, "CONTAINER_PARTIAL_ORDINAL": str(ordinal),
                "CONTAINER_PARTIAL_LAST": str(is_last).lower()}

    def test_pieces_in_the_journal(self):
        self.write(mapping(SKIPS))
        entries = [{"MESSAGE": HELD[:-1]}, self.piece(BEGUN, 1), self.piece("up", 1, line="q"),
                   self.piece("uire who=cy", 2, True), self.piece("date", 2, True, line="q")]
        self.expect(1, journal(*entries), "a.log:4")
        self.expect(2, journal(*entries[:-1]), "a.log:4", "[lost-lines]")
        exported = "".join("__CURSOR=c\n" + "".join(f"{key}={value}\n" for key, value in one.items()) + "\n"
                           for one in entries)
        self.expect(1, exported, '"cy"')
        self.expect(1, journal(HELD, {"MESSAGE": BEGUN, "_LINE_BREAK": "line-max"}, "uire who=cy"), "a.log:3")
        self.expect(2, journal(HELD, self.piece("x", 1), self.piece("y", 3, True)), "[lost-lines]")
        self.expect(2, journal(HELD, self.piece("x", 1)), "[lost-lines]")


class LeftOut(LogTest):
    def test_a_collector_reports_a_loss(self):
        self.write(mapping(SKIPS))
        for entry in ({"MESSAGE": None}, {"MESSAGE": "x", "who": None}, {"MESSAGE": ["a", "b"]},
                      {"MESSAGE": "x", "N_DROPPED": "2"}, "Suppressed 2 messages from lock.service"):
            self.expect(2, journal(HELD, entry), "[lost-lines]", "a.log:2")
        for line in ("systemd-journald[1]: Suppressed 2 messages from lock.service", "last message repeated 3 times",
                     "rsyslogd: imuxsock lost 7 messages from pid 1 due to rate-limiting", "app[1]: [48.0K blob data]"):
            self.expect(2, HELD + line + "\n", "[lost-lines]")
        self.expect(0, HELD + "INFO sent 3 messages from the queue\n" + FREED)

    def test_lists_of_otlp(self):
        self.write(mapping(SKIPS))
        good = otlp_batch(("one", "a", [otlp_record(*event) for event in GOOD]))
        bad = otlp_batch(("one", "a", [otlp_record(*event) for event in BAD]))
        self.expect(1, good + bad.replace("scopeLogs", "instrumentationLibraryLogs").replace("logRecords", "logs"),
                    "a.log:2")
        for key, other in (("logRecords", "log_records"), ("scopeLogs", "scope_logs"),
                           ("resourceLogs", "resource_logs")):
            self.expect(2, good + bad.replace(key, other), "[unread-part]", other)
        dropped = {**otlp_record("tick", ""), "droppedAttributesCount": 1}
        self.expect(2, good + otlp_batch(("one", "a", [dropped])), "[lost-lines]")

    def test_a_collector_after_many_plain_lines(self):
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.op = "tick"'))
        plain = json_lines([{"op": "acquire", "who": "bob"}] + [{"op": "tick"}] * 40)
        line = "op=acquire who=cy"
        for record in (docker(line + "\n"), journal(line), otlp_batch(("one", "a", [otlp_record("acquire", "cy")]))):
            self.expect(1, plain + record, "a.log:42")

    def test_a_change_of_encoding(self):
        self.write(mapping(SKIPS))
        begun = ("\ufeff" + lines("op=OP who=WHO\r", GOOD)).encode("utf-16-le")
        rest = lines("op=OP who=WHO", BAD)
        for appended in (rest.encode(), rest.encode()[:-1], rest.encode("utf-16-be"), rest.encode() + begun):
            self.expect(3, begun + appended, "changes its encoding", "a.log:5")
        self.expect(0, begun + "上海的服务器已经启动，正在等待客户端的连接请求\n".encode("utf-16-le"))

    def test_a_value_that_is_too_deep(self):
        for line in ("INFO {:v " + "[" * 300 + "]" * 300 + "}", 'INFO {"v":' + "[" * 2000 + "]" * 2000 + "}"):
            self.expect(3, HELD + "up\nready\n" + line + "\n", "too-deep")


class Steps(LogTest):
    RULES = LOCK_RULES.replace("event.op", "event.action").replace("event.who", "event.args.who")

    @staticmethod
    def event(*steps):
        return json.dumps({"spec": "Detail",
                           "steps": [{"action": op, "args": {"who": who}} for op, who in steps]}) + "\n"

    def test_a_mapping_sees_each_element(self):
        either = '\n  \\/ event.action = "toggle" /\\ (Acquire(event.args.who) \\/ Release(event.args.who))'
        self.write(mapping(self.RULES + either + '\nIgnoredLines == event.action = "tick"', log_fields=None))
        self.expect(0, self.event(*GOOD) + self.event(("tick", "")), "checked 1 event", strict=False)
        self.expect(1, self.event(*BAD))
        self.expect(1, self.event(BAD[2], ("tick", "")) + self.event(("tick", ""), BAD[3]), "a.log:2")
        self.expect(0, self.event(GOOD[0], ("toggle", "ann"), ("toggle", "bob")) + self.event(*GOOD[3:], GOOD[0]))
        self.expect(1, self.event(GOOD[0], ("toggle", "bob")))
        nested = {"spec": "Detail", "steps": [{"steps": json.loads(self.event(*BAD))["steps"]}]}
        self.expect(1, json.dumps(nested) + "\n")

    def test_the_formulas_of_an_element_read_its_own_fields_and_states(self):
        self.write({"Sum.cfg": "INIT Init NEXT Next", "Sum.tla": r"""---- MODULE Sum ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Add(k) == n' = n + k
Next == \E k \in 1..9 : Add(k)
====
"""})
        for step in (r"\E k \in 1..3 : n + k = event.args.who /\ Add(k)",
                     r"\E k \in 1..3 : Add(k) /\ n' + 0 = event.args.who",
                     r"Repeat(Add(1) \/ Add(2), 1, 2) /\ n' + 0 = event.args.who /\ n' < n + 4"):
            self.write(mapping(f'Mapping == event.action = "add" /\\ {step}', log_fields=None, extends="Sum, Kelpie"))
            for exit_code, sums in ((0, (2, 5, 6)), (1, (2, 2)), (1, (2, 6)), (1, (1, 3, 2))):
                with self.subTest(step=step, sums=sums):
                    self.expect(exit_code, self.event(*(("add", one) for one in sums)), strict=False)


if __name__ == "__main__":
    unittest.main()
