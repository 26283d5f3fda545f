"""Chooses a reader for each file of a log, and applies one function to the pieces of all files.

Spark pickles a function anew for each RDD that applies it, and the job's function knows every file. So the files that
have the same reader form one RDD. One RDD for all readers would send each line through a further Python worker.
"""
from __future__ import annotations

import importlib
import re
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any, NamedTuple, Optional

from .job import JobError, LogFile, Piece, is_url
from .pieces import (GZIP_MAGIC, HADOOP_CODECS, PIECE_BYTES_MAX, PIECE_BYTES_MIN, list_ranges, read_object, read_range,
                     restore_lines)
from .stores import WILDCARD, Store, split_url

LinesOf = Callable[[Iterable[Any]], Iterable[bytes]]  # from the elements of a partition to the lines of its piece
PieceFunction = Callable[[Piece, Iterable[bytes]], Iterable[Any]]

# Hadoop cannot name the checksum file of a local file that has a colon.
NO_CHECKSUM_FILES = {"fs.file.impl": "org.apache.hadoop.fs.RawLocalFileSystem", "fs.file.impl.disable.cache": "true"}


class Source(NamedTuple):
    pieces: list[LinesOf]
    reader: Optional[str] = None  # of Spark; None: the pieces ignore their partitions
    rdd: Any = None  # of that reader, with a partition for each piece


def lines_of_range(log: LogFile, bounds: tuple[int, Optional[int]], _: Iterable[Any]) -> Iterable[bytes]:
    return read_range(log, *bounds)


def open_whole(log: LogFile, reader: str, files: Any) -> Source:
    """`files`: an RDD of names and contents."""
    if files.getNumPartitions() != 1:
        return Source([lambda _: read_object(log, [])])
    return Source([lambda pairs: read_object(log, (content for _, content in pairs))], reader, files)


def open_source(spark: Any, store: Store, log: LogFile, part_count: int) -> Source:
    name = log.name
    if not is_url(name):
        ranges = list_ranges(log, min(max((log.size or 0) // part_count + 1, PIECE_BYTES_MIN), PIECE_BYTES_MAX))
        return Source([partial(lines_of_range, log, bounds) for bounds in ranges])
    size = store.size(name) or 0
    if size == 0:
        return Source([lambda _: []])
    literal = WILDCARD.sub(r"\\\g<0>", name)
    has_codec = name.endswith(HADOOP_CODECS)
    is_whole = size <= PIECE_BYTES_MAX and not has_codec
    # The readers of RDDs take a colon for the end of a scheme, and a comma for that of a name. Spark SQL does not.
    if re.search("[:,]", split_url(name)[1]):
        if not is_whole or literal != name:
            raise JobError(f"{name}: by URL, a file with a colon or a comma in its path must have at most "
                           f"{PIECE_BYTES_MAX >> 20} MiB, no codec of Hadoop, and no character of a wildcard in its "
                           "path; name it by a path, or rename it")
        session = importlib.import_module("pyspark.sql").SparkSession.builder.getOrCreate()
        table = session.read.load(name, "binaryFile", **NO_CHECKSUM_FILES)
        return open_whole(log, "sql", table.select("path", "content").rdd)
    if is_whole:
        return open_whole(log, "binaryFiles", spark.binaryFiles(literal, 1))
    if log.size is None and not (has_codec or (name.endswith(".gz") and log.head[0].startswith(GZIP_MAGIC))):
        raise JobError(f"{name}: by URL, a compressed file of more than {PIECE_BYTES_MAX >> 20} MiB must be gzip, and "
                       "end in .gz; name it by a path, or store the log in smaller files")
    lines = spark.textFile(literal, part_count, use_unicode=False)
    is_cut_off = log.size is not None and store.read(name, size - 1, 1) != b"\n"
    count = lines.getNumPartitions()
    return Source([partial(restore_lines, name, is_cut_off=is_cut_off and number == count - 1)
                   for number in range(count)], "textFile", lines)


def apply_to_piece(function: PieceFunction, tasks: Sequence[tuple[Piece, LinesOf]], index: int,
                   elements: Iterable[Any]) -> Iterable[Any]:
    piece, lines_of = tasks[index]
    return function(piece, lines_of(elements))


def map_pieces(spark: Any, sources: Sequence[Source], function: PieceFunction) -> Any:
    """An RDD with a partition for each piece. Only the pieces of one reader keep their order in it."""
    tasks_by_reader: dict[Optional[str], list[tuple[Piece, LinesOf]]] = {}
    number = 0
    for log, source in enumerate(sources):
        assert source.pieces, "even an empty file is a piece"
        for index, lines_of in enumerate(source.pieces):
            tasks_by_reader.setdefault(source.reader, []).append((Piece(number, log, index == 0), lines_of))
            number += 1
    stages = []
    for reader, tasks in tasks_by_reader.items():
        if reader is None:
            rdd = spark.parallelize([], len(tasks))
        else:
            rdd = spark.union([source.rdd for source in sources if source.reader == reader])
        assert rdd.getNumPartitions() == len(tasks), "a partition is one piece"
        stages.append(rdd.mapPartitionsWithIndex(partial(apply_to_piece, function, tasks)))
    return spark.union(stages)
