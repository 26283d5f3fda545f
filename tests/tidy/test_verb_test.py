"""`./kelpie test`: what it selects for a change, for lint and for the night, and the summary at the end of a run."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCRIPTS = ROOT / "command" / "testing"
TABLE = Path(sys.argv.pop(1))

TIERS = dict(line.split("\t")[:2] for line in TABLE.read_text().splitlines())


def run_script(name, *arguments):
    return subprocess.run([sys.executable, "-B", SCRIPTS / name, *arguments], text=True, capture_output=True)


def select(*arguments, mode="--changed"):
    """The tests, with `sanitizers` among them if that stage is selected, and the targets."""
    with tempfile.TemporaryDirectory() as folder:
        run_script("select_tests.py", TABLE, folder, mode, *arguments).check_returncode()
        tests = set(Path(folder, "pattern").read_text()[2:-2].split("|"))
        stages = {"sanitizers"} if Path(folder, "sanitized").exists() else set()
        return tests | stages, Path(folder, "targets").read_text().split()


def slices():
    script = 'root=$1; source "$root/command/test.sh"; echo "${slices[@]}"'
    return subprocess.check_output(["bash", "-c", script, "-", ROOT], text=True).split()


def law_files():
    return {str(file.relative_to(ROOT)) for file in ROOT.glob("tests/**/*_test.*")
            if file.suffix != ".pyc"
            and re.search(r"(?m)include .tests/support/seeds[.]h|^import seeds|^from seeds .*for_each_seed",
                          file.read_text())}


def covered_by(tier):
    rows = [line.split("\t") for line in TABLE.read_text().splitlines()]
    return {path for _, its_tier, _, paths, _ in rows if its_tier == tier for path in paths.split()}


class TiersTest(unittest.TestCase):
    def test_each_test_of_ctest_is_in_a_tier_that_the_verb_runs(self):
        listing = subprocess.check_output(["ctest", "--test-dir", TABLE.parent, "--show-only"], text=True)
        self.assertCountEqual(re.findall(r"Test +#\d+: (.*)", listing), TIERS)
        self.assertLessEqual(set(TIERS.values()), {"quick", "ci", *slices()})

    def test_the_quick_tier_has_the_main_job_and_needs_no_real_node(self):
        tests, targets = select("quick", *TIERS, mode="--tier")
        self.assertLessEqual({"node_named_specs_test", "law_test_sample", "tla_sany_test", "tidy_test"}, tests)
        self.assertFalse({"all", "kelpie-node", "docs_test", "impl_tests", "reference_tests"} & set(targets))

    def test_quick_has_a_sample_of_each_law_of_the_checker_that_ci_runs_whole(self):
        samples = {test.removesuffix("_sample"): tier for test, tier in TIERS.items() if test.endswith("_test_sample")}
        self.assertEqual({(tier, TIERS[test]) for test, tier in samples.items()}, {("quick", "ci")})
        rows = [line.split("\t") for line in TABLE.read_text().splitlines()]
        laws = law_files() & {path for name, _, targets, paths, _ in rows for path in paths.split()
                              if name.startswith("evidence_") or targets in ("checker_tests", "verb_tests")}
        self.assertGreater(len(laws), 20)
        self.assertEqual(laws - covered_by("quick"), set())

    def test_options_narrow_a_tier_and_must_leave_a_test(self):
        self.assertEqual(select("quick", "law_test_sample", "law_test", "docs_test", mode="--tier"),
                         ({"law_test_sample"}, ["checker_tests"]))
        self.assertRaises(subprocess.CalledProcessError, select, "quick", "docs_test", mode="--tier")

    def test_a_slice_whose_tests_are_not_in_the_build_fails(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "table").write_text("a_test\tci\t\t\t\n")
            done = run_script("select_tests.py", Path(folder, "table"), folder, "--tier", "spark", "a_test")
        self.assertEqual(done.returncode, 1)
        self.assertIn("no test of 'spark'", done.stderr)

    def test_the_jobs_whose_tests_need_micromamba_install_it(self):
        rows = [line.split("\t") for line in (ROOT / "tests/skips.tsv").read_text().splitlines()]
        patterns = [row[0] for row in rows if re.search("micromamba|python3.13", row[-1])]
        needing = {tier for test, tier in TIERS.items() if any(re.fullmatch(pattern, test) for pattern in patterns)}
        workflow = (ROOT / ".github/workflows/nightly.yml").read_text()
        step = re.search(r"fromJSON\('(.*)'\), matrix.slice.*\n +uses: mamba-org/setup-micromamba@", workflow)
        self.assertLessEqual(needing, set(json.loads(step[1])))

    def test_each_law_runs_from_new_seeds_at_night(self):
        laws = law_files()
        self.assertGreater(len(laws), 20)
        self.assertEqual(laws - covered_by("laws"), {"tests/support/seeds_test.cpp"})


class SelectionTest(unittest.TestCase):
    def test_a_change_selects_from_all_tiers(self):
        tests, _ = select("impl/machines/lease/lease_actor.cpp")
        self.assertEqual({TIERS[test] for test in tests}, {"quick", "ci", "extended"})

    def test_a_reader_selects_the_sanitizers(self):
        self.assertIn("sanitizers", select("trace/file/input.cpp")[0])
        self.assertNotIn("sanitizers", select("trace/README.md", "tla/specs/KelpieWAL.tla", "checker/kelpie.h")[0])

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
        self.assertEqual(select("tests/semantics/witness_test.cpp")[0], {"cli_witness_test", "tidy_test"})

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
        every = {test for test, tier in TIERS.items() if tier in ("quick", "ci", "extended")}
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
        provide() { echo "$*" >needs; }
        select_tier() { echo "$1_target" >"$records/targets"; echo "$1_tests" >"$records/pattern"; }
        build() { echo "build $*" >>calls; [ "${FAILING:-}" != build ] || exit 70; }
        build_preset() { echo "preset $1" >>calls; [ "$1" != "${FAILING:-}" ]; }
        ninja() { echo "c++ -MF a.o.d -o a.o -c a.cpp"; }
        ctest() { echo "ctest ${2##*/}" "${@:11}" >>calls; [ ! -f results.xml ] || cp results.xml "$8"; }
        test_verb "$@"
    """
    RELEASE = ["build all", "ctest release -LE nightly"]
    FUZZ = ["preset fuzz", "ctest fuzz -LE nightly -L sanitized"]

    def setUp(self):
        super().setUp()
        shutil.copytree(SCRIPTS, self.root / "command/testing")
        shutil.copy(ROOT / "command/test.sh", self.root / "command")
        self.write(".ci/lint.sh", 'echo lint "$@" >>calls\n')
        self.write("tests/skips.tsv", "a\tneeds root\n")

    def calls(self, *arguments, failing="", code=0):
        self.write("calls")
        self.output = self.run_here("env", f"FAILING={failing}", "bash", "-uc", self.STUBS, "-", *arguments, code=code)
        return (self.root / "calls").read_text().splitlines()

    def tier(self, name):
        return [f"build {name}_target", f"ctest release -I 1,,1 -R {name}_tests"]

    def test_a_failed_build_is_in_the_summary(self):
        result = subprocess.run(["env", "FAILING=build", "bash", "-c", self.STUBS, "kelpie", "release"], cwd=self.root,
                                text=True, capture_output=True)
        self.assertEqual((result.returncode, result.stderr), (70, ""))
        self.assertRegex(result.stdout, r"release build +FAILED +\d+:\d\d")

    def test_the_default_is_the_quick_tier(self):
        self.assertEqual(self.calls(), self.tier("quick"))
        self.assertEqual((self.root / "needs").read_text(), "quick\n")

    def test_ci_runs_both_tiers_and_lints_what_differs_from_the_release(self):
        self.assertCountEqual(self.calls("ci"), ["lint --since-release", *self.tier("ci")])
        shutil.copy(ROOT / ".ci/run", self.root / ".ci")
        for failing in "test", "test ci":
            self.write("kelpie", f'#!/bin/sh\necho "$*"; [ "$*" != "{failing}" ]\n')
            (self.root / "kelpie").chmod(0o755)
            self.assertEqual(self.run_here("bash", ".ci/run", code=1), "test\ntest ci\n")

    def test_the_released_words_keep_their_meaning(self):
        self.assertCountEqual(self.calls("all"), ["lint --since-release", *self.RELEASE, *self.FUZZ])
        self.assertEqual(self.calls("release"), self.RELEASE)
        self.assertEqual(self.calls("-R", "x"), ["build all", "ctest release -LE nightly -R x"])
        self.assertEqual(self.calls("fuzz"), self.FUZZ)
        self.assertEqual(self.calls("lint"), ["lint"])
        self.assertEqual(self.calls("nightly", "lint"), ["lint"])
        self.assertEqual(self.calls("nightly", "long"), ["build all", "ctest release -L nightly"])
        self.assertEqual(self.calls("nightly", "-R", "x"), ["build all", "ctest release -L nightly -R x"])
        self.assertEqual(self.calls("nightly", "sanitized"),
                         ["preset sanitize-all", "ctest sanitize-all -LE nightly -L sanitized"])
        self.assertEqual(self.calls("nightly", "threads"), ["preset tsan", "ctest tsan -LE nightly -L threads"])

    def test_the_night_runs_every_slice_even_after_a_failure(self):
        every = [call for name in slices() for call in self.calls("nightly", name)]
        self.assertEqual(self.calls("nightly"), every)
        self.assertEqual(self.calls("nightly", failing="fuzz", code=1),
                         [call for call in every if not call.startswith("ctest fuzz")])

    def test_each_slice_runs_alone_and_has_a_job(self):
        workflow = (ROOT / ".github/workflows/nightly.yml").read_text()
        self.assertEqual(re.search(r"slice: \[(.*?)\]", workflow, re.DOTALL)[1].replace(",", " ").split(), slices())
        self.assertEqual(self.calls("nightly", "extended"), self.tier("extended") + self.FUZZ)
        self.assertEqual(self.calls("nightly", "tables"), self.tier("tables"))
        parts = [self.calls("nightly", name)[1].split()[-1] for name in slices() if name.startswith("sanitized")]
        self.assertEqual(parts, [f"{part + 1},,{len(parts)}" for part in range(len(parts))])
        self.assertEqual(self.calls("nightly", "other", code=3), [])

    def test_a_warning_of_an_earlier_build_fails_the_run(self):
        self.write("build/release/unused.o.warnings", "warning")
        self.calls()
        self.write("a.cpp", "void f() { int unused; }\n")
        command = ["sh", ROOT / "cmake/keep_warnings.sh", "c++", "-Wall", "-o", "build/release/a.o", "-c", "a.cpp"]
        self.run_here(*command)
        self.assertEqual(self.calls(code=1), self.tier("quick"))
        self.write("a.cpp", "error\n")
        self.run_here(*command, code=1)
        self.write("a.cpp")
        self.run_here(*command)
        self.calls()

    def test_a_skip_fails_the_run_unless_it_is_listed(self):
        for name, output, code in (("a", "skipped: needs root", 0), ("a", "skipped: needs go", 1),
                                   ("ab", "skipped: needs root", 1), ("a", "OK (skipped=1)", 1)):
            self.write("results.xml", f'<testcase name="{name}"><system-out>{output}</system-out></testcase>')
            self.calls(code=code)
            self.assertEqual("FAILED: these skips are not listed" in self.output, code == 1)

    def test_a_slice_that_runs_no_test_fails_and_says_what_is_missing(self):
        output = "<system-out>skipped: needs root\n{}</system-out>"
        for skipped in ("<skipped/>" + output.format(""), output.format("[  PASSED  ] 0 tests."),
                        output.format("Ran 2 tests in 0.1s\n\nOK (skipped=2)")):
            self.write("results.xml", f'<testsuite><testcase name="a">{skipped}</testcase></testsuite>')
            self.calls("nightly", "spark", code=1)
            self.assertRegex(self.output, "FAILED: spark .*: needs root")
            self.assertRegex(self.output, "spark tests +FAILED")
            self.write("results.xml", f'<testsuite><testcase name="a">{skipped}</testcase><testcase/></testsuite>')
            self.calls("nightly", "spark")
        self.write("results.xml", "<testsuite/>")
        self.calls("nightly", "spark", code=1)
        self.assertRegex(self.output, "FAILED: spark .*: .*selected")

    def test_a_test_whose_only_case_fails_has_run(self):
        self.write("results.xml", '<testsuite><testcase name="a"><failure/>'
                                  "<system-out>[  PASSED  ] 0 tests.</system-out></testcase></testsuite>")
        self.calls("nightly", "spark")
        self.assertNotIn("ran no test", self.output)


class WithoutDpkgTest(FolderTest):
    def test_the_command_names_what_it_needs_and_goes_on_to_cmake(self):
        shutil.copytree(ROOT / "command", self.root / "command")
        for name in "kelpie", "CMakeLists.txt":
            shutil.copy(ROOT / name, self.root)
        self.write("bin/cmake", '#!/bin/sh\necho "cmake was called with $*"; exit 1\n')
        (self.root / "bin/cmake").chmod(0o755)
        for name in "bash cksum cut dirname flock fold mkdir paste sed sort tail tee".split():
            (self.root / "bin" / name).symlink_to(shutil.which(name))
        done = subprocess.run([self.root / "kelpie", "demo"], env={"PATH": str(self.root / "bin")}, text=True,
                              capture_output=True)
        self.assertEqual(done.returncode, 70, done.stderr)
        self.assertRegex(done.stderr, r"(?s)no dpkg.* libz3-dev .*cmake was called with .*-DKELPIE_WERROR=OFF")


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
            Path(folder, "skips").write_text("# a comment\na|b\tneeds ptrace\nb\tschema\n")
            done = run_script("summarize_run.py", folder, "70", Path(folder, "skips"))
        lines = [" ".join(line.split()) for line in done.stdout.splitlines()]
        self.assertEqual(done.returncode, 0)
        self.assertEqual(lines[2:], ["release build passed 1:01 2:01", "lint FAILED 0:05 0:04", "in all 1:10 2:05",
                                     "Skipped:", "release a (A.One): needs ptrace", "release b: no schema"])


if __name__ == "__main__":
    unittest.main()
