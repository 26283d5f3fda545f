"""`diff` of two sets of logs: their fields, their order, baselines, and comparisons with themselves."""

import itertools
import json
import random
import shutil
import unittest

from evidence_fixture import LOCK, LOCK_RULES, json_lines, mapping
from diff.till_fixture import MAP, RULES, TillTest


class LinesTest(TillTest):
    def test_values_without_a_key_in_the_prefixes_of_loggers(self):
        forms = ('10.0.{0}.1 - - [0{0}/Jan/2030:10:00:{1:02} +0000] "GET /orders/{2} HTTP/1.1" {3}',
                 "Jan  {0} 10:00:{1:02} ci-{0} app[{0}17]: request {2} ended with {3}",
                 "2030/01/0{0} 10:00:{1:02} main.go:4{0}: user {2} got {3}",
                 "2030-01-0{0} 10:00:{1:02} INFO {0}17 --- [exec-{4}] c.x.Web : Completed {3} for order {2}")
        for form in forms:
            for side, day, rate, exit_code in (("base", 1, 0.02, None), ("head", 2, 0.02, 0), ("head", 2, 0.4, 1)):
                numbers = random.Random(side)
                self.write({f"{side}/{run}/a.log": "".join(
                    form.format(day, i, numbers.getrandbits(24), 500 if numbers.random() < rate else 200,
                                numbers.randrange(2 * day)) + "\n" for i in range(40)) for run in range(8)})
                if exit_code is not None:
                    self.assertRegex(self.diff(exit_code, "--top", "1"), ": 500" if exit_code else "no difference")

    def test_the_end_of_a_long_message_is_compared(self):
        forms = ("INFO {} was {}", "INFO {0} was {1} {0}", '{{"msg": "{} was {}"}}',
                 '{{"op": "pay", "why": "{} was {}"}}')
        for form, words in itertools.product(forms, (4, 24, 400)):
            for side, outcome in (("base", "approved"), ("head", "declined")):
                self.write({f"{side}/{run}/a.log": (form.format("order " * words, outcome) + "\n") * 8
                            for run in range(6)})
            self.assertRegex(self.diff(1, "--strict"), "declined" if form.count("{0}") == 0 else "gained")

    def test_long_messages_of_unchanged_runs_pass_strict(self):
        form = "2030-01-01T10:00:{:02}.000Z  WARN {} --- [shop] [exec-{}] JpaBaseConfiguration$JpaWebConfiguration : " \
               "spring.jpa.open-in-view is enabled by default. Therefore, order {} of {} may be read during rendering\n"
        numbers = random.Random(1)
        for side, run in itertools.product(("base", "head"), range(8)):
            self.write({f"{side}/{run}/a.log": "".join(
                form.format(i, 4000 + run, numbers.randrange(9), numbers.getrandbits(24),
                            "".join(numbers.choices("abcdefgh", k=5))) for i in range(40))})
        self.diff(0, "--strict")

    def test_a_logged_duration_is_a_latency(self):
        self.batch("base")
        self.batch("head", "fast")
        self.assertRegex(self.diff(0, *MAP), r"shorter median of took_ms in the line of Pay\n +base [\d.]+ ms")
        self.batch("head", "slow")
        self.diff(0, *MAP, "--ignore", "time")
        self.diff(0, *MAP, "--ignore", "args.took_ms")

    def test_load_hides_no_longer_duration_and_rounding_makes_none(self):
        def write(side, draw):
            numbers = random.Random(side)
            self.write({f"{side}/{run}/a.log": "".join(f"INFO sent took_ms={draw(numbers)}\n" for _ in range(30))
                        for run in range(10)})

        write("base", lambda numbers: round(8 + numbers.uniform(0, 30), 1))
        write("head", lambda numbers: round(16 + numbers.uniform(0, 30), 1))
        self.assertIn("slower  minimum of took_ms", self.diff(1))
        write("base", lambda _: 1)
        write("head", lambda _: 2)
        self.assertIn("[rounded-times]", self.diff(0))

    def test_a_field_that_a_record_loses(self):
        self.batch("base", "", "json")
        self.batch("head", "lost field", "json")
        self.assertEqual(self.findings(*MAP), ["lost field of the line of Pay: fee"])

    def test_a_new_kind_of_line_that_a_rule_takes(self):
        self.batch("base")
        self.batch("head", "late")
        self.assertRegex(self.findings(*MAP)[0], "gained line of Pay: . WARN paid")

    def test_the_order_of_keys_is_free_and_a_damaged_log_is_named(self):
        for side, line in (("base", '{"level": "info", "msg": "up"}\n'), ("head", '{"msg": "up", "level": "info"}\n')):
            self.write({f"{side}/{i}/a.log": line for i in range(5)})
        self.diff(0, "--strict")
        self.write({"head/2/a.log": '{"msg": "up" "level": "info"}\n' + line})
        self.assertRegex(self.diff(3), r"head/2/a.log:1(?!(.|\n)*--map)")

    def test_a_field_that_the_step_has_is_no_second_finding(self):
        self.batch("base")
        self.batch("head", "count")
        self.assertIn("gained n in Pay: 50", self.findings(*MAP))
        for options in ((), ("--ignore", "args.n")):
            self.assertNotRegex(" ".join(self.findings(*MAP, *options)), "count in")

    def test_a_baseline_gives_the_answer_of_its_runs_and_an_older_one_still_passes(self):
        self.batch("base")
        self.batch("head", "amount")
        stored = ("--baseline", "b.jsonl")
        for options in ((), MAP):
            self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl", *options)
            self.assertEqual(self.result(*options, base=stored), self.result(*options))
        header, *lines = map(json.loads, (self.folder / "b.jsonl").read_text().splitlines())
        older, is_of_lines = [], False
        for line in lines:
            is_of_lines = len(line) > 4 if line[0] == "about" else is_of_lines
            older += [] if is_of_lines else [line]
        del header["digests"], header["ids"]
        self.write({"b.jsonl": "".join(json.dumps(line) + "\n" for line in [{**header, "lines": len(older)}, *older])})
        self.assertIn("fee", self.findings(*MAP)[0])
        result = self.result(*MAP, "--strict", base=stored)
        self.assertNotRegex(json.dumps(result["findings"] + result["warnings"]), "fee|missing-measure")
        self.assertRegex(" ".join(result["notes"]), "the baseline lacks")

    def test_the_order_that_check_finds_does_not_depend_on_equal_stamps(self):
        for log_fields in ("<<>>", '[node |-> LineFile, clock_error |-> "0.002"]'):
            self.batch("base", "", log_fields=log_fields)
            self.batch("head", "ties", log_fields=log_fields)
            self.assertNotIn("guards of", self.diff(0, *MAP, "--ignore", "time"))

    def test_a_latency_between_any_two_actions(self):
        self.batch("base")
        self.batch("head", "machine")
        for options in ((*MAP, "--latency", "Order:Pay:o"), (*MAP, "--latency", "Order:Pay:bill"),
                        (*MAP, "--latency", "Order:Pay:id"), ("--latency", "ordered:paid:id")):
            [median] = [one for one in self.result(*options, "--same-machine")["findings"]
                        if "to the next" in one["measure"] and one["outcome"] == "median"]
            self.assertEqual((median["base"]["center"], median["head"]["center"]), (5e6, 15e6))
        self.assertIn("no-latency", self.diff(3, *MAP, "--latency", "Order:Pay:absent"))

    def test_a_comparison_with_itself_is_a_doubt(self):
        self.batch("base")
        self.batch("head")
        self.diff(0, "--strict")
        shutil.rmtree(self.folder / "head")
        shutil.copytree(self.folder / "base", self.folder / "head")
        shutil.rmtree(self.folder / "base/0")
        self.assertRegex(self.diff(2, "--strict"), r"7 of the 8 head runs.*\[same-runs\]")
        self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl")
        self.run_verb(2, "diff", "--baseline", "b.jsonl", "--head", "head", "--strict")
        declared = 'IgnoredLines == ~Matches(event.text, "ordered|paid")\n'
        self.write(mapping(RULES.format("text") + declared, extends="Till, Kelpie"))
        self.assertIn("[same-runs]", self.run_verb(2, "diff", "base/3", "head/3", *MAP))

    def test_runs_without_a_real_clock_may_repeat(self):
        self.write({f"{side}/{i}/t.jsonl": '{"action": "Go", "true_ns": 5}\n'
                    for side in ("base", "head") for i in range(5)})
        self.diff(0, "--strict")
        self.run_verb(0, "diff", "base/0", "head/0", "--strict")
        for words in (("--base", "base", "--head", "./base"), ("base/0", "./base/0")):
            self.assertIn("[same-runs]", self.run_verb(2, "diff", *words, "--strict"))

    def test_the_doubts_of_each_specification_count_once(self):
        other = {name.replace("Lock", "Door"): text.replace("Lock", "Door") for name, text in LOCK.items()}
        text = mapping(LOCK_RULES + 'IgnoredLines == event.op = "note"', None, "Door")["M.tla"]
        damaged = 'op=note {"a": 1, "b" 2}\n'
        self.write(LOCK, other, mapping(log_fields=None), {"D.tla": text.replace("MODULE M", "MODULE D")},
                   {f"{side}/{run}/a.log": f"op=acquire who=ann n={side}{run}\nop=release who=ann\n{damaged}"
                    for side in ("base", "head") for run in range(6)})
        for first, second in ("M.tla", "D.tla"), ("D.tla", "M.tla"):
            with self.subTest(first):
                self.assertIn("[damaged-line]", self.diff(2, "--map", first, "--map", second))
        self.write({"D.tla": mapping(log_fields=None, extends="Door")["M.tla"].replace("MODULE M", "MODULE D")})
        self.assertEqual(self.result("--map", "M.tla", "--map", "D.tla")["warnings"], self.result(*MAP)["warnings"])

    def test_a_limit_that_is_reached_is_a_doubt(self):
        names = [str(i).translate(str.maketrans("0123456789", "abcdefghij")) for i in range(1_001)]
        self.write({f"{side}/{i}/a.log": "".join(f"INFO hello {name}\n" for name in names)
                    for side in ("base", "head") for i in range(5)})
        self.assertRegex(self.diff(2, "--strict"), r"a.log:1001: .*1000 kinds of line.*\[uncompared-field\]")

    def test_a_decimal_argument_is_shown_as_it_is_and_its_older_title_is_accepted(self):
        for side, level in (("base", 35), ("head", 70)):
            text = json_lines({"action": "Pay", "args": {"v": f"{level}.{i * 7 % 15}"}} for i in range(15))
            self.write({f"{side}/{run}/t.jsonl": text for run in range(5)})
        self.assertRegex(self.diff(1), r"higher  median of v in Pay\n +base 35\.\d, head 70\.\d")
        for title in ("v in Pay", "v in Pay, times 1000"):
            self.write({"ok.txt": f"higher median of {title}\n"})
            self.diff(0, "--accept", "ok.txt")


if __name__ == "__main__":
    unittest.main()
