"""`report` merges the doubts of shards by their fields, and reads a sentence only in the shards of earlier releases."""

import json
import shutil
import unittest
from pathlib import Path

from entities.entity_reports_test import ENTITIES, MAP, EntityTest
from evidence_fixture import json_lines, mapping, run_verb

RULES = r"""Mapping ==
  \/ event.op = "open" /\ Open(event.n)
  \/ event.op = "grow" /\ ((event.n < 4 /\ Grow(event.n)) \/ (event.n > 9 /\ Grow(0)))
  \/ event.op = "close" /\ Close
  \/ event.op = "drop" /\ Close
  \/ event.op = "open" /\ event.n = "1" /\ Close
OtherLines == "ignored"
"""
JOBS = "abcdefgh"
# Each job has an excluded line, a late line and an unread field, and only the first job is closed.
LOG = json_lines([
    *({"ts": f"2026-03-02T10:0{minute}:0{second}Z", "job": job, "op": op, "n": n, "size": 1}
      for minute, job in enumerate(JOBS)
      for second, op, n in ((1, "open", 1), (3, "grow", 1), (2, "grow", 1), (4, "grow", 5))),
    {"ts": "2026-03-02T10:09:00Z", "job": "a", "op": "close"}])
FILES = {**mapping(ENTITIES + RULES, extends="Job"), "a.log": LOG}
CHECK = ("a.log", *MAP, "--strict")


class MergedDoubts(EntityTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(FILES)

    def merged(self) -> list[dict[str, object]]:
        done = run_verb(self.folder, "report", "1.json", "2.json", "--json")
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        doubts: list[dict[str, object]] = json.loads(done.stdout)["checks"][0]["doubts"]
        return doubts

    def test_the_wording_of_a_message_decides_nothing(self) -> None:
        self.assert_shards_equal_one_run(2, *CHECK)
        expected = [(one["code"], one["key"], one["count"], one["line"]) for one in self.merged()]
        self.assertLessEqual({("excluded-line", None, 8, 4), ("time-goes-back", "entity", 8, 3),
                              ("unread-field", "size", 1, 1), ("unused-rule", "M.tla:11", 0, None)}, set(expected))
        for reword in (lambda text: text + " indeed (5 such lines)", lambda text: "something is odd"):
            for name in ("1.json", "2.json"):
                result = json.loads(self.read(name))
                for doubt in result["checks"][0]["entities"]["shard"]["doubts"]:
                    doubt["message"] = reword(doubt["message"])
                self.write({name: json.dumps(result)})
            self.assertCountEqual([(one["code"], one["key"], one["count"], one["line"]) for one in self.merged()],
                                  expected)

    def test_the_shards_of_a_release_give_the_same_doubts(self) -> None:
        shutil.copytree(Path(__file__).parent / "testdata/released_doubts", self.folder, dirs_exist_ok=True)
        # Only a check that has the mapping can print its LogFields as a remedy.
        merged, whole = ([{**one, "hint": None} if one["code"] == "time-goes-back" else one for one in doubts]
                         for doubts in (self.merged(), self.check_json(2, *CHECK)["doubts"]))
        self.assertEqual(merged, whole)

    def write_parts(self, declarations: str, *more: dict[str, object]) -> tuple[str, ...]:
        """Writes a rotated log, in which each job has the lines `more` before its end."""
        def log(jobs: str) -> str:
            life = ({"op": "open", "n": 1}, {"op": "grow", "n": 1}, *more, {"op": "close"})
            return json_lines([{"ts": f"2026-03-02T10:0{JOBS.index(job)}:{second:02}Z", "job": job, **line}
                               for job in jobs for second, line in enumerate(life)])

        self.write(mapping(ENTITIES + RULES + declarations, "[clock_error |-> 0]", "Job"),
                   {"logs/a.log.1": log(JOBS[:4]), "logs/a.log": log(JOBS[4:])})
        return ("logs", *MAP)

    def test_the_first_ignored_line_is_in_the_oldest_part(self) -> None:
        check = self.write_parts("", {"op": "ping"})
        self.assertIn('op = "ping", first a.log.1:3', self.check(2, *check, "--jobs", "1", "--show-ignored"))

    def test_any_number_of_threads_finds_the_same_doubts_in_several_files(self) -> None:
        check = self.write_parts("", {"op": "Close"}, {"op": "grow", "n": 1, "size": 1}, {"op": "grow", "n": 5})
        one, four = ({(doubt["code"], doubt["key"], doubt["count"])
                      for doubt in self.check_json(2, *check, "--jobs", jobs)["doubts"]} for jobs in "14")
        self.assertEqual(one, four)
        self.assertLessEqual({"similar-line", "unread-field", "excluded-line"}, {code for code, _, _ in one})

    def test_declared_lines_give_way_in_the_report_of_shards(self) -> None:
        noise: list[dict[str, object]] = [{"op": "x" * length, "level": "debug"} for length in range(1, 23)]
        check = self.write_parts(r'IgnoredLines == "level" \in DOMAIN event', *noise, *noise, {"op": "panic"})
        self.assert_shards_equal_one_run(2, *check, "--jobs", "1", "--show-ignored")
        self.assertIn('ignored 8 lines with op = "panic"', run_verb(self.folder, "report", "1.json", "2.json").stdout)

    def test_a_listed_node_without_events_is_advice_by_entity_too(self) -> None:
        header = {"header": {"format": "kelpie.trace/1", "nodes": ["n1", "n2"]}}
        step = {"node": "n1", "seq": 1, "action": "open", "args": {"job": "a", "n": 1}}
        self.write({"t.jsonl": json_lines([header, step])})
        for entities in ("", "Entities == {event.args.job}\n"):
            self.write(mapping(entities + 'Mapping == event.action = "open" /\\ Open(event.args.n)', None, "Job"))
            self.assertEqual([one["code"] for one in self.check_json(0, "t.jsonl", *MAP)["doubts"]], ["quiet-node"])


if __name__ == "__main__":
    unittest.main()
