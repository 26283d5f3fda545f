"""By entity, the hidden steps that are counted are those of the plain check of each key."""

import unittest

from evidence_fixture import EvidenceTest, json_lines

# Approve may come before any Look or Use, so only Ship shows that it has happened.
ORDER = {
    "Order.tla": """---- MODULE Order ----
VARIABLES approved, busy, shipped
Init == approved = FALSE /\\ busy = FALSE /\\ shipped = FALSE
Look == ~shipped /\\ UNCHANGED <<approved, busy, shipped>>
Approve == ~approved /\\ approved' = TRUE /\\ UNCHANGED <<busy, shipped>>
Use == ~busy /\\ busy' = TRUE /\\ UNCHANGED <<approved, shipped>>
Free == busy /\\ busy' = FALSE /\\ UNCHANGED <<approved, shipped>>
Ship == approved /\\ ~shipped /\\ shipped' = TRUE /\\ UNCHANGED <<approved, busy>>
Next == Look \\/ Approve \\/ Use \\/ Free \\/ Ship
====
""",
    "Order.cfg": "INIT Init\nNEXT Next\n",
}
RULES = """Mapping ==
  \\/ event.op = "look" /\\ Look
  \\/ event.op = "use" /\\ Use
  \\/ event.op = "ship" /\\ Ship
"""
HIDDEN = ("--hidden", "Approve:1", "--hidden", "Free:1")
Counts = tuple[int, dict[str, int]]


def module(name: str, declarations: str) -> dict[str, str]:
    head = f"---- MODULE {name} ----\nEXTENDS Order, Kelpie\nVARIABLE event\n"
    return {f"{name}.tla": f"{head}{declarations}{RULES}====\n"}


def log(lines: list[tuple[str, str]]) -> str:
    return json_lines({"key": key, "op": op} for key, op in lines)


class HiddenSteps(EvidenceTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(ORDER, module("One", "LogFields == <<>>\n"),
                   module("M", "LogFields == <<>>\nEntities == {event.key}\nEntityDone == shipped\n"))

    def counts(self, trace: str, mapping: str, *options: str) -> Counts:
        result = self.check_json(0, trace, "--map", mapping, *HIDDEN, *options)
        return result["hidden_steps"], result["coverage"]

    def plain(self, ops: list[str], times: int = 1) -> Counts:
        self.write({"one.log": log([("a", op) for op in ops])})
        total, coverage = self.counts("one.log", "One.tla")
        return times * total, {action: times * count for action, count in coverage.items()}

    def test_a_step_that_could_have_come_earlier_is_counted(self) -> None:
        ops = ["look", "use", "look", "use", "ship"]
        self.assertEqual(self.plain(ops), (2, {"Approve": 1, "Free": 1, "Look": 2, "Ship": 1, "Use": 2}))
        self.write({"t.log": log([(key, op) for op in ops for key in "abcde"])})
        for jobs in "12":
            self.assertEqual(self.counts("t.log", "M.tla", "--jobs", jobs), self.plain(ops, 5))
        self.assertRegex(self.check(0, "t.log", "--map", "M.tla", *HIDDEN, "--strict"), r"\b10 hidden steps .*entities")

    def test_a_step_that_no_line_needs_is_not_counted(self) -> None:
        self.write({"t.log": log([("a", "look"), ("a", "use")])})
        self.assertEqual(self.counts("t.log", "M.tla"), self.plain(["look", "use"]))
        self.check(2, "t.log", "--map", "M.tla", *HIDDEN, "--strict")

    def test_the_counts_outlive_dropped_lines_and_the_list_of_steps(self) -> None:
        ops = ["look", "use"] * 1200 + ["ship"]
        self.write({"t.log": log([("a", op) for op in ops])})
        self.assertEqual(self.counts("t.log", "M.tla", "--list-hidden", "0"), self.plain(ops))

    def test_the_counts_outlive_parking_and_a_checkpoint(self) -> None:
        ops = ["use", "look", "use", "look", "ship"]
        lines = [(f"k{key}", op) for op in ops for key in range(300)]
        expected = self.plain(ops, 300)
        for options in ((), ("--max-entities", "4096")):  # the latter leaves one live entity in each partition
            for count in (700, 1000):
                self.write({"t.log": log(lines[:count])})
                self.counts("t.log", "M.tla", "--checkpoint", "c", *options)
                self.write({"t.log": log(lines)})
                self.assertEqual(self.counts("t.log", "M.tla", "--resume", "c", "--jobs", "2", *options), expected)

    def test_a_checkpoint_has_a_version_that_earlier_readers_refuse(self) -> None:
        declared = "LogFields == <<>>\nEntities == {event.key}\nHidden == [Free |-> 1]\n"
        self.write(module("Declared", declared), {"t.log": log([("a", "use")])})
        for options in ("M.tla",), ("M.tla", *HIDDEN), ("Declared.tla",):
            self.check(0, "t.log", "--map", *options, "--checkpoint", "c")
            first_line = (self.folder / "c").read_bytes().split(b"\n")[0].decode()
            self.assertEqual(first_line, '{"format":"kelpie.entity_checkpoint/1.5"}')
            self.check(0, "t.log", "--map", *options, "--resume", "c")

    def test_the_steps_of_reordered_lines_are_counted(self) -> None:
        ops = ["use", "use", "ship", "look"]
        lines = [{"ts": f"2026-03-02T10:00:00.00{at}Z", "key": "a", "op": op} for at, op in enumerate(ops)]
        self.write(module("M", 'LogFields == [clock_error |-> "0.005"]\nEntities == {event.key}\n'),
                   {"logs/a.log": json_lines(lines[:3]), "logs/b.log": json_lines(lines[3:])})
        self.assertEqual(self.counts("logs", "M.tla"), self.plain(["use", "use", "look", "ship"]))


if __name__ == "__main__":
    unittest.main()
