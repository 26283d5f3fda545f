"""Runs programs with a time limit, and ends them when the verb is interrupted."""
import contextlib
import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

TIMEOUT_SECONDS = 3600
POLL_SECONDS = 0.02

_running: set[int] = set()  # process groups
_stopped = threading.Event()


@dataclass(frozen=True)
class Finished:
    failure: str  # empty: the exit code was 0
    output: str  # standard output and standard error


def _kill(group: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, signal.SIGKILL)


def stop_all() -> None:
    """Ends the programs of all threads, and any that they start later."""
    _stopped.set()
    for group in list(_running):
        _kill(group)


def _wait(process: "subprocess.Popen[str]", is_done: Callable[[], bool] | None) -> Finished:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        try:
            output, _ = process.communicate(timeout=POLL_SECONDS if is_done else TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            if is_done and is_done():
                _kill(process.pid)
                return Finished("", "")
            continue
        code = process.returncode
        return Finished("" if code == 0 else f"exited with {code}" if code > 0 else f"ended by signal {-code}", output)
    _kill(process.pid)
    return Finished(f"did not end within {TIMEOUT_SECONDS} s", "")


def run(command: list[str], folder: Path, environment: dict[str, str] | None = None,
        is_done: Callable[[], bool] | None = None) -> Finished:
    """Adds the variables to this process's own, and ends the program as soon as is_done returns true."""
    try:
        process = subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=True,
                                   env=os.environ | (environment or {}))
    except OSError as error:
        return Finished(f"could not be started: {error.strerror}", "")
    with process:
        _running.add(process.pid)
        if _stopped.is_set():
            _kill(process.pid)
        try:
            return _wait(process, is_done)
        finally:
            _running.discard(process.pid)
