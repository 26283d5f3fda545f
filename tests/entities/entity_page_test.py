"""The page of a check by entity lists the failing keys, and charts all failures alike for one run and for shards."""

import collections
import json
import random
import shutil
import time
import unittest
import xml.etree.ElementTree as xml
from pathlib import Path

from entities.entity_reports_test import ENTITIES, MAP, NOT_OPEN, RULES, START, TOO_LARGE, EntityTest, line
from evidence_fixture import json_lines, mapping
from log_fixture import EPOCH
from seeds import for_each_seed

PAGE = ("--html", "p.html")
RELEASED = Path(__file__).resolve().parent / "testdata/released_orders"


def stamped(second, one, form="%Y-%m-%dT%H:%M:%SZ"):
    return {**one, "ts": time.strftime(form, time.gmtime(EPOCH + second))}


def text_of(element):
    return "".join(element.itertext())


class PageTest(EntityTest):
    def page(self):
        return xml.fromstring(self.read("p.html"))

    def keys(self):
        """The items of each cause."""
        return {one.find("summary/code").text: [text_of(item) for item in one.iter("li")]
                for one in self.page().findall(".//details[@class='failing-keys']")}

    def chart(self):
        return xml.tostring(self.page().find(".//div[@class='failure-chart']"), encoding="unicode")

    def bars(self):
        """Those of the first row."""
        return [title.text for title in xml.fromstring(self.chart()).find("svg").iter("title")]

    def assert_report_has_the_same_page(self, shard_count, *arguments):
        own = self.chart(), self.keys()
        self.run_shards(shard_count, *arguments)
        self.run_verb(1, "report", *[f"{index + 1}.json" for index in range(shard_count)], *PAGE)
        self.assertEqual((self.chart(), self.keys()), own)

    def test_a_log_without_stamps(self):
        self.check(1, "a.log", *MAP, *PAGE)
        self.assertEqual(self.keys(), {TOO_LARGE: ["b a.log:6", "d a.log:9"], NOT_OPEN: ["c a.log:7"]})
        self.assertEqual(self.bars(), [f"1 failure from event {number}" for number in (6, 7, 9)])
        self.assertIn("Every failure is listed", self.read("p.html"))
        self.assertRegex(self.read("p.html"), r"axis[^<]* event 10\.")
        self.assert_report_has_the_same_page(1, "a.log", *MAP)

    def test_stamps_are_the_axis_whatever_orders_the_lines(self):
        lines = [stamped(60, line("a", "close")), stamped(70, line("b", "close")), stamped(3660, line("c", "close")),
                 stamped(7200, line("d", "open", 1))]
        self.write({"a.log": json_lines(lines), "logs/x.log": json_lines(lines[::2]),
                    "logs/y.log": json_lines(lines[1::2])})
        for log, fields in (("a.log", "<<>>"), ("logs", "<<>>"), ("a.log", "[clock_error |-> 1]"),
                            ("a.log", "[time |-> event.ts, clock_error |-> 1]")):
            with self.subTest(log=log, fields=fields):
                self.write(mapping(ENTITIES + RULES, fields, extends="Job"))
                self.check(1, log, *MAP, *PAGE)
                self.assertEqual(self.bars(), ["2 failures from 2026-03-01 10:01", "1 failure from 2026-03-01 11:01"])
                self.assertRegex(self.read("p.html"), r"axis[^<]* 2026-03-01 12:00\.")

    def test_dates_follow_the_calendar(self):
        for date in ("2000-02-29", "2024-12-31", "2100-03-01"):
            self.write({"a.log": json_lines([{**line("a", "close"), "ts": date + "T23:59:58.250Z"}])})
            self.check(1, "a.log", *MAP, *PAGE)
            self.assertEqual(self.bars(), [f"1 failure from {date} 23:59:58.250"])

    def test_stamps_without_a_date_pass_midnight(self):
        self.write({"a.log": json_lines(stamped(hour * 3600, line(f"j{hour}", "close"), "%H:%M:%S")
                                        for hour in (13, 15))})
        self.check(1, "a.log", *MAP, *PAGE)
        self.assertEqual(self.bars(), ["1 failure from 23:00", "1 failure from 01:00 on day 2"])

    def test_a_failure_without_a_known_time_is_charted_too(self):
        self.write({"a.log": json_lines([stamped(0, line("a", "close")), line("b", "close")])})
        self.check(1, "a.log", *MAP, *PAGE)
        self.assertEqual(self.bars(), ["1 failure from event 1", "1 failure from event 2"])
        self.assertIn("The time of 1 failure is not known", self.read("p.html"))
        self.write(mapping(ENTITIES + RULES, '[time |-> event.at, clock_error |-> 1, order |-> "causal"]', "Job"),
                   {"a.log": json_lines({**line(job, "close"), "at": 5} for job in "ab")})
        self.check(1, "a.log", *MAP, *PAGE)
        self.assertEqual(self.bars(), ["1 failure from event 1", "1 failure from event 2"])

    def test_more_failures_than_are_listed(self):
        lines = [line(f"j{number}", "close") for number in range(10_050)] + [line("late", "open", 11)]
        self.write({"a.log": json_lines(lines)})
        self.check(1, "a.log", *MAP, *PAGE)
        self.assertIn("Only 10002 of the 10051 failures are listed", self.read("p.html"))
        frequent, rare = self.keys().values()
        self.assertEqual(frequent[-3:], ["j9999 a.log:10000", "49 not listed", "j10049 a.log:10050"])
        self.assertEqual(rare, ["late a.log:10051"])
        self.assertEqual(sum(int(bar.split()[0]) for bar in self.bars()), 10_051)
        self.assert_report_has_the_same_page(2, "a.log", *MAP)

    def test_a_doubt_is_no_field(self):
        self.write(mapping(ENTITIES + START + RULES, extends="Job, Kelpie"),
                   {"a.log": json_lines([{**line("a", "close"), "colour": "red"}])})
        self.check(0, "a.log", *MAP, *PAGE)
        paragraphs = [text_of(one) for one in self.page().iter("p")]
        self.assertIn("Fields that no check reads: colour", paragraphs)
        self.assertIn("[assumed-entity]", self.read("p.html"))
        self.assertNotIn("Failing keys", self.read("p.html"))

    def test_a_result_of_an_earlier_release_is_charted_from_its_list(self):
        result = json.loads(self.run_verb(1, "check", "a.log", *MAP, "--json"))
        entities = result["checks"][0]["entities"]
        del entities["extent"], entities["failures"][-1]
        for cause in entities["causes"]:
            del cause["timeline"]
        self.write({"old.json": json.dumps(result)})
        self.run_verb(1, "report", "old.json", *PAGE)
        self.assertEqual(self.bars(), ["1 failure from event 6", "1 failure from event 7"])
        self.assertIn("The chart lacks 1 of the 3 failures", self.read("p.html"))

    def test_a_checkpoint_of_an_earlier_release_keeps_its_failures_in_the_chart(self):
        shutil.copytree(RELEASED, self.folder, dirs_exist_ok=True)
        bounded = self.read("OrderLog.tla").replace("NoLoss\n", "NoLoss\n  /\\ LineNumber <= 1000\n")
        self.write({"OrderLog.tla": bounded})
        entities = self.check_json(1, "orders.jsonl", "--spec", "Order.tla", "--map", "OrderLog.tla",
                                   "--resume", "orders.checkpoint", *PAGE)["entities"]
        self.assertEqual(sum(int(bar.split()[0]) for bar in self.bars()), len(entities["failures"]))

    def test_a_damaged_timeline_is_bad_input(self):
        text = self.run_verb(1, "check", "a.log", *MAP, "--json")
        for damage in ({"width": 0}, {"width": 7}, {"width": 5}, {"bins": [[2**62, 1]]}, {"bins": [[1, 1], [999, 1]]}):
            result = json.loads(text)
            result["checks"][0]["entities"]["causes"][0]["timeline"]["by_index"].update(damage)
            self.write({"bad.json": json.dumps(result)})
            self.assertRegex(self.run_verb(3, "report", "bad.json", *PAGE), "(?s)bad.json.*`timeline`")

    def test_law_the_bins_count_each_failure_in_one_run_in_shards_and_after_a_checkpoint(self):
        def law(seed):
            draw = random.Random(seed)
            gap = draw.choice([1, 40, 5000, 300_000])
            seconds = sorted(draw.randrange(gap * 400) for _ in range(draw.randint(2, 400)))
            steps = [("close",)] + draw.choices([("close",), ("open", 11), ("open", 1)], k=len(seconds) - 1)
            lines = [stamped(second, line(f"j{n}", *steps[n])) for n, second in enumerate(seconds)]
            self.write({"a.log": json_lines(lines[:draw.randint(1, len(lines))])})
            self.check(1, "a.log", *MAP, "--checkpoint", f"{seed}.checkpoint")
            self.write({"a.log": json_lines(lines)})
            entities = self.check_json(1, "a.log", *MAP, *PAGE)["entities"]
            for cause in entities["causes"]:
                own = [one["index"] for one in entities["failures"] if one["cause"] == cause["title"]]
                for name, places in (("by_index", own), ("by_time_ms", [1000 * (EPOCH + seconds[n - 1]) for n in own])):
                    width, bins = cause["timeline"][name]["width"], dict(cause["timeline"][name]["bins"])
                    self.assertEqual(bins, collections.Counter(place - place % width for place in places))
                    self.assertLess((max(bins) - min(bins)) // width, 120)
            self.assertEqual(sum(int(bar.split()[0]) for bar in self.bars()), len(entities["failures"]))
            self.assert_report_has_the_same_page(draw.randint(2, 4), "a.log", *MAP)
            merged = self.chart()
            self.check(1, "a.log", *MAP, "--resume", f"{seed}.checkpoint", *PAGE)
            self.assertEqual(self.chart(), merged)

        for_each_seed(self, 8, law)


if __name__ == "__main__":
    unittest.main()
