"""Runs the stages of the Spark job in one process, without Spark."""

import os
import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any
from unittest import mock

from evidence_fixture import BIN, EvidenceTest

sys.path.append(str(Path(__file__).resolve().parents[3] / "python"))

from kelpie import spark  # noqa: E402
from kelpie.spark_job import folders, merge, partition, pieces, plan, stores  # noqa: E402

KELPIE = [str(BIN / "kelpie-checker")]
MAP = ("--map", "spec/M.tla")


class FileUrls(stores.Store):
    """In place of Hadoop, for file: URLs."""

    def size(self, name: str) -> int | None:
        return super().size(name.removeprefix("file://"))

    def is_folder(self, name: str) -> bool:
        return super().is_folder(name.removeprefix("file://"))

    def entries(self, folder: str) -> list[str]:
        return ["file://" + one for one in super().entries(folder.removeprefix("file://"))]

    def matches(self, wildcard: str) -> list[str]:
        return ["file://" + one for one in super().matches(wildcard.removeprefix("file://"))]

    def read(self, name: str, begin: int, count: int) -> bytes:
        return super().read(name.removeprefix("file://"), begin, count)

    def put(self, file: Path, name: str) -> None:
        super().put(file, name.removeprefix("file://"))


def store_of(name: str) -> stores.Store:
    return FileUrls() if spark.is_url(name) else stores.Store()


def pieces_of(log: spark.LogFile, piece_bytes: int) -> list[Iterable[bytes]]:
    if spark.is_url(log.name):
        return [pieces.read_object(log, [FileUrls().content(log.name)])]
    return [spark.read_range(log, *bounds) for bounds in spark.list_ranges(log, piece_bytes)]


def sample_packed(logs: list[spark.LogFile]) -> list[folders.Sample]:
    return [folders.sample_lines(pieces_of(log, 1)[0]) for log in logs]


class StagesTest(EvidenceTest):
    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.folder)

    def partition(self, *names: str, options: Sequence[str] = MAP, part_count: int = 2,
                  piece_bytes: int = 6000) -> list[list[spark.Record]]:
        """The records of each part."""
        job = plan.plan_job(KELPIE, names or ["app.log"], options, store_of, sample_packed)
        self.job = job._replace(part_count=part_count)
        found = [(number, index == 0, lines) for number, log in enumerate(job.logs)
                 for index, lines in enumerate(pieces_of(log, piece_bytes))]
        self.piece_count = len(found)
        records: list[spark.Record] = []
        with mock.patch.object(partition, "BLOCK_BYTES", 1000):
            for number, (log, is_first, lines) in enumerate(found):
                records += spark.partition_piece(self.job, KELPIE, spark.Piece(number, log, is_first), lines)
        records.sort(key=lambda record: record[0])
        return [[record for record in records if record[0][0] == part] for part in range(part_count)]

    def check_part(self, part: int, records: Iterable[spark.Record]) -> spark.Outcome:
        return spark.check_part(self.job, KELPIE, self.piece_count, part, iter(records))

    def finish(self, parts: Sequence[Iterable[spark.Record]], *options: str) -> tuple[int, str]:
        merge.check_outputs(self.job, options)
        outcomes = [self.check_part(*one) for one in enumerate(parts)]
        exit_code, output = spark.report(self.job, KELPIE, outcomes, options, store_of)
        return exit_code, output.decode()

    def assert_refused(self, message: str, *names: str, **settings: Any) -> None:
        try:
            exit_code, output = self.finish(self.partition(*names, **settings))
        except spark.JobError as error:
            exit_code, output = 3, str(error)
        self.assertEqual(exit_code, 3, output)
        self.assertRegex(output, message)
