"""Checks what a test has recorded. Paths in the mark are relative to the test's file.

    @pytest.mark.kelpie("--spec", "Seats.tla")
    def test_office(kelpie_trace):
        kelpie_trace.emit("Reserve", {"n": 2})

The teardown of a fixture may record steps, and it may remove the specification. So the folder is checked when the test
function returns, and again after each teardown that changes it. The last check decides.

Pytest loads this plugin wherever the package is installed. So only annotations may use names that pytest 6 lacks.
"""
from __future__ import annotations

from collections.abc import Generator
from os import scandir  # by name, so that a test which replaces it does not hide a change
from pathlib import Path
from typing import Any

import pytest
from _pytest import runner

from .checker import CheckFailed, check
from .recorder import Recorder

_OWN_FILE = "main.jsonl"  # of the fixture's recorder
_VIOLATION_EXIT = 1
_NO_VERDICT_EXIT = 3  # and above


class _Recording:
    """One run of a test that has the fixture, with the last check of its folder."""

    def __init__(self, item: pytest.Item, recorder: Recorder) -> None:
        self.item = item
        self.recorder = recorder
        self._test_folder = Path(getattr(item, "path", None) or item.fspath).parent  # pytest 6 has only the second
        self.has_returned = False  # the test function raised nothing
        self.call_report: pytest.TestReport | None = None  # until it is logged
        self._checked_files: list[tuple[str, int, int]] | None = None
        self._reports: list[str] = []
        self._failure: Exception | None = None

    def check_if_changed(self) -> None:
        try:
            files = sorted((file.name, file.stat().st_size, file.stat().st_mtime_ns)
                           for file in scandir(self.recorder.folder))
            if files == self._checked_files:
                return
            self._checked_files, self._failure = files, None
            self._check(is_unused=len(files) > 1 and any(file[:2] == (_OWN_FILE, 0) for file in files))
        except Exception as failure:  # a mock of the test may raise anything
            self._failure = failure

    def _check(self, is_unused: bool) -> None:
        """An empty log is a doubt, because its writer may have lost lines. The fixture's recorder loses none."""
        folder = self.recorder.folder
        aside = folder.with_name(f"{folder.name}-{_OWN_FILE}")
        if is_unused:
            (folder / _OWN_FILE).rename(aside)
        try:
            self._reports = [check(folder, *mark.args, cwd=self._test_folder)
                             for mark in self.item.iter_markers("kelpie")]
        finally:
            if is_unused:
                aside.rename(folder / _OWN_FILE)

    @property
    def has_violation(self) -> bool:
        return isinstance(self._failure, CheckFailed) and self._failure.exit_code == _VIOLATION_EXIT

    def conclude(self) -> None:
        """Raises the failure of the check. Requires: all teardown is over."""
        has_verdict = isinstance(self._failure, CheckFailed) and 0 < self._failure.exit_code < _NO_VERDICT_EXIT
        if self._failure is not None and not has_verdict:
            self._checked_files = None  # a mock, which is gone now, may have been the cause
        self.check_if_changed()
        if self._failure is not None:
            pytest.fail(str(self._failure), pytrace=False)
        for report in self._reports:
            self.item.add_report_section("teardown", "kelpie", report)


_running: dict[pytest.Item, _Recording] = {}  # from the setup of the fixture to the end of all teardown


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "kelpie(*options): check the fixture kelpie_trace with `kelpie check OPTIONS`")


@pytest.fixture
def kelpie_trace(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Recorder:
    """A recorder in a new folder. The check covers all that is recorded there until the teardown of the test ends."""
    recording = _running[request.node] = _Recording(request.node, Recorder(tmp_path_factory.mktemp("kelpie")))
    return recording.recorder


def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> object:
    """Holds back the reports until the check is over, so that a violation counts as the failure of the test."""
    if item.get_closest_marker("kelpie") is None and "kelpie_trace" not in getattr(item, "fixturenames", ()):
        return None
    # Plugins that would come after this one go first. One that reruns tests holds back the reports itself.
    hooks = item.ihook.pytest_runtest_protocol.get_hookimpls()
    functions = [hook.function for hook in hooks]
    arguments = {"item": item, "nextitem": nextitem}
    first = functions.index(runner.pytest_runtest_protocol) + 1
    for hook in reversed(hooks[first:functions.index(pytest_runtest_protocol)]):
        result = hook.function(*(arguments[name] for name in hook.argnames))
        if result is not None:
            return result
    item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
    for report in runner.runtestprotocol(item, log=False, nextitem=nextitem):
        item.ihook.pytest_runtest_logreport(report=report)
    item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
    return True


# This runs after the test function, unless that raised.
@pytest.hookimpl(trylast=True)  # type: ignore[misc]  # pluggy 1.0 has no annotations
def pytest_runtest_call(item: pytest.Item) -> None:
    if getattr(item, "_excinfo", None):  # pytest keeps the skip or failure of a unittest method, and raises nothing
        return
    marks = list(item.iter_markers("kelpie"))
    if item not in _running and not marks:
        return
    if item not in _running or not marks or any(mark.kwargs for mark in marks):
        pytest.fail('nothing was checked: a test needs both the fixture kelpie_trace and a mark such as '
                    '@pytest.mark.kelpie("--spec", "Seats.tla"), without keyword arguments', pytrace=False)
    _running[item].has_returned = True
    _running[item].check_if_changed()


def pytest_fixture_post_finalizer() -> None:
    for recording in _running.values():
        if recording.has_returned:
            recording.check_if_changed()


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    for recording in _running.values():
        if recording.call_report is report:
            recording.call_report = None


def _expect_only_a_violation(recording: _Recording, report: pytest.TestReport) -> None:
    """The mark xfail stands for a known violation, which a check without a verdict has not shown."""
    if hasattr(report, "wasxfail") and not recording.has_violation:
        del report.wasxfail
        report.outcome = "failed"


def _finish(recording: _Recording, teardown: pytest.CallInfo[None]) -> bool:
    """Returns whether the failure of the check has become that of the teardown."""
    item = recording.item
    del _running[item]
    recording.recorder.close()  # a later event would not be checked
    if not recording.has_returned:
        return False
    call = runner.CallInfo.from_call(recording.conclude, "call", reraise=KeyboardInterrupt)
    if call.excinfo is None:
        return False
    if recording.call_report is not None:
        # Whoever runs the test has the report already, so it changes in place.
        fields = vars(recording.call_report)
        times = {name: fields[name] for name in ("duration", "start", "stop") if name in fields}
        failed = item.ihook.pytest_runtest_makereport(item=item, call=call)
        _expect_only_a_violation(recording, failed)
        fields.clear()
        fields.update(vars(failed), **times)
    elif teardown.excinfo is None:
        teardown.excinfo = call.excinfo
    else:
        item.add_report_section("teardown", "kelpie", str(call.excinfo.value))
    return teardown.excinfo is call.excinfo


# Unlike the hooks of the teardown, this also runs after a teardown that has raised.
# It comes first, and so sees the report after the mark xfail has changed it.
@pytest.hookimpl(hookwrapper=True, tryfirst=True)  # type: ignore[misc]
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
    recording = _running.get(item)
    has_failed_check = recording is not None and call.when == "teardown" and _finish(recording, call)
    outcome = yield
    if recording is not None and has_failed_check:
        _expect_only_a_violation(recording, outcome.get_result())
    if recording is not None and call.when == "call":
        recording.call_report = outcome.get_result()
