"""A doubt removes a violation that it could explain, and --accept-doubt gives that violation back."""

import re
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, mapping, run_verb

CHECK = ("--map", "M.tla")
BY_KEY = 'Entities == IF "op" \\in DOMAIN event THEN {"key"} ELSE {}\n'
IGNORES = 'OtherLines == "ignored"\n'


def log(*steps: str) -> str:
    """A step is written as `20+ann` if ann acquires the lock at second 20, and as `20-ann` if she releases it."""
    def line(step: str) -> str:
        found = re.fullmatch(r"(\d+)([+-])(\S+)", step)
        if not found:
            return step + "\n"
        op = "acquire" if found[2] == "+" else "release"
        return f"2026-03-02T10:00:{int(found[1]):02}.000Z INFO op={op} who={found[3]}\n"
    return "".join(map(line, steps))


class DoubtedViolations(EvidenceTest):
    def expect_removed(self, code: str, *arguments: str, **options: str) -> None:
        result = self.check_json(2, *arguments, *CHECK, **options)
        self.assertIn(code, [one["code"] for one in result["doubts"] if one["class"] == "doubt"])
        accepted = re.search(r"--accept-doubt (\S+)$", result["limit"]["option"])[1]
        self.assertIn(code, accepted.split(","))
        self.assertIn(f"--accept-doubt {accepted}", self.check(2, *arguments, *CHECK, **options))
        self.check(1, *arguments, *CHECK, "--accept-doubt", accepted, **options)

    def test_a_gap_explains_only_the_lines_below_it(self) -> None:
        gaps = {"lost-lines": "2026-03-02T10:00:05.000Z systemd-journald[1]: Suppressed 2 messages from lock.service",
                "similar-line": "2026-03-02T10:00:05.000Z INFO op=relaese who=ann"}
        for code, gap in gaps.items():
            for entities in "", BY_KEY:
                with self.subTest(code=code, entities=entities):
                    self.write(LOCK, mapping(LOCK_RULES + IGNORES + entities))
                    before = log("0+cy", "1-cy", "2+ann", gap, "6+bob")
                    self.write({"before.log": before, "after.log": log("0+cy", "1-cy", "2+ann", "3+bob", gap)})
                    self.expect_removed(code, "before.log")
                    self.expect_removed(code, "-", input=before)
                    self.expect_removed(code, "before.log", "--checkpoint", f"{code}{len(entities)}")
                    self.check(1, "after.log", *CHECK)

    def test_a_file_that_was_not_read_explains_any_line(self) -> None:
        self.write(LOCK, {"run/a.jsonl": '{"header": {}}\n{"action": "Release", "args": ["ann"]}\n',
                          "run/a.jsonl.1": '{"header": {}}\n{"action": "Acquire", "args": ["ann"]}\n'})
        text = self.check(2, "run/a.jsonl", "--spec", "Lock.tla")
        self.assertIn("--accept-doubt missing-part", text)
        self.check(1, "run/a.jsonl", "--spec", "Lock.tla", "--accept-doubt", "missing-part")

    def test_each_guess_gives_way_to_its_acceptance(self) -> None:
        copied = log("0+ann", "1-ann", "2+ann", "3-ann")
        for code, files in {"time-goes-back": {"a.log": log("0+ann", "2+bob", "1-ann", "3-bob")},
                            "runs-backwards": {"a.log": log("3-bob", "2+bob", "1-ann", "0+ann")},
                            "copied-lines": {"all.log": copied, "error.log": copied.splitlines(True)[1]},
                            "value-spelling": {"a.log": log("0+ann", "1-ann.")}}.items():
            with self.subTest(code):
                self.write(LOCK, mapping(), {f"{code}/{name}": text for name, text in files.items()})
                self.expect_removed(code, code)

    def test_a_violation_under_both_readings_stands(self) -> None:
        self.write(LOCK, mapping(), {"a.log": log("0+ann", "3+bob", "2+cy", "4-ann")})
        result = self.check_json(1, "a.log", *CHECK)
        self.assertEqual([(one["code"], one["key"]) for one in result["doubts"]], [("settled-guess", "time-goes-back")])

    def test_a_doubt_that_only_hides_violations_removes_none(self) -> None:
        self.write(LOCK, mapping(), {"run/a.log": "op=release who=ann\n", "run/b.log": "op=release who=bob\n"})
        self.assertIn("[guessed-nodes]", self.check(1, "run", *CHECK))

    def test_the_doubt_of_one_shard_removes_the_violation_of_another(self) -> None:
        rules = LOCK_RULES.replace("Release(event.who)", '((event.who # "cy" /\\ Release(event.who)) \\/ FALSE)')
        self.write(LOCK, mapping(rules + IGNORES + "Entities == {event.key}\n"))
        shard_codes = set()
        for key in range(6):
            self.write({"a.log": f"key=a op=acquire who=ann\nkey=k{key} op=release who=cy\nkey=a op=acquire who=bob\n"})
            self.expect_removed("excluded-line", "a.log")
            shards = [run_verb(self.folder, "check", "a.log", *CHECK, "--shard", f"{i}/2", "--json") for i in (1, 2)]
            self.write({f"{i}.json": one.stdout for i, one in enumerate(shards)})
            shard_codes |= {one.returncode for one in shards}
            self.assertIn("--accept-doubt excluded-line", self.run_verb(2, "report", "0.json", "1.json"))
        self.assertIn(1, shard_codes)


if __name__ == "__main__":
    unittest.main()
