"""The checkpoints and witnesses of the release 1847df02 open, although it read no date with slashes and no zone's name.

That release has checked each log of the folder with Whole.tla and with ByJob.tla. The log `pause` misses a deadline by
a day, which the release did not see.
"""

import shutil
import unittest
from pathlib import Path

from evidence_fixture import EvidenceTest

STAMPS = {"slash": "03/17/2026 {}", "zone": "2026-03-17 {} CET", "yearless": "Mar 17 {} +0100"}
ACCEPT = "--accept-doubt", "shifted-time"
NOTE = "lack the dates or zones"


def finish(name: str, time: str) -> str:
    """The end of the job that each log has begun at 00:01:00, and that may take 300 seconds."""
    return STAMPS[name].format(time) + " op=finish job=a\n"


class ReleasedStampsTest(EvidenceTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(Path(__file__).parent / "testdata/released_stamps", self.folder, dirs_exist_ok=True)

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()

    def test_a_checkpoint_resumes_on_the_grown_log(self) -> None:
        for name in STAMPS:
            for rules in "Whole", "ByJob":
                for time, exit_code in ("00:06:00", 0), ("00:06:01", 1):
                    with self.subTest(name=name, rules=rules, time=time):
                        self.write({"t.log": self.log(name) + finish(name, time)})
                        self.check(exit_code, "t.log", "--map", f"{rules}.tla", "--resume", f"{name}.{rules}",
                                   "--strict")

    def test_a_checkpoint_by_entity_continues_in_the_next_files(self) -> None:
        for name in STAMPS:
            for time, exit_code in ("00:06:00", 0), ("00:06:01", 1):
                with self.subTest(name=name, time=time):
                    self.write({"2.log": STAMPS[name].format("00:02:00") + " op=begin job=b\n",
                                "3.log": finish(name, time)})
                    resumed = "2.log", "--map", "ByJob.tla", "--resume", f"{name}.ByJob"
                    self.assertIn("[shifted-time]", self.check(2, *resumed))
                    self.assertIn(NOTE, self.check(0, *resumed, "--checkpoint", "next", "--strict", *ACCEPT))
                    self.check(exit_code, "3.log", "--map", "ByJob.tla", "--resume", "next", "--strict", *ACCEPT)

    def test_a_pipe(self) -> None:
        log = self.log("zone") + finish("zone", "00:06:01")
        self.assertIn(NOTE, self.check(1, "-", "--map", "ByJob.tla", "--resume", "zone.ByJob", *ACCEPT,
                                       input=log))
        out = self.check(3, "-", "--map", "Whole.tla", "--resume", "zone.Whole", input=log)
        self.assertRegex(out, "(?s)earlier release.*without --resume")

    def test_a_witness_holds(self) -> None:
        for name in STAMPS:
            self.assertIn(NOTE, self.run_verb(0, "recheck", f"{name}.witness", "--strict"))

    def test_wrong_times_are_not_believed(self) -> None:
        self.assertIn("check the log again", self.run_verb(1, "recheck", "pause.witness"))
        for rules in "Whole", "ByJob":
            self.check(1, "pause.log", "--map", f"{rules}.tla", "--resume", f"pause.{rules}")

    def test_a_changed_log_is_still_refused_by_a_new_checkpoint(self) -> None:
        self.check(0, "zone.log", "--map", "Whole.tla", "--checkpoint", "new", "--checkpoint-every", "0")
        self.write({"zone.log": self.log("zone").replace("CET", "EET")})
        self.assertIn("has changed", self.check(3, "zone.log", "--map", "Whole.tla", "--resume", "new"))


if __name__ == "__main__":
    unittest.main()
