"""Each file of a run is read or declared, and a last line without a line break proves only what it shows whole."""

import gzip
import re
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, mapping

RUN = ("run", "--map", "M.tla")


def holds(who, begin, end):
    return (f"2026-05-04T08:00:{begin:02}Z op=acquire who={who}\n"
            f"2026-05-04T08:00:{end:02}Z op=release who={who}\n")


class RunFilesTest(EvidenceTest):
    def use(self, files, declaration=""):
        self.write(LOCK, mapping(LOCK_RULES + declaration, "[clock_error |-> 0]"), files)

    def offered(self):
        lines = set(re.findall(r"IgnoredFiles == \{.*\}", self.check(2, *RUN)))
        self.assertEqual(len(lines), 1, lines)
        return lines.pop()

    def test_one_pasted_line_settles_all_files_and_subfolders(self):
        self.use({"run/a.log": holds("ann", 1, 2), "run/server-4711.pid": "4711\n", "run/data/dump": "x",
                  "run/NOTES.md": "op=acquire who=bob\n", "run/Other.tla": "x", "run/core": b"\x7fELF\x02\0\0\xff"})
        line = self.offered()
        self.assertEqual(line, 'IgnoredFiles == {"NOTES.md", "core", "data", "server-*.pid"}')
        self.use({"run/server-12.pid": "12\n"}, line)
        self.assertNotIn("warning", self.check(0, *RUN))

    def test_the_pasted_line_never_hides_a_file_with_steps(self):
        for end, exit_code in (9, 1), (3, 0):
            self.use({"run/a.log": holds("ann", 1, end), "run/b1.out": holds("bob", 5, 7),
                      "run/b2.out": "hello\n"})
            line = self.offered()
            self.assertEqual(line, 'IgnoredFiles == {"b2.out"}')
            self.use({}, line)
            self.check(exit_code, *RUN)

    def test_the_pasted_line_never_hides_a_subfolder_with_steps(self):
        self.use({"run/a.log": holds("ann", 1, 9), "run/b/logs/b.log": holds("bob", 5, 7), "run/data/dump": "x"})
        line = self.offered()
        self.assertEqual(line, 'IgnoredFiles == {"data"}')
        self.use({}, line)
        self.assertEqual([doubt["code"] for doubt in self.check_json(2, *RUN)["doubts"] if doubt["class"] == "doubt"],
                         ["unread-folder"])

    def test_a_pattern_covers_the_parts_of_a_log(self):
        self.use({"run/a.log": holds("ann", 1, 2), "run/gc.log": "pause\n", "run/gc.log.1": "pause\n"},
                 'IgnoredFiles == {"gc.log"}')
        self.assertNotIn("warning", self.check(0, *RUN))

    def test_a_declaration_that_is_no_list_or_leaves_nothing_is_refused(self):
        for value, message in ('"a"', "no list of names"), ('{"run/a"}', "no list of names"), ('{"*"}', "every log"):
            self.use({"run/a.log": holds("ann", 1, 2)}, f"IgnoredFiles == {value}")
            self.assertIn(message, self.check(3, *RUN))

    def test_kelpie_s_own_files_need_no_declaration(self):
        self.use({"run/a.log": holds("ann", 1, 2)})
        self.write({"run/result.json": self.check(0, *RUN, "--json")})
        self.check(0, *RUN, "--html", "run/page.html", "--junit", "run/junit.xml", "--sarif", "run/found.sarif")
        self.assertNotIn("warning", self.check(0, *RUN))

    def test_an_empty_log_is_a_doubt_unless_it_is_a_part(self):
        for empty in b"", b"\n", gzip.compress(b""):
            self.use({"run/a.log.1": holds("ann", 1, 2), "run/a.log": "", "run/b.log": empty})
            self.assertEqual([(one["code"], one["file"]) for one in self.check_json(2, *RUN)["doubts"]
                              if one["class"] == "doubt"], [("empty-log", "run/b.log")])
        self.use({}, self.offered())
        self.check(0, *RUN)

    def test_a_log_of_ignored_lines_is_accounted_for(self):
        self.use({"run/a.log": holds("ann", 1, 2), "run/b.log": "2026-05-04T08:00:01Z op=ping\n"},
                 'IgnoredLines == event.op = "ping"')
        self.check(0, *RUN)

    def test_an_archive_that_is_cut_off_never_passes(self):
        packed = gzip.compress("".join(holds("ann", i, i + 1) for i in range(0, 40, 2)).encode())
        for size in range(3, len(packed), 17):
            self.use({"run/a.log.1.gz": packed[:size], "run/a.log": holds("bob", 50, 51)})
            self.assertIn("a.log.1.gz", self.check(3, *RUN))
        self.use({"run/a.log.1.gz": b""})
        self.assertIn("has no bytes", self.check(2, *RUN))


METER = {
    "Meter.tla": """---- MODULE Meter ----
EXTENDS Integers
VARIABLE left
Init == left = 900
Use(n) == n <= left /\\ left' = left - n
Next == \\E n \\in 1..999 : Use(n)
====
""",
    "Meter.cfg": "INIT Init\nNEXT Next\n",
}


class UnfinishedLineTest(EvidenceTest):
    def last_line(self, exit_code, log, more="", *options, name="a.log"):
        self.write(METER, mapping(more + "Mapping == Use(event.n) /\\ left' = event.left", extends="Meter"),
                   {name: log})
        text = self.check(exit_code, name, "--map", "M.tla", *options)
        self.assertEqual("[unfinished-line]" in text, exit_code == 2 or bool(options), text)

    def test_a_rejection_that_reads_the_last_word_is_in_doubt(self):
        for more in "", "Entities == {event.id}\n":
            log = "id=1 n=100 left=800\nid=1 n=100 left=7"
            self.last_line(2, log, more)
            self.last_line(1, log, more, "--accept-doubt", "unfinished-line")
            self.last_line(1, log + "\n", more)
            self.last_line(0, log + "00", more)
        self.last_line(2, "n,left\n100,800\n100,7", name="a.csv")
        self.last_line(2, "left=800 n=100\nleft=700 n=10")
        self.assertIn("[unfinished-line]", self.check(2, "-", "--map", "M.tla", input="n=100 left=8"))

    def test_any_other_rejection_of_that_line_stands(self):
        self.last_line(1, "n=100 left=800\nn=100 left=7 took=12")
        self.last_line(1, "n,left,took\n100,800,3\n100,7,12", name="a.csv")
        self.last_line(1, "n=100 left=800\nn=950 left=7")
        self.last_line(1, '{"n": 100, "left": 8}')
        self.last_line(1, "id=1 n=100 left=5\nid=2 n=100 left=8", "Entities == {event.id}\n")


if __name__ == "__main__":
    unittest.main()
