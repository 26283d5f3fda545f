"""`./kelpie test`: what it selects for a change, for lint and for the night, and the summary at the end of a run."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCRIPTS = ROOT / "command" / "testing"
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

    def test_a_library_does_not_select_the_tests_of_those_that_share_its_unit(self):
        self.assertIn("outside_test", select("checker/os/outside.cpp")[0])
        self.assertNotIn("outside_test", select("checker/load/spec_loading.cpp")[0])

    def test_a_folder_does_not_select_the_tests_of_those_that_share_its_program(self):
        tests, targets = select("tests/search/hints_test.cpp")
        self.assertEqual((tests, targets), ({"search_test", "tidy_test"}, ["tidy_test", "verb_tests"]))

    def test_a_page_selects_the_tests_of_pages(self):
        self.assertEqual(select("docs/cli.md")[0], {"docs_test", "tidy_test"})
        self.assertEqual(select("checker/refine/README.md")[0], {"tidy_test"})

    def test_a_shared_or_unknown_file_selects_all(self):
        every = {line.split("\t")[0] for line in TABLE.read_text().splitlines()}
        for file in ("cmake/tests.cmake", "checker/kelpie.h", "new/file.cpp"):
            self.assertEqual(select(file)[0], every, file)


class FolderTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = Path(scratch.name)

    def write(self, name, text=""):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def run_here(self, *command, code=0):
        environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        done = subprocess.run(command, cwd=self.root, env=environment, text=True, capture_output=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout


class LintSelectionTest(FolderTest):
    def setUp(self):
        super().setUp()
        for name in "a/same.cpp", "a/edited.cpp", "a/edited.h", "a/moved.cpp", "a/exempt.cpp", ".clang-tidy":
            self.write(name, f"// {name}\n")
        self.write(".ci/lint-exempt.txt", "a/exempt.cpp\n")
        shutil.copy(ROOT / ".ci/lint.sh", self.root / ".ci")
        self.run_here("git", "init", "-q")
        self.commit()
        self.write(".ci/last-release.txt", self.run_here("git", "rev-parse", "HEAD"))

    def commit(self):
        self.run_here("git", "add", "-A")
        self.run_here("git", "-c", "user.name=A", "-c", "user.email=a@example.com", "commit", "-qm", "A commit")

    def selected(self):
        lines = self.run_here("bash", ".ci/lint.sh", "--list", "--since-release").splitlines()
        self.notes = "\n".join(line for line in lines if line.startswith("lint: "))
        return [line for line in lines if not line.startswith("lint: ")]

    def test_files_that_differ_are_selected_whether_committed_or_not(self):
        self.assertEqual(self.selected(), [])
        self.write("a/edited.h")
        self.write("a/exempt.cpp")
        (self.root / "a/moved.cpp").rename(self.root / "a/there.cpp")
        self.commit()
        self.write("a/edited.cpp")
        self.write("a/new.py")
        self.assertEqual(self.selected(), ["a/edited.cpp", "a/edited.h", "a/new.py", "a/there.cpp"])

    def test_a_file_that_is_exempt_no_longer_is_selected(self):
        self.write(".ci/lint-exempt.txt", "a/same.cpp\n")
        self.assertEqual(self.selected(), ["a/exempt.cpp"])

    def test_changed_checks_select_nothing_and_say_so(self):
        self.write(".clang-tidy")
        self.assertEqual(self.selected(), [])
        self.assertIn("the checks differ", self.notes)

    def test_without_the_release_or_git_all_is_selected(self):
        every = [".ci/lint.sh", "a/edited.cpp", "a/edited.h", "a/moved.cpp", "a/same.cpp"]
        self.write(".ci/last-release.txt", "1" * 40 + "\n")
        self.assertEqual(self.selected(), every)
        self.assertIn("every file", self.notes)
        shutil.rmtree(self.root / ".git")
        self.assertEqual(self.selected(), every)
        self.assertIn("every file", self.notes)


class LintUnitsTest(FolderTest):
    def tidy(self, *arguments, code=0):
        return self.run_here(sys.executable, "-B", ROOT / ".ci/tidy_units.py", *arguments, code=code)

    def check(self, files, code):
        if not shutil.which("clang-tidy"):
            print("skipped: no clang-tidy")
            self.skipTest("no clang-tidy")
        shutil.copy(ROOT / ".clang-tidy", self.root)
        self.write("compile_commands.json", "[]")
        for name, text in files.items():
            self.write(name, text)
        return self.tidy(".", *files, code=code)

    def test_the_groups_of_a_tree_share_units(self):
        files = {"a/x/1.cpp": "\n" * 4000, "a/y/1.cpp": "\n" * 3000, "a/z/1.cpp": "\n" * 1000, "a/z/1.h": "",
                 "b/x/1.cpp": "int main() {}\n", "b/x/2.cpp": "int main() {}\n"}
        for name, text in files.items():
            self.write(name, text)
        self.assertEqual(self.tidy("--list", ".", *files).splitlines(),
                         ["a/x/1.cpp a/z/1.cpp a/z/1.h", "a/y/1.cpp", "b/x/1.cpp", "b/x/2.cpp"])

    def test_a_header_is_checked_although_no_file_includes_it(self):
        header = {"a/x/bad.h": "#pragma once\nextern int __count;\n"}
        for others in {}, {"a/x/good.h": ""}, {"a/y/good.cpp": ""}:
            self.assertIn("'__count' is reserved", self.check({**header, **others}, 1))

    def test_a_name_in_two_groups_is_no_finding_and_hides_none(self):
        text = "namespace {\nint count;\n}\n"
        self.assertIn("was split", self.check({"a/x/1.cpp": text, "a/y/1.cpp": text}, 0))
        self.assertIn("use nullptr", self.check({"a/x/1.cpp": text, "a/y/1.cpp": text + "int* none = 0;\n"}, 1))


class StagesTest(FolderTest):
    """Runs the verb with functions and programs that only say how they were called."""

    STUBS = """
        root=$PWD build=$PWD/build/release
        source command/test.sh
        say() { :; }
        install_packages() { :; }
        provide_servers() { :; }
        provide_actionlint() { :; }
        build() { echo "build $*" >>calls; [ "${FAILING:-}" != build ] || exit 70; }
        build_preset() { echo "preset $1" >>calls; [ "$1" != "${FAILING:-}" ]; }
        ctest() { echo "ctest ${2##*/} $4 $5" "${@:12}" >>calls; }
        test_verb "$@"
    """
    LONG = ["build all", "ctest release -L nightly"]
    SANITIZED = ["preset sanitize-all", "ctest sanitize-all -LE nightly -L sanitized"]
    THREADS = ["preset tsan", "ctest tsan -LE nightly -L threads"]

    def setUp(self):
        super().setUp()
        shutil.copytree(SCRIPTS, self.root / "command/testing")
        shutil.copy(ROOT / "command/test.sh", self.root / "command")
        self.write(".ci/lint.sh", 'echo lint "$@" >>calls\n')

    def calls(self, *arguments, failing="", code=0):
        self.write("calls")
        self.run_here("env", f"FAILING={failing}", "bash", "-c", self.STUBS, "kelpie", *arguments, code=code)
        return (self.root / "calls").read_text().splitlines()

    def test_a_failed_build_is_in_the_summary(self):
        result = subprocess.run(["env", "FAILING=build", "bash", "-c", self.STUBS, "kelpie", "release"], cwd=self.root,
                                text=True, capture_output=True)
        self.assertEqual((result.returncode, result.stderr), (70, ""))
        self.assertRegex(result.stdout, r"release build +FAILED +\d+:\d\d")

    def test_ci_lints_what_differs_from_the_release(self):
        self.assertCountEqual(self.calls(), ["lint --since-release", "build all", "ctest release -LE nightly",
                                             "preset fuzz", "ctest fuzz -LE nightly -L sanitized"])
        self.assertEqual(self.calls("lint"), ["lint"])

    def test_the_night_runs_every_stage_even_after_a_failure(self):
        self.assertCountEqual(self.calls("nightly"), ["lint", *self.LONG, *self.SANITIZED, *self.THREADS])
        self.assertCountEqual(self.calls("nightly", failing="sanitize-all", code=1),
                              ["lint", *self.LONG, self.SANITIZED[0], *self.THREADS])

    def test_each_stage_of_the_night_runs_alone_and_has_a_job(self):
        workflow = (ROOT / ".github/workflows/nightly.yml").read_text()
        for stage, calls in dict(long=self.LONG, lint=["lint"], sanitized=self.SANITIZED, threads=self.THREADS).items():
            self.assertEqual(self.calls("nightly", stage), calls)
            self.assertRegex(workflow, rf"stage: \[.*\b{stage}\b")
        self.assertEqual(self.calls("nightly", "-R", "x"), ["build all", "ctest release -L nightly -R x"])
        self.assertEqual(self.calls("nightly", "other", code=3), [])


class ReleaseTest(unittest.TestCase):
    def test_the_counts_of_the_last_release_are_kept(self):
        release = (ROOT / ".ci/last-release.txt").read_text()[:8]
        counts = json.loads((ROOT / f"bench/released/{release}.json").read_text())
        self.assertEqual(counts["format"], "kelpie.bench_baseline/1")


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
