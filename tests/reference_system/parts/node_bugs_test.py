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
MACHINES = pathlib.Path(__file__).resolve().parents[3] / "impl/machines"

SEEDS = range(1, 101)
# By bug: the specifications that must each reject the run of one of these seeds.
CAUGHT = {
    "abandon_slow_source": "Lease NodeLeases Ownership",
    "accepted_when_queued": "Clients",
    "lost_update": "Clients NodeCalls",
    "refused_repeat_is_logged": "Clients",
    "timeout_is_refusal": "Clients",
    "waits_for_call": "Clients",
    "ack_before_sync": "NodeLogs WAL",
    "activate_when_shipped": "Lease NodeLeases Ownership SingleActivation",
    "active_before_view": "ClusterMembership",
    "admit_from_memory": "ClusterMembership",
    "adopt_any_tool": "NodeAgents",
    "answer_for_predecessor": "NodeCalls",
    "answers_before_commit": "NodeCalls NodeLogs WAL",
    "blind_election": "ClusterMembership NodeFences Ownership",
    "blind_move": "Lease NodeLeases Ownership SingleActivation",
    "blind_step_down": "NodeFences",
    "blind_to_return": "Lease NodeLeases Ownership",
    "call_before_intent": "NodeAgents",
    "call_for_predecessor": "NodeAgents",
    "call_until_answered": "NodeAgents",
    "check_then_append": "NodeLogs WAL",
    "claim_without_row": "ClusterMembership",
    "cleanup_of_pending": "NodeLogs WAL",
    "command_without_term": "NodeFences",
    "commit_by_state": "Lease NodeFences NodeLeases Ownership SingleActivation",
    "deadline_from_reply": "ClusterMembership Lease NodeLeases",
    "elected_by_silence": "ClusterMembership",
    "found_is_settled": "NodeLogs WAL",
    "founds_when_alone": "ClusterMembership",
    "hasty_takeover": "Lease NodeLeases Ownership",
    "heartbeat_ownership": "Lease NodeLeases Ownership",
    "join_without_admission": "ClusterMembership NodeFences",
    "journal_in_memory": "Ownership",
    "key_of_anybody": "NodeLogs WAL",
    "lapsed_eviction": "ClusterMembership",
    "lapsed_primary": "ClusterMembership",
    "leave_as_primary": "ClusterMembership",
    "leave_without_drain": "ClusterMembership",
    "leaves_with_actors": "ClusterMembership",
    "move_keeps_token": "Lease NodeLeases Ownership",
    "move_without_stop": "Lease NodeLeases Ownership SingleActivation",
    "no_index_rebuild": "NodeLogs WAL",
    "outdated_state": "NodeAgents NodeCalls",
    "overtaken_call_expires": "NodeLogs",
    "placement_by_opinion": "ClusterMembership Lease NodeFences NodeLeases Ownership SingleActivation",
    "primary_for_ever": "Ownership",
    "read_from_older_rows": "NodeCalls",
    "renew_without_ownership": "ClusterMembership Lease NodeLeases",
    "rollback_after_move": "Ownership",
    "runs_each_delivery": "NodeCalls NodeLogs WAL",
    "same_term": "ClusterMembership Ownership",
    "serve_while_recovering": "NodeLogs WAL",
    "serves_what_it_was_given": "Lease NodeLeases Ownership",
    "shipped_state": "Lease NodeLeases Ownership SingleActivation",
    "snapshot_before_stop": "Lease NodeLeases Ownership SingleActivation",
    "start_without_term": "NodeFences",
    "state_not_stored": "NodeCalls",
    "submit_before_sync": "NodeLogs WAL",
    "suspicion_evicts": "ClusterMembership",
    "target_that_left": "ClusterMembership NodeFences SingleActivation",
    "term_reset": "ClusterMembership Ownership",
    "token_reset": "Lease NodeLeases Ownership",
    "trusted_scan": "NodeLogs WAL",
    "write_of_the_dead": "NodeFences",
    "write_under_old_token": "Lease NodeFences NodeLeases Ownership",
}
# The node's workload seldom provokes it, and its own system does.
UNPROVOKED = {"stop_on_any_order"}
# It breaks no specification; the tools' ledger in `torture` shows it.
UNSPECIFIED = {"tool_time_includes_wait"}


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

    def reports_of(self, bug, spec):
        """Yields the report of each run that the specification rejects."""
        for seed in SEEDS:
            self.assertEqual(self.simulate(bug, seed, 3000).returncode, 0)
            text = self.run_program("kelpie-checker", "check", "run", "--spec", spec, "--repairs", 0)
            if text.returncode == 1:
                yield text.stdout

    def assert_caught(self, bug):
        for spec in ("Kelpie" + name for name in CAUGHT[bug].split()):
            with self.subTest(bug=bug, spec=spec):
                report = next(self.reports_of(bug, spec), None)
                self.assertIsNotNone(report, f"no seed in {SEEDS} is rejected")
                as_json = self.run_program("kelpie-checker", "check", "run", "--spec", spec, "--json")
                self.assertEqual(as_json.returncode, 1, as_json.stdout + as_json.stderr)
                violated = [check for check in json.loads(as_json.stdout)["checks"] if check["verdict"] == "violates"]
                instances = [check["instance"] or "" for check in sorted(violated, key=lambda one: one["failed_at"])]
                self.assertEqual(re.findall(rf"^run@?(\w*): {spec} violated", report, re.MULTILINE), instances)

    def test_the_tables_have_every_bug_of_the_node(self):
        rows = (MACHINES / "bugs.def").read_text() + (MACHINES / "node/node_bugs.def").read_text()
        bugs = re.findall(r"^KELPIE_BUG\((\w+)", rows, re.MULTILINE)
        self.assertCountEqual([bug for bug in bugs if self.simulate(bug, 1, 1).returncode == 0],
                              [*CAUGHT, *UNPROVOKED, *UNSPECIFIED])

    def test_each_bug_is_caught(self):
        for bug in CAUGHT:
            self.assert_caught(bug)

    def test_bugs_in_calls_and_replies_break_their_conjuncts(self):
        rows = re.findall(r'KELPIE_BUG\((\w+), (KelpieNodeCalls|KelpieClients), ".*",\s+3, "\w+", "(.*)"\)',
                          (MACHINES / "node/node_bugs.def").read_text())
        self.assertEqual(len(rows), 8)
        for bug, spec, conjunct in (row for row in rows if row[0] in CAUGHT):
            self.assertTrue(any(f"  > {conjunct[:50]}" in report for report in self.reports_of(bug, spec)), bug)


if __name__ == "__main__":
    unittest.main()
