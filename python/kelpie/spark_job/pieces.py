"""Cuts a file into pieces, and reads the lines of one."""
from __future__ import annotations

import contextlib
import gzip
import io
import itertools
import os
import shutil
import subprocess
import threading
import zlib
from collections.abc import Iterable, Iterator, Sequence
from typing import IO, Optional

from .job import LINE_BYTES_MAX, UNSPLIT_HINT, JobError, LogFile, is_url
from .stack_traces import FRAME, INDENTED
from .stores import Store

HEAD_LINES = 64  # decide the notation of a file, as the checker's sample_lines_max does
PACKED_HEAD_BYTES = 1024  # by which a task recognises a compressed file
PIECE_BYTES_MIN = 1 << 20
PIECE_BYTES_MAX = 128 << 20  # a file by URL of at most this size is one piece, which arrives byte for byte
SAMPLE_BYTES = 256 << 10
QUIET_LINES = 8  # on each side of the border between two pieces, of which none may be part of a stack trace
GZIP_MAGIC, ZSTD_MAGIC = b"\x1f\x8b", b"\x28\xb5\x2f\xfd"
HADOOP_CODECS = (".bz2", ".deflate", ".lz4", ".snappy")  # only Spark's line reader unpacks these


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
