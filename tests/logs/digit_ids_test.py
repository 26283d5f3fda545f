"""A relay whose hexadecimal ids stand in the field `msg`, and are now and then all digits."""

import random
import unittest

from evidence_fixture import EvidenceTest, mapping

RELAY = {
    "Relay.tla": """---- MODULE Relay ----
CONSTANT Msg
VARIABLES queued, seen
Init == queued = {} /\\ seen = {}
Accept(m) == m \\notin seen /\\ seen' = seen \\cup {m} /\\ queued' = queued \\cup {m}
Deliver(m) == m \\in queued /\\ queued' = queued \\ {m} /\\ UNCHANGED seen
Hold(m) == m \\in queued /\\ queued' = queued \\ {m} /\\ UNCHANGED seen
Next == \\E m \\in Msg : Accept(m) \\/ Deliver(m) \\/ Hold(m)
====
"""}
SEEN = "Seen == {LogLines[i].msg : i \\in DOMAIN LogLines}\n"
RULES = """Mapping == \\/ Matches(event.text, "accepted") /\\ Accept(event.msg)
           \\/ Matches(event.text, "delivered") /\\ Deliver(event.msg)
"""
IDS = ["83DB1C25E3", "1709826830", "12e4567890", "0123456789", "1234567e02", "380C2EDD04"]


def log(ids):
    return "".join(f"INFO {word} msg={one}\n" for word in ("accepted", "delivered") for one in ids)


class DigitIdsTest(EvidenceTest):
    def check_log(self, exit_code, text, seen=SEEN):
        self.write(RELAY, mapping(seen + RULES, extends="Relay, Kelpie, Naturals"),
                   {"M.cfg": "INIT Init\nNEXT Next\nCONSTANT Msg <- Seen\n", "a.log": text})
        return self.check(exit_code, "a.log", "--map", "M.tla")

    def test_a_set_from_the_log_has_every_id(self):
        self.assertIn("Msg has 6 elements", self.check_log(0, log(IDS)))
        self.assertIn('Deliver(m = "1709826830")', self.check_log(1, log(IDS) + "INFO delivered msg=1709826830\n"))

    def test_integers_stay_where_the_constants_have_a_value(self):
        seen = "Seen == {LogLines[2].msg + 0}\nIgnoredLines == LineNumber = 1\n"
        self.assertIn("Msg has 1 element", self.check_log(0, "INFO idle msg=12ab\n" + log(["1234"]), seen))

    def test_another_mixed_field_is_an_error_with_both_values_and_a_cure(self):
        out = self.check_log(3, log(["ann", "17"]))
        self.assertIn('the integer 17 at a.log:2 (2 such lines), but the string "ann" at a.log:1', out)
        cure = 'Captures(LogLines[i].msg, "(.*)")[1]'
        self.assertIn(cure, out)
        self.check_log(0, log(["ann", "17"]), SEEN.replace("LogLines[i].msg", cure))

    def test_init_takes_the_field_for_the_id(self):
        numbers = random.Random(1)
        lines = [f"INFO accepted msg={one}\nINFO delivered msg={one} in {numbers.uniform(1, 9):.1f} ms\n"
                 for one in IDS + [f"{numbers.getrandbits(40):010X}" for _ in range(20)]]
        self.write(RELAY, {"Relay.cfg": 'INIT Init\nNEXT Next\nCONSTANT Msg = {"a"}\n', "a.log": "".join(lines)})
        self.run_verb(0, "init", "--spec", "Relay.tla", "a.log")
        for rule in ("Accept(event.msg)", "Deliver(event.msg)"):
            self.assertIn(rule, (self.folder / "RelayMap.tla").read_text())
        self.check(0, "a.log", "--map", "RelayMap.tla")

    def test_repairs_about_the_rejected_id_come_first(self):
        out = self.check_log(1, "".join(f"INFO accepted msg={one}\n" for one in "abc") + "INFO delivered msg=a\n" * 2)
        self.assertIn("Deliver, had not happened", next(line for line in out.splitlines() if "accepted if" in line))

    def record(self, side, form, wait_of):
        numbers = random.Random(side)
        for run in range(10):
            text = ""
            for i in range(40):
                one = f"{numbers.getrandbits(39) | 1 << 39:X}" if i % 10 else str(numbers.randrange(10**9, 10**10))
                for word, ms in (("accepted", 0), ("delivered", wait_of(i) * numbers.uniform(1, 1.02))):
                    text += form.format(f"2030-01-01T10:{run:02}:{i + ms / 1000:09.6f}", word, one) + "\n"
            self.write({f"{side}/{run}/a.log": text})

    def diff(self, exit_code, *options):
        return self.run_verb(exit_code, "diff", "--base", "base", "--head", "head", *options)

    def test_diff_knows_the_field_by_its_name(self):
        for form, prefix in (("{} INFO {} msg={}", ""), ("ts={} event={} msg={}", "event=")):
            self.record("base", form, lambda i: 10)
            self.record("head", form, lambda i: 30 if i % 10 else 10)
            out = self.diff(1, "--latency", f"{prefix}accepted:{prefix}delivered:msg")
            self.assertRegex(out, f"slower +median time from {prefix}accepted to the next {prefix}delivered")
            self.assertNotIn("value1", out)

    def test_diff_notes_a_significant_change_that_is_too_small(self):
        form = "{} INFO {} msg={}"
        self.record("base", form, lambda i: 20)
        self.record("head", form, lambda i: 20)
        self.assertNotIn("significant", self.diff(0))
        self.record("head", form, lambda i: 20 if i % 8 else 50)
        self.assertRegex(self.diff(0, "--strict"), r"triples: from 20[.\d]* ms to 50[.\d]* ms .*95th")
        self.record("head", form, lambda i: 21)
        self.assertIn("less than --min-change", self.diff(0))


if __name__ == "__main__":
    unittest.main()
