"""The servers of one recording. They listen on loopback only, and all are killed when the recording ends or fails."""
import contextlib
import http.client
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Callable, Iterator, Optional, TypeVar

HOST = "127.0.0.1"
WAIT_SECONDS_MAX = 120
T = TypeVar("T")


class RecordingError(Exception):
    """The servers did not do what the recording needs."""


class Processes:
    """Starts servers in a scratch folder, and appends the output of each to NAME.log in another folder."""

    def __init__(self, scratch: Path, cleanup: contextlib.ExitStack) -> None:
        self.scratch = scratch
        self._cleanup = cleanup
        self._running: dict[str, tuple[subprocess.Popen[bytes], Path]] = {}
        self._is_interrupted = False
        cleanup.callback(self._kill_all)
        # The handler raises nothing: an exception in the middle of `start` or of the cleanup would leave a server.
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, self._interrupt)

    def reserve_port(self) -> int:
        """A free port. It stays bound, so that no other program gets it while its server is down."""
        holder = self._cleanup.enter_context(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind((HOST, 0))
        return int(holder.getsockname()[1])

    def start(self, name: str, command: list[str], logs: Path) -> None:
        assert name not in self._running, name
        if shutil.which(command[0]) is None:
            raise RecordingError(f"{command[0]} is not on the PATH; README.md says how to get it")
        # etcd would take options from the environment.
        environment = {key: os.environ[key] for key in ("PATH", "LD_LIBRARY_PATH") if key in os.environ}
        path = logs / f"{name}.log"
        with path.open("ab") as log:
            process = subprocess.Popen(command, cwd=self.scratch, env={**environment, "TZ": "UTC"},
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log)
            self._running[name] = process, path

    def kill(self, name: str) -> None:
        process, _ = self._running[name]
        process.kill()
        process.wait()
        del self._running[name]

    def pause(self, name: str) -> None:
        self._running[name][0].send_signal(signal.SIGSTOP)

    def resume(self, name: str) -> None:
        self._running[name][0].send_signal(signal.SIGCONT)

    def wait_for(self, what: str, probe: Callable[[], Optional[T]]) -> T:
        """The first true result of the probe. A server that does not answer yet is asked again."""
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while time.monotonic() < deadline:
            if self._is_interrupted:
                raise RecordingError("interrupted")
            for name, (process, log) in self._running.items():
                if process.poll() is not None:
                    last_line = log.read_text(errors="replace").strip().rpartition("\n")[2]
                    raise RecordingError(f"{name} exited with {process.returncode}: {last_line}")
            with contextlib.suppress(OSError, http.client.HTTPException):
                if result := probe():
                    return result
            time.sleep(0.2)
        raise RecordingError(f"waited {WAIT_SECONDS_MAX} seconds in vain for {what}")

    def _interrupt(self, *_: object) -> None:
        self._is_interrupted = True

    def _kill_all(self) -> None:
        for name in list(self._running):
            self.kill(name)


@contextlib.contextmanager
def supervise() -> Iterator[Processes]:
    with contextlib.ExitStack() as cleanup:
        yield Processes(Path(cleanup.enter_context(tempfile.TemporaryDirectory())), cleanup)
