"""Runs the stages on Spark. No other module needs pyspark."""
from __future__ import annotations

import argparse
import glob
import importlib
import os
import re
import shutil
import sys
import tempfile
import zipfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, Optional

from .folders import Sample, sample_lines
from .job import ORDER_HINT, Job, JobError, LogFile, Outcome, Piece, Record, is_url
from .merge import check_outputs, report
from .options import parse_arguments
from .partition import partition_piece
from .parts import check_part
from .pieces import (GZIP_MAGIC, HADOOP_CODECS, HEAD_LINES, PIECE_BYTES_MAX, PIECE_BYTES_MIN, list_ranges, read_object,
                     read_range, restore_lines)
from .plan import count_parts, plan_job
from .stores import Store, StoreOf, UrlStore


def pyspark() -> Any:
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


def send_modules(spark: Any, folder: str) -> None:
    """The executors need not have the package. Requires: `folder` lasts as long as the job."""
    path = os.path.join(folder, "kelpie-spark-job.zip")
    with zipfile.ZipFile(path, "w") as modules:
        modules.writestr("kelpie/__init__.py", "")
        for module in sorted(Path(__file__).parent.glob("*.py")):
            modules.writestr(f"kelpie/spark_job/{module.name}", module.read_bytes())
    spark.addPyFile(Path(path).as_uri())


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
        with tempfile.TemporaryDirectory(prefix="kelpie-") as folder, pyspark().SparkContext.getOrCreate() as spark:
            # By default a carriage return would end a line too.
            spark._jsc.hadoopConfiguration().set("textinputformat.record.delimiter", "\n")
            send_modules(spark, folder)
            urls = UrlStore(spark)

            def store_of(name: str) -> Store:
                return urls if is_url(name) else Store()

            job, outcomes = run_on_spark(spark, store_of, arguments, check_options, report_options)
            exit_code, output = report(job, find_kelpie(arguments.archive), outcomes, report_options, store_of)
    except Exception as error:  # Python's own exit code would mean a violation
        in_task = re.search(r"^(?:\w+\.)*JobError: (.*)", str(error), re.MULTILINE)
        print(f"kelpie: {in_task[1] if in_task else error}", file=sys.stderr)
        return 3
    sys.stdout.buffer.write(output)
    return exit_code
