"""Projected traces show what the nodes stored, and mark the steps that the projector derives.

usage: node_traces_test.py PROGRAMS
"""
import collections
import json
import re
import signal
import subprocess
import tarfile
import threading
import time
import unittest

from node_process import HANG_SECONDS, PROGRAMS, SOURCE, NodeTestCase, api

MARK = "__derived"


def updates_of(step):
    """Maps each path, with model values as strings, to its value."""
    updates = step.get("updates", {})
    if isinstance(updates, dict):
        return {(name,): value for name, value in updates.items()}
    return {tuple(part["#model"] if isinstance(part, dict) else part for part in update["path"]): update.get("value")
            for update in updates}


def field(number, value):
    """A protobuf field of fewer than 128 bytes."""
    return bytes([number << 3 | 2, len(value)]) + value


def request_move(node, actor, target):
    """Sends the MoveRequest of wire.proto. The verb `move` would first wait for an open migration to end."""
    version = re.search(r"kProtocolVersion = (\d+)", (SOURCE / "impl/wire/envelope.h").read_text())[1]
    cluster = node.await_event("started")["cluster"]
    envelope = (bytes([1 << 3, int(version)]) + field(2, cluster.encode()) +
                field(13, field(1, actor.encode()) + field(2, target.encode())))
    is_answered = threading.Event()

    def requests():
        yield envelope
        is_answered.wait()

    replies = node.channel.stream_stream("/kelpie.wire.Node/Exchange")(requests(), timeout=HANG_SECONDS)
    try:
        next(replies)
    finally:
        is_answered.set()


class NodeTracesTest(NodeTestCase):
    def run_program(self, program, *arguments, exit_code=0):
        run = subprocess.run([PROGRAMS / program, *map(str, arguments)], cwd=self.folder, text=True,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(run.returncode, exit_code, run.stdout)
        return run.stdout

    def ask(self, node, *arguments):
        self.run_program("kelpie-node", *arguments, "--node", node.address, "--timeout-ms", 1000 * HANG_SECONDS)

    def cluster(self, *options):
        self.options = ["--record", "records", *options]
        self.n1 = self.start("n1", *self.options)
        self.n2 = self.join()

    def join(self):
        return self.start("n2", "--join", self.n1.address, *self.options)

    def project(self):
        self.n2.stop()
        self.n1.stop()
        return self.run_program("kelpie-node", "project", "records", "--out", "trace")

    def assert_violated(self, spec, conjunct):
        self.project()
        report = self.run_program("kelpie-checker", "check", "trace", "--spec", SOURCE / f"tla/specs/{spec}.tla",
                                  "--repairs", 0, exit_code=1)
        self.assertIn(f"  > {conjunct}", report)

    def events(self, trace):
        for file in sorted((self.folder / trace).glob("*.jsonl")):
            yield from map(json.loads, file.read_text().splitlines()[1:])

    def steps(self, trace):
        """Yields the specification and each step of it, in the order of the run."""
        for event in sorted(self.events(trace), key=lambda event: event["versions"]["world"]):
            for claim in event.get("claims", [event]):
                for step in claim.get("steps", [claim]):
                    yield claim["spec"].partition("@")[0], step

    def values(self, spec, *path):
        found = [updates_of(step) for name, step in self.steps("trace") if name == spec]
        return [updates[path] for updates in found if path in updates]

    def test_all_specifications_get_the_stored_values(self):
        with tarfile.open(SOURCE / "tests/reference_system/parts/testdata/node-format-2-records.tar.gz") as records:
            records.extractall(self.folder)
        self.assertIn("have no digests", self.run_program("kelpie-node", "project", "records", "--out", "trace"))
        report = self.run_program("kelpie-checker", "check", "trace")
        self.assertEqual(report.count("[no-digests]"), 1, report)
        self.assertEqual(report.count(": conforms to Kelpie"), 10, report)
        self.assertNotIn("was not read", report)
        # n1 claims a1 and moves it to n2, which restarts, claims it again and releases it. Then n1 claims it.
        tokens = [1, 2, 3, 3, 4]
        self.assertEqual(self.values("KelpieNodeLeases", "fencingTokens", "a1"), tokens)
        leases = self.values("KelpieOwnership", "leases", "a1")
        self.assertEqual([lease["token"] for lease in leases], tokens)
        self.assertEqual([lease["incarnation"] for lease in leases], [1, 1, 2, 0, 1])
        self.assertEqual([write["token"] for write in self.values("KelpieNodeLeases", "writes", "a1")], [1, 2, 3, 4])
        terms = [row["term"] for row in self.values("KelpieClusterMembership", "primary")]
        self.assertEqual(self.values("KelpieOwnership", "primaryTerm"), sorted(set(terms)))

    def call_both_nodes(self):
        """The second node forwards to the first, whose name comes earlier, and then the reverse."""
        for actor, nodes in ("account:ann", (self.n1, self.n2)), ("account:bob", (self.n2, self.n1)):
            nodes[1].call(actor, b"balance")
            for sequence in range(1, 7):
                nodes[(sequence + 1) % 2].call(actor, b"deposit 7654321", sequence)
                nodes[sequence % 2].call(actor, b"balance")
            self.assertEqual(nodes[1].call(actor, b"deposit 1", 1)[0], "NOT_EXECUTED")

    def assert_calls_conform(self):
        self.call_both_nodes()
        self.assertNotIn("digests", self.project())
        report = self.run_program("kelpie-checker", "check", "trace")
        self.assertRegex(report, r"conforms to KelpieNodeCalls\n.* \(never: ReceiveToolReply, ResumeCall\)")
        self.assertNotIn("no-digests", report)
        for file in (self.folder / "trace").iterdir():
            self.assertNotRegex(file.read_text(), r"deposit|balance|\b7654321\b")

    def test_the_data_of_calls_conforms_and_is_not_in_the_trace(self):
        self.cluster()
        self.assert_calls_conform()

    def test_a_reply_follows_its_answer_on_several_hosts(self):
        self.hosts()
        self.assert_calls_conform()

    def test_a_call_starts_from_an_outdated_state(self):
        self.cluster("--bug", "outdated_state")
        for sequence in range(1, 9):
            self.n1.call("account:ann", b"deposit 1", sequence)
        self.assert_violated("KelpieNodeCalls", "StartsFromLastState(a, before)")

    def test_a_state_is_not_stored(self):
        self.cluster("--bug", "state_not_stored")
        self.ask(self.n2, "call", "a1")
        self.assert_violated("KelpieNodeCalls", "StoresWhatWasComputed(a, state)")

    def test_a_log_that_cannot_be_read_is_a_violation(self):
        self.cluster()
        self.ask(self.n2, "call", "a1", "--wait", "accepted")
        self.n2.stop()
        segment = max((self.folder / "n2/wal").iterdir(), key=lambda file: file.stat().st_size)
        segment.write_bytes(bytes(128) + segment.read_bytes()[128:])
        self.run_program("kelpie-node", "node", "--data", "n2", "--listen", "127.0.0.1:0", "--join", self.n1.address,
                         *self.options, exit_code=3)
        self.assert_violated("KelpieNodeLogs", "~isDamaged")
        self.run_program("kelpie-checker", "check", "trace", "--spec", "KelpieWAL", exit_code=1)

    def test_gap_5_a_restarted_process_renews_the_old_session(self):
        self.cluster("--bug", "renew_without_ownership")
        self.n2.stop()
        self.n2 = self.join()
        self.assert_violated("KelpieNodeLeases", "request.incarnation = sessions[n].incarnation")

    def test_gap_10_two_nodes_place_one_actor(self):
        self.cluster("--bug", "placement_by_opinion")
        # A node makes one claim at a time, so both nodes read most of these actors while they are free.
        calls = [node.stub.Call.future(api.CallRequest(actor=f"x{number}", client=name, sequence=1),
                                       timeout=HANG_SECONDS)
                 for number in range(40) for name, node in (("one", self.n1), ("two", self.n2))]
        for call in calls:
            call.result()
        self.assert_violated("KelpieSingleActivation", "capacity' = CountMove(leases[a].holder, n)")

    def test_gap_11_a_release_resets_the_token(self):
        self.cluster("--bug", "token_reset")
        self.ask(self.n2, "move", "a1", "n2")
        self.ask(self.n1, "drain", "n2")
        self.assert_violated("KelpieNodeLeases", "UNCHANGED <<otherVars, fencingTokens>>")
        self.assertIn(0, self.values("KelpieNodeLeases", "fencingTokens", "a1"))

    def move_until(self, target, condition):
        end = time.monotonic() + HANG_SECONDS
        while not condition(self.n1.status("a1").actors[0]):
            self.assertLess(time.monotonic(), end)
            request_move(self.n1, "a1", target)
            time.sleep(0.05)

    def test_gap_12_a_new_primary_ignores_an_open_migration(self):
        self.cluster("--bug", "journal_in_memory")
        while not self.n1.status("a1").actors[0].moving_to:  # again if the primary aborted it before it was killed
            self.ask(self.n2, "move", "a1", "n2")
            self.n2.process.send_signal(signal.SIGSTOP)
            self.move_until("n1", lambda actor: actor.moving_to or actor.owner == "n1")
            for node in self.n1, self.n2:
                node.process.kill()
                node.process.wait()
            self.n1 = self.start("n1", *self.options)
            self.n2 = self.join()
        self.n1.call("a1", b"add", 1)
        other = "n1" if self.n1.status("a1").actors[0].owner == "n2" else "n2"
        self.move_until(other, lambda actor: actor.owner == other)
        self.assert_violated("KelpieOwnership", "~IsOpen(a)")

    def test_a_check_against_kelpie_lease_still_decides(self):
        for folder, bug, exit_code in (("clean", [], 0), ("wrong", ["--bug", "deadline_from_reply"], 1)):
            self.run_program("kelpie-simulate", "--system", "node", "--steps", 600, "--out", folder, *bug)
            report = self.run_program("kelpie-checker", "check", folder, "--spec", SOURCE / "tla/specs/KelpieLease.tla",
                                      "--repairs", 0, exit_code=exit_code)
            self.assertRegex(report, r"(conforms to KelpieLease|KelpieLease violated)\b")
            self.assertNotIn("KelpieNodeLeases", report)

    def assert_named_specifications_are_checked(self):
        for spec, count in (("KelpieLease", 1), ("KelpieClusterMembership", 1), ("KelpieWAL", 2)):
            own = self.folder / spec
            own.mkdir()
            text = (SOURCE / f"tla/specs/{spec}.tla").read_text()
            (own / f"{spec}.tla").write_text(re.sub("^=====", "Wrong == FALSE\n=====", text, flags=re.MULTILINE))
            model = (SOURCE / f"tla/specs/{spec}.trace.cfg").read_text()
            (own / f"{spec}.trace.cfg").write_text(model)
            check = ("kelpie-checker", "check", "trace", "--spec", own / f"{spec}.tla", "--repairs", 0)
            report = self.run_program(*check, "--guards", "both")
            self.assertEqual(len(re.findall(f"conforms to {spec}\n(?:  .*\n)*?  Z3 answered", report)), count, report)
            (own / f"{spec}.trace.cfg").write_text(model + "INVARIANT Wrong\n")
            self.assertEqual(self.run_program(*check, exit_code=1).count(f"{spec} violated"), count)

    def take_over(self):
        self.ask(self.n2, "move", "a1", "n2")
        self.ask(self.n2, "call", "a1", "--wait", "accepted")
        self.ask(self.n1, "call", "a1")
        self.n2.process.kill()
        self.n2.process.wait()
        self.ask(self.n1, "call", "a1")

    def test_each_named_specification_is_checked_with_its_own_model(self):
        self.cluster("--ttl-ms", "1000")
        self.take_over()
        self.n2 = self.join()
        self.project()
        self.assert_named_specifications_are_checked()

    def hosts(self, *options):
        self.options = ["--record", "records", "--ttl-ms", "1000", *options]
        self.n1 = self.start("n1", *self.options, "--clock-offset-ms=900000000", "--clock-drift-ppm=9000")
        self.n2 = self.start("n2", "--join", self.n1.address, *self.options, "--clock-drift-ppm=-9000",
                             "--clock-offset-ms=500000000")

    def test_records_of_several_hosts_and_boots(self):
        self.hosts()
        self.take_over()
        self.n2 = self.join()  # its clock is far behind that of its first boot
        self.ask(self.n2, "move", "a1", "n2")
        self.project()
        self.assertFalse(any("true_ns" in event for event in self.events("trace")))
        self.run_program("kelpie-checker", "check", "trace", "--all-specs")
        self.assert_named_specifications_are_checked()

    def assert_each_process_has_its_own_ttl(self, *clock):
        self.options = ["--record", "records"]
        self.n1 = self.start("n1", *self.options, "--ttl-ms", "1000")
        for ttl_ms in "2000", "700":
            self.n2 = self.start("n2", "--join", self.n1.address, *self.options, "--ttl-ms", ttl_ms, *clock)
            self.take_over()
        self.project()
        header = json.loads(next((self.folder / "trace").glob("*.jsonl")).read_text().splitlines()[0])["header"]
        ttls_ms = {node["#model"]: [change["ms"] for change in changes]
                   for node, changes in header["constants"]["TtlMs"]["#map"]}
        self.assertEqual((ttls_ms["n1"], ttls_ms["n2"]), ([1000], [2000, 700]))
        self.run_program("kelpie-checker", "check", "trace", "--all-specs")
        self.assert_named_specifications_are_checked()

    def test_each_process_has_its_own_ttl(self):
        self.assert_each_process_has_its_own_ttl()

    def test_each_process_has_its_own_ttl_on_several_hosts(self):
        self.assert_each_process_has_its_own_ttl("--clock-offset-ms=500000000", "--clock-drift-ppm=-9000")

    def test_clocks_beyond_rho_give_no_pass(self):
        self.options = ["--record", "records", "--ttl-ms", "1000"]
        self.n1 = self.start("n1", *self.options)
        self.n2 = self.start("n2", "--join", self.n1.address, *self.options, "--clock-drift-ppm=-500000")
        end = time.monotonic() + 1.5
        while time.monotonic() < end:
            for node, actor in (self.n1, "a1"), (self.n2, "a2"):
                self.ask(node, "call", actor)
            time.sleep(0.1)
        self.assertRegex(self.project(), r"the clock of n1 advanced by \d+ ms while that of n2 advanced by at most")
        report = self.run_program("kelpie-checker", "check", "trace", exit_code=1)
        self.assertIn("conforms to KelpieStoreWitness", report)
        for spec in "KelpieLease", "KelpieNodeLeases", "KelpieClusterMembership":
            report = self.run_program("kelpie-checker", "check", "trace", "--spec", spec, exit_code=1)
            self.assertIn("> ~ClocksBeyondRho", report)
        self.assertIn("ClockRateBound", report)
        self.run_program("kelpie-checker", "check", "trace", "--spec", "KelpieLease",
                         "--config", SOURCE / "tla/specs/KelpieLease_ClockFault.trace.cfg")

    def test_a_bug_on_several_hosts(self):
        self.hosts("--bug", "deadline_from_reply")
        self.take_over()
        self.n2 = self.join()
        self.project()
        self.run_program("kelpie-checker", "check", "trace", "--spec", SOURCE / "tla/specs/KelpieLease.tla",
                         "--repairs", 0, exit_code=1)

    def test_the_manual_lists_the_derived_steps(self):
        page = (SOURCE / "docs/reference-system/traces.md").read_text()
        listed = {}
        for spec, names, when in re.findall(r"^\| (Kelpie\w+) \| (`.*?) \| (always|sometimes)\b", page, re.MULTILINE):
            listed.update({(spec, name): when for name in re.findall("`(.*?)`", names)})
        self.run_program("kelpie-simulate", "--system", "node", "--runs", 3, "--seed", 2, "--out", "runs")
        marks = collections.defaultdict(set)
        for run in (self.folder / "runs").iterdir():
            for spec, step in self.steps(run):
                marks[spec, step.get("action")].add((MARK,) in updates_of(step))
        self.assertGreater(sum(True in found for found in marks.values()), 25)
        for action, found in marks.items():
            if listed.get(action) != "sometimes":
                self.assertEqual(found, {action in listed}, action)

    def test_marks_do_not_change_a_strict_check(self):
        def findings():
            report = self.run_program("kelpie-checker", "check", "run", "--strict", exit_code=2)
            return [line for line in report.splitlines() if line.startswith("run: ")]

        def without_mark(fields):
            updates = fields.get("updates")
            if isinstance(updates, dict):
                updates.pop(MARK, None)
            elif updates:
                fields["updates"] = [update for update in updates if update["path"] != [MARK]]
            return fields

        self.run_program("kelpie-simulate", "--system", "node", "--steps", 1000, "--out", "run")
        with_marks = findings()
        for file in (self.folder / "run").glob("*.jsonl"):
            lines = [json.dumps(json.loads(line, object_hook=without_mark)) for line in file.read_text().splitlines()]
            self.assertNotIn(MARK, "".join(lines))
            file.write_text("\n".join(lines) + "\n")
        self.assertEqual(findings(), with_marks)
        self.assertGreaterEqual(len(with_marks), 5)


if __name__ == "__main__":
    unittest.main()
