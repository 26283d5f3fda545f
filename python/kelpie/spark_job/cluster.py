"""Runs the stages on Spark. Only this module and sources.py need pyspark."""
from __future__ import annotations

import argparse
import glob
import importlib
import itertools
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
from .pieces import HADOOP_CODECS, HEAD_LINES
from .plan import count_parts, plan_job
from .sources import Source, map_pieces, open_source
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


def with_unpacked_head(spark: Any, log: LogFile, source: Source) -> LogFile:
    """The later pieces of a compressed file need its first lines."""
    if log.size is not None or len(source.pieces) == 1:
        return log
    lines = map_pieces(spark, [source], lambda _, some: itertools.islice(some, HEAD_LINES))
    return log._replace(head=tuple(lines.take(HEAD_LINES)))


def run_on_spark(spark: Any, store_of: StoreOf, arguments: argparse.Namespace, options: Sequence[str],
                 report_options: Sequence[str]) -> tuple[Job, list[Outcome]]:
    archive = arguments.archive
    if archive:
        spark.addArchive((archive if is_url(archive) else Path(archive).resolve().as_uri()) + "#kelpie-archive")

    def sample_packed(logs: list[LogFile]) -> list[Sample]:
        for log in logs:
            if log.name.endswith(HADOOP_CODECS):
                raise JobError(f"one check cannot read {log.name}, so the job cannot order the files; {ORDER_HINT}")
        files = [open_source(spark, store_of(log.name), log, 1) for log in logs]
        samples = map_pieces(spark, files, lambda piece, lines: [(piece.log, tuple(sample_lines(lines)))]).collect()
        assert len(samples) == len(logs), "a compressed file is one piece"
        return [Sample(*one) for _, one in sorted(samples)]

    job = plan_job(find_kelpie(archive), [*arguments.older, arguments.log], options, store_of, sample_packed)
    check_outputs(job, report_options, store_of)
    # Only a merge of several results takes up the job's own doubts.
    part_count = max(arguments.parts or count_parts(job.logs, store_of, spark.defaultParallelism), 2)
    sources = [open_source(spark, store_of(log.name), log, part_count) for log in job.logs]
    job = job._replace(part_count=part_count,
                       logs=tuple(with_unpacked_head(spark, log, source) for log, source in zip(job.logs, sources)))
    piece_count = sum(len(source.pieces) for source in sources)

    def partition(piece: Piece, lines: Iterable[bytes]) -> Iterator[Record]:
        return partition_piece(job, find_kelpie(archive), piece, lines, scratch())

    def check(part: int, records: Iterable[Record]) -> list[Outcome]:
        return [check_part(job, find_kelpie(archive), piece_count, part, records, scratch())]

    parts = map_pieces(spark, sources, partition).repartitionAndSortWithinPartitions(part_count, lambda key: key[0])
    return job, parts.mapPartitionsWithIndex(check).collect()


def shifted(function: Callable[[int, Any], Any], shift: int) -> Callable[[int, Any], Any]:
    """For programs that import it from kelpie.spark."""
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
