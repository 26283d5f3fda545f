"""The examples that drive programs from Debian. Each server is private, and ends with its test."""
import ctypes.util
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from importlib.util import find_spec
from pathlib import Path

from example_fixture import BIN, SOURCE, ExampleTest, main

INITDB = shutil.which("initdb") or shutil.which("/usr/lib/postgresql/15/bin/initdb")


@unittest.skipUnless(INITDB and find_spec("psycopg2"), "needs postgresql-15 and python3-psycopg2")
class PostgresqlTest(ExampleTest):
    folder = "postgresql"

    def setUp(self):
        programs = Path(INITDB).resolve().parent
        # The server runs as nobody, who may not be able to reach a package that is unpacked in root's checkout.
        if os.geteuid() == 0 and subprocess.run(["test", "-x", programs / "initdb"], user="nobody", group="nogroup",
                                                extra_groups=[], cwd="/").returncode != 0:
            copy = self.enterContext(tempfile.TemporaryDirectory())
            os.chmod(copy, 0o755)
            shutil.copytree(programs.parents[3], f"{copy}/usr",
                            ignore=shutil.ignore_patterns("bitcode", "doc", "locale"))
            programs = Path(copy, programs.relative_to(programs.parents[4]))
        self.launcher = ("env", f"PG_BIN={programs}", "./with-server.sh")

    def drive_at(self, level, runs):
        return self.drive("Serializable.tla", f"--runs {runs}", (sys.executable, "-B", "adapter.py", level))

    def test_repeatable_read_shows_write_skew(self):
        events = self.assert_violates(self.drive_at("REPEATABLE READ", 1000), "HasSerialOrder", 6)
        self.assertEqual(sorted(event["action"] for event in events if "action" in event),
                         ["Commit", "Commit", "Read", "Read", "Write", "Write"])

    def test_serializable_conforms_and_aborts(self):
        self.assertGreater(self.assert_conforms(self.drive_at("SERIALIZABLE", 200))["Abort"], 0)


@unittest.skipUnless(find_spec("pysyncobj"), "needs python3-pysyncobj")
class PysyncobjTest(ExampleTest):
    folder = "pysyncobj"
    options = "--strategy random --depth 60 --config"

    def test_a_commit_index_falls(self):
        self.assert_violates(self.drive("Raft.tla", f"{self.options} AnyTerm.cfg"), "Advances(n, i)", 20)

    def test_a_leader_commits_an_entry_of_an_older_term(self):
        self.assert_violates(self.drive("Raft.tla", f"{self.options} AnyIndex.cfg"), "IsOfOwnTerm(n, i)", 20)


class SqliteTest(ExampleTest):
    folder = "sqlite"

    def test_locks_and_savepoints_conform(self):
        for config in ("Locks.cfg", "Wal.cfg"):
            with self.subTest(config):
                self.assert_conforms(self.drive("Locks.tla", f"--strategy random --runs 100 --config {config}"))

    def test_a_begin_that_fails_takes_a_lock(self):
        report = self.drive("Locks.tla", "--strategy random --config NestedBegin.cfg")
        events = self.assert_violates(report, "reply'", 5)
        self.assertEqual(events[-1]["updates"], {"reply": "busy"})


@unittest.skipUnless(shutil.which("redis-server") and find_spec("redis"), "needs redis-server and python3-redis")
class RedisTest(ExampleTest):
    folder = "redis"

    def test_the_lag_is_wrong(self):
        self.assert_violates(self.drive("Stream.tla", "--strategy random"), "IsLag(lag)", 8)

    def test_all_else_conforms(self):
        self.assert_conforms(self.drive("Stream.tla", "--strategy random --runs 50 --config AnyLag.cfg"))


@unittest.skipUnless(ctypes.util.find_library("rocksdb"), "needs librocksdb-dev")
class RocksdbTest(ExampleTest):
    folder = "rocksdb"

    def test_transactions_conform(self):
        self.assert_conforms(self.drive("Pessimistic.tla", "--strategy random --runs 100"))

    def test_a_rollback_keeps_the_upgrade_of_a_lock(self):
        report = self.drive("Pessimistic.tla", "--strategy random --depth 60 --config Downgrade.cfg")
        self.assertEqual(self.assert_violates(report, "reply'", 8)[-1]["updates"], {"reply": "timed out"})


@unittest.skipUnless(shutil.which("etcd"), "needs etcd-server")
class EtcdTest(ExampleTest):
    folder = "etcd"

    def test_revisions_and_leases_conform(self):
        self.assert_conforms(self.drive("Revisions.tla", "--strategy random --runs 15"))


@unittest.skipUnless(find_spec("grpc") and find_spec("grpc_tools"), "needs python3-grpcio and python3-grpc-tools")
class ClusterTest(ExampleTest):
    folder = "cluster"
    adapter = (sys.executable, "-B", "adapter.py", BIN / "kelpie-node", SOURCE / "impl/server/node_service.proto")

    def test_correct_nodes_conform(self):
        report = self.drive("Counters.tla", "--runs 3", self.adapter)
        self.assertEqual(report["verdict"], "conforms", report["drives"][0]["failure"])
        self.assertGreater(report["drives"][0]["inputs"]["Add"]["taken"], 0)

    def test_a_repeated_call_is_executed_again(self):
        report = self.drive("Counters.tla", "--runs 40 --max-shrink 0", (*self.adapter, "--bug", "runs_each_delivery"))
        self.assertEqual((report["verdict"], report["drives"][0]["failure"]["adapter_exit"]), ("violates", None))


if __name__ == "__main__":
    main()
