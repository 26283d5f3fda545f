"""`diff` finds changes that leave a median as it was, and says what it could not compare."""

import itertools
import json
import random
import string
import unittest
from datetime import datetime, timedelta

from evidence_fixture import json_lines
from diff.till_fixture import TillTest, line_of


class HiddenChangesTest(TillTest):
    def record(self, side, text_of, name="a.log"):
        self.write({f"{side}/{run}/{name}": text_of(random.Random(f"{side} {run}")) for run in range(10)})

    def test_longer_tails_are_the_machines_only_if_the_medians_rose(self):
        def steps(factor, stall_ms):
            def text_of(numbers):
                events, ns = [], 0
                for job in range(40):
                    for action in ("Take", "Price", "Pack", "Send"):
                        ns += int(1e6 * (factor * numbers.uniform(1, 1.2) + stall_ms * (job % 8 == 3)))
                        events.append({"action": action, "args": {"job": f"j{job}"}, "wall_ns": ns})
                return json_lines(events)
            return text_of

        def durations(factor, stall_ms):
            return lambda numbers: "".join(
                f"INFO {word} took_ms={factor * numbers.uniform(1, 1.2) + stall_ms * (job % 8 == 3):.2f}\n"
                for job in range(40) for word in ("taken", "priced", "packed", "sent"))

        for runs, name in ((steps, "t.jsonl"), (durations, "a.log")):
            with self.subTest(name):
                self.record("base", runs(1, 0), name)
                self.record("head", runs(1, 9), name)
                self.assertRegex(self.diff(1, "--top", "1"), "slower  95th percentile")
                self.record("head", runs(2, 9), name)
                self.assertIn("[slower-machine]", self.diff(2))
            for path in self.folder.glob(f"*/*/{name}"):
                path.unlink()

    def test_a_slow_tail_that_the_percentile_of_some_runs_misses(self):
        def line(job, ms):
            return f"INFO sent took_ms={ms:.2f}\n"

        def steps(job, ms):
            return json_lines({"action": action, "args": {"job": f"j{job}"}, "wall_ns": int(1e6 * (100 * job + at))}
                              for action, at in (("Take", 0), ("Send", ms)))

        for form, name in ((line, "a.log"), (steps, "t.jsonl")):
            def record(side, slow_counts):
                counts = iter(slow_counts)

                def text_of(numbers):
                    count = next(counts)
                    slow = numbers.sample(range(80), count)
                    # The runs with few slow times are also the fastest otherwise.
                    usual = 1.5 if 0 < count < 4 else 2
                    return "".join(form(job, numbers.uniform(1, usual) + 15 * (job in slow)) for job in range(80))
                self.record(side, text_of, name)

            with self.subTest(name):
                record("base", [0] * 10)
                record("head", [5, 6, 2, 5, 7, 3, 5, 4, 6, 5])
                self.assertRegex(self.diff(1), "(?s)^(?!.*mean of).*slower  95th percentile")
                self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl")
                self.assertEqual(self.findings(base=("--baseline", "b.jsonl")), self.findings())
                record("head", [1] * 10)  # a stall in each run
                self.diff(0)
            for path in self.folder.glob(f"*/*/{name}"):
                path.unlink()

    def test_each_limit_of_a_line_is_a_doubt(self):
        def routes(count):
            words = ["".join(letters) for letters in itertools.product("ghjkmnp", repeat=3)]
            return [{"path": f"/{word}", "status": 200} for word in words[:count]]

        for within, beyond, expected in (
                (routes(256), routes(257), "a.log:257: .*256 different requests with the field status"),
                ([{"items": [1] * 16}], [{"items": [1] * 17}], "a.log:1: .*first 16 elements of items"),
                ([{"a": {"b": {"c": {"d": 1}}}}], [{"a": {"b": {"c": {"d": {"e": 1}}}}}], "a.log:1: .*of a.b.c.d ")):
            for records in (within, beyond):
                for side in ("base", "head"):
                    self.record(side, lambda numbers: "".join(
                        line_of("json", datetime(2030, 1, 1) + timedelta(seconds=i + numbers.random()), "INFO", "done",
                                fields) for i, fields in enumerate(records)))
                found = self.diff(2 if records is beyond else 0)
            self.assertRegex(found, expected + r".*\[uncompared-field\]")
            self.assertNotIn("[uncompared-field]", self.diff(0, "--ignore", f"args.{next(iter(beyond[0]))}"))

    def test_the_request_time_of_an_access_log_is_a_duration(self):
        def requests(*times):
            return lambda numbers: "".join(
                f'127.0.0.1 - - [01/Mar/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 0 "-" "curl/8.1" {time}\n'
                for time in numbers.choices(times, k=80))

        self.record("base", requests("0.012", "0.012", "0.013", "0.014"))
        self.record("head", requests("0.012", "0.012", "0.013"))
        self.diff(0)
        self.record("head", requests("0.052", "0.053"))
        self.assertIn("slower  median", self.diff(1))
        self.record("head", lambda numbers: requests("0.012", "0.013")(numbers).replace(" 200 ", " 503 "))
        self.assertRegex(self.diff(1), "gained  status in .*: 503")

    def test_an_amount_that_becomes_zero_or_negative(self):
        forms = {"a.log": lambda fee: f"INFO paid fee={fee}\n",
                 "t.jsonl": lambda fee: json_lines([{"action": "Pay", "args": {"fee": fee}}])}
        for name, form in forms.items():
            def fees(odd, share=0.1):
                return lambda numbers: "".join(
                    form(odd if numbers.random() < share else numbers.randint(300, 400)) for _ in range(80))

            self.record("base", fees(0, 0), name)
            for odd, sign in ((0, "zero"), (-7, "negative")):
                self.record("head", fees(odd), name)
                self.assertRegex(self.findings()[0], f"gained fee in .*, by sign: {sign}")
            self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl")
            stored = ("--baseline", "b.jsonl")
            self.assertEqual(self.findings(base=stored), self.findings())
            header, *lines = map(json.loads, (self.folder / "b.jsonl").read_text().splitlines())
            older = [line for line in lines if not line[0].endswith("by sign")]
            header["lines"] = len(older)
            self.write({"b.jsonl": "".join(json.dumps(one) + "\n" for one in [header, *older])})
            self.assertNotIn("by sign", self.run_verb(0, "diff", *stored, "--head", "head", "--strict"))
            self.record("head", fees(0, 0.9), name)
            self.assertRegex(" ".join(self.findings()), "^(?!.*by sign).*fee in [^:]*: median")
            self.record("base", fees(0), name)
            self.record("head", fees(0), name)
            self.diff(0, "--strict")
            for path in self.folder.glob(f"*/*/{name}"):
                path.unlink()

    def check_change(self, lines_of, expected, newer):
        """Only `lines_of(numbers, True)` differs, and not from a baseline without the measures that have `newer`."""
        self.record("base", lambda numbers: lines_of(numbers, False))
        self.record("head", lambda numbers: lines_of(numbers, False))
        self.diff(0, "--strict")
        self.record("head", lambda numbers: lines_of(numbers, True))
        found = self.findings()
        self.assertRegex("\n".join(found), expected)
        self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl")
        stored = ("--baseline", "b.jsonl")
        self.assertEqual(self.findings(base=stored), found)
        if newer:
            header, *lines = map(json.loads, (self.folder / "b.jsonl").read_text().splitlines())
            older = [[part for part in line if not (isinstance(part, list) and part[0] == newer)]
                     for line in lines if newer not in line[0]]
            header["lines"] = len(older)
            self.write({"b.jsonl": "".join(json.dumps(one) + "\n" for one in [header, *older])})
            self.assertEqual(self.findings(base=stored), [])

    def test_the_status_of_one_request(self):
        for form in ("json", "text"):
            def replies(numbers, is_changed):
                return "".join(
                    line_of(form, datetime(2030, 1, 1) + timedelta(seconds=i), "INFO", "response", {
                        "path": f"/orders/{numbers.randrange(9999)}/{'pay' if i % 10 else 'cancel'}",
                        "status": 409 if numbers.random() < 0.4 or (is_changed and i % 10 == 0) else 200})
                    for i in range(200))

            with self.subTest(form):
                self.check_change(replies, r"status in .*request /orders/\*/cancel: 409", "for the request")

    @staticmethod
    def field(key, value_of):
        return lambda numbers, is_changed: "".join(
            line_of("json", datetime(2030, 1, 1) + timedelta(seconds=i + numbers.random()), "INFO", "held",
                    {key: value_of(numbers, is_changed)}) for i in range(80))

    def test_the_low_tail_of_an_amount(self):
        def fee(numbers, is_changed):
            return numbers.randint(1150, 1250) // (100 if is_changed and numbers.random() < 0.25 else 1)

        self.check_change(self.field("fee", fee), "lower fee in .*5th percentile", "5th percentile")

    def test_a_constant_time_is_a_setting(self):
        for key, old, new in (("hold_seconds", 900, 9), ("timeout_s", 5, 4)):
            self.check_change(self.field(key, lambda _, is_changed: new if is_changed else old),
                              f"gained {key} in .*a setting: {new}", "a setting")
        for key, old, new in (("took_ms", 20, 21), ("db_ms", 2, 1)):
            self.record("base", lambda numbers: self.field(key, lambda *_: old)(numbers, False))
            self.record("head", lambda numbers: self.field(key, lambda *_: new)(numbers, False))
            self.diff(0)

    def test_an_age_is_an_amount(self):
        ages = self.field("guest_age", lambda numbers, is_changed: numbers.randint(18, 80) // (9 if is_changed else 1))
        self.check_change(ages, "lower guest_age in .*median", "")

    def test_free_text_beside_a_message_is_a_value(self):
        def chats(numbers, is_changed):
            return "".join(
                line_of("json", datetime(2030, 1, 1) + timedelta(seconds=i), "INFO", "sent", {
                    "text": "".join(numbers.choices("abcdef ", k=20)), "via": "mail" if is_changed else "push"})
                for i in range(40))

        self.check_change(chats, "gained via in `level=INFO msg=sent`: mail", "")

    def test_guessed_ids_are_a_note_that_agrees_with_a_finding(self):
        self.batch("base")
        self.batch("head", "lost id")
        found = self.diff(1)
        self.assertRegex(found, r"gained  customer(.|\n)*\nnote: taken for ids.*customer.*\[guessed-ids\]")
        self.assertNotIn("not compared", found)

    def test_many_kinds_of_one_run_are_a_doubt(self):
        def mails(count):
            return lambda numbers: "INFO ready\n" * 9 + "".join(
                f"INFO mailed {''.join(numbers.choices(string.ascii_lowercase, k=9))}\n" for _ in range(count))

        for count, exit_code in ((1, 0), (9, 2)):
            self.record("base", mails(count))
            self.record("head", mails(count))
            found = self.diff(exit_code)
        self.assertRegex(found, r"50 % .* base .*INFO mailed.*\[uncompared-field\]")

    def test_a_constant_links_no_lines(self):
        def requests(*paths):
            def text_of(numbers):
                begin = datetime(2030, 1, 1) + timedelta(seconds=numbers.randrange(9999))
                return "".join(f"{(begin + timedelta(milliseconds=i)).isoformat(timespec='milliseconds')} "
                               f'"POST /v1/{path} HTTP/1.1" 200\n' for i, path in enumerate(["open", *paths * 20]))
            return text_of

        self.record("base", requests("read", "pay", "hold"))
        self.record("head", requests("read", "read", "read", "pay", "hold"))
        found = self.diff(1)
        self.assertRegex(found, "more    line .*/read")
        self.assertNotIn("for the same value", found)


if __name__ == "__main__":
    unittest.main()
