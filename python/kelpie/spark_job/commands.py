"""Runs the checker in a temporary folder, so that Spark may repeat a task, and reads its results."""
from __future__ import annotations

import contextlib
import json
import os
import re
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO, Any, Optional

from .job import INPUT_FOLDER, Job, JobError, PieceError
from .options import LINES_OPTIONS, split_options


def stand_in(name: str) -> str:
    """What the checker reads in place of a log. The end of the name may say that it is a table."""
    return INPUT_FOLDER + re.sub(r"[^\w.-]", "_", os.path.basename(name), flags=re.ASCII)


@contextlib.contextmanager
def task_folder(job: Job, scratch: Optional[str]) -> Iterator[Path]:
    """A copy of the folder in which the job was submitted."""
    with tempfile.TemporaryDirectory(prefix="kelpie-", dir=scratch) as root:
        for name, content in job.files.items():
            Path(root + name).parent.mkdir(parents=True, exist_ok=True)
            Path(root + name).write_bytes(content)
        folder = Path(root + job.folder)
        (folder / INPUT_FOLDER).mkdir(parents=True)
        yield folder


@contextlib.contextmanager
def run_check(command: Sequence[str], folder: Path) -> Iterator[IO[bytes]]:
    """Gives the checker's input. Afterwards its result is in kelpie-result."""
    with open(folder / "kelpie-result", "wb") as out, open(folder / "kelpie-errors", "wb") as errors:
        process = subprocess.Popen([*command, "--json"], cwd=folder, stdin=subprocess.PIPE, stdout=out, stderr=errors)
    assert process.stdin is not None
    try:
        # After an error the checker stops reading, and its result says why.
        with contextlib.suppress(BrokenPipeError), process.stdin:
            yield process.stdin
    except BaseException:
        process.kill()
        raise
    finally:
        process.wait()
    with open(folder / "kelpie-result", "rb") as result:
        start = result.read(64)
    if not 0 <= process.returncode <= 3 or not start or b'"kelpie.error/' in start:
        why = " ".join((folder / "kelpie-errors").read_text(errors="replace")[-2000:].split())
        raise JobError(f"kelpie check exited with {process.returncode}: {why}")


def error_line(result: Any, file: str) -> int:
    """0 if the error is about no line of that file."""
    places = [one["place"] for one in result["diagnostics"] if one.get("place")] + [result["event"] or {}]
    return next((place["line"] or 0 for place in places if place.get("file") == file), 0)


def move_places(value: Any, file: str, name: str, shift: int) -> Any:
    """The result with the log's name in place of `file`, whose line numbers grow by `shift`."""
    if isinstance(value, list):
        return [move_places(one, file, name, shift) for one in value]
    if isinstance(value, dict):
        lines = ("line", "end_line") if value.get("file") == file else ()
        return {key: one + shift if key in lines and one else move_places(one, file, name, shift)
                for key, one in value.items()}
    if isinstance(value, str) and file in value:
        place = re.escape(file) + r"(?::(\d+))?"
        return re.sub(place, lambda match: f"{name}:{int(match[1]) + shift}" if match[1] else name, value)
    return value


def run_lines(job: Job, kelpie: Sequence[str], folder: Path, name: str) -> tuple[Path, Optional[str]]:
    """A file with a JSON object for each line that the checker has read, and its message if it has stopped early."""
    options = [prefix + word for option, prefix, word in split_options(job.options) if option in LINES_OPTIONS]
    with tempfile.NamedTemporaryFile(prefix="kelpie-lines", dir=folder, delete=False) as out:
        done = subprocess.run([*kelpie, "lines", name, *options, "--json"], cwd=folder, stdin=subprocess.DEVNULL,
                              stdout=out, stderr=subprocess.PIPE)
    has_read_all = done.returncode in (0, 2)  # the check raises the doubts again
    return Path(out.name), None if has_read_all else " ".join(done.stderr.decode(errors="replace")[-2000:].split())


def read_json_lines(path: Path) -> Iterator[Any]:
    with open(path, "rb") as file:
        yield from map(json.loads, file)


def write_routes(job: Job, kelpie: Sequence[str], folder: Path, name: str, head_count: int) -> Optional[PieceError]:
    routes = folder / "kelpie-routes"
    with run_check([*kelpie, "check", name, *job.options, "--shard", f"1/{job.part_count}", "--partition", routes.name,
                    "--partition-after", str(head_count)], folder):
        pass
    result = json.loads((folder / "kelpie-result").read_bytes())
    if (result["limit"] or {}).get("name") == "partition":
        return None
    if result["exit"] < 3:
        raise JobError("the job needs a mapping that defines Entities")
    routes.touch()
    return max(error_line(result, name) - head_count, 0), result
