"""Runs the service of examples/shop, and checks its logs as its README does."""
import json
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from example_fixture import BIN, SOURCE, main

STAMP_LENGTH = len("2000-01-01 00:00:00,000")
LINES = {"Place": "order placed", "Restock": "item restocked", "Reserve": "stock reserved", "SoldOut": "sold out",
         "Release": "stock released", "Charge": "card charged", "Decline": "card declined", "Ship": "parcel shipped",
         "Refund": "payment refunded", "RejectAddress": "address rejected", "Cancel": "order cancelled",
         "Confirm": "order confirmed"}
ADDS = {"reserved": "Reserve", "charged": "Charge", "shipped": "Ship", "refunded": "Refund", "failed": "Decline"}
GUILTY_LINES = {"double_charge": "card charged", "overcharge": "card charged", "oversell": "stock reserved",
                "miscount": "stock released", "leaked_stock": "order cancelled", "ship_early": "parcel shipped",
                "ship_unpaid": "parcel shipped|address rejected", "lost_refund": "order cancelled",
                "double_refund": "payment refunded", "false_confirmation": "order confirmed"}


class ShopTest(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = shutil.copytree(SOURCE / "examples/shop", Path(temporary.name) / "shop")
        self.service = runpy.run_path(str(self.folder / "shop.py"))

    def record(self, *arguments):
        subprocess.run([sys.executable, "shop.py", *arguments], cwd=self.folder, check=True)

    def kelpie(self, exit_code, *arguments):
        done = subprocess.run([BIN / "kelpie-checker", *arguments], cwd=self.folder, text=True, capture_output=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def test_the_specification_has_its_properties(self):
        self.kelpie(0, "explore", "Shop.tla")

    def test_correct_runs_pass(self):
        self.record("head/default")
        self.record("head/smallest", "--orders", "7", "--clients", "1")
        self.record("head/crowded", "--orders", "20", "--clients", "10")
        self.assertIn("3 conform", self.kelpie(0, "check"))
        self.kelpie(0, "check", "head/smallest", "--map", "ShopLog.tla", "--strict")

    def assert_report_is_true(self, bug, result):
        """Compares what the report says of earlier events with the lines of the logs."""
        def line_of(event):
            return (self.folder / event["file"]).read_text().splitlines()[event["line"] - 1]

        logs = [line for path in (self.folder / bug).iterdir() for line in path.read_text().splitlines()]
        rejected, why = line_of(result["event"]), result["explanations"][0]
        self.assertRegex(rejected, GUILTY_LINES[bug])
        order = re.search(r"order=(\S+)", rejected)[1]
        earlier = [line for line in logs if order in line and line[:STAMP_LENGTH] < rejected[:STAMP_LENGTH]]
        named = [line_of(event) for event in why["entity"]["events"]]
        steps = sorted(line for line in earlier if any(words in line for words in LINES.values()))
        self.assertLessEqual(set(steps[-2:]), set(named))
        for event in (*why["entity"]["events"], *why["written_by"].values()):
            self.assertIn(LINES[event["action"]], line_of(event))
            self.assertLessEqual(line_of(event)[:STAMP_LENGTH], rejected[:STAMP_LENGTH])
        for line in named:
            self.assertIn(order, line)
        for path, event in why["written_by"].items():
            self.assertIn(path.partition(".")[2] if path.startswith("stock") else order, line_of(event))
        for element in why["elements"]:
            self.assertEqual(element["value"], order)
            words = LINES[ADDS[element["path"]]]
            if element["present"]:
                self.assertRegex(line_of(element["event"]), f"{words} order={order}")
            else:
                self.assertEqual((element["origin"], [line for line in earlier if words in line]), ("initial", []))
        self.assertEqual(bool(why["elements"]), bug not in ("overcharge", "oversell", "miscount"))

    def test_each_bug_violates_and_its_report_names_the_earlier_events_of_the_order(self):
        for bug in self.service["BUGS"]:
            with self.subTest(bug):
                self.record(bug, "--orders", "7", "--bug", bug)
                output = self.kelpie(1, "check", bug, "--map", "ShopLog.tla", "--strict", "--json")
                self.assert_report_is_true(bug, json.loads(output)["checks"][0])

    def test_regressions_conform_once_their_new_line_is_declared(self):
        self.record("run", "--orders", "12", *(f"--regression={name}" for name in self.service["REGRESSIONS"]))
        self.assertIn("tracking=None", (self.folder / "run/shipping.log").read_text())
        self.assertIn("2 lines of 1 kind", self.kelpie(3, "check", "run", "--map", "ShopLog.tla"))
        mapping = self.folder / "ShopLog.tla"
        mapping.write_text(mapping.read_text().replace("\n====", '\n    \\/ Says("label format is deprecated")\n===='))
        self.kelpie(0, "check", "run", "--map", "ShopLog.tla", "--strict")


if __name__ == "__main__":
    main()
