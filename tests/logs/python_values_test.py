"""The Python recorder's UUIDs, times, decimals and data classes reach a check without loss."""

import dataclasses
import enum
import json
import sys
import unittest
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from uuid import UUID

from evidence_fixture import EvidenceTest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "python"))
from kelpie import Recorder  # noqa: E402


@dataclasses.dataclass(frozen=True)
class Price:
    amount: Decimal
    until: date


@dataclasses.dataclass(frozen=True)
class Offer(Price):
    pass


@dataclasses.dataclass(frozen=True)
class Order:
    id: UUID
    prices: tuple


Color = enum.Enum("Color", {"RED": "#set"})
ID = "6f1c2a0e-8d3b-4c55-9a10-3e7b5d2f4c81"
LONG = "12345678901234567890.123456789012345678901"
DAY = date(2031, 5, 4)
NOW = datetime(2031, 5, 4, 9, 30, 0, 250001, timezone(timedelta(hours=2)))
# A value, the same in TLA+, and a value that differs as little as possible.
VALUES = [
    (UUID(ID), f'"{ID}"', UUID(int=UUID(ID).int + 1)),
    (DAY, '"2031-05-04"', datetime(2031, 5, 4)),
    (NOW, '"2031-05-04T09:30:00.250001+02:00"', NOW.replace(tzinfo=None)),
    (time(9, 30, 0, 1), '"09:30:00.000001"', time(9, 30)),
    (timedelta(1, 1, 1), '"1 day, 0:00:01.000001"', timedelta(1, 1)),
    (Decimal(LONG), f'"{LONG}"', Decimal(LONG[:-1] + "2")),
    (Color.RED, '"#set"', "set"),
    (Order(UUID(ID), (Price(Decimal("19.90"), DAY),)),
     f'[id |-> "{ID}", prices |-> <<[amount |-> "19.90", until |-> "2031-05-04"]>>]',
     Order(UUID(ID), (Price(Decimal("19.91"), DAY),))),
]
PLACES = [(lambda v: v, "{}"), (lambda v: {v: 1}, "({} :> 1)"), (lambda v: {"a": [{v}]}, "[a |-> <<{{{}}}>>]")]


class PythonValuesTest(EvidenceTest):
    def write_spec(self, body):
        self.write({"S.tla": f"---- MODULE S ----\nEXTENDS TLC\nVARIABLE x\n{body}\n====\n",
                    "S.cfg": "INIT Init\nNEXT Next\n"})

    def test_a_check_accepts_each_value_in_each_place_and_rejects_its_neighbor(self):
        for i, (value, text, other) in enumerate(VALUES):
            for j, (place, form) in enumerate(PLACES):
                with self.subTest(value=form.format(text)):
                    self.write_spec(f"Init == x = <<>>\nPut == x' = <<{form.format(text)}>>\nNext == Put")
                    with Recorder(self.folder / f"run{i}{j}") as trace:
                        for one in value, other:
                            trace.emit("Put", updates={"x": [place(one)]})
                    self.assertEqual(self.check_json(1, f"run{i}{j}", "--spec", "S.tla")["failed_at"], 2)

    def test_a_data_class_gives_named_arguments(self):
        self.write_spec(f'Init == x = {{}}\nPay(id, prices) == id \\notin x /\\ x\' = x \\cup {{id}}\n'
                        f'Next == \\E id \\in {{"{ID}"}} : Pay(id, <<"0.10">>)')
        with Recorder(self.folder / "run") as trace:
            trace.emit("Pay", Order(UUID(ID), (Decimal("0.10"),)), updates={"x": {UUID(ID)}})
            self.check(0, "run", "--spec", "S.tla", "--strict")
            trace.emit("Pay", Order(UUID(ID), (Decimal("0.10"),)))
            self.assertIn(ID, self.check(1, "run", "--spec", "S.tla"))

    def test_a_value_that_would_be_lost_is_an_error_and_no_event(self):
        with Recorder(self.folder) as trace:
            for value in ({UUID(ID): 1, ID: 2}, {DAY, "2031-05-04"}, {Price(Decimal(1), DAY), Offer(Decimal(1), DAY)}):
                self.assertRaisesRegex(ValueError, "would both be recorded as", trace.emit, "Put", [value])
            for value in (Price, Price(object(), DAY), {object(): 1}):
                self.assertRaises(TypeError, trace.emit, "Put", [value])
            trace.emit("Put")
        self.assertEqual(json.loads((self.folder / "main.jsonl").read_text())["seq"], 1)


if __name__ == "__main__":
    unittest.main()
