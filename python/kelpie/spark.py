"""Checks a log entity by entity on Spark, with the report and the exit code of `kelpie check`.

    spark-submit spark.py app.log --map OrderMap.tla --archive kelpie-0.1.0-linux-x86_64.tar.gz

Other options go to `kelpie check`, or to `kelpie report` if they name a report.
"""
# The first stage gives each piece of the log to `check --partition`, which says to which parts each line belongs. Spark
# sorts the lines by part, and the second stage pipes each part into `check --part`. checker/entities/partition.h
# describes what they exchange. A task writes only into a temporary folder of its own, so Spark may repeat it.
#
# This file imports nothing from its package, because Spark sends only the main script's code to the executors.
from __future__ import annotations

import argparse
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
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import IO, Any, NamedTuple, Optional

HEAD_LINES = 64  # decide the notation of a file, as the checker's sample_lines_max does
LINE_BYTES_MAX = 16 << 20
PIECE_BYTES_MIN = 1 << 20
PIECE_BYTES_MAX = 128 << 20
BLOCK_BYTES = 64 << 10  # of the lines of one part, which Spark moves as one record
INPUT_FOLDER = "kelpie-spark-input/"
UNSPLIT_HINT = "check this log with `kelpie check`, whole or with --shard"

REPORT_FLAGS = ("--json", "--github", "--require-coverage")
REPORT_OPTIONS = ("--markdown", "--sarif", "--lcov", "--junit", "--html", "--html-title", "--save-json",
                  "--source-root", "--base-coverage")
REFUSED_OPTIONS = ("--follow", "--checkpoint", "--resume", "--shard", "--entity", "--write-failures", "--minimize",
                   "--part", "--partition", "--partition-after", "--project", "--only", "--allow-write", "--seconds",
                   "--salvage", "--expect-violation")
FILE_OPTIONS = ("--map", "--spec", "--config", "--library", "--accept", "--explored", "--covered")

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
    head: tuple[bytes, ...]
    size: Optional[int]  # when the job began; None: it is compressed, or Spark reads it


class Job(NamedTuple):
    logs: tuple[LogFile, ...]  # oldest first
    part_count: int
    options: tuple[str, ...]  # of `kelpie check`
    files: dict[str, bytes]  # the specification and the like, by absolute path
    folder: str  # from which the options name them
    unread: tuple[str, ...]  # names beside the log; the checker says whether they are older parts of it


class Piece(NamedTuple):
    number: int
    log: int
    is_first: bool  # of its file


def is_url(name: str) -> bool:
    return re.match(r"[a-z][a-z0-9+.-]*://", name) is not None


def read_lines(file: io.BufferedIOBase, name: str, end: float, size: float) -> Iterator[bytes]:
    """The lines that begin before `end`, without what was appended after `size`."""
    position = file.tell()
    while position < end and (line := file.readline(int(min(LINE_BYTES_MAX + 2, size - position)))):
        if len(line) > LINE_BYTES_MAX + 1:
            raise JobError(f"{name}: the line at byte {position} is longer than {LINE_BYTES_MAX} bytes")
        position += len(line)
        yield line


def check_head(name: str, head: Sequence[bytes]) -> None:
    if head and (head[0].startswith((b"\x28\xb5\x2f\xfd", b"\xff\xfe", b"\xfe\xff")) or b"\0" in head[0]):
        raise JobError(f"{name}: the job splits only text in UTF-8, plain or compressed by gzip; {UNSPLIT_HINT}")


def open_log(name: str) -> LogFile:
    if os.path.isdir(name):
        raise JobError(f"{name} is a folder, and the job cannot order the logs of several processes; name one file and "
                       f"its rotated parts with --older, or {UNSPLIT_HINT}")
    if not os.path.isfile(name):
        raise JobError(f"{name} is no file; the job needs one that the executors can read at the same path, or a URL")
    with open(name, "rb") as file:
        size = None if file.read(2) == b"\x1f\x8b" else os.path.getsize(name)
    log = LogFile(name, os.path.abspath(name), (), size)
    head = tuple(itertools.islice(read_range(log, 0, size), HEAD_LINES))
    check_head(name, head)
    return log._replace(head=head)


def list_ranges(log: LogFile, piece_bytes: int) -> list[tuple[int, Optional[int]]]:
    if not log.size:
        return [(0, log.size)]
    return [(begin, min(begin + piece_bytes, log.size)) for begin in range(0, log.size, piece_bytes)]


def read_range(log: LogFile, begin: int, end: Optional[int]) -> Iterator[bytes]:
    with open(log.path, "rb") if log.size is not None else gzip.open(log.path) as file:
        head = b"".join(log.head)
        if file.read(len(head)) != head or os.path.getsize(log.path) < (log.size or 0):
            raise JobError(f"{log.name} was replaced or truncated after the job began; check a copy")
        file.seek(max(begin - 1, 0))
        if begin > 0:
            file.readline(LINE_BYTES_MAX + 2)  # it belongs to the range before this one
        infinity = float("inf")
        yield from read_lines(file, log.name, infinity if end is None else end, log.size or infinity)


def restore_lines(name: str, lines: Iterable[bytes]) -> Iterator[bytes]:
    """The lines of Spark's reader have no ends, and U+FFFD in place of bytes that are no UTF-8."""
    for line in lines:
        if b"\xef\xbf\xbd" in line:
            raise JobError(f"{name}: a line has U+FFFD, so Spark's reader may have altered it; name the log by a path")
        yield line + b"\n"


def make_job(logs: Sequence[LogFile], part_count: int, options: Sequence[str]) -> Job:
    """Collects each file that an option names, and the modules and model files beside it."""
    files: dict[str, bytes] = {}
    words: list[str] = []
    option = ""
    for word in options:
        prefix = ""
        if word.startswith("--"):
            option, equals, word = word.partition("=")
            prefix = option + equals
        if option in REFUSED_OPTIONS:
            raise JobError(f"{option} cannot be used in the Spark job")
        if option in FILE_OPTIONS and os.path.exists(word):
            path = Path(os.path.abspath(word))
            folder = path if path.is_dir() else path.parent
            for one in [path, *folder.glob("*.tla"), *folder.glob("*.cfg")]:
                if one.is_file():
                    files[str(one)] = one.read_bytes()
            word = os.path.relpath(word) if os.path.isabs(word) else word
        words.append(prefix + word)
    if not any(word.partition("=")[0] == "--jobs" for word in words):
        words += ["--jobs", "1"]  # Spark gives a task one core
    newest = Path(logs[-1].path)
    beside = [] if is_url(logs[-1].name) else newest.parent.glob(glob.escape(newest.stem) + "*")
    unread = sorted({one.name for one in beside if one.is_file()} - {os.path.basename(log.name) for log in logs})
    return Job(tuple(logs), part_count, tuple(words), files, os.getcwd(), tuple(unread))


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


class UnsplitLine(Exception):
    """Its argument is the number in the piece of a line that is no record."""


def route_lines(job: Job, piece: Piece, lines: Iterable[bytes], routes: Iterator[bytes]) -> Iterator[RoutedLine]:
    """All parts get a line that is no event: a header, skipped text, or the torn end of the log."""
    all_parts = range(job.part_count)
    head = job.logs[piece.log].head
    row, _, parts = next(routes, b"").rpartition(b" ")
    is_title = piece.is_first
    for number, line in enumerate(lines, 1):
        if row.startswith(b"%d " % number):
            yield all_parts if parts == b"*\n" else map(int, parts.split(b",")), row + b"\n", line
            row, _, parts = next(routes, b"").rpartition(b" ")
            is_title = False
        elif line.strip():
            if not (is_title or line == head[0] or not line.endswith(b"\n") or "--skip-text" in job.options):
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


def partition_piece(job: Job, kelpie: Sequence[str], piece: Piece, lines: Iterable[bytes],
                    scratch: Optional[str] = None) -> Iterator[Record]:
    """The first stage. Memory: a block for each part. Disk: the piece and its routes."""
    name = stand_in(job.logs[piece.log].name)
    head = [] if piece.is_first else [line.removesuffix(b"\n") + b"\n" for line in job.logs[piece.log].head]
    line_count, line = 0, b"\n"
    totals, error = [0] * (3 + job.part_count), None
    with task_folder(job, scratch) as folder, open(folder / name, "w+b") as text:
        head_bytes = text.write(b"".join(head))
        for line_count, line in enumerate(lines, 1):
            text.write(line)
        byte_count = text.tell() - head_bytes
        if piece.log < len(job.logs) - 1 and not line.endswith(b"\n"):
            text.write(b"\n")
        text.flush()
        text.seek(head_bytes)
        if line_count > 0:
            error = write_routes(job, kelpie, folder, name, len(head))
            with open(folder / "kelpie-routes", "rb") as routes:
                sound_lines = itertools.islice(text, max(error[0] - 1, 0) if error else None)
                try:
                    yield from make_blocks(job.part_count, piece, route_lines(job, piece, sound_lines, routes))
                except UnsplitLine as unsplit:
                    error = unsplit.args[0], ("this line is no record of its own, and the job cannot split records of "
                                              f"several lines; {UNSPLIT_HINT}")
                if error is None:
                    routes.seek(max(routes.seek(0, os.SEEK_END) - 24 * len(totals), 0))  # a number has 20 digits
                    totals = [int(word) for word in routes.read().rpartition(b"end ")[2].split()]
    for part in range(job.part_count):
        counts = (*totals[:3], totals[3 + part])
        yield (part, piece.number, 0), (piece.log, line_count, byte_count, len(head), head_bytes, counts, error)


def feed_part(job: Job, piece_count: int, part: int, records: Iterable[Record], rows: IO[bytes],
              text: IO[bytes]) -> Optional[Outcome]:
    """Returns the first error of the first stage, and writes nothing of its piece."""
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
        log, line_count, byte_count, head_count, head_bytes, counts, error = value
        if log != last_log:
            last_log, lines_before, bytes_before = log, 0, 0
        name = job.logs[log].name
        if error is not None:
            line, result = lines_before + error[0], error[1]
            if isinstance(result, str):
                return part, (log, line), pack(f"{name}:{line}: {result}")
            return part, (log, line), pack(move_places(result, stand_in(name), name, lines_before - head_count))
        numbers = (lines_before, (bytes_before - head_bytes) % 2**64, *counts)
        rows.write(b"piece %d %d %d %d %d %d " % numbers + os.fsencode(name) + b"\n")
        next_piece, lines_before, bytes_before = piece + 1, lines_before + line_count, bytes_before + byte_count
    if next_piece != piece_count:
        raise JobError(f"part {part + 1} lacks piece {next_piece} of the log")
    return None


def pack(value: Any) -> bytes:
    return zlib.compress(json.dumps(value).encode(), 1)


def check_part(job: Job, kelpie: Sequence[str], piece_count: int, part: int, records: Iterable[Record],
               scratch: Optional[str] = None) -> Outcome:
    """The second stage. `records`: those of the part, sorted by their keys. Memory: one of them."""
    name = stand_in(job.logs[-1].name)
    refusal = None
    with task_folder(job, scratch) as folder:
        (folder / name).symlink_to("/dev/stdin")
        for unread in set(map(stand_in, job.unread)) - {name}:
            (folder / unread).touch()
        command = [*kelpie, "check", name, *job.options, "--shard", f"{part + 1}/{job.part_count}", "--part",
                   "kelpie-rows"]
        with open(folder / "kelpie-rows", "wb") as rows, run_check(command, folder) as text:
            refusal = feed_part(job, piece_count, part, records, rows, text)
            rows.write(b"end\n")
            rows.flush()
        result = move_places(json.loads((folder / "kelpie-result").read_bytes()), name, job.logs[-1].name, 0)
    if job.unread:
        result = move_places(result, INPUT_FOLDER, os.path.join(os.path.dirname(job.logs[-1].name), ""), 0)
    if result["exit"] < 3:
        return refusal or (part, None, pack(result))
    places = [(number, error_line(result, log.name)) for number, log in enumerate(job.logs)]
    place = next((one for one in places if one[1] > 0), None)
    if refusal is not None and (place is None or (refusal[1] or place) <= place):
        return refusal
    return part, place or (0, 0), pack(result)


def report(job: Job, kelpie: Sequence[str], outcomes: Iterable[Outcome], options: Sequence[str]) -> tuple[int, bytes]:
    """The exit code and the output. Like one check, it shows only the first error of the log."""
    results = sorted(outcomes, key=lambda outcome: (outcome[1] is None, outcome[1], outcome[0]))
    with tempfile.TemporaryDirectory(prefix="kelpie-") as folder:
        if results and results[0][1] is not None:
            error = json.loads(zlib.decompress(results[0][2]))
            if isinstance(error, str):
                raise JobError(error)
            results = [(0, None, pack({**error, "shard": None}))]
        elif [outcome[0] for outcome in results] != list(range(job.part_count)):
            raise JobError(f"the {len(results)} results are not one for each of the {job.part_count} parts")
        for part, _, result in results:
            Path(folder, f"part-{part + 1:06}.json").write_bytes(zlib.decompress(result))
        done = subprocess.run([*kelpie, "report", folder, *options], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
    return done.returncode if done.returncode >= 0 else 3, done.stdout


def parse_arguments(words: Sequence[str]) -> tuple[argparse.Namespace, list[str], list[str]]:
    """Returns the job's own arguments, the options of `check` and those of `report`."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     allow_abbrev=False)
    parser.add_argument("log", help="a file that all executors can read at this path, or a URL that Spark can read")
    parser.add_argument("--older", nargs="+", default=[], metavar="LOG", help="its rotated parts, oldest first")
    parser.add_argument("--parts", type=int, metavar="N", help="default: one for each core of the cluster")
    parser.add_argument("--archive", metavar="FILE", help="Kelpie's archive; default: `kelpie` on each machine's PATH")
    for option in REPORT_FLAGS + REPORT_OPTIONS:
        action = "store_true" if option in REPORT_FLAGS else "store"
        parser.add_argument(option, dest=option, action=action, help=argparse.SUPPRESS)
    if words and words[0].startswith("-") and words[0] not in ("-h", "--help"):
        parser.error("the log comes first")
    arguments, check_options = parser.parse_known_args(words)
    if check_options and not check_options[0].startswith("-"):
        parser.error("the job checks one log, and cannot order several; name its rotated parts with --older")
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


def run_on_spark(spark: Any, arguments: argparse.Namespace, options: Sequence[str]) -> tuple[Job, list[Outcome]]:
    archive = arguments.archive
    if archive:
        spark.addArchive((archive if is_url(archive) else Path(archive).resolve().as_uri()) + "#kelpie-archive")
    find_kelpie(archive)
    part_count = arguments.parts or spark.defaultParallelism
    logs: list[LogFile] = []
    sources: list[Any] = []
    for name in [*arguments.older, arguments.log]:
        log, lines = open_url(spark, name, part_count) if is_url(name) else open_path(spark, name, part_count)
        logs.append(log)
        sources.append(lines)
    job = make_job(logs, part_count, options)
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


def open_path(spark: Any, name: str, part_count: int) -> tuple[LogFile, Any]:
    log = open_log(name)
    ranges = list_ranges(log, min(max((log.size or 0) // part_count + 1, PIECE_BYTES_MIN), PIECE_BYTES_MAX))
    return log, spark.parallelize(ranges, len(ranges)).flatMap(lambda bounds: read_range(log, *bounds))


def open_url(spark: Any, name: str, part_count: int) -> tuple[LogFile, Any]:
    path = spark._jvm.org.apache.hadoop.fs.Path(name)
    if not path.getFileSystem(spark._jsc.hadoopConfiguration()).isFile(path):
        raise JobError(f"{name} is not one file; name one file, and its rotated parts with --older")
    lines = spark.textFile(name, part_count, use_unicode=False).mapPartitions(lambda some: restore_lines(name, some))
    head = tuple(lines.take(HEAD_LINES))
    check_head(name, head)
    return LogFile(name, name, head, None), lines


def main(words: Sequence[str]) -> int:
    try:
        arguments, check_options, report_options = parse_arguments(words)
    except SystemExit as stop:
        return 3 if stop.code else 0
    try:
        # By default a carriage return would end a line too.
        settings = pyspark().SparkConf().set("spark.hadoop.textinputformat.record.delimiter", "\n")
        with pyspark().SparkContext(conf=settings) as spark:
            job, outcomes = run_on_spark(spark, arguments, check_options)
            exit_code, output = report(job, find_kelpie(arguments.archive), outcomes, report_options)
    except Exception as error:  # Python's own exit code would mean a violation
        in_task = re.search(r"^(?:\w+\.)?JobError: (.*)", str(error), re.MULTILINE)
        print(f"kelpie: {in_task[1] if in_task else error}", file=sys.stderr)
        return 3
    sys.stdout.buffer.write(output)
    return exit_code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
