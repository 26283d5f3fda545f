"""A stack trace is text, a table is a table whatever its columns are called, and other dialects are read or named."""

import json
import resource
import struct
import unittest

from evidence_fixture import LOCK_RULES, json_lines, mapping
from log_fixture import BAD, GOOD, LogTest, lines, otlp_batch, otlp_record

JSON = '{"op":"OP","who":"WHO"}'
PYTHON = 'Traceback (most recent call last):\n  File "x.py", line 3, in f\n    %s\nKeyError: 4\n'
SKIPS = LOCK_RULES + 'OtherLines == "ignored"'
TRACES = [
    PYTHON % 'unlock(op="release", who=name)',
    PYTHON % 'send({"op": op, "who": w})',
    PYTHON % '{"op": "release", "who": "cy"}',
    PYTHON % 'unlock(\n        op="release",\n        who=name,\n    )',
    "java.lang.IllegalStateException: closed\n\tat Lock.run(op=release, who=cy)\n",
    "#0  0x00005555 in unlock (op=release, who=cy) at lock.c:3\n",
]


def zstd_frame(text):
    """One raw block (RFC 8878)."""
    return b"\x28\xb5\x2f\xfd\0\x50" + struct.pack("<I", len(text) << 3 | 1)[:3] + text.encode()


class StackTraces(LogTest):
    """Source code that names an event raises a doubt, which these checks accept. No rule takes it."""

    NO_STEPS = ("--accept-doubt", "continued-line,similar-line")

    def expect_text(self, log):
        self.expect(0, log, "checked 4 events", strict=False, options=self.NO_STEPS)

    def test_between_lines(self):
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.text = "Traceback (most recent call last):"'))
        for form in (JSON, "10:00:00 INFO op=OP who=WHO"):
            for trace in TRACES:
                self.expect_text(lines(form, GOOD[:1]) + trace + lines(form, GOOD[1:]))
            self.expect(1, lines(form, BAD[:3]) + "".join(TRACES) + lines(form, BAD[3:]), '"cy"', options=self.NO_STEPS)

    def test_between_indented_objects(self):
        self.expect_text("".join(json.dumps({"op": op, "who": who}, indent=2) + "\n" + "".join(TRACES)
                                 for op, who in GOOD))

    def test_other_source_lines_of_a_json_log(self):
        self.write(mapping(SKIPS))
        for trace in ('/app/x.js:3\n    send({"op": op, "who": who});\n    ^\n', 'failed\n    m = {"op": op}\n',
                      "Caused by: LockException: Request{op=release, who=cy}\n"):
            self.expect_text(lines(JSON, GOOD[:1]) + trace + lines(JSON, GOOD[1:]))

    def test_in_a_collector(self):
        self.write(mapping(SKIPS))
        text = lines(JSON, GOOD[:1]) + TRACES[0] + TRACES[1] + lines(JSON, GOOD[1:])
        self.expect_text(json_lines({"log": line, "stream": "stdout"} for line in text.splitlines(True)))
        self.expect_text("".join(f"2026-03-01T10:00:00.{i}Z stdout F {line}"
                                 for i, line in enumerate(text.splitlines(True), 100)))
        self.expect_text(json_lines({"__CURSOR": "c", "MESSAGE": f"op={op} who={who}\n{TRACES[0]}"}
                                    for op, who in GOOD))

    def test_an_indented_event_is_an_event(self):
        self.expect(1, lines(JSON, BAD[:3]) + TRACES[0] + lines("    op=OP who=WHO", BAD[3:]), "a.log:8")


class Tables(LogTest):
    def test_any_name_of_an_unread_column(self):
        for column in ('"Note, free text"', "95th percentile", "2024", "a=b", "[ms]", "Unnamed: 0", "x" * 100, "ok"):
            for name in ("a.csv", "a.log"):
                self.expect(1, f"op,who,{column}\n" + lines("OP,WHO,ok", BAD), name + ":5", name=name)

    def test_a_header_in_a_comment(self):
        self.expect(1, "# op,who,note\n" + lines("OP,WHO,ok", BAD), "a.csv:5", name="a.csv")
        self.expect(1, "# verb,who,note\nop,who,note\n" + lines("OP,WHO,ok", BAD), "a.csv:6", name="a.csv")

    def test_a_cell_longer_than_the_sample(self):
        cell = '"IOException: disk\n' + "  at a.B.run(B.java:1)\n" * 300 + '"'
        for name in ("a.csv", "a.log"):
            self.expect(1, f"op,who,note\nacquire,bob,{cell}\nacquire,cy,ok\n", name + ":304", name=name)

    def test_a_directive_names_the_columns(self):
        for head, row in (("#Software: Gate\n#Fields: op,who,note\n", "OP,WHO,ok"),
                          ("#Software: Gate\n#Fields: date time op who\n", "2026-03-01 10:00:00 OP WHO"),
                          ("#separator \\x09\n#fields\top\twho\n#types\tstring\tstring\n", "OP\tWHO")):
            self.expect(1, head + lines(row, BAD), '"cy"')
            self.expect(0, head + lines(row, GOOD), "checked 4 events")

    def test_joined_tables_with_other_columns(self):
        for head, row in (("who,op,note", "WHO,OP,ok"), ("n,op,who", "1,OP,WHO"), ("op;who;note", "OP;WHO;ok")):
            self.expect(1, "op,who,note\n" + lines("OP,WHO,ok", GOOD * 2) + head + "\n" + lines(row, BAD),
                        "a.csv:14", name="a.csv")
        self.expect(1, "#Fields: op who\n" + lines("OP WHO", GOOD) + "#Fields: who op\n" + lines("WHO OP", BAD),
                    "a.log:10")

    def test_a_damaged_row_names_a_field_that_a_rule_reads(self):
        self.expect(3, "ts,op,who,note\n1,acquire,ann,ok\n2,release,ann,late, again\n", 'needs the field "op"',
                    name="a.csv")


class Notations(LogTest):
    def test_those_that_are_read(self):
        inner = json.dumps(JSON)
        for form in ("op='OP' who='WHO'", "INFO said='it's op=x' op='OP', who='WHO'", "op=OP, who=WHO",
                     "op=OP; who=WHO;",
                     '{"labels":{},"line":' + inner + ',"timestamp":"2026-03-01T10:00:00Z"}',
                     '{"timestamp":1772359200000,"message":"op=OP who=WHO","ingestionTime":1}',
                     '{"insertId":"i","textPayload":' + inner + ',"timestamp":"2026-03-01T10:00:00Z"}'):
            self.expect(1, lines(form, BAD), "a.log:4")
            self.expect(0, lines(form, GOOD), "checked 4 events")

    def test_those_that_are_named(self):
        for form in ("INFO op: OP, who: WHO", "op=OP|who=WHO", "INFO op = OP who = WHO",
                     "INFO {'op': 'OP', 'who': 'WHO'}",
                     '{"body":' + json.dumps(JSON) + "}"):
            self.expect(3, lines(form, BAD), "a notation that is not read", "a.log:1")
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.text = "DEBUG op: acquire, who: cy"'))
        self.expect(0, "DEBUG op: acquire, who: cy\n" + lines("op=OP who=WHO", GOOD), strict=False)

    def test_the_counter_of_the_journal_is_a_number(self):
        self.write(mapping(log_fields="[seq |-> event.__SEQNUM]"))
        entries = [{"__CURSOR": "c", "__SEQNUM": str(i), "MESSAGE": f"op={op} who={who}"}
                   for i, (op, who) in enumerate(GOOD, 8)]
        self.expect(0, json_lines(entries), "checked 4 events")

    def test_control_characters_in_the_first_line(self):
        self.write(mapping(SKIPS))
        for first in ("ready\a\n", "|\b/\b-\b\n", "\f\n"):
            self.expect(1, first + lines("op=OP who=WHO", BAD), "a.log:5")

    def test_frames_of_the_file_exporter(self):
        frames = [zstd_frame(otlp_batch(("one", "a", [otlp_record(*event)])).strip()) for event in BAD]
        self.expect(1, b"".join(struct.pack(">I", len(frame)) + frame for frame in frames), '"cy"')
        self.expect(3, struct.pack(">I", len(frames[0])) + frames[0] + b"\0\0", "ends inside")

    def test_binary_logs_are_named(self):
        for content, word in ((b"LPKSHHRH\0\0\0\0", "journalctl"), (b"\0\0\0\x20\n\x1e\n\0", "format: json"),
                              (b"\1\0\0\0\0\0\0\3up\n", "docker logs"), (b"BZh91AY&SY\xff\n", "bzip2")):
            self.expect(3, content, word)


class Size(LogTest):
    def test_an_indented_log_is_not_held_in_memory(self):
        pair = "".join(json.dumps({"op": op, "who": who, "pad": "x" * 2000}, indent=2) + "\n" for op, who in GOOD[:2])
        self.write({"a.json": pair.replace("release", "acquire")})
        with open(self.folder / "a.json", "a") as log:
            log.truncate(200 << 20)  # a hole, which nothing reaches unless it reads ahead
        self.check(1, "a.json", "--map", "M.tla")
        self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, 180 << 10)

    def test_a_mapping_may_read_the_resource_in_both_forms(self):
        batch = otlp_batch(("one", "a", [otlp_record("acquire", "ann")]))
        for field in ('event.resource["service.name"]',
                      "event.resourceLogs[1].resource.attributes[1].value.stringValue"):
            self.write(mapping(f'Mapping == {field} = "one" /\\ Acquire(event.who)'))
            self.expect(0, batch, "checked 1 event", strict=False)


if __name__ == "__main__":
    unittest.main()
