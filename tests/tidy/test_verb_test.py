"""What `./kelpie test changed` selects from this build's table, and the summary at the end of a run."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[2] / "command" / "testing"
TABLE = Path(sys.argv.pop(1))


def run_script(name, *arguments):
    command = [sys.executable, "-B", SCRIPTS / name, *arguments]
    return subprocess.run(command, check=True, text=True, capture_output=True).stdout


def select(*files):
    with tempfile.TemporaryDirectory() as folder:
        run_script("select_tests.py", TABLE, folder, *files)
        return set(Path(folder, "pattern").read_text()[2:-2].split("|")), Path(folder, "targets").read_text().split()


class SelectionTest(unittest.TestCase):
    def test_a_library_selects_the_tests_above_it(self):
        tests, targets = select("checker/refine/stepper.cpp")
        self.assertLessEqual({"law_test", "oracle_test", "cli_mapping_test", "demo", "tidy_test"}, tests)
        self.assertFalse({"value_test", "explore_test", "impl_wal_test", "node_torture_test", "sweep_test"} & tests)
        self.assertNotIn("all", targets)
        self.assertNotIn("impl_tests", targets)

    def test_the_reference_system_selects_its_sweeps(self):
        tests, _ = select("impl/machines/lease/lease_actor.cpp")
        self.assertLessEqual({"sweep_test", "guards_test", "impl_lease_test", "node_torture_test"}, tests)
        self.assertNotIn("law_test", tests)

    def test_a_test_file_selects_itself(self):
        self.assertEqual(select("tests/cli/witness_test.cpp")[0], {"cli_witness_test", "tidy_test"})

    def test_a_page_selects_the_tests_of_pages(self):
        self.assertEqual(select("docs/cli.md")[0], {"docs_test", "tidy_test"})
        self.assertEqual(select("checker/refine/README.md")[0], {"tidy_test"})

    def test_a_shared_or_unknown_file_selects_all(self):
        every = {line.split("\t")[0] for line in TABLE.read_text().splitlines()}
        for file in ("cmake/tests.cmake", "checker/kelpie.h", "new/file.cpp"):
            self.assertEqual(select(file)[0], every, file)


class SummaryTest(unittest.TestCase):
    def test_it_has_each_stage_and_each_skipped_test(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "stages").write_text("release build\t0\t61 100 21\nlint\t1\t5 4 0\n")
            Path(folder, "release.xml").write_text("""<testsuite>
<testcase name="a"><system-out>[ RUN      ] A.One
a_test.cpp:3: Skipped
needs ptrace
[  SKIPPED ] A.One (0 ms)
[  SKIPPED ] A.One</system-out></testcase>
<testcase name="b"><skipped/><system-out>s
skipped: no schema</system-out></testcase>
<testcase name="c"><system-out>fine</system-out></testcase></testsuite>""")
            lines = [" ".join(line.split()) for line in run_script("summarize_run.py", folder, "70").splitlines()]
        self.assertEqual(lines[2:], ["release build passed 1:01 2:01", "lint FAILED 0:05 0:04", "in all 1:10 2:05",
                                     "Skipped:", "release a (A.One): needs ptrace", "release b: no schema"])


if __name__ == "__main__":
    unittest.main()
