"""The stages of the Spark job, without Spark: they give the result of one check, or an error."""

import contextlib
import gzip
import io
import json
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

from evidence_fixture import guess_of, run_verb
from entities.spark.spark_fixture import ACCOUNTS, account_lines, compact_json, findings_of
from entities.spark.spark_stages import KELPIE, MAP, StagesTest, spark

from kelpie.spark_job import cluster

LINES, FAULTS = account_lines(400)
LOG = compact_json(LINES)


def with_line(number, text):
    lines = LOG.splitlines(keepends=True)
    return "".join(lines[:number - 1] + [text] + lines[number - 1:])


class SparkJob(StagesTest):
    def setUp(self):
        super().setUp()
        self.write(ACCOUNTS, {"app.log": LOG})

    def assert_like_one_check(self, exit_code, trace, *names, options=MAP, **sizes):
        one = run_verb(self.folder, "check", trace, *options, "--json")
        found_code, output = self.finish(self.partition(*names or [trace], options=options, **sizes), "--json")
        self.assertEqual((found_code, one.returncode), (exit_code, exit_code), output + one.stdout)
        self.maxDiff = None
        found, expected = json.loads(output), json.loads(re.sub(r"; the history ends at byte \d+", "", one.stdout))
        self.assertEqual(findings_of(found), findings_of(expected))
        if not names:
            self.assertEqual(found["checks"][0]["text"], expected["checks"][0]["text"])
        return found["checks"][0]

    def test_lines_of_one_several_all_and_no_entities(self):
        self.assertLessEqual({"add", "move", "fee", "heartbeat"}, {line["op"] for line in LINES[100:]})
        found = self.assert_like_one_check(1, "app.log", part_count=3)
        self.assertEqual([failure["line"] for failure in found["entities"]["failures"]], FAULTS)

    def test_a_correct_log_passes_although_a_part_has_no_entity(self):
        self.write({"one.log": compact_json([{"op": "open", "id": "a"}, {"op": "close", "id": "a"}])})
        self.assert_like_one_check(0, "one.log")
        self.assert_like_one_check(0, "one.log", part_count=1)

    def test_blank_lines_skipped_text_and_a_torn_end_keep_their_numbers(self):
        self.write({"app.log": with_line(300, "\n\nstarting again\n") + '{"op":"open","i'})
        found = self.assert_like_one_check(1, "app.log", options=(*MAP, "--skip-text"))
        self.assertLessEqual({302, 404}, {doubt["line"] for doubt in found["doubts"]})

    def test_the_header_of_a_table_reaches_all_pieces_and_parts(self):
        columns = ("op", "id", "to", "n", "left")
        rows = [columns, *([str(line.get(name, "")) for name in columns] for line in LINES)]
        self.write({"app.csv": "".join(",".join(row) + "\r\n" for row in rows)})
        exit_code, output = self.finish(self.partition("app.csv", piece_bytes=2500), "--json")
        failures = json.loads(output)["checks"][0]["entities"]["failures"]
        self.assertEqual((exit_code, [failure["line"] - 1 for failure in failures]), (1, FAULTS))

    def test_rotated_parts(self):
        self.write({"logs/app.log.1.gz": gzip.compress(compact_json(LINES[:150]).encode()),
                    "logs/app.log": compact_json(LINES[150:])})
        self.assert_like_one_check(1, "logs", "logs/app.log.1.gz", "logs/app.log")
        # One check reads the older part too, and finds that the log violates with it. The job cannot.
        exit_code, output = self.finish(self.partition("logs/app.log"), "--json")
        self.assertEqual(exit_code, 2, output)
        for result in (json.loads(output)["checks"][0], self.check_json(1, "logs/app.log", *MAP)):
            self.assertEqual([guess_of(doubt) for doubt in result["doubts"]], ["missing-part"])

    def test_entity_start_counts_the_lines_of_all_parts(self):
        start = 'EntityStart == stage = "open" /\\ balance = 0 /\\ LineNumber <= 152\nEntityDone'
        closes = [{"op": "close", "id": f"z{i}"} for i in range(4)]
        module = ACCOUNTS["spec/M.tla"].replace("EntityDone", start).replace("KelpieEntities", "Kelpie")
        self.write({"spec/M.tla": module,
                    "logs/app.log.1": compact_json(LINES[:150]), "logs/app.log": compact_json(closes)})
        failures = self.assert_like_one_check(1, "logs", "logs/app.log.1", "logs/app.log")["entities"]["failures"]
        self.assertEqual([one["entity"] for one in failures if one["entity"] >= "z"], ["z2", "z3"])

    def test_the_first_error_is_that_of_one_check(self):
        self.write({"app.log": with_line(300, '{"op":"open",,}\n') + "{,}\n"})
        self.assertIn("app.log:300", self.assert_like_one_check(3, "app.log")["text"])
        self.write({"app.log": with_line(200, '{"op":"open"}\n') + "{,}\n"})
        self.assertIn("app.log:200  cannot be evaluated", self.assert_like_one_check(3, "app.log")["text"])

    def test_repeated_tasks_change_nothing(self):
        before = sorted(self.folder.rglob("*"))
        self.assertEqual(self.partition(piece_bytes=10**6), self.partition(piece_bytes=10**6))
        self.assertEqual(sorted(self.folder.rglob("*")), before)

    def test_a_damaged_part_is_an_error(self):
        self.write({"app.log": compact_json(account_lines(400, fault_share=0)[0])})
        first, second = self.partition(piece_bytes=5000)
        intact = self.check_part(1, second)
        self.assertEqual(spark.report(self.job, KELPIE, [self.check_part(0, first), intact], [])[0], 0)
        key, (rows, text) = first[-1]
        rows, text = rows.splitlines(keepends=True), text.splitlines(keepends=True)
        self.assertGreater(len(rows), 2)
        damages = {
            "lost with its row": (rows[:-1], text[:-1], "lacks lines"),
            "lost at the end": (rows, text[:-1], "has not the line"),
            "lost": (rows, text[1:], "has not the line"),
            "added": (rows, text + text[-1:], "cannot be checked"),
            "repeated": (rows[:1] + rows[:-1], text[:1] + text[:-1], "repeats this line"),
            "altered": (rows, [text[0].replace(b"}", b',"x":1}'), *text[1:]], "has not the line"),
            "cut": (rows, [text[0][:9] + b"\n", *text[1:]], "has not the line"),
        }
        for name, (some_rows, some_text, message) in damages.items():
            with self.subTest(name):
                damaged = self.check_part(0, [*first[:-1], (key, (b"".join(some_rows), b"".join(some_text)))])
                exit_code, output = spark.report(self.job, KELPIE, [damaged, intact], [])
                self.assertEqual(exit_code, 3, output)
                self.assertIn(message, output.decode())
        foreign = self.check_part(0, [((0, *key[1:]), value) for key, value in second])
        self.assertIn(b"belongs to another part", spark.report(self.job, KELPIE, [foreign, intact], [])[1])
        for piece in (1, self.piece_count - 1):
            with self.assertRaisesRegex(spark.JobError, f"piece {piece} of the log"):
                self.check_part(0, [record for record in first if record[0][1] != piece])
        for outcomes in ([intact], [intact, intact]):
            with self.assertRaisesRegex(spark.JobError, "each .* 2 parts"):
                spark.report(self.job, KELPIE, outcomes, [])

    def test_parts_of_different_readings_are_an_error(self):
        first = self.partition(piece_bytes=10**6)[0]
        self.write({"app.log": "heartbea_".join(LOG.rsplit("heartbeat", 1))})
        self.assertEqual(self.finish([first, self.partition(piece_bytes=10**6)[1]])[0], 3)

    def test_a_log_that_changes(self):
        log = spark.open_log("app.log")
        self.write({"app.log": LOG + LOG})
        ranges = spark.list_ranges(log, 37)
        self.assertEqual(b"".join(line for bounds in ranges for line in spark.read_range(log, *bounds)), LOG.encode())
        self.write({"app.log": "\n" + LOG})
        with self.assertRaisesRegex(spark.JobError, "was replaced or truncated"):
            list(spark.read_range(log, *ranges[-1]))

    def test_what_cannot_be_split_is_refused(self):
        mapping = ACCOUNTS["spec/M.tla"]
        self.write({"indented.log": "".join(json.dumps(line, indent=1) + "\n" for line in LINES[:90]),
                    "trace.log": with_line(300, '10:00:01 ERROR failed\n\tfor no reason\n'),
                    "spec/Causal.tla": mapping.replace("MODULE M", "MODULE Causal").replace(
                        "<<>>", '[node |-> event.op, order |-> "causal"]'),
                    "spec/Whole.tla": '---- MODULE Whole ----\nEXTENDS Account\nVARIABLE event\n'
                                      'OtherLines == "ignored"\nMapping == event.op = "fee" /\\ Fee\n====\n',
                    "wide.log": LOG.encode("utf-16")})
        self.assert_refused("indented.log:2: .*records of several lines", "indented.log", piece_bytes=2000)
        self.assert_refused("trace.log:301: .*continues .*record", "trace.log")
        self.assert_refused("order .* one file", options=("--map", "spec/Causal.tla"), piece_bytes=10**6)
        self.assert_refused("defines Entities", options=("--map", "spec/Whole.tla"), piece_bytes=10**6)
        self.assert_refused("only text in UTF-8", "wide.log")
        self.assert_refused("--follow cannot be used", options=(*MAP, "--follow"))
        with self.assertRaisesRegex(spark.JobError, "may have altered it"):
            list(spark.restore_lines("app.log", ["\ufffd".encode()]))

    def test_arguments(self):
        _, of_check, of_report = spark.parse_arguments(["app.log", *MAP, "--junit", "j.xml", "--strict", "--json"])
        self.assertEqual((of_check, of_report), ([*MAP, "--strict"], ["--json", "--junit=j.xml"]))
        with contextlib.redirect_stderr(io.StringIO()) as errors:
            self.assertEqual(spark.main(["a.log", "b.log", *MAP]), 3)
        self.assertIn("cannot order several", errors.getvalue())
        job = spark.make_job([spark.open_log("app.log")], 2, [f"--map={Path.cwd()}/spec/M.tla"])
        self.assertEqual(job.options[0], "--map=spec/M.tla")
        self.assertEqual({Path(name).name for name in job.files}, {"M.tla", "Account.tla", "Account.cfg"})

    def test_the_script_alone_finds_its_modules_in_the_installation(self):
        def run():
            return subprocess.run([sys.executable, "-IB", "spark.py", "--help"], capture_output=True, text=True,
                                  env={**os.environ, "PATH": str(self.folder / "prefix/bin")})

        shutil.copy(spark.__file__, "spark.py")
        self.write({"prefix/bin/kelpie": ""})
        Path("prefix/bin/kelpie").chmod(0o755)
        self.assertEqual((run().returncode, "with --archive" in run().stderr), (3, True))
        shutil.copytree(Path(spark.__file__).parent, "prefix/share/kelpie/python/kelpie")
        self.assertEqual((run().returncode, "--older" in run().stdout), (0, True))

    def test_an_executor_needs_only_the_modules_that_it_is_sent(self):
        context = mock.Mock()
        cluster.send_modules(context, str(self.folder))
        path = context.addPyFile.call_args.args[0].removeprefix("file://")
        task = f"import sys; sys.path.append({path!r}); import kelpie.spark_job.cluster"
        subprocess.run([sys.executable, "-ISB", "-c", task], check=True)

    def test_an_unknown_option_is_the_checkers_message(self):
        with self.assertRaisesRegex(spark.JobError, "exited with 3: .*--typo"):
            with spark.run_check([*KELPIE, "check", "--typo"], self.folder):
                pass


if __name__ == "__main__":
    unittest.main()
