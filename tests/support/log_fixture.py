"""Ways to write the lock's events as a log, for the tests of the readers."""

import json

from evidence_fixture import LOCK, EvidenceTest, mapping

GOOD = [("acquire", "ann"), ("release", "ann"), ("acquire", "bob"), ("release", "bob")]
BAD = [("acquire", "ann"), ("release", "ann"), ("acquire", "bob"), ("acquire", "cy"), ("release", "bob")]
EPOCH = 1_772_359_200  # 2026-03-01 10:00:00 UTC


def lines(form, events):
    return "".join(form.replace("OP", op).replace("WHO", who) + "\n" for op, who in events)


def otlp_record(op, who, time_ns=None):
    attributes = [{"key": key, "value": {"stringValue": value}} for key, value in (("op", op), ("who", who))]
    return {"attributes": attributes, **({} if time_ns is None else {"timeUnixNano": str(time_ns)})}


def otlp_batch(*groups):
    """Each group is a service, a logger and its records."""
    resources = [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": service}}]},
                  "scopeLogs": [{"scope": {"name": logger}, "logRecords": records}]}
                 for service, logger, records in groups]
    return json.dumps({"resourceLogs": resources}) + "\n"


class LogTest(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.count = 0
        self.write(LOCK, mapping())

    def expect(self, exit_code, content, *words, name="a.log", strict=True, options=()):
        """Checks one log, or a folder if `content` is a dict. The output has each of the words."""
        self.count += 1
        path = f"{self.count}" if isinstance(content, dict) else f"{self.count}/{name}"
        files = content if isinstance(content, dict) else {name: content}
        self.write({f"{self.count}/{file}": text for file, text in files.items()})
        with self.subTest(content=str(content)[:400]):
            out = self.check(exit_code, path, "--map", "M.tla", *options, *(["--strict"] if strict else []))
            for word in words:
                self.assertIn(word, out)
