"""Checks a log entity by entity on Spark, with the report and the exit code of `kelpie check`.

    spark-submit spark.py app.log --map OrderMap.tla --archive kelpie-0.1.0-linux-x86_64.tar.gz

The log is a file, a folder or a quoted wildcard, by path or by URL.
Other options go to `kelpie check`, or to `kelpie report` if they name a report.
"""
# The first stage gives each piece of the log to `check --partition`, which says to which parts each line belongs. Spark
# sorts the lines by part, and the second stage pipes each part into `check --part`. checker/entities/partition.h
# describes what they exchange. A task writes only into a temporary folder of its own, so Spark may repeat it.
#
# The checker decides what the job cannot know: which files of a folder are one log, in which order, and which lines
# no rule takes.
#
# This file imports nothing from its package, because Spark sends only the main script's code to the executors, and in
# cluster mode to the driver.
from __future__ import annotations

import argparse
import collections
import contextlib
import glob
import gzip
import importlib
import io
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import IO, Any, NamedTuple, Optional

HEAD_LINES = 64  # decide the notation of a file, as the checker's sample_lines_max does
PACKED_HEAD_BYTES = 1024  # by which a task recognises a compressed file
LINE_BYTES_MAX = 16 << 20
PIECE_BYTES_MIN = 1 << 20
PIECE_BYTES_MAX = 128 << 20  # a file by URL of at most this size is one piece, which arrives byte for byte
PART_BYTES = 256 << 20  # of the log for each part, by default
PARTS_MAX = 1000  # by default
COMPRESSION_RATIO = 10  # assumed for the number of parts
SAMPLE_LINES = 128  # of each end of a file, from which the checker orders a folder
SAMPLE_BYTES = 256 << 10
QUIET_LINES = 8  # on each side of the border between two pieces, of which none may be part of a stack trace
BLOCK_BYTES = 64 << 10  # of the lines of one part, which Spark moves as one record
INPUT_FOLDER = "kelpie-spark-input/"
URL_FOLDER = "kelpie-spark-url/"
FAILURES = "kelpie-failures"  # a part's file of --write-failures, and its key in the part's result
GZIP_MAGIC, ZSTD_MAGIC = b"\x1f\x8b", b"\x28\xb5\x2f\xfd"
HADOOP_CODECS = (".bz2", ".deflate", ".lz4", ".snappy")  # only Spark's line reader unpacks these
ORDER_HINT = "name the newest file, and the others with --older, oldest first"
UNSPLIT_HINT = "check this log with `kelpie check`, whole or with --shard"

REPORT_FLAGS = ("--json", "--github", "--require-coverage")
REPORT_FILES = ("--markdown", "--sarif", "--lcov", "--junit", "--html", "--save-json")
REPORT_OPTIONS = (*REPORT_FILES, "--html-title", "--source-root", "--base-coverage")
REFUSED_OPTIONS = ("--follow", "--checkpoint", "--resume", "--shard", "--entity", "--minimize", "--part", "--partition",
                   "--partition-after", "--project", "--only", "--allow-write", "--seconds", "--salvage",
                   "--expect-violation")
LINES_OPTIONS = ("--map", "--spec", "--config", "--constant", "--library", "--order", "--skip-text")
FILE_OPTIONS = ("--map", "--spec", "--config", "--library", "--accept", "--explored", "--covered")

# Doubts about a folder: with the first the job goes on, as one check does. After the others one check tries other
# readings or withholds a violation.
FOLDER_WARNINGS = ("ordered-by-time", "unread-file", "unread-folder")
FOLDER_DOUBTS = ("missing-part", "time-goes-back", "guessed-nodes", "parts-as-nodes")

# These only propose lines. The checker confirms that no rule takes them, and refuses a stack trace that they miss.
FRAME = re.compile(rb'[ \t]at \S.*(\)|:\d+)\s*$|[ \t]File ".*", line \d|^\s*/\S+:\d+|^\s*#\d+ ( |0x)')
TRACE_END = re.compile(rb"\s*\.\.\. \d+ [a-z ]+|\s*[~^]+|[^\s={][^={]*")  # what may follow the last frame
INDENTED = re.compile(rb"\t|  ")
PREFIXED = re.compile(rb'\{"|\[?\d|\[?(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)|\w+=|[A-Z][a-z]{2} [ \d]\d ')

# The key is (part, piece, block). Block 0 describes the piece, and each other one has rows and their lines.
Record = tuple[tuple[int, int, int], Any]
RoutedLine = tuple[Iterable[int], bytes, bytes]  # its parts, its row and its text
PieceError = tuple[int, Any]  # the line in the piece, and the JSON result or a message
# The part, the file's number and the line of an error or None, and the compressed JSON result or a message.
Outcome = tuple[int, Optional[tuple[int, int]], bytes]


class JobError(Exception):
    """The job has no verdict; exit code 3."""


class LogFile(NamedTuple):
    name: str  # as the report prints it
    path: str
    head: tuple[bytes, ...]  # its first lines, or its first bytes if it is compressed and one piece
    size: Optional[int]  # when the job began; None: it is compressed


class Job(NamedTuple):
    logs: tuple[LogFile, ...]  # oldest first
    part_count: int
    options: tuple[str, ...]  # of `kelpie check`
    files: dict[str, bytes]  # the specification and the like, by absolute path
    folder: str  # from which the options name them
    unread: tuple[str, ...]  # names beside the log; the checker says whether they are older parts of it
    doubts: tuple[Any, ...] = ()  # about the folder
    failures_file: Optional[str] = None  # of --write-failures


class Piece(NamedTuple):
    number: int
    log: int
    is_first: bool  # of its file


def is_url(name: str) -> bool:
    return re.match(r"[a-z][a-z0-9+.-]*://|file:/", name) is not None


class Store:
    """The driver's access to files by path."""

    def size(self, name: str) -> Optional[int]:
        """None: it is no file."""
        return os.path.getsize(name) if os.path.isfile(name) else None

    def is_folder(self, name: str) -> bool:
        return os.path.isdir(name)

    def entries(self, folder: str) -> list[str]:
        return sorted(os.path.join(folder, name) for name in os.listdir(folder or "."))

    def matches(self, wildcard: str) -> list[str]:
        return sorted(glob.glob(wildcard))

    def read(self, name: str, begin: int, count: int) -> bytes:
        with open(name, "rb") as file:
            file.seek(begin)
            return file.read(count)

    def put(self, file: Path, name: str) -> None:
        shutil.copyfile(file, name)

    def content(self, name: str) -> bytes:
        return self.read(name, 0, self.size(name) or 0)


StoreOf = Callable[[str], Store]


def local_store(_: str) -> Store:
    return Store()


def read_lines(file: io.BufferedIOBase, name: str, position: int, end: float, size: float) -> Iterator[bytes]:
    """The lines that begin before `end`, without what was appended after `size`."""
    while position < end and (line := file.readline(int(min(LINE_BYTES_MAX + 2, size - position)))):
        if len(line) > LINE_BYTES_MAX + 1:
            raise JobError(f"{name}: the line at byte {position} is longer than {LINE_BYTES_MAX} bytes")
        position += len(line)
        yield line


def check_head(name: str, head: Sequence[bytes]) -> None:
    if head and (head[0].startswith((GZIP_MAGIC, ZSTD_MAGIC, b"\xff\xfe", b"\xfe\xff")) or b"\0" in head[0]):
        raise JobError(f"{name}: the job splits only text in UTF-8, plain or compressed once; {UNSPLIT_HINT}")


def open_log(name: str, store: Store = Store()) -> LogFile:
    size = store.size(name)
    if size is None:
        raise JobError(f"{name} is no file; the job needs one that the executors can read at the same path, or a URL")
    path = name if is_url(name) else os.path.abspath(name)
    count = SAMPLE_BYTES
    start = store.read(name, 0, min(count, size))
    if start.startswith((GZIP_MAGIC, ZSTD_MAGIC)) or (is_url(name) and name.endswith(HADOOP_CODECS)):
        return LogFile(name, path, (start[:PACKED_HEAD_BYTES],), None)
    while start.count(b"\n") < HEAD_LINES and count < min(size, 4 * LINE_BYTES_MAX):
        count *= 4
        start = store.read(name, 0, min(count, size))
    return LogFile(name, path, tuple(itertools.islice(io.BytesIO(start), HEAD_LINES)), size)


def unpack_zstd(name: str, file: io.BufferedIOBase) -> Iterator[bytes]:
    if shutil.which("zstd") is None:
        raise JobError(f"{name} is compressed by zstd; put the program zstd on each executor's PATH, or use gzip")
    with subprocess.Popen(["zstd", "-dcq"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdin is not None and isinstance(process.stdout, io.BufferedIOBase)
        is_fed = threading.Event()

        def feed(pipe: IO[bytes]) -> None:
            with contextlib.suppress(BrokenPipeError), pipe:
                shutil.copyfileobj(file, pipe)
                is_fed.set()

        feeder = threading.Thread(target=feed, args=(process.stdin,))
        feeder.start()
        try:
            yield from read_lines(process.stdout, name, 0, float("inf"), float("inf"))
        finally:
            process.stdout.close()
            feeder.join()
    if process.returncode != 0 or not is_fed.is_set():
        raise JobError(f"{name}: the zstd data is damaged or cut off; bring the whole file")


def read_whole(name: str, file: io.BufferedIOBase) -> Iterator[bytes]:
    """The lines of a file that may be compressed."""
    magic = file.read(len(ZSTD_MAGIC))
    file.seek(0)
    if magic == ZSTD_MAGIC:
        yield from unpack_zstd(name, file)
        return
    try:
        text = gzip.GzipFile(fileobj=file) if magic.startswith(GZIP_MAGIC) else file
        yield from read_lines(text, name, 0, float("inf"), float("inf"))
    except (EOFError, zlib.error, gzip.BadGzipFile) as error:
        raise JobError(f"{name}: the gzip data is damaged or cut off ({error}); bring the whole file") from error


def list_ranges(log: LogFile, piece_bytes: int) -> list[tuple[int, Optional[int]]]:
    if not log.size:
        return [(0, log.size)]
    return [(begin, min(begin + piece_bytes, log.size)) for begin in range(0, log.size, piece_bytes)]


def find_border(file: io.BufferedIOBase, log: LogFile, offset: int) -> int:
    """The beginning of the first line after `offset` that has no sign of a stack trace around it, or the end."""
    assert log.size is not None
    if offset == 0 or offset >= log.size:
        return offset
    file.seek(offset - 1)
    position = offset - 1 + len(file.readline(LINE_BYTES_MAX + 2))
    quiet: list[int] = []
    for line in read_lines(file, log.name, position, log.size, log.size):
        quiet = [] if INDENTED.match(line) or FRAME.search(line) else [*quiet, position]
        if len(quiet) == 2 * QUIET_LINES:
            return quiet[QUIET_LINES]
        position += len(line)
    return log.size


def check_unchanged(log: LogFile, file: io.BufferedIOBase) -> None:
    head = b"".join(log.head)
    if file.read(len(head)) != head or file.seek(0, os.SEEK_END) < (log.size or 0):
        raise JobError(f"{log.name} was replaced or truncated after the job began; check a copy")
    file.seek(0)


def read_range(log: LogFile, begin: int, end: Optional[int]) -> Iterator[bytes]:
    with open(log.path, "rb") as file:
        check_unchanged(log, file)
        if log.size is None or end is None:
            yield from read_whole(log.name, file)
            return
        begin, end = find_border(file, log, begin), find_border(file, log, end)
        file.seek(begin)
        yield from read_lines(file, log.name, begin, end, log.size)


def read_object(log: LogFile, contents: Iterable[bytes]) -> Iterator[bytes]:
    """`contents`: what Spark has found under the name."""
    found = list(contents)
    if len(found) != 1:
        raise JobError(f"Spark has found {len(found)} files for {log.name}; it skips names that begin with _ or .")
    file = io.BytesIO(found[0])
    check_unchanged(log, file)
    return read_whole(log.name, file)


def restore_lines(name: str, lines: Iterable[bytes], is_cut_off: bool = False) -> Iterator[bytes]:
    """The lines of Spark's reader have no ends, and U+FFFD in place of bytes that are no UTF-8."""
    last = None
    for line in lines:
        if b"\xef\xbf\xbd" in line:
            raise JobError(f"{name}: a line has U+FFFD, so Spark's reader may have altered it; name the log by a path, "
                           f"or store it in files of at most {PIECE_BYTES_MAX >> 20} MiB")
        if last is not None:
            yield last + b"\n"
        last = line
    if last is not None:
        yield last if is_cut_off else last + b"\n"


def split_options(options: Sequence[str]) -> Iterator[tuple[str, str, str]]:
    """For each word: the option to which it belongs, the part that names the option, and the value."""
    option = ""
    for word in options:
        prefix = ""
        if word.startswith("--"):
            option, equals, word = word.partition("=")
            prefix = option + equals
        yield option, prefix, word


def collect_files(name: str, store: Store, files: dict[str, bytes]) -> str:
    """Adds the file, and the modules and model files beside it. Returns what a task calls it."""
    is_folder = store.is_folder(name)
    if not is_folder and store.size(name) is None:
        if is_url(name):
            raise JobError(f"{name} is no file or folder")
        return name

    def local(one: str) -> str:
        return URL_FOLDER + re.sub(r":/+", "/", one, count=1) if is_url(one) else one

    beside = [one for one in store.entries(name if is_folder else os.path.dirname(name))
              if one.endswith((".tla", ".cfg"))]
    for one in [name, *beside]:
        if store.size(one) is not None:
            files[os.path.abspath(local(one))] = store.content(one)
    return os.path.relpath(name) if os.path.isabs(name) else local(name)


def make_job(logs: Sequence[LogFile], part_count: int, options: Sequence[str], store_of: StoreOf = local_store) -> Job:
    files: dict[str, bytes] = {}
    words: list[str] = []
    failures_file = None
    for option, prefix, word in split_options(options):
        if option in REFUSED_OPTIONS:
            raise JobError(f"{option} cannot be used in the Spark job")
        if option == "--write-failures":
            if failures_file and word:
                raise JobError(f"--write-failures takes one file, and has got {failures_file} and {word}")
            failures_file = word
            continue
        if option in FILE_OPTIONS and word:
            word = collect_files(word, store_of(word), files)
        words.append(prefix + word)
    if failures_file == "":
        raise JobError("--write-failures needs the name of a file")
    if not any(word.partition("=")[0] == "--jobs" for word in words):
        words += ["--jobs", "1"]  # Spark gives a task one core
    job = Job(tuple(logs), part_count, tuple(words), files, os.getcwd(), (), (), failures_file)
    return job._replace(unread=find_unread(logs, store_of)) if logs else job


def find_unread(logs: Sequence[LogFile], store_of: StoreOf) -> tuple[str, ...]:
    folder, newest = os.path.split(logs[-1].name)
    store = store_of(logs[-1].name)
    read = {os.path.basename(log.name) for log in logs}
    beside = {os.path.basename(one): one for one in store.entries(folder)}
    return tuple(name for name, one in beside.items()
                 if name.startswith(Path(newest).stem) and name not in read and not store.is_folder(one))


def count_parts(logs: Sequence[LogFile], store_of: StoreOf, core_count: int) -> int:
    """The memory of a task grows with its part, and more cores may register later."""
    size = sum(COMPRESSION_RATIO * (store_of(log.name).size(log.name) or 0) if log.size is None else log.size
               for log in logs)
    return max(core_count, min(-(-size // PART_BYTES), PARTS_MAX))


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
    return Path(out.name), " ".join(done.stderr.decode(errors="replace")[-2000:].split()) if done.returncode else None


def read_json_lines(path: Path) -> Iterator[Any]:
    with open(path, "rb") as file:
        yield from map(json.loads, file)


class Sample(NamedTuple):
    text: bytes  # the first and the last lines of a file
    is_whole: bool


def sample_lines(lines: Iterable[bytes]) -> Sample:
    rest = iter(lines)
    first = list(itertools.islice(rest, SAMPLE_LINES))
    last = collections.deque(rest, SAMPLE_LINES + 1)
    return Sample(b"".join([*first, *last]), len(last) <= SAMPLE_LINES)


def sample_plain(log: LogFile, store: Store) -> Sample:
    assert log.size is not None
    if log.size <= 2 * SAMPLE_BYTES:
        return sample_lines(io.BytesIO(store.read(log.name, 0, log.size)))
    first = store.read(log.name, 0, SAMPLE_BYTES)
    last = store.read(log.name, log.size - SAMPLE_BYTES, SAMPLE_BYTES)
    return Sample(sample_lines(io.BytesIO(first[:first.rfind(b"\n") + 1] + last.partition(b"\n")[2])).text, False)


def list_files(name: str, store: Store) -> tuple[list[str], list[str]]:
    """The files and the subfolders of a folder, or the files that a wildcard matches and those in its folders."""
    matches = [name] if store.is_folder(name) else store.matches(name)
    entries = [entry for one in matches for entry in (store.entries(one) if store.is_folder(one) else [one])]
    folders = {one for one in entries if store.is_folder(one)}
    if len(folders) == len(entries):
        raise JobError(f"{name} names no file; the job needs files that the executors can read at the same path, or "
                       "a URL, and reads subfolders only if a wildcard names them")
    return [one for one in entries if one not in folders], sorted(folders)


def name_in_one_folder(files: Sequence[str]) -> dict[str, str]:
    """The files by their names. Those of several folders get names that leave their order to the time stamps."""
    if len({os.path.dirname(one) for one in files}) == 1:
        return {os.path.basename(one): one for one in files}
    names = {}
    for number, one in enumerate(files):
        name = os.path.basename(one)
        extensions = [word for word in re.findall(r"\.[a-z]+\b", name) if word not in (".gz", ".zst", ".zstd")]
        names[f"{re.split(r'[.0-9]', name)[0]}-part-{number:07}{''.join(extensions[-1:])}"] = one
    return names


def order_files(job: Job, kelpie: Sequence[str], name: str, samples: dict[str, Sample],
                folders: Sequence[str]) -> tuple[list[str], list[Any]]:
    """The files that one check reads, oldest first, and its doubts. It is shown a folder with both ends of each."""
    names = {INPUT_FOLDER + short: one for short, one in name_in_one_folder([*samples, *folders]).items()}
    shown = INPUT_FOLDER.rstrip("/")

    def restore(text: str) -> str:
        def real(word: re.Match[str]) -> str:
            return name if word[0] == shown else names.get(word[0]) or names.get(INPUT_FOLDER + word[0]) or word[0]

        return names.get(text) or re.sub(r"[^\s:,;]+", real, text)

    with task_folder(job, None) as folder:
        for short, one in names.items():
            if one in samples:
                (folder / short).write_bytes(samples[one].text)
            else:
                (folder / short).mkdir()
                (folder / short / "part.log").write_bytes(b"unread\n")
        error = write_routes(job, kelpie, folder, shown, 0)
        if error and error_line(error[1], shown) > 0:
            raise JobError(f"{name}: one check takes these files for the logs of several processes, or orders their "
                           f"lines by time, and the job cannot; if they follow each other, {ORDER_HINT}; else "
                           f"{UNSPLIT_HINT}")
        lines, message = run_lines(job, kelpie, folder, shown)
        if message is not None:
            raise JobError(f"{name}: in the first and last {SAMPLE_LINES} lines of each file, which are numbered as if "
                           f"nothing lay between them: {restore(message)}")
        order = [names[file] for file, _ in itertools.groupby(line["file"] for line in read_json_lines(lines))]
        with run_check([*kelpie, "check", shown, *job.options, "--shard", f"1/{PARTS_MAX}"], folder):
            pass
        doubts = [one for one in json.loads((folder / "kelpie-result").read_bytes())["doubts"] if not one["line"]]
    for doubt in doubts:
        if doubt["code"] in FOLDER_DOUBTS:
            raise JobError(restore(f"{doubt['file'] or shown}: {doubt['message']} [{doubt['code']}]; ")
                           + f"{ORDER_HINT}, or {UNSPLIT_HINT}")
    known = {*order, *(names.get(doubt["file"]) for doubt in doubts if doubt["code"] == "unread-file")}
    unknown = [one for one, sample in samples.items() if not sample.is_whole and one not in known]
    if unknown or not order or len(set(order)) < len(order):
        raise JobError(f"the first and last lines of {unknown[0] if unknown else name} do not show its place in the "
                       f"log; {ORDER_HINT}")
    return order, [make_doubt(one["code"], restore(one["file"] or ""), restore(one["message"]), one["count"])
                   for one in doubts if one["code"] in FOLDER_WARNINGS]


def make_doubt(code: str, file: str, message: str, count: int) -> Any:
    """As the result of a shard has it. `kelpie report` weighs it under --strict."""
    return {"code": code, "file": file, "line": 0, "offset": 0, "message": message, "subject": "",
            "note": code == "ordered-by-time", "count": count, "key": ""}


def plan_job(kelpie: Sequence[str], names: Sequence[str], options: Sequence[str], store_of: StoreOf,
             sample_packed: Callable[[list[LogFile]], list[Sample]]) -> Job:
    """`names`: files, oldest first, or one folder or wildcard. The job has one part."""
    name, store = names[-1], store_of(names[-1])
    if len(names) > 1 or store.size(name) is not None:
        return make_job([open_log(one, store_of(one)) for one in names], 1, options, store_of)
    job = make_job([], 1, options, store_of)
    files, folders = list_files(name, store)
    logs = {one: open_log(one, store) for one in files}
    samples = {one: sample_plain(log, store) for one, log in logs.items() if log.size is not None}
    packed = [log for log in logs.values() if log.size is None]
    samples.update(zip((log.name for log in packed), sample_packed(packed) if packed else []))
    order, doubts = order_files(job, kelpie, name, samples, folders)
    chosen = tuple(logs[one] for one in order)
    return job._replace(logs=chosen, unread=find_unread(chosen, store_of), doubts=tuple(doubts))


def find_stack_traces(lines: Iterable[bytes], ignored: set[int], head_count: int) -> Iterator[tuple[int, int, int]]:
    """The number, the offset and the length of each line that seems to be part of a stack trace."""
    block: list[tuple[int, int, bytes]] = []  # consecutive lines that no rule takes
    offset = 0
    for number, line in enumerate(itertools.chain(lines, [b"end"]), 1):
        if number in ignored and not line.startswith(b'{"'):
            block.append((number, offset, line))
        offset += len(line)
        if (number in ignored or not line.strip()) and number != head_count:
            continue
        frames = {one for one, _, text in block if FRAME.search(text)}
        # The head may end before the first frame.
        last = number + 1 if number == head_count else max(frames, default=0)
        is_quoted = False
        for one, begin, text in block if last else []:
            may_be_step = PREFIXED.match(text) or (one > last and not TRACE_END.fullmatch(text.rstrip()))
            if one in frames or is_quoted or not may_be_step:
                yield one, begin, len(text.removesuffix(b"\n"))
            is_quoted = one in frames and b'File "' in text
        block.clear()


def blank_stack_traces(job: Job, kelpie: Sequence[str], folder: Path, name: str, head_count: int) -> Optional[int]:
    """Overwrites them with spaces, because the checker partitions only records. Returns their number of lines after
    the head. None: the file has none, or another line then reads differently."""
    before, _ = run_lines(job, kelpie, folder, name)
    ignored = {line["line"] for line in read_json_lines(before) if line.get("rules") == "ignored"}
    with open(folder / name, "r+b") as text:
        found = list(find_stack_traces(text, ignored, head_count))
        for _, offset, length in found:
            text.seek(offset)
            text.write(b" " * length)
    if not found:
        return None
    numbers = {number for number, _, _ in found}
    kept = (line for line in read_json_lines(before) if line["line"] not in numbers)
    after = read_json_lines(run_lines(job, kelpie, folder, name)[0])
    if any(one != other for one, other in itertools.zip_longest(kept, after)):
        return None
    return sum(number > head_count for number in numbers)


def why_stack_traces_count(job: Job) -> Optional[str]:
    """Why the result may depend on lines that no rule takes."""
    if "--strict" in job.options:
        return "--strict asks whether the mapping declares them"
    modules = b"\n".join(text for name, text in job.files.items() if name.endswith(".tla"))
    if re.search(rb'\.seq\b|"seq"', modules) or (b"EntityStart" in modules and b"LineNumber" in modules):
        return "the mapping may count them, by `seq` or by LineNumber in EntityStart"
    return None


class UnsplitLine(Exception):
    """Its argument is the number in the piece of a line that is no record."""


def route_lines(job: Job, piece: Piece, first: bytes, lines: Iterable[bytes],
                routes: Iterator[bytes]) -> Iterator[RoutedLine]:
    """All parts get a line that is no event: a header, skipped text, or the torn end. `first`: of the file."""
    all_parts = range(job.part_count)
    row, _, parts = next(routes, b"").rpartition(b" ")
    is_title = piece.is_first
    for number, line in enumerate(lines, 1):
        if row.startswith(b"%d " % number):
            yield all_parts if parts == b"*\n" else map(int, parts.split(b",")), row + b"\n", line
            row, _, parts = next(routes, b"").rpartition(b" ")
            is_title = False
        elif line.strip():
            if not (is_title or line == first or not line.endswith(b"\n") or "--skip-text" in job.options):
                raise UnsplitLine(number)
            yield all_parts, b"%d 0 0 0\n" % number, line


def make_blocks(part_count: int, piece: Piece, lines: Iterable[RoutedLine]) -> Iterator[Record]:
    rows = [bytearray() for _ in range(part_count)]
    texts = [bytearray() for _ in range(part_count)]
    numbers = itertools.count(1)

    def take(part: int) -> Record:
        block = bytes(rows[part]), bytes(texts[part])
        rows[part].clear()
        texts[part].clear()
        return (part, piece.number, next(numbers)), block

    for parts, row, line in lines:
        for part in parts:
            rows[part] += row
            texts[part] += line
            if len(texts[part]) >= BLOCK_BYTES:
                yield take(part)
    yield from (take(part) for part in range(part_count) if rows[part])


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


def route_piece(job: Job, kelpie: Sequence[str], folder: Path, name: str,
                head_count: int) -> tuple[Optional[PieceError], int]:
    """Writes the routes. Returns the first error, and the number of lines of stack traces that it has blanked."""
    error = write_routes(job, kelpie, folder, name, head_count)
    if error is None or all(one["code"] != "entities" for one in error[1]["diagnostics"]):
        return error, 0
    count = blank_stack_traces(job, kelpie, folder, name, head_count)
    if count is None:
        return error, 0
    if count > 0 and (why := why_stack_traces_count(job)):
        return (error[0], f"the job leaves out the lines of stack traces, but {why}; {UNSPLIT_HINT}"), 0
    return write_routes(job, kelpie, folder, name, head_count), count


def partition_piece(job: Job, kelpie: Sequence[str], piece: Piece, lines: Iterable[bytes],
                    scratch: Optional[str] = None) -> Iterator[Record]:
    """The first stage. Memory: a block for each part. Disk: the piece and its routes."""
    name = stand_in(job.logs[piece.log].name)
    head = [] if piece.is_first else [line.removesuffix(b"\n") + b"\n" for line in job.logs[piece.log].head]
    line_count, line = 0, b"\n"
    totals, error = [0] * (3 + job.part_count), None
    blanked_count = 0
    with task_folder(job, scratch) as folder, open(folder / name, "wb") as copy:
        head_bytes = copy.write(b"".join(head))
        for line_count, line in enumerate(lines, 1):
            if line_count == 1:
                check_head(job.logs[piece.log].name, head[:1] or [line])
            copy.write(line)
        byte_count = copy.tell() - head_bytes
        if piece.log < len(job.logs) - 1 and not line.endswith(b"\n"):
            copy.write(b"\n")
        copy.flush()
        if line_count > 0:
            error, blanked_count = route_piece(job, kelpie, folder, name, len(head))
            with open(folder / "kelpie-routes", "rb") as routes, open(folder / name, "rb") as text:
                first = text.readline()
                text.seek(head_bytes)
                sound_lines = itertools.islice(text, max(error[0] - 1, 0) if error else None)
                if error is None and not piece.is_first and INDENTED.match(start := text.readline()) and start.strip():
                    error = 1, ("Spark has split the file before this indented line, which may continue a record; name "
                                f"the log by a path, or store it in files of at most {PIECE_BYTES_MAX >> 20} MiB")
                text.seek(head_bytes)
                try:
                    routed = route_lines(job, piece, first, sound_lines, routes)
                    yield from make_blocks(job.part_count, piece, routed)
                except UnsplitLine as unsplit:
                    error = unsplit.args[0], ("this line is no record of its own, and the job cannot split records of "
                                              f"several lines; {UNSPLIT_HINT}")
                if error is None:
                    routes.seek(max(routes.seek(0, os.SEEK_END) - 24 * len(totals), 0))  # a number has 20 digits
                    totals = [int(word) for word in routes.read().rpartition(b"end ")[2].split()]
    for part in range(job.part_count):
        counts = (totals[0] + blanked_count, *totals[1:3], totals[3 + part])
        yield (part, piece.number, 0), (piece.log, line_count, byte_count, len(head), head_bytes, counts, error,
                                        blanked_count)


def feed_part(job: Job, piece_count: int, part: int, records: Iterable[Record], rows: IO[bytes],
              text: IO[bytes], blanked: collections.Counter[str]) -> Optional[Outcome]:
    """Returns the first error of the first stage, and writes nothing of its piece. Adds to `blanked` by file."""
    next_piece, last_log, lines_before, bytes_before = 0, 0, 0, 0
    for (own_part, piece, block), value in records:
        if own_part != part or piece != (next_piece if block == 0 else next_piece - 1):
            raise JobError(f"part {part + 1} expects piece {next_piece} of the log, and has got a block of piece "
                           f"{piece} for part {own_part + 1}")
        if block > 0:
            rows.write(value[0])
            rows.flush()
            text.write(value[1])
            continue
        log, line_count, byte_count, head_count, head_bytes, counts, error, blanked_count = value
        if log != last_log:
            last_log, lines_before, bytes_before = log, 0, 0
        name = job.logs[log].name
        if error is not None:
            line, result = lines_before + error[0], error[1]
            if isinstance(result, str):
                return part, (log, line), pack(f"{name}:{line}: {result}")
            return part, (log, line), pack(move_places(result, stand_in(name), name, lines_before - head_count))
        blanked[name] += blanked_count
        numbers = (lines_before, (bytes_before - head_bytes) % 2**64, *counts)
        rows.write(b"piece %d %d %d %d %d %d " % numbers + os.fsencode(name) + b"\n")
        next_piece, lines_before, bytes_before = piece + 1, lines_before + line_count, bytes_before + byte_count
    if next_piece != piece_count:
        raise JobError(f"part {part + 1} lacks piece {next_piece} of the log")
    return None


def pack(value: Any) -> bytes:
    return zlib.compress(json.dumps(value).encode(), 1)


def stack_trace_doubts(blanked: collections.Counter[str]) -> list[Any]:
    count = sum(blanked.values())
    message = (f"the job has left out {count} lines of stack traces, the first in this file; no rule takes them, and "
               "they are not counted as ignored")
    return [make_doubt("continued-line", file, message, count) for file in list(+blanked)[:1]]


def check_part(job: Job, kelpie: Sequence[str], piece_count: int, part: int, records: Iterable[Record],
               scratch: Optional[str] = None) -> Outcome:
    """The second stage. `records`: those of the part, sorted by their keys. Memory: one of them."""
    name = stand_in(job.logs[-1].name)
    refusal = None
    blanked: collections.Counter[str] = collections.Counter()
    with task_folder(job, scratch) as folder:
        (folder / name).symlink_to("/dev/stdin")
        for unread in set(map(stand_in, job.unread)) - {name}:
            (folder / unread).touch()
        command = [*kelpie, "check", name, *job.options, "--shard", f"{part + 1}/{job.part_count}", "--part",
                   "kelpie-rows", *(["--write-failures", FAILURES] if job.failures_file else [])]
        with open(folder / "kelpie-rows", "wb") as rows, run_check(command, folder) as text:
            refusal = feed_part(job, piece_count, part, records, rows, text, blanked)
            rows.write(b"end\n")
            rows.flush()
        result = move_places(json.loads((folder / "kelpie-result").read_bytes()), name, job.logs[-1].name, 0)
        failures = list(read_json_lines(folder / FAILURES)) if (folder / FAILURES).exists() else []
    if job.unread:
        result = move_places(result, INPUT_FOLDER, os.path.join(os.path.dirname(job.logs[-1].name), ""), 0)
    # An entity's error is one cause among the others, which `kelpie report` merges.
    if result["exit"] < 3 or result["checks"][0]["entities"]:
        if refusal is None and (doubts := [*job.doubts, *stack_trace_doubts(blanked)]):
            shard = (result["checks"][0]["entities"] or {}).get("shard")
            if shard is None:
                raise JobError(f"the result of part {part + 1} cannot hold the doubt {doubts[0]['code']}; "
                               f"{UNSPLIT_HINT}")
            shard["doubts"] += doubts
        return refusal or (part, None, pack({**result, FAILURES: failures}))
    places = [(number, error_line(result, log.name)) for number, log in enumerate(job.logs)]
    place = next((one for one in places if one[1] > 0), None)
    if refusal is not None and (place is None or (refusal[1] or place) <= place):
        return refusal
    return part, place or (0, 0), pack(result)


def restore_urls(job: Job, result: Any) -> Any:
    """The result with the URLs of the specification and the like."""
    for scheme in {match[1] for word in job.options if (match := re.search(URL_FOLDER + "([^/]+)/", word))}:
        result = move_places(result, f"{URL_FOLDER}{scheme}/", "file:///" if scheme == "file" else f"{scheme}://", 0)
    return result


def check_outputs(job: Job, options: Sequence[str]) -> None:
    """`kelpie report` does not know the inputs of the job."""
    def place(name: str) -> str:
        name = re.sub("^file:/+", "/", name)
        return name if is_url(name) else os.path.realpath(name)

    files = restore_urls(job, [os.path.relpath(name, job.folder) for name in job.files])
    inputs = {place(name) for name in [*(log.name for log in job.logs), *files]}
    outputs = [word for option, _, word in split_options(options) if option in REPORT_FILES and word]
    for name in [*outputs, *filter(None, [job.failures_file])]:
        if place(name) in inputs:
            raise JobError(f"{name} is an input of the job or another report; choose another name for the report")
        inputs.add(place(name))


def report(job: Job, kelpie: Sequence[str], outcomes: Iterable[Outcome], options: Sequence[str],
           store_of: StoreOf = local_store) -> tuple[int, bytes]:
    """The exit code and the output. Like one check, it shows only the first error of the log."""
    results = sorted(outcomes, key=lambda outcome: (outcome[1] is None, outcome[1], outcome[0]))
    with tempfile.TemporaryDirectory(prefix="kelpie-") as folder, tempfile.TemporaryDirectory() as staging:
        if results and results[0][1] is not None:
            error = json.loads(zlib.decompress(results[0][2]))
            if isinstance(error, str):
                raise JobError(error)
            results = [(0, None, pack({**error, "shard": None}))]
        elif [outcome[0] for outcome in results] != list(range(job.part_count)):
            raise JobError(f"the {len(results)} results are not one for each of the {job.part_count} parts")
        failures = []
        for part, _, packed in results:
            result = json.loads(zlib.decompress(packed))
            failures += result.pop(FAILURES, [])
            Path(folder, f"part-{part + 1:06}.json").write_text(json.dumps(restore_urls(job, result)))
        words, uploads = [], {}
        for number, (option, prefix, word) in enumerate(split_options(options)):
            if is_url(word) and option in (*REPORT_FILES, "--base-coverage"):
                file = Path(staging, f"{number}-{os.path.basename(word)}")
                if option in REPORT_FILES:
                    uploads[word] = file
                else:
                    file.write_bytes(store_of(word).content(word))
                word = str(file)
            words.append(prefix + word)
        done = subprocess.run([*kelpie, "report", folder, *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        if job.failures_file:
            uploads[job.failures_file] = Path(staging, FAILURES)
            write_failures(job, failures, uploads[job.failures_file])
        for name, file in uploads.items():
            if file.exists():
                store_of(name).put(file, name)
    return done.returncode if done.returncode >= 0 else 3, done.stdout


def write_failures(job: Job, failures: list[Any], file: Path) -> None:
    ages = {log.name: number for number, log in enumerate(job.logs)}
    with open(file, "w", encoding="utf-8") as out:
        for one in sorted(failures, key=lambda one: (ages.get(one["file"], len(ages)), one["line"], one["entity"])):
            print(json.dumps(one, separators=(",", ":"), ensure_ascii=False), file=out)


def parse_arguments(words: Sequence[str]) -> tuple[argparse.Namespace, list[str], list[str]]:
    """Returns the job's own arguments, the options of `check` and those of `report`."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     allow_abbrev=False)
    parser.add_argument("log", help="a file, folder or wildcard, by a path that all executors see or by a URL")
    parser.add_argument("--older", nargs="+", default=[], metavar="LOG", help="its rotated parts, oldest first")
    parser.add_argument("--parts", type=int, metavar="N", help="default: one for each 256 MiB, and for each core")
    parser.add_argument("--archive", metavar="FILE", help="Kelpie's archive; default: `kelpie` on each machine's PATH")
    for option in REPORT_FLAGS + REPORT_OPTIONS:
        action = "store_true" if option in REPORT_FLAGS else "store"
        parser.add_argument(option, dest=option, action=action, help=argparse.SUPPRESS)
    if words and words[0].startswith("-") and words[0] not in ("-h", "--help"):
        parser.error("the log comes first")
    arguments, check_options = parser.parse_known_args(words)
    if check_options and not check_options[0].startswith("-"):
        parser.error("the job checks one log, and cannot order several; quote a wildcard, or name its rotated parts "
                     "with --older")
    if arguments.parts is not None and arguments.parts < 1:
        parser.error("--parts: expected a number from 1 on")
    given = vars(arguments)
    report_options = [flag for flag in REPORT_FLAGS if given[flag]]
    report_options += [f"{option}={given[option]}" for option in REPORT_OPTIONS if given[option] is not None]
    if given["--lcov"] is not None and "--coverage" not in check_options:
        check_options.append("--coverage")
    return arguments, check_options, report_options


def pyspark() -> Any:
    """Only the functions from here on need Spark."""
    return importlib.import_module("pyspark")


def find_kelpie(archive: Optional[str]) -> list[str]:
    """On the driver or on an executor."""
    found = glob.glob(glob.escape(pyspark().SparkFiles.get("kelpie-archive")) + "/*/bin/kelpie") if archive else []
    program = next(iter(found), None) if archive else shutil.which("kelpie")
    if program is None:
        raise JobError(f"{archive} has no bin/kelpie" if archive else "kelpie is not on the PATH; use --archive")
    return [os.path.abspath(program)]


def scratch() -> str:
    """Spark removes it, even after a task was killed."""
    return str(pyspark().SparkFiles.getRootDirectory())


class UrlStore(Store):
    """The driver's access to files by URL, through Hadoop."""

    def __init__(self, spark: Any) -> None:
        self.java = spark._jvm
        self.settings = spark._jsc.hadoopConfiguration()
        self.sizes: dict[str, Optional[int]] = {}  # of what was listed, to save a request for each; None: a folder

    def locate(self, name: str) -> tuple[Any, Any]:
        path = self.java.org.apache.hadoop.fs.Path(name)
        system = path.getFileSystem(self.settings)
        # The raw one writes no checksum files.
        return system.getRawFileSystem() if name.startswith("file:") else system, path

    def note(self, statuses: Any) -> list[str]:
        found = {re.sub("^file:/+", "file:///", one.getPath().toString()): None if one.isDirectory() else one.getLen()
                 for one in statuses or []}
        self.sizes.update(found)
        return sorted(found)

    def size(self, name: str) -> Optional[int]:
        if name in self.sizes:
            return self.sizes[name]
        system, path = self.locate(name)
        return int(system.getFileStatus(path).getLen()) if system.isFile(path) else None

    def is_folder(self, name: str) -> bool:
        if name in self.sizes:
            return self.sizes[name] is None
        system, path = self.locate(name)
        return bool(system.isDirectory(path))

    def entries(self, folder: str) -> list[str]:
        system, path = self.locate(folder + "/")
        return self.note(system.listStatus(path))

    def matches(self, wildcard: str) -> list[str]:
        system, path = self.locate(wildcard)
        return self.note(system.globStatus(path))

    def read(self, name: str, begin: int, count: int) -> bytes:
        system, path = self.locate(name)
        with contextlib.closing(system.open(path)) as stream:
            stream.seek(begin)
            return bytes(self.java.org.apache.commons.io.IOUtils.toByteArray(stream, count))

    def put(self, file: Path, name: str) -> None:
        system, path = self.locate(name)
        with contextlib.closing(system.create(path, True)) as stream, open(file, "rb") as content:
            while block := content.read(PIECE_BYTES_MIN):
                stream.write(block)


def open_lines(spark: Any, store: Store, log: LogFile, part_count: int) -> Any:
    """The lines of a file, with a partition for each piece."""
    name = log.name
    if not is_url(name):
        ranges = list_ranges(log, min(max((log.size or 0) // part_count + 1, PIECE_BYTES_MIN), PIECE_BYTES_MAX))
        return spark.parallelize(ranges, len(ranges)).flatMap(lambda bounds: read_range(log, *bounds))
    size = store.size(name) or 0
    if size == 0:
        return spark.parallelize([], 1)
    literal = re.sub(r"[*?\[\]{}\\]", r"\\\g<0>", name)
    has_codec = name.endswith(HADOOP_CODECS)
    if size <= PIECE_BYTES_MAX and not has_codec:
        files = spark.binaryFiles(literal, 1)
        files = files if files.getNumPartitions() == 1 else spark.parallelize([], 1)
        return files.values().mapPartitions(lambda contents: read_object(log, contents))
    if log.size is None and not (has_codec or (name.endswith(".gz") and log.head[0].startswith(GZIP_MAGIC))):
        raise JobError(f"{name}: by URL, a compressed file of more than {PIECE_BYTES_MAX >> 20} MiB must be gzip, and "
                       "end in .gz; name it by a path, or store the log in smaller files")
    lines = spark.textFile(literal, part_count, use_unicode=False)
    is_cut_off = log.size is not None and store.read(name, size - 1, 1) != b"\n"
    last = lines.getNumPartitions() - 1
    return lines.mapPartitionsWithIndex(lambda number, some: restore_lines(name, some, is_cut_off and number == last))


def run_on_spark(spark: Any, store_of: StoreOf, arguments: argparse.Namespace, options: Sequence[str],
                 report_options: Sequence[str]) -> tuple[Job, list[Outcome]]:
    archive = arguments.archive
    if archive:
        spark.addArchive((archive if is_url(archive) else Path(archive).resolve().as_uri()) + "#kelpie-archive")

    def sample_packed(logs: list[LogFile]) -> list[Sample]:
        for log in logs:
            if log.name.endswith(HADOOP_CODECS):
                raise JobError(f"one check cannot read {log.name}, so the job cannot order the files; {ORDER_HINT}")
        files = spark.union([open_lines(spark, store_of(log.name), log, 1) for log in logs])
        samples = files.mapPartitions(lambda lines: [tuple(sample_lines(lines))]).collect()
        assert len(samples) == len(logs), "a compressed file is one piece"
        return [Sample(*one) for one in samples]

    job = plan_job(find_kelpie(archive), [*arguments.older, arguments.log], options, store_of, sample_packed)
    check_outputs(job, report_options)
    # Only a merge of several results takes up the job's own doubts.
    part_count = max(arguments.parts or count_parts(job.logs, store_of, spark.defaultParallelism), 2)
    sources = [open_lines(spark, store_of(log.name), log, part_count) for log in job.logs]
    job = job._replace(part_count=part_count, logs=tuple(
        log._replace(head=tuple(lines.take(HEAD_LINES))) if log.size is None and lines.getNumPartitions() > 1 else log
        for log, lines in zip(job.logs, sources)))
    pieces = [(log, n == 0) for log, lines in enumerate(sources) for n in range(lines.getNumPartitions())]
    piece_count = len(pieces)

    def partition(number: int, lines: Iterable[bytes]) -> Iterator[Record]:
        piece = Piece(number, *pieces[number])
        return partition_piece(job, find_kelpie(archive), piece, lines, scratch())

    def check(part: int, records: Iterable[Record]) -> list[Outcome]:
        return [check_part(job, find_kelpie(archive), piece_count, part, records, scratch())]

    stages = [lines.mapPartitionsWithIndex(shifted(partition, pieces.index((log, True))))
              for log, lines in enumerate(sources)]
    parts = spark.union(stages).repartitionAndSortWithinPartitions(part_count, lambda key: key[0])
    return job, parts.mapPartitionsWithIndex(check).collect()


def shifted(function: Callable[[int, Any], Any], shift: int) -> Callable[[int, Any], Any]:
    return lambda number, values: function(shift + number, values)


def main(words: Sequence[str]) -> int:
    try:
        arguments, check_options, report_options = parse_arguments(words)
    except SystemExit as stop:
        return 3 if stop.code else 0
    try:
        # By default a carriage return would end a line too.
        settings = pyspark().SparkConf().set("spark.hadoop.textinputformat.record.delimiter", "\n")
        with pyspark().SparkContext(conf=settings) as spark:
            urls = UrlStore(spark)

            def store_of(name: str) -> Store:
                return urls if is_url(name) else Store()

            job, outcomes = run_on_spark(spark, store_of, arguments, check_options, report_options)
            exit_code, output = report(job, find_kelpie(arguments.archive), outcomes, report_options, store_of)
    except Exception as error:  # Python's own exit code would mean a violation
        in_task = re.search(r"^(?:\w+\.)?JobError: (.*)", str(error), re.MULTILINE)
        print(f"kelpie: {in_task[1] if in_task else error}", file=sys.stderr)
        return 3
    sys.stdout.buffer.write(output)
    return exit_code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
