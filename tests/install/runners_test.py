"""The examples of examples/test-runners and the Python package, from the archive and with Debian's tools.

usage: runners_test.py FOLDER CLASS      FOLDER has the archive.
"""
import json
import os
import platform
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

ARCHIVE, = Path(sys.argv.pop(1)).resolve().glob("*.tar.gz")


class ArchiveTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.top = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="a team ")))
        subprocess.run(["tar", "-xzf", ARCHIVE, "-C", cls.top, "--strip-components", "1"], check=True)
        cls.share = cls.top / "share/kelpie"
        cls.environment = {"PATH": f"{cls.top}/bin:/usr/bin:/bin", "HOME": str(cls.top), "TMPDIR": str(cls.top),
                           "LC_ALL": "C.UTF-8"}

    def setUp(self):
        self.project = shutil.copytree(self.share / "examples/test-runners", self.top / self.id())

    def expect(self, passes, command, *texts, **environment):
        result = subprocess.run(command, cwd=self.project, env=self.environment | environment, text=True, timeout=600,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode == 0, passes, result.stdout)
        for text in texts:
            self.assertIn(text, result.stdout)
        return result.stdout

    def check_runner(self, command, passed, failed):
        self.expect(True, command, passed)
        self.expect(False, command, failed, "Seats violated at event 3", "> n <= free", "set by event 2", OVERSELL="1")
        self.edit("Seats.tla", "n <= free", "n < free")
        self.expect(False, command, failed, "Seats violated at event 3", "> n < free")

    def check_doubt(self, command, test_file, passed, failed):
        self.edit("Seats.tla", "Next ==", "Sells == <>(free < 0)\nNext ==")
        with (self.project / "specs/Seats.cfg").open("a") as model:
            model.write("\nPROPERTY Sells\n")
        path = self.project / test_file
        text = path.read_text()
        path.write_text(text.replace('"--strict"', '"--jobs=1"'))
        self.expect(False, command, failed, "to resolve open-obligation: ")
        path.write_text(text.replace('"--strict"', '"--accept-doubt", "open-obligation"'))
        self.expect(True, command, passed)

    def edit(self, name, old, new):
        path = self.project / "specs" / name
        path.write_text(path.read_text().replace(old, new))


class GoTest(ArchiveTest):
    COMMAND = ["go", "test", "./..."]

    def test_example(self):
        self.check_runner(self.COMMAND, "ok ", "--- FAIL: TestOffice")

    def test_a_doubt_fails_until_it_is_accepted(self):
        self.check_doubt(self.COMMAND, "office_test.go", "ok ", "--- FAIL: TestOffice")

    def test_a_changed_model_file_ends_a_cached_pass(self):
        self.expect(True, self.COMMAND)
        self.expect(True, self.COMMAND, "(cached)")
        self.edit("Seats.cfg", "5", "6")
        self.expect(False, self.COMMAND, "Seats violated at event 1")


class CargoTest(ArchiveTest):
    def test_example(self):
        self.check_runner(["cargo", "test", "--offline"], "1 passed", "1 failed")

    def test_a_doubt_fails_until_it_is_accepted(self):
        self.check_doubt(["cargo", "test", "--offline"], "tests/office.rs", "1 passed", "1 failed")


class JunitTest(ArchiveTest):
    def test_example(self):
        # Maven writes into its repository, so it gets links to Debian's. Debian 12 has its own version of Surefire.
        subprocess.run(["cp", "-rs", "/usr/share/maven-repo", self.top / "repository"], check=True)
        command = ["mvn", "--offline", "--batch-mode", f"-Dmaven.repo.local={self.top}/repository",
                   "-Dsurefire.version=2.22.3", f"-DargLine='-Djava.io.tmpdir={self.top}'", "test"]
        self.check_runner(command, "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0", "Tests run: 1, Failures: 1")


class PythonTest(ArchiveTest):
    PYTEST = ["python3", "-m", "pytest", "--strict-markers", "-rA"]

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        wheel, = cls.share.glob("python/*.whl")
        for command in (["venv", "--system-site-packages", "--without-pip", cls.top],
                        ["pip", "install", "--quiet", "--no-index", wheel]):
            subprocess.run(["python3", "-m", *command], env=cls.environment, check=True)

    def save(self, name, text):
        (self.project / name).write_text(textwrap.dedent(text))
        return name

    def test_example(self):
        self.check_runner(self.PYTEST, "1 passed", "= 1 failed in")

    def test_a_doubt_fails_until_it_is_accepted(self):
        self.check_doubt(self.PYTEST, "test_office.py", "1 passed", "= 1 failed in")

    def test_only_a_violation_is_an_expected_failure(self):
        name = self.save("specs/test_known.py", """
            import pytest
            pytestmark = [pytest.mark.xfail(strict=True),
                          pytest.mark.kelpie("--spec", "Seats.tla", "--require-end")]

            def test_violation(kelpie_trace): kelpie_trace.emit("Reserve", [6])
            def test_bad_inconclusive(kelpie_trace): kelpie_trace.emit("Reserve", [1])
            def test_bad_input(kelpie_trace): pass
            """)
        self.expect(False, [*self.PYTEST, name], "2 failed, 1 xfailed in", "exited with 2", "exited with 3")
        self.save("conftest.py", """
            import pytest, _pytest.runner
            pytest_runtest_protocol = pytest.hookimpl(tryfirst=True)(
                lambda item, nextitem: _pytest.runner.pytest_runtest_protocol(item, nextitem))
            """)
        self.expect(False, [*self.PYTEST, name], "2 errors", "exited with 2", "exited with 3")

    def test_a_missing_checker_fails(self):
        self.expect(False, [self.top / "bin/python3", "-m", "pytest"], "kelpie is not on the PATH", PATH=os.curdir)

    def test_only_a_checked_trace_passes(self):
        name = self.save("specs/test_cases.py", """
            import pytest
            from kelpie import Recorder
            seats = pytest.mark.kelpie("--spec", "Seats.tla", "--strict")

            def test_good_unrelated(): pass
            @seats
            def test_good_other_nodes(kelpie_trace):
                causes = []
                for node, incarnation, free in [("z/1", 1, 4), (".a", 1, 3), (".a", 2, 2)]:
                    with Recorder(kelpie_trace.folder, node, incarnation) as trace:
                        causes = [trace.emit("Reserve", [1], updates={"free": free}, causes=causes)]

            def test_bad_no_mark(kelpie_trace): kelpie_trace.emit("Reserve", [1])
            @seats
            def test_bad_no_fixture(): pass
            @seats
            def test_bad_no_event(kelpie_trace): pass
            @pytest.mark.kelpie("--spec", "Seats.tla", strict=True)
            def test_bad_keyword(kelpie_trace): kelpie_trace.emit("Reserve", [1])
            @seats
            @pytest.mark.kelpie("--spec", "Seats.tla", "--require-end")
            @seats
            def test_bad_inconclusive(kelpie_trace): kelpie_trace.emit("Reserve", [1])
            @seats
            def test_bad_by_itself(kelpie_trace): raise ValueError("its own reason")
            """)
        output = self.expect(False, [*self.PYTEST, name], "6 failed, 2 passed in", "exited with 2", "exited with 3",
                             "ValueError: its own reason")
        self.assertNotRegex(output, "PASSED .*test_bad")

    def test_a_unittest_method_is_checked_only_if_it_has_passed(self):
        name = self.save("specs/test_methods.py", """
            import unittest, pytest

            @pytest.mark.kelpie("--spec", "Seats.tla")
            class Office(unittest.TestCase):
                @pytest.fixture(autouse=True)
                def recorder(self, kelpie_trace): self.trace = kelpie_trace

                def test_good(self): self.trace.emit("Reserve", [1])
                def test_bad(self): self.trace.emit("Reserve", [6])
                def test_bad_by_itself(self): self.fail("its own reason")
                @unittest.skip("closed")
                def test_skipped(self): pass
                def test_skips_itself(self): self.skipTest("closed")
                @unittest.expectedFailure
                def test_known_failure(self): self.fail()
                @pytest.mark.xfail(strict=True)
                def test_known_violation(self): self.trace.emit("Reserve", [6])
            """)
        output = self.expect(False, [*self.PYTEST, name], "= 2 failed, 1 passed, 2 skipped, 2 xfailed in",
                             "AssertionError: its own reason", "Seats violated")
        self.assertNotRegex(output, "PASSED .*test_bad|exited with 3")

    def test_the_plugin_works_without_the_names_that_pytest_7_has_added(self):
        self.save("older.py", """
            import pytest
            del pytest.StashKey, pytest.Stash, pytest.CallInfo, pytest.Config, pytest.TestReport
            """)
        self.check_runner([*self.PYTEST, "-p", "older"], "1 passed", "= 1 failed in")

    def test_the_check_comes_after_all_teardown_and_no_mock_answers_it(self):
        name = self.save("specs/test_late.py", """
            import subprocess, unittest.mock, kelpie, pytest
            pytestmark = pytest.mark.kelpie("--spec", "Seats.tla", "--require-end")

            @pytest.fixture
            def last_steps():
                steps = []
                yield steps
                for step in steps: step()

            def end(trace, count):
                trace.emit("Reserve", [count])
                trace.emit(kind="end")

            def test_good_end_in_teardown(last_steps, kelpie_trace): last_steps.append(lambda: end(kelpie_trace, 1))
            def test_bad_step_in_teardown(last_steps, kelpie_trace): last_steps.append(lambda: end(kelpie_trace, 6))
            @pytest.mark.xfail(strict=True)
            def test_known_violation(kelpie_trace): end(kelpie_trace, 6)
            def test_bad_mock_that_stays(kelpie_trace):
                for name in ("run", "Popen"):
                    unittest.mock.patch.object(subprocess, name, lambda *words, **options:
                                               subprocess.CompletedProcess(words, 0, "", "")).start()
                end(kelpie_trace, 6)
                pytest.raises(kelpie.CheckFailed, kelpie.check, kelpie_trace.folder, "--spec", "specs/Seats.tla")
            """)
        output = self.expect(False, [*self.PYTEST, name], "2 failed, 1 passed, 1 xfailed in", "conforms to Seats")
        self.assertNotRegex(output, "PASSED .*test_bad|DID NOT RAISE")
        self.save("conftest.py", """
            import pytest, _pytest.runner
            pytest_runtest_protocol = pytest.hookimpl(tryfirst=True)(
                lambda item, nextitem: _pytest.runner.pytest_runtest_protocol(item, nextitem))
            """)
        self.expect(False, [*self.PYTEST, name, "-k", "bad_step"], "1 error", "Seats violated")

    def test_a_fixture_may_provide_the_specification(self):
        name = self.save("specs/test_made.py", """
            import os, pathlib, shutil, pytest
            HERE = pathlib.Path(__file__).parent

            @pytest.fixture
            def made(request):
                (HERE / "made").mkdir()
                for name in ("Seats.tla", "Seats.cfg"): shutil.copy(HERE / name, HERE / "made")
                request.applymarker(pytest.mark.kelpie("--spec", "made/Seats.tla"))
                yield
                shutil.rmtree(HERE / "made")

            @pytest.fixture
            def last_counts(kelpie_trace):
                counts = []
                yield counts
                for count in counts: kelpie_trace.emit("Reserve", [count])

            def test_good_before(made, kelpie_trace): kelpie_trace.emit("Reserve", [1])
            def test_good_after(kelpie_trace, made): kelpie_trace.emit("Reserve", [1])
            def test_good_in_teardown(made, last_counts): last_counts.append(1)
            @pytest.mark.kelpie("--spec", "Seats.tla")
            def test_good_without_a_path(kelpie_trace, monkeypatch):
                monkeypatch.setenv("PATH", os.curdir)
                kelpie_trace.emit("Reserve", [1])
            def test_bad(made, kelpie_trace): kelpie_trace.emit("Reserve", [6])
            def test_bad_in_teardown(made, kelpie_trace, last_counts):
                kelpie_trace.emit("Reserve", [5])
                last_counts.append(1)
            """)
        output = self.expect(False, [*self.PYTEST, name], "= 2 failed, 4 passed in", "violated at event 2")
        self.assertNotRegex(output, "PASSED .*test_bad|exited with 3")

    def test_a_violation_is_one_failed_test_with_reruns_or_a_teardown_that_raises(self):
        name = self.save("specs/test_again.py", """
            import pytest
            pytestmark = pytest.mark.kelpie("--spec", "Seats.tla")
            COUNTS = [1, 6]

            @pytest.fixture
            def broken():
                yield
                raise ValueError("in the teardown")

            def test_raises(broken, kelpie_trace): kelpie_trace.emit("Reserve", [6])
            def test_always(kelpie_trace): kelpie_trace.emit("Reserve", [6])
            def test_at_first(kelpie_trace): kelpie_trace.emit("Reserve", [COUNTS.pop()])
            """)
        self.expect(False, [*self.PYTEST, name, "-k", "raises"], "= 1 failed, 2 deselected, 1 error in",
                    "Seats violated", "in the teardown")
        rerun = """
            from _pytest.runner import runtestprotocol
            def pytest_runtest_protocol(item, nextitem):
                reports = runtestprotocol(item, log=False, nextitem=nextitem)
                if any(report.failed for report in reports):
                    item._initrequest()
                    reports = runtestprotocol(item, log=False, nextitem=nextitem)
                for report in reports: item.ihook.pytest_runtest_logreport(report=report)
                return True
            """
        # Pytest loads the first before Kelpie's plugin, and the second after it.
        for plugin, options in (("rerun.py", ["-p", "rerun"]), ("conftest.py", [])):
            self.save(plugin, rerun)
            self.expect(False, [*self.PYTEST, *options, name, "-k", "not raises"],
                        "= 1 failed, 1 passed, 1 deselected in", "Seats violated")

    def test_recorder(self):
        self.expect(True, ["python3", self.save("record.py", """
            import collections, concurrent.futures, enum, os, sys, pytest
            from kelpie import Recorder
            trace = Recorder("run")
            pytest.raises(FileExistsError, Recorder, "run")
            pytest.raises(TypeError, trace.emit, "A", [object()])
            pytest.raises(TypeError, trace.emit, "A", seq=7)
            trace.emit("A", [{"b", "a"}, {(1, 2): True}, collections.deque([2**70]), enum.Enum("E", {"X": "é"}).X])
            sys.setswitchinterval(1e-6)
            list(concurrent.futures.ThreadPoolExecutor(4).map(trace.emit, ["B"] * 2000))
            os._exit(0)
            """)])
        events = self.expect(True, ["kelpie", "trace", "cat", "run", "--no-header"]).splitlines()
        self.assertEqual(len(events), 2001)
        self.assertEqual(json.loads(events[0])["args"],
                         [{"#set": ["a", "b"]}, {"#map": [[[1, 2], True]]}, [{"#bigint": str(2**70)}], "é"])

    def test_adapter_loop(self):
        adapter = self.save("adapter.py", """
            from kelpie.drive import serve
            def apply(name, args, client):
                global free
                free = args["Capacity"] if name == "init" else free - min(args.get("n", 0), 4)
                return {"updates": {"free": free}}
            serve({"inputs": {"Reserve": ["n"]}, "probes": []}, apply)
            """)
        drive = ["kelpie", "drive", "--spec", "specs/Seats.tla", "--runs", "20"]
        self.expect(True, [*drive, "--constant", "Capacity=4", "--", "python3", adapter], "conforms to Seats")
        self.expect(False, [*drive, "--", "python3", adapter], "Seats violated", "Reserve(n = 5)")

    def test_type_checkers_see_the_types(self):
        name = self.save("wrong.py", "import kelpie.drive\nkelpie.Recorder(1)\nkelpie.drive.serve({}, 2)\n")
        self.expect(False, ["python3", "-m", "mypy", name], '1 to "Recorder"', '2 to "serve"', "Found 2 errors")


class WheelTest(ArchiveTest):
    """The wheel that has the checker. No environment is activated, and the PATH has no `kelpie`."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.environment["PATH"] = "/usr/bin:/bin"
        (cls.top / ARCHIVE.name).symlink_to(ARCHIVE)
        script = Path(__file__).resolve().parents[2] / "command/package/platform_wheel.py"
        cls.wheel = Path(subprocess.check_output([sys.executable, script, cls.top / ARCHIVE.name], text=True).strip())

    def test_a_new_environment(self):
        self.assertRegex(self.wheel.name, rf"^kelpie_checker-[0-9.]+-py3-none-manylinux_2_34_{platform.machine()}.whl$")
        self.expect(True, ["python3", "-m", "wheel", "unpack", self.wheel, "--dest", self.top])  # verifies each digest
        # The system's packages provide pip and pytest.
        self.expect(True, ["python3", "-m", "venv", "--system-site-packages", "--without-pip", "new env"])
        python, kelpie = self.project / "new env/bin/python3", self.project / "new env/bin/kelpie"
        pip = [python, "-m", "pip", "--quiet"]
        self.expect(True, [*pip, "install", "--no-index", "--no-compile", self.wheel])
        self.expect(True, [python, "-m", "pytest"], "1 passed", PATH=os.curdir)

        counter = Path(__file__).resolve().with_name("counter.jsonl")  # needs Z3
        self.expect(True, [kelpie, "check", counter, "--spec", counter.with_name("Counter.tla")], "conforms to Counter")
        (self.project / "a.jsonl").write_text('{"header": {"format": "kelpie.trace/1", "specs": ["KelpieLease"]}}\n')
        self.expect(False, [kelpie, "check", "a.jsonl"], "new env/share/kelpie/specs/KelpieLease.trace.cfg")

        # The wheel without a checker has the same modules and the same plugin. The PATH does not replace the checker.
        self.expect(True, [*pip, "install", "--no-index", *self.share.glob("python/*.whl")])
        (self.project / "kelpie").symlink_to("/bin/true")
        self.expect(False, [python, "-m", "pytest"], "Seats violated at event 3", OVERSELL="1", PATH=os.curdir)
        self.expect(True, [*pip, "uninstall", "--yes", "kelpie-checker"])
        self.assertEqual([path for path in self.project.glob("new env/*/kelpie/**/*") if path.is_file()], [])
        self.assertFalse(kelpie.exists())

    def test_a_target_folder(self):
        self.expect(True, ["python3", "-m", "pip", "install", "--quiet", "--no-index", "--no-compile", self.wheel,
                           "--target", ".packages"])
        self.expect(True, ["python3", "-m", "pytest"], "1 passed", PYTHONPATH=".packages")


if __name__ == "__main__":
    unittest.main()
