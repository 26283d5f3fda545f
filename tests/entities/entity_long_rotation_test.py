"""A check by entity that is resumed after a rotation reads each line of two long logs once."""

import unittest

from entities.entities_test import CHECK, stamped
from entities.entity_rotation_test import STATE, RotationTest, fault


class LongRotation(RotationTest):
    def test_long_logs_lose_no_line_and_repeat_none(self):
        """A job that loses a line or gets one twice fails or stays open. Each thousandth job never runs, and fails."""
        def jobs(operation, second):
            return {f"logs/{log}.log": stamped(*((1000 * second + n, f"{log}{n} {operation}") for n in range(20_000)
                                                 if operation != "run 1" or n % 1000 != 999)) for log in "ab"}

        faulty = [f"{log}{n}" for log in "ab" for n in range(999, 20_000, 1000)]
        for rotations in [("a.log",)], [("b.log", 1, True)], [("a.log", 1, True), ("b.log",)]:
            with self.subTest(rotations):
                self.begin()
                self.append(jobs("submit", 60))
                self.append(fault(100, "second"))
                self.follow_until("second", 1)
                self.append(jobs("run 1", 200))
                for rotation in rotations:
                    self.rotate(*rotation)
                self.append(jobs("finish", 300))
                self.assertRegex(self.check(3, "logs", *CHECK, "--follow", *STATE),
                                 r"(?s)logs/[ab].log.1(.gz)?:20006: .*cannot-follow")
                # Only x and y of begin() are open.
                self.assertIn("40006 entities, 44 violating, 2 open", self.check(1, "logs", *CHECK, *STATE))
                self.assertEqual(self.failed_keys(), sorted([*faulty, "firsta", "firstb", "seconda", "secondb"]))


if __name__ == "__main__":
    unittest.main()
