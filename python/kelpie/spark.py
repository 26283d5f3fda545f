"""Starts the Spark job, which checks a log entity by entity. Its modules are in the folder spark_job.

    spark-submit spark.py app.log --map OrderMap.tla --archive kelpie-0.1.0-linux-x86_64.tar.gz

This file also works alone, as Spark delivers it in cluster mode. It then takes the modules from the archive, or from
the installation of the `kelpie` on the PATH.
"""
from __future__ import annotations

import argparse
import importlib
import re
import shutil
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

if __name__ != "__main__":
    from .spark_job.cluster import find_kelpie, main, pyspark, run_on_spark, scratch, shifted
    from .spark_job.commands import error_line, move_places, run_check, stand_in, task_folder, write_routes
    from .spark_job.job import (INPUT_FOLDER, LINE_BYTES_MAX, UNSPLIT_HINT, Job, JobError, LogFile, Outcome, Piece,
                                PieceError, Record, RoutedLine, is_url, pack)
    from .spark_job.merge import report
    from .spark_job.options import FILE_OPTIONS, REFUSED_OPTIONS, REPORT_FLAGS, REPORT_OPTIONS, parse_arguments
    from .spark_job.partition import BLOCK_BYTES, UnsplitLine, make_blocks, partition_piece, route_lines
    from .spark_job.parts import check_part, feed_part
    from .spark_job.pieces import (HEAD_LINES, PIECE_BYTES_MAX, PIECE_BYTES_MIN, check_head, list_ranges, open_log,
                                   read_lines, read_range, restore_lines)
    from .spark_job.plan import make_job

    __all__ = ["BLOCK_BYTES", "FILE_OPTIONS", "HEAD_LINES", "INPUT_FOLDER", "LINE_BYTES_MAX", "PIECE_BYTES_MAX",
               "PIECE_BYTES_MIN", "REFUSED_OPTIONS", "REPORT_FLAGS", "REPORT_OPTIONS", "UNSPLIT_HINT", "Job",
               "JobError", "LogFile", "Outcome", "Piece", "PieceError", "Record", "RoutedLine", "UnsplitLine",
               "check_head", "check_part", "error_line", "feed_part", "find_kelpie", "is_url", "list_ranges", "main",
               "make_blocks", "make_job", "move_places", "open_log", "pack", "parse_arguments", "partition_piece",
               "pyspark", "read_lines", "read_range", "report", "restore_lines", "route_lines", "run_check",
               "run_on_spark", "scratch", "shifted", "stand_in", "task_folder", "write_routes"]


def find_packages(words: Sequence[str]) -> Iterator[Path]:
    """The folders that may hold the package, best first."""
    yield Path(__file__).resolve().parent.parent
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--archive", nargs="?")
    if archive := parser.parse_known_args(words)[0].archive:
        library = importlib.import_module("pyspark")
        url = archive if re.match(r"[a-z][a-z0-9+.-]*://|file:/", archive) else Path(archive).resolve().as_uri()
        library.SparkContext.getOrCreate().addArchive(url + "#kelpie-archive")
        yield from Path(library.SparkFiles.get("kelpie-archive")).glob("*/share/kelpie/python")
    elif program := shutil.which("kelpie"):
        yield Path(program).resolve().parent.parent / "share/kelpie/python"


def launch(words: Sequence[str]) -> int:
    try:
        folder = next((str(one) for one in find_packages(words) if (one / "kelpie/spark_job").is_dir()), None)
        if folder is None:
            raise LookupError("the folder spark_job is neither beside spark.py nor in the installation of Kelpie; "
                              "name the archive of this version with --archive")
        sys.path.insert(0, folder)
        cluster = importlib.import_module("kelpie.spark_job.cluster")
        sys.path.remove(folder)  # it may have another pyspark than that of spark-submit
    except Exception as error:  # Python's own exit code would mean a violation
        print(f"kelpie: {error}", file=sys.stderr)
        return 3
    return int(cluster.main(words))


if __name__ == "__main__":
    sys.exit(launch(sys.argv[1:]))
