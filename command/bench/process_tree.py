"""Counts the instructions of a command with all its threads and child processes.

Valgrind names its files by the process id. A forked child inherits its parent's counters, and `exec` discards them and
overwrites the files. So callgrind dumps the counters before each of these calls, and _Collector moves the files away.
"""
import os
import re
from collections.abc import Callable
from pathlib import Path

import callgrind
from counts import Count
from errors import RunError

DUMPS = [f"--dump-before={function}" for function in ("fork", "_Fork", "vfork", "clone", "execve")]
# Callgrind follows the call stack, and aborts when Go handles a signal on another stack. Cachegrind has no dumps.
CACHEGRIND = ["--tool=cachegrind", "--cache-sim=no"]
GO_START = b"/sys/kernel/mm/transparent_hugepage/hpage_pmd_size"  # Go's runtime opens this first
GO_HEAP_MAX = "1GiB"  # the collector runs only beyond this
GO_START_BYTES_MAX = 1 << 16  # of a log
VALGRIND_FAILURE = re.compile(r"^(?:Callgrind|Cachegrind|valgrind|vex[^:\n]*): .*(?:Assertion|impossible|unhandled).*",
                              re.MULTILINE)

Run = Callable[[list[str], dict[str, str], Callable[[], bool]], None]  # the command's prefix, variables, and is_done


def _go_environment() -> dict[str, str]:
    """Idle threads spin for as long as the machine lets them, and the collector paces itself by the clock."""
    return {"GOMAXPROCS": "1", "GOGC": "off", "GOMEMLIMIT": os.environ.get("GOMEMLIMIT", GO_HEAP_MAX)}


class _Collector:
    """Renames logs and dumps while they are written. Valgrind needs much longer to start than one poll takes."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._unread: dict[Path, int] = {}  # the logs whose beginning is not whole yet, with the size that was read
        self.logs: dict[str, list[Path]] = {}  # by process, in the order of its programs
        self.dumps: list[Path] = []
        self.has_go = False

    def collect(self) -> None:
        for name in os.listdir(self._folder):
            if name.startswith("log."):
                logs = self.logs.setdefault(name[len("log."):], [])
                logs.append((self._folder / name).rename(self._folder / f"kept-{name}.{len(logs)}"))
                self._unread[logs[-1]] = 0
            elif re.fullmatch(r"count\.\d+\.\d+", name):
                self.dumps.append((self._folder / name).rename(self._folder / f"kept-dump.{len(self.dumps)}"))
        for log, read_size in list(self._unread.items()):
            if log.stat().st_size > read_size:
                with log.open("rb") as file:
                    start = file.read(GO_START_BYTES_MAX)
                self.has_go |= GO_START in start
                self._unread[log] = len(start)
                if len(start) == GO_START_BYTES_MAX:
                    del self._unread[log]

    def all_logs(self) -> list[Path]:
        return [log for logs in self.logs.values() for log in logs]

    def is_fork(self, process: str) -> bool:
        """The log of a child that has not called `exec` begins in the middle of the line of its fork."""
        with self.logs[process][-1].open("rb") as log:
            return log.read(4) == b" -->"


def _blame_valgrind(collector: _Collector, tree_name: str) -> None:
    for log in collector.all_logs():
        if failure := VALGRIND_FAILURE.search(log.read_text("utf-8", "replace")):
            raise RunError(f"in {tree_name}, valgrind failed, and a newer version may be needed: {failure[0]}")


def _read(collector: _Collector, folder: Path, working_folder: Path, tree_name: str) -> Count:
    ends = {process: folder / f"count.{process}" for process in collector.logs}
    if lost := sum(not callgrind.is_complete(end) for end in ends.values()):
        _blame_valgrind(collector, tree_name)
        raise RunError(f"in {tree_name}, {lost} of {len(ends)} processes left no count, because SIGKILL ended them or "
                       "they still run; stop a server with SIGTERM, and wait for it")
    profile = callgrind.Profile()
    for dump in collector.dumps:
        profile.add(dump)
    parent_max = 0
    children = []  # whose fork callgrind did not notice
    for process, end in ends.items():
        total_before = profile.total
        profile.add(end)
        if collector.is_fork(process) and not profile.is_last_partial:
            children.append(profile.total - total_before)
        else:
            parent_max = max(parent_max, profile.total - total_before)
    return callgrind.count_of(profile, collector.all_logs(), working_folder, process_count=len(ends),
                              repeated_max=sum(min(child, parent_max) for child in children))


def count(run: Run, folder: Path, working_folder: Path, tree_name: str, is_go: bool, method: int) -> Count | None:
    """Returns None as soon as a Go program starts, unless `is_go` is set. The folder takes valgrind's files."""
    if is_go:
        prefix = [*callgrind.core_prefix(folder), *CACHEGRIND, f"--cachegrind-out-file={folder}/count.%p"]
    else:
        prefix = callgrind.command_prefix(folder, DUMPS if method > 1 else [])
    collector = _Collector(folder)

    def needs_other_tool() -> bool:
        collector.collect()
        return collector.has_go and not is_go

    try:
        run(prefix, _go_environment() if is_go and method > 1 else {}, needs_other_tool)
    except RunError:
        if not needs_other_tool():
            _blame_valgrind(collector, tree_name)
            raise
    return None if needs_other_tool() else _read(collector, folder, working_folder, tree_name)
