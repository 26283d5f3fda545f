"""Checks what a test has recorded. Paths in the mark are relative to the test's file.

    @pytest.mark.kelpie("--spec", "Seats.tla")
    def test_office(kelpie_trace):
        kelpie_trace.emit("Reserve", {"n": 2})
"""
from collections.abc import Iterator

import pytest

from .checker import CheckFailed, check
from .recorder import Recorder

RECORDER = pytest.StashKey[Recorder]()


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "kelpie(*options): check the fixture kelpie_trace with `kelpie check OPTIONS`")


@pytest.fixture
def kelpie_trace(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Recorder]:
    """A recorder in a new folder. The folder is checked, and the recorder closed, when the test function returns."""
    with Recorder(tmp_path_factory.mktemp("kelpie")) as recorder:
        request.node.stash[RECORDER] = recorder
        yield recorder


# This runs after the test function, unless that raised. In the fixture's teardown, a violation would count as an error
# of a test that passed.
@pytest.hookimpl(trylast=True)  # type: ignore[misc]  # pluggy 1.0 has no annotations
def pytest_runtest_call(item: pytest.Item) -> None:
    recorder = item.stash.get(RECORDER, None)
    marks = list(item.iter_markers("kelpie"))
    if recorder is None and not marks:
        return
    if recorder is None or not marks or any(mark.kwargs for mark in marks):
        pytest.fail('nothing was checked: a test needs both the fixture kelpie_trace and a mark such as '
                    '@pytest.mark.kelpie("--spec", "Seats.tla"), without keyword arguments', pytrace=False)
    recorder.close()  # a later event would not be checked
    for mark in marks:
        try:
            item.add_report_section("call", "kelpie", check(recorder.folder, *mark.args, cwd=item.path.parent))
        except (CheckFailed, OSError) as failure:
            raise pytest.fail.Exception(str(failure), pytrace=False) from None
