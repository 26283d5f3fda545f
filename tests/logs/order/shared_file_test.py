"""The logs of a controller and a gate, whose threads share a file: where a run ends, who is blamed, what is drafted."""

import unittest

from evidence_fixture import EvidenceTest

GARAGE = {"Garage.tla": r"""---- MODULE Garage ----
EXTENDS Naturals
CONSTANTS Cars, Size
VARIABLES bay, stage
Bays == 1..Size
Init == bay = [b \in Bays |-> "free"] /\ stage = [c \in Cars |-> "outside"]
Move(c, from, to) == stage[c] = from /\ stage' = [stage EXCEPT ![c] = to]
Assign(c, b) == bay[b] = "free" /\ bay' = [bay EXCEPT ![b] = c] /\ Move(c, "outside", "parked")
Refuse(c) == Move(c, "outside", "gone") /\ UNCHANGED bay
Pay(c) == Move(c, "parked", "paid") /\ UNCHANGED bay
Leave(c) == Move(c, "paid", "left") /\ UNCHANGED bay
Release(c, b) == bay[b] = c /\ bay' = [bay EXCEPT ![b] = "free"] /\ Move(c, "left", "gone")
Next == \E c \in Cars : Refuse(c) \/ Pay(c) \/ Leave(c) \/ \E b \in Bays : Assign(c, b) \/ Release(c, b)
Released == \A c \in Cars : stage[c] = "parked" ~> stage[c] = "gone"
====
""", "Garage.cfg": 'INIT Init\nNEXT Next\nCONSTANTS Cars = {"c1", "c2", "c3"} Size = 2\nPROPERTY Released\n'}
MAPPING = r"""---- MODULE M ----
EXTENDS Garage, Kelpie
VARIABLE event
LogFields == [%sclock_error |-> 0, kind |-> IF Matches(event.text, "stop") THEN "end" ELSE "step"]
Says(word) == Matches(event.text, word)
Mapping == \/ Says("assign") /\ Assign(event.car, event.bay)
           \/ Says("refuse") /\ Refuse(event.car)
           \/ Says("pay") /\ Pay(event.car)
           \/ Says("leave") /\ Leave(event.car)
           \/ Says("release") /\ Release(event.car, event.bay)
IgnoredLines == Says("start")
====
"""
ASSIGNED = ["1 assign car=c1 bay=1", "2 assign car=c2 bay=2"]
RELEASED = ["19 refuse car=c3", "20 release car=c1 bay=1", "20 release car=c2 bay=2"]
GOES_ON = ["--accept-doubt", "open-obligation,late-start"]  # unless it has ended; and each log is whole
# The second stamp goes back.
GATE = ["5 pay car=c1", "4 pay car=c2", "8 leave car=c1", "8 leave car=c2"]


def log(lines):
    """Each line begins with its millisecond."""
    return "".join(f"2030-01-01 10:00:00,{int(line.split()[0]):03} INFO {line.split(' ', 1)[1]}\n" for line in lines)


class GarageTest(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(GARAGE, {"M.tla": MAPPING % ""})
        self.count = 0

    def write_run(self, files):
        self.count += 1
        self.write({f"run{self.count}/{name}": log(lines) for name, lines in files.items()})
        return f"run{self.count}"


class Ends(GarageTest):
    def expect_end(self, has_ended, gate, **others):
        for released, options, exit_code in ((RELEASED, ["--require-end"], 0 if has_ended else 2),
                                             (RELEASED[:-1], GOES_ON, int(has_ended))):
            run = self.write_run({"controller.log": [*ASSIGNED, *released, "30 stop"], "gate.log": gate, **others})
            with self.subTest(gate=gate, options=options):
                self.check(exit_code, run, "--map", "M.tla", "--strict", "--repairs", "0", *options)

    def test_an_end_covers_the_lines_whose_stamps_go_back(self):
        for stamp in (9, 8, 7):
            self.expect_end(True, [*GATE, f"{stamp} stop"])
        self.expect_end(True, ["5 pay car=c1", "4 pay car=c2", "8 leave car=c2", "7 leave car=c1", "8 stop"])
        self.expect_end(True, [*GATE[:3], "9 stop", GATE[3]])
        self.expect_end(True, ["8 stop"], **{"gate.log.1": GATE})
        self.expect_end(False, GATE)

    def test_only_a_step_opens_the_log_again(self):
        for stamp in (8, 9):
            self.expect_end(True, [*GATE, "8 stop", f"{stamp} start"])
            self.expect_end(False, [*GATE[:3], "8 stop", f"{stamp} start", f"{stamp} leave car=c2"])
            self.expect_end(True, [*GATE[:3], "8 stop", f"{stamp} leave car=c2", "9 stop"])

    def test_an_end_covers_no_other_log(self):
        self.expect_end(False, [*GATE[1:], "9 stop"], **{"gate@east.log": GATE[:1]})
        self.expect_end(True, [*GATE, "9 stop"], **{"gate@east.log": ["3 start"]})

    def test_a_declared_node_is_no_lane(self):
        self.write({"M.tla": MAPPING % 'node |-> IF Matches(event.text, "c2") THEN "all#2" ELSE "all", '})
        self.expect_end(False, [*GATE, "9 stop"])

    def test_the_end_of_a_declared_node_may_have_an_earlier_stamp(self):
        self.write({"M.tla": MAPPING % "node |-> LineFile, "})
        self.expect_end(True, [*GATE, "7 stop"])


class Blame(GarageTest):
    def expect_blame(self, line, controller, gate):
        run = self.write_run({"controller.log": [*ASSIGNED, *controller], "gate.log": gate})
        self.assertIn(line, self.check(1, run, "--map", "M.tla").splitlines()[0])

    def test_a_step_that_waits_for_a_line_behind_the_fault_is_not_blamed(self):
        self.expect_blame("gate.log:2", ["5 release car=c1 bay=1"], ["5 pay car=c1", "5 pay car=c1", "5 leave car=c1"])

    def test_a_step_is_blamed_if_that_line_comes_too_late_or_is_of_another_car(self):
        for last in ("6 leave car=c1", "5 leave car=c2"):
            self.expect_blame("controller.log:3", ["5 release car=c1 bay=1"], ["5 pay car=c1", "5 pay car=c1", last])


class Drafts(GarageTest):
    def init(self, exit_code, bays, *more):
        files = {"controller.log": [], "gate.log": []}
        for i, bay in enumerate(bays):
            files["controller.log"] += [f"{9 * i} assign car=x{i} bay={bay}", f"{9 * i + 3} release car=x{i} bay={bay}"]
            files["gate.log"] += [f"{9 * i + 1} pay car=x{i}", f"{9 * i + 2} leave car=x{i}"]
        files["controller.log"] += more
        run = self.write_run(files)
        return run, self.run_verb(exit_code, "init", "--spec", "Garage.tla", run)

    def test_completing_a_commented_rule_is_enough(self):
        run, _ = self.init(2, [1, 2, 1], "90 turned away car y7", "91 turned away car y8")
        rules, rest = (self.folder / "GarageMap.tla").read_text().split("OtherLines ==")
        self.assertRegex(rules, r"\\\* \\/ .* Refuse\(")
        self.write({"GarageMap.tla": rules.replace("\\* \\/", "\\/") + "OtherLines ==" + rest})
        self.check(0, run, "--map", "GarageMap.tla")

    def test_a_bound_that_the_log_often_exceeds_is_raised_with_a_warning(self):
        run, summary = self.init(0, [1, 2, 3] * 3)
        self.assert_wording(summary, "warning: Size")
        self.check(0, run, "--map", "GarageMap.tla")
        self.check(1, self.write_run({"controller.log": ["1 assign car=x1 bay=4"]}), "--map", "GarageMap.tla")

    def test_a_bound_that_the_log_exceeds_once_stays(self):
        self.assertIn("violation at controller.log:11", self.init(0, [1, 2, 1, 2, 1, 3])[1])


if __name__ == "__main__":
    unittest.main()
