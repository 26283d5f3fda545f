"""What the job asks of Spark and Hadoop. Stand-ins replace them here, and spark_cluster_test.py runs the real ones."""

import fnmatch
import gzip
import json
import sys
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

from entities.spark.spark_fixture import ACCOUNTS, account_lines, compact_json
from entities.spark.spark_stages import KELPIE, MAP, FileUrls, StagesTest, spark, store_of, stores

from kelpie.spark_job import cluster

LINES, FAULTS = account_lines(120, fault_share=0.05)


class Rdd:
    def __init__(self, context, partitions):
        self.context, self.partitions = context, partitions

    def getNumPartitions(self):
        return len(self.partitions)

    def mapPartitionsWithIndex(self, function):
        self.context.function_count += 1
        return Rdd(self.context, [list(function(index, iter(one))) for index, one in enumerate(self.partitions)])

    def repartitionAndSortWithinPartitions(self, count, part_of):
        records = sorted(self.collect(), key=lambda record: record[0])
        return Rdd(self.context, [[one for one in records if part_of(one[0]) == part] for part in range(count)])

    def collect(self):
        return [element for one in self.partitions for element in one]


class Context:
    defaultParallelism = 2
    function_count = 0  # Spark would pickle each

    def parallelize(self, elements, count):
        return Rdd(self, [elements[index::count] for index in range(count)])

    def union(self, rdds):
        return Rdd(self, [one for rdd in rdds for one in rdd.partitions])

    def binaryFiles(self, url, _):
        assert url.count(":") == 1 and "," not in url, f"Hadoop misreads {url}"
        return self.load(url).select().rdd

    def load(self, url, *_, **options):
        rdd = Rdd(self, [[(url, FileUrls().content(url))]])
        return SimpleNamespace(select=lambda *_: SimpleNamespace(rdd=rdd))


class ListedUrls(stores.UrlStore):
    """The job's search for matches, on local files."""

    def __init__(self):
        self.java = mock.Mock()
        self.java.org.apache.hadoop.fs.GlobPattern = lambda pattern: SimpleNamespace(
            matches=lambda name: fnmatch.fnmatchcase(name, pattern))
        self.size, self.is_folder, self.entries = FileUrls().size, FileUrls().is_folder, FileUrls().entries


class SparkSources(StagesTest):
    def setUp(self):
        super().setUp()
        self.write(ACCOUNTS)
        self.url = self.folder.as_uri() + "/"

    def check_files(self, names):
        """Spreads the log over the files, and expects its faults. Returns the number of functions that Spark got."""
        size = len(LINES) // len(names)
        for number, name in enumerate(names):
            text = compact_json(LINES[number * size:][:size]).encode()
            Path(name.removeprefix(self.url)).write_bytes(gzip.compress(text) if name.endswith(".gz") else text)
        context, sql = Context(), mock.Mock()
        sql.SparkSession.builder.getOrCreate().read = context
        arguments = spark.parse_arguments([names[-1], "--older", *names[:-1], *MAP])
        with mock.patch.multiple(cluster, find_kelpie=lambda _: KELPIE, scratch=lambda: None), \
                mock.patch.dict(sys.modules, {"pyspark.sql": sql}):
            job, outcomes = cluster.run_on_spark(context, store_of, *arguments)
        exit_code, output = spark.report(job, KELPIE, outcomes, ["--json"], store_of)
        self.assertEqual(exit_code, 1, output)
        failures = json.loads(output)["checks"][0]["entities"]["failures"]
        self.assertEqual([names.index(one["file"]) * size + one["line"] for one in failures], FAULTS)
        return context.function_count

    def test_each_stage_has_one_function_for_all_files(self):
        for root in "", self.url:
            self.assertEqual(self.check_files([f"{root}{name}.log" for name in "abcd"]), 2)

    def test_files_with_colons_and_commas_keep_their_places_among_others(self):
        self.check_files([self.url + "10:00.log.gz", "b.log", self.url + "c.log", self.url + "d,e.log", "11:00.log",
                          self.url + "12:00.log"])

    def test_a_colon_that_no_reader_takes_is_refused(self):
        for name in "10:00[1].log", "10:00.log.bz2":
            with self.assertRaisesRegex(spark.JobError, "10:00.*a colon.*path"):
                self.check_files([self.url + name, "b.log"])

    def test_a_wildcard_matches_names_with_colons(self):
        names = ["day/10:00/a.log", "day/10:00/b:1.log", "day/11:00/b:1.log", "day/12:00"]
        self.write(dict.fromkeys(names, ""))
        for wildcard, found in ("day/*/*.log", names[:3]), (r"day/1?:00/\a.log", names[:1]), ("night/*", []):
            self.assertEqual(ListedUrls().matches(self.url + wildcard), [self.url + name for name in found])


if __name__ == "__main__":
    unittest.main()
