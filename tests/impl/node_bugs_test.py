"""Each planted bug of the node gives exit 1 with the plain `check --spec`, for each specification that sees it.

usage: node_bugs_test.py PROGRAMS
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
MACHINES = pathlib.Path(__file__).resolve().parents[2] / "impl/machines"

# By bug: the seed and the length of a run that provokes it, and the specifications that must reject the run.
CAUGHT = {
    "abandon_slow_source": (2, 3000, "Lease NodeLeases Ownership"),
    "ack_before_sync": (1, 800, "NodeLogs WAL"),
    "activate_when_shipped": (1, 800, "Lease NodeLeases Ownership SingleActivation"),
    "active_before_view": (1, 800, "ClusterMembership"),
    "admit_from_memory": (1, 800, "ClusterMembership"),
    "adopt_any_tool": (4, 3000, "NodeAgents"),
    "answer_for_predecessor": (3, 3000, "NodeCalls"),
    "answers_before_commit": (1, 800, "NodeCalls NodeLogs WAL"),
    "blind_election": (6, 3000, "ClusterMembership NodeFences Ownership"),
    "blind_move": (11, 3000, "Lease NodeLeases Ownership SingleActivation"),
    "blind_step_down": (1, 3000, "NodeFences"),
    "blind_to_return": (1, 3000, "Lease NodeLeases Ownership"),
    "call_before_intent": (1, 800, "NodeAgents"),
    "call_for_predecessor": (1, 3000, "NodeAgents"),
    "call_until_answered": (2, 3000, "NodeAgents"),
    "check_then_append": (3, 3000, "NodeLogs WAL"),
    "claim_without_row": (1, 800, "ClusterMembership"),
    "cleanup_of_pending": (1, 3000, "NodeLogs WAL"),
    "command_without_term": (1, 3000, "NodeFences"),
    "commit_by_state": (10, 3000, "Lease NodeFences NodeLeases Ownership SingleActivation"),
    "deadline_from_reply": (1, 800, "ClusterMembership Lease NodeLeases"),
    "elected_by_silence": (1, 3000, "ClusterMembership"),
    "found_is_settled": (2, 3000, "NodeLogs WAL"),
    "founds_when_alone": (1, 800, "ClusterMembership"),
    "hasty_takeover": (2, 3000, "Lease NodeLeases Ownership"),
    "heartbeat_ownership": (2, 3000, "Lease NodeLeases Ownership"),
    "join_without_admission": (1, 800, "ClusterMembership NodeFences"),
    "journal_in_memory": (3, 3000, "Ownership"),
    "key_of_anybody": (1, 800, "NodeLogs WAL"),
    "lapsed_eviction": (4, 3000, "ClusterMembership"),
    "lapsed_primary": (4, 3000, "ClusterMembership"),
    "leave_as_primary": (3, 3000, "ClusterMembership"),
    "leave_without_drain": (1, 3000, "ClusterMembership"),
    "leaves_with_actors": (1, 3000, "ClusterMembership"),
    "move_keeps_token": (1, 800, "Lease NodeLeases Ownership"),
    "move_without_stop": (1, 800, "Lease NodeLeases Ownership SingleActivation"),
    "no_index_rebuild": (1, 3000, "NodeLogs WAL"),
    "outdated_state": (1, 3000, "NodeAgents NodeCalls"),
    "overtaken_call_expires": (1, 3000, "NodeLogs"),
    "placement_by_opinion": (7, 3000, "ClusterMembership Lease NodeFences NodeLeases Ownership SingleActivation"),
    "primary_for_ever": (3, 3000, "Ownership"),
    "read_from_older_rows": (3, 3000, "NodeCalls"),
    "renew_without_ownership": (2, 3000, "ClusterMembership Lease NodeLeases"),
    "rollback_after_move": (1, 3000, "Ownership"),
    "runs_each_delivery": (1, 800, "NodeCalls NodeLogs WAL"),
    "same_term": (1, 3000, "ClusterMembership Ownership"),
    "serve_while_recovering": (2, 3000, "NodeLogs WAL"),
    "serves_what_it_was_given": (3, 3000, "Lease NodeLeases Ownership"),
    "shipped_state": (6, 3000, "Lease NodeLeases Ownership SingleActivation"),
    "snapshot_before_stop": (3, 3000, "Lease NodeLeases Ownership SingleActivation"),
    "start_without_term": (1, 3000, "NodeFences"),
    "state_not_stored": (1, 3000, "NodeCalls"),
    "submit_before_sync": (1, 800, "NodeLogs WAL"),
    "suspicion_evicts": (1, 800, "ClusterMembership"),
    "target_that_left": (1, 800, "ClusterMembership NodeFences SingleActivation"),
    "term_reset": (1, 3000, "ClusterMembership Ownership"),
    "token_reset": (2, 3000, "Lease NodeLeases Ownership"),
    "trusted_scan": (1, 3000, "NodeLogs WAL"),
    "write_of_the_dead": (1, 3000, "NodeFences"),
    "write_under_old_token": (1, 3000, "Lease NodeFences NodeLeases Ownership"),
}
# The first twelve seeds of the node's workload do not provoke this. Its protocol's own system does.
UNPROVOKED = {"stop_on_any_order"}
# They break no specification; the clients' history in `torture` shows them.
UNSPECIFIED = {"tool_time_includes_wait", "waits_for_call"}


class NodeBugsTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def run_program(self, program, *arguments):
        return subprocess.run([PROGRAMS / program, *map(str, arguments)], cwd=self.folder, capture_output=True,
                              text=True)

    def simulate(self, bug, seed, steps):
        return self.run_program("kelpie-simulate", "--system", "node", "--bug", bug, "--seed", seed, "--steps", steps,
                                "--format", "ktrace", "--force", "--out", "run")

    def assert_caught(self, bug):
        seed, steps, names = CAUGHT[bug]
        self.assertEqual(self.simulate(bug, seed, steps).returncode, 0)
        for spec in ("Kelpie" + name for name in names.split()):
            with self.subTest(bug=bug, spec=spec):
                text = self.run_program("kelpie-checker", "check", "run", "--spec", spec)
                self.assertEqual(text.returncode, 1, text.stdout + text.stderr)
                as_json = self.run_program("kelpie-checker", "check", "run", "--spec", spec, "--json")
                self.assertEqual(as_json.returncode, 1, as_json.stdout + as_json.stderr)
                instances = [check["instance"] or ""
                             for check in json.loads(as_json.stdout)["checks"] if check["verdict"] == "violates"]
                self.assertEqual(re.findall(rf"^run@?(\w*): {spec} violated", text.stdout, re.MULTILINE), instances)

    def test_the_tables_have_every_bug_of_the_node(self):
        rows = (MACHINES / "bugs.def").read_text() + (MACHINES / "node/node_bugs.def").read_text()
        bugs = re.findall(r"^KELPIE_BUG\((\w+)", rows, re.MULTILINE)
        self.assertCountEqual([bug for bug in bugs if self.simulate(bug, 1, 1).returncode == 0],
                              [*CAUGHT, *UNPROVOKED, *UNSPECIFIED])

    def test_each_bug_is_caught(self):
        for bug in CAUGHT:
            self.assert_caught(bug)

    def test_bugs_in_the_data_of_calls_break_their_conjuncts(self):
        rows = re.findall(r'KELPIE_BUG\((\w+), KelpieNodeCalls, ".*",\s+3, "\w+", "(.*)"\)',
                          (MACHINES / "node/node_bugs.def").read_text())
        self.assertEqual(len(rows), 4)
        for bug, conjunct in rows:
            self.simulate(bug, *CAUGHT[bug][:2])
            report = self.run_program("kelpie-checker", "check", "run", "--spec", "KelpieNodeCalls").stdout
            self.assertIn(f"  > {conjunct}", report)

    def test_a_batch_of_correct_runs_takes_every_action(self):
        self.run_program("kelpie-simulate", "--system", "node", "--seed", 121, "--runs", 24, "--store-errors",
                         "--format", "ktrace", "--out", "runs")
        runs = sorted(pathlib.Path(self.folder).glob("runs/*"))
        checked = self.run_program("kelpie-checker", "check", *runs, "--strict", "--require-coverage")
        self.assertEqual(checked.returncode, 0, checked.stdout[-2000:] + checked.stderr)


if __name__ == "__main__":
    unittest.main()
