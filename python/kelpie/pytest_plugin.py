"""Checks what a test has recorded. Paths in the mark are relative to the test's file.

    @pytest.mark.kelpie("--spec", "Seats.tla")
    def test_office(kelpie_trace):
        kelpie_trace.emit("Reserve", {"n": 2})
"""
from __future__ import annotations

import pytest
from _pytest.runner import runtestprotocol

from .checker import CheckFailed, check
from .recorder import Recorder

RECORDER = pytest.StashKey[Recorder]()
HAS_RETURNED = pytest.StashKey[bool]()  # the test function raised nothing
FAILURES = pytest.StashKey[list[pytest.TestReport]]()  # present while the reports of a test are held back


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "kelpie(*options): check the fixture kelpie_trace with `kelpie check OPTIONS`")


@pytest.fixture
def kelpie_trace(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Recorder:
    """A recorder in a new folder. The recorder is closed, and the folder checked, after the teardown of the test."""
    recorder = request.node.stash[RECORDER] = Recorder(tmp_path_factory.mktemp("kelpie"))
    request.node.stash[HAS_RETURNED] = False
    request.config.add_cleanup(recorder.close)  # for a teardown that raises
    return recorder


def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> bool | None:
    """Holds back the reports until the check is over, so that a violation counts as the failure of the test."""
    if item.get_closest_marker("kelpie") is None:
        return None
    item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
    failures: list[pytest.TestReport] = []
    item.stash[FAILURES] = failures
    for report in runtestprotocol(item, log=False, nextitem=nextitem):
        item.ihook.pytest_runtest_logreport(report=failures[0] if failures and report.when == "call" else report)
    item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
    return True


# This runs after the test function, unless that raised.
@pytest.hookimpl(trylast=True)  # type: ignore[misc]  # pluggy 1.0 has no annotations
def pytest_runtest_call(item: pytest.Item) -> None:
    marks = list(item.iter_markers("kelpie"))
    if RECORDER not in item.stash and not marks:
        return
    if RECORDER not in item.stash or not marks or any(mark.kwargs for mark in marks):
        pytest.fail('nothing was checked: a test needs both the fixture kelpie_trace and a mark such as '
                    '@pytest.mark.kelpie("--spec", "Seats.tla"), without keyword arguments', pytrace=False)
    item.stash[HAS_RETURNED] = True


def _check_folder(item: pytest.Item) -> None:
    for mark in item.iter_markers("kelpie"):
        try:
            report = check(item.stash[RECORDER].folder, *mark.args, cwd=item.path.parent)
        except (CheckFailed, OSError) as failure:
            raise pytest.fail.Exception(str(failure), pytrace=False) from None
        item.add_report_section("teardown", "kelpie", report)


# This runs after the teardown of all fixtures, which may record steps and which removes their mocks, unless it raised.
@pytest.hookimpl(trylast=True)  # type: ignore[misc]
def pytest_runtest_teardown(item: pytest.Item) -> None:
    if RECORDER in item.stash:
        item.stash[RECORDER].close()  # a later event would not be checked
    if not item.stash.get(HAS_RETURNED, False):
        return
    call = pytest.CallInfo.from_call(lambda: _check_folder(item), "call", reraise=KeyboardInterrupt)
    if call.excinfo is None:
        return
    if FAILURES not in item.stash:
        raise call.excinfo.value  # another plugin runs the test, and has reported its call
    item.stash[FAILURES].append(item.ihook.pytest_runtest_makereport(item=item, call=call))
