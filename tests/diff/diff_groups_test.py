"""`diff` nests the times that contain a slower step under it, and calls no shorter time faster."""

import random
import re
import unittest
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from typing import Any

from evidence_fixture import json_lines
from diff.till_fixture import TillTest

STEPS = ("Place", "Pay", "Pack", "Ship", "Confirm")
PAY = "slower median time from Place to Pay for the same order"
PACK = "slower median time from Pay to Pack for the same order"
SHIP = "slower median time from Pack to Ship for the same order"
Step = tuple[float, str, dict[str, Any]]  # the milliseconds since the previous step, the action, and further fields
Order = Callable[[random.Random], Iterator[Step]]


def order_with(**slower_ms: float) -> Order:
    """Each step takes about 10 ms, and the named ones take so much longer."""
    return lambda numbers: ((numbers.uniform(9, 11) + slower_ms.get(step, 0), step, {}) for step in STEPS)


def timed_order(carrier_ms: float, own_ms: float = 0) -> Order:
    """Ship logs how long its carrier took, and Confirm logs the time since Place."""
    def order(numbers: random.Random) -> Iterator[Step]:
        pay, pack, carrier, confirm = (numbers.uniform(9, 11) for _ in range(4))
        carrier += carrier_ms
        ship = carrier + 4 + own_ms
        yield from ((0, "Place", {}), (pay, "Pay", {}), (pack, "Pack", {}))
        yield ship, "Ship", {"carrier_ms": round(carrier, 2)}
        yield confirm, "Confirm", {"total_ms": round(pay + pack + ship + confirm, 2)}

    return order


def name_of(finding: dict[str, Any]) -> str:
    return f"slower {finding['outcome']} {finding['measure']}"


class GroupsTest(TillTest):
    def record_orders(self, side: str, order: Order, is_log: bool = False) -> None:
        """The orders overlap, so that only their ids connect the steps."""
        for run in range(10):
            numbers = random.Random(f"{side} {run}")
            events: list[tuple[float, str, dict[str, Any]]] = []
            for _ in range(30):
                ms, key = numbers.uniform(0, 300), f"k{numbers.getrandbits(32):08x}"
                for step_ms, action, fields in order(numbers):
                    ms += step_ms
                    events.append((ms, action, {"order": key, **fields}))
            events.sort(key=lambda event: event[0])
            if is_log:
                self.write({f"{side}/{run}/t.log": "".join(
                    f"{(datetime(2030, 1, 1) + timedelta(milliseconds=ms)).isoformat(timespec='microseconds')} {action}"
                    + "".join(f" {key}={value}" for key, value in args.items()) + "\n" for ms, action, args in events)})
            else:
                self.write({f"{side}/{run}/t.jsonl": json_lines(
                    {"action": action, "args": args, "wall_ns": int(ms * 1e6)} for ms, action, args in events)})

    def record_both(self, base: Order, head: Order, is_log: bool = False) -> None:
        self.record_orders("base", base, is_log)
        self.record_orders("head", head, is_log)

    def causes(self, *options: str) -> list[str]:
        return sorted(name_of(one) for one in self.result(*options)["findings"] if one["cause"] is None)

    def accept(self, *lines: str) -> tuple[str, str]:
        self.write({"accepted.txt": "".join(line + "\n" for line in lines)})
        return "--accept", "accepted.txt"

    def test_the_times_that_contain_a_slow_step_are_nested_under_it(self) -> None:
        self.record_both(order_with(), order_with(Pack=10))
        findings = self.result()["findings"]
        [cause] = [one for one in findings if one["cause"] is None]
        self.assertEqual(name_of(cause), PACK)
        self.assertEqual(sorted(findings[i]["measure"] for i in cause["effects"]), [
            f"time from {pair} for the same order"
            for pair in ("Pay to Confirm", "Pay to Ship", "Place to Confirm", "Place to Pack", "Place to Ship")])
        self.assertEqual({findings[i]["cause"] for i in cause["effects"]}, {findings.index(cause)})
        text = self.diff(1, "--html", "d.html")
        self.assertIn("6 findings in 1 group\n", text)
        self.assertEqual(len(re.findall("(?m)^  slower", text)), 1)
        self.assertRegex(text, r"it explains 5 times that contain it:\n( {12}slower .*\n.*\n){3} +and 2 more")
        self.assertEqual(self.diff(1, "--top", "15").count("  slower"), 6)
        before, nested = re.split(r'<details class="effects">', (self.folder / "d.html").read_text())
        self.assertEqual([part.count("median time from") for part in (before, nested.split("</details>")[0])], [1, 5])

    def test_accepting_the_cause_clears_the_group(self) -> None:
        self.record_both(order_with(), order_with(Pack=10))
        latency = ("--latency", "Place:Confirm:order")
        self.assertIn("Accepted by --accept: 8 changes in 1 group", self.diff(0, *latency, *self.accept(PACK)))
        self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl")
        self.assertEqual(self.result(*self.accept(PACK), base=("--baseline", "b.jsonl"))["exit"], 0)

    def test_a_file_that_names_every_finding_still_works(self) -> None:
        self.record_both(order_with(), order_with(Pack=10))
        names = [name_of(one) for one in self.result()["findings"]]
        self.assertNotIn("unused-acceptance", self.diff(0, *self.accept(*names)))
        result = self.result(*self.accept(*(name for name in names if name != PACK)))
        self.assertEqual([(name_of(one), one["effects"]) for one in result["findings"]], [(PACK, [])])
        self.assertEqual([one["cause"] for one in result["accepted"]], [None] * 5)

    def test_each_of_two_slow_steps_must_be_accepted(self) -> None:
        self.record_both(order_with(), order_with(Pay=20, Ship=10))
        self.assertEqual(self.causes("--same-machine"), sorted([PAY, SHIP]))
        self.assertEqual(self.causes("--same-machine", *self.accept(PAY)), [SHIP])
        self.assertEqual(self.causes("--same-machine", *self.accept(SHIP)), [PAY])
        self.diff(0, "--same-machine", *self.accept(PAY, SHIP))

    def test_a_step_explains_each_of_its_repetitions(self) -> None:
        def polling(poll_ms: float) -> Order:
            return lambda numbers: (
                (ms + numbers.random(), step, {})
                for ms, step in ((0, "Place"), (5, "Poll"), (poll_ms, "Poll"), (poll_ms, "Poll"), (5, "Confirm")))

        self.record_both(polling(10), polling(20))
        self.assertIn("Place to Confirm", self.diff(1, "--same-machine"))
        self.assertEqual(self.causes("--same-machine"), ["slower median time from Poll to Poll for the same order"])

    def test_a_logged_duration_is_a_cause_or_an_effect(self) -> None:
        self.record_both(timed_order(0), timed_order(30), is_log=True)
        [cause] = self.causes()
        self.assertIn("carrier_ms in", cause)
        self.assertIn("total_ms in", " ".join(self.findings()))
        accepted = self.accept(cause.replace("median", "median of"))
        self.assertIn("[slower-machine]", self.diff(2, *accepted))  # most times contain the slower step
        self.diff(0, *accepted, "--same-machine")

    def test_a_time_with_a_reason_of_its_own_still_fails(self) -> None:
        self.record_both(timed_order(0), timed_order(30, own_ms=10), is_log=True)
        [own] = self.causes(*self.accept("slower median of carrier_ms in `* Ship order=* carrier_ms=*`"))
        self.assertRegex(own, r"time from `\* Pack order=\*` to `\* Ship ")

    def test_two_durations_of_one_line_do_not_explain_each_other(self) -> None:
        def paying(slower_ms: float) -> Order:
            return lambda numbers: iter([(0, "Place", {}), (100, "Pay", {
                "db_ms": round(5 + slower_ms + numbers.random(), 2),
                "bank_ms": round(15 + slower_ms + numbers.random(), 2)})])

        self.record_both(paying(0), paying(20), is_log=True)
        self.assertRegex(" ".join(self.causes()), "bank_ms in .*db_ms in")

    def test_a_step_explains_no_time_that_runs_beside_it(self) -> None:
        def branching(slower_ms: float) -> Order:
            def order(numbers: random.Random) -> Iterator[Step]:
                step, ms = numbers.choice((("Ship", 10), ("Reject", 20)))
                yield from ((0, "Place", {}), (ms + slower_ms + numbers.random(), step, {}))

            return order

        self.record_both(branching(0), branching(10))
        self.assertEqual([cause.split()[6] for cause in self.causes() if "same order" in cause], ["Reject", "Ship"])

    def test_a_shorter_lease_is_not_called_faster(self) -> None:
        def leasing(lease_ms: float) -> Order:
            return lambda numbers: iter([(0, "Lease", {}), (lease_ms + numbers.random(), "Expire", {})])

        self.record_both(leasing(4), leasing(1), is_log=True)
        text = self.diff(0)
        self.assert_wording(text, "no finding", " 1 ")
        self.assertNotRegex(text.replace("--fail-faster", ""), "(?i)faster|no regression")
        self.assertEqual(len(self.result()["faster"]), 1)
        title = "median time from `* Lease order=*` to `* Expire order=*` for the same order"
        self.assertIn(f"shorter {title}", self.diff(1, "--fail-faster"))
        for word in ("shorter", "faster"):
            self.diff(0, "--fail-faster", *self.accept(f"{word} {title}"))

    def test_the_length_of_a_growing_queue_is_no_counter(self) -> None:
        for side, growth in (("base", 1), ("head", 3)):
            for run in range(10):
                self.write({f"{side}/{run}/t.log": "".join(
                    f"INFO queued depth={run + growth * i} queue_size={run + growth * i} total={run + growth * i}\n"
                    for i in range(40))})
        result = self.result()
        self.assertEqual({one["measure"].split()[0] for one in result["findings"]}, {"depth", "queue_size"})
        self.assertEqual([field.split()[0] for field in result["id_fields"]], ["total"])


if __name__ == "__main__":
    unittest.main()
