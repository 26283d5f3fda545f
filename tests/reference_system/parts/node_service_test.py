"""The unary service of node_service.proto, as a Python client with Debian's gRPC uses it.

usage: node_service_test.py PROGRAMS
"""
import json
import shutil
import subprocess
import unittest

import grpc
from node_process import HANG_SECONDS, PROGRAMS, Node, NodeTestCase, api


class NodeServiceTest(NodeTestCase):
    def setUp(self):
        super().setUp()
        self.n1 = self.start("n1")

    def join(self):
        return self.start("n2", "--join", self.n1.address)

    def assert_fails(self, code, text, function, *arguments, **fields):
        with self.assertRaises(grpc.RpcError) as raised:
            function(*arguments, **fields)
        self.assertEqual(raised.exception.code().name, code, raised.exception)
        self.assertIn(text, raised.exception.details())

    def test_outcomes_and_status(self):
        n1, n2 = self.n1, self.join()
        for node in n1, n2:
            self.assertEqual(node.call("account:ann", b"deposit 5", 1), ("COMMITTED", b"ok entry=1 balance=5"))
        self.assertEqual(n2.call("account:ann", b"deposit 6", 1), ("NOT_EXECUTED", b""))
        outcome, reason = n2.call("account:ann", b"\xff\0", 2)
        self.assertEqual((outcome, reason[:16]), ("REJECTED", b"an account takes"))
        self.assertEqual(n2.call("account:ann", b"balance"), ("COMMITTED", b"ok entry=1 balance=5"))
        for sequence in range(1, 18):
            self.assertEqual(n1.call("hits", b"", sequence), ("COMMITTED", b"%d" % sequence))
        self.assertEqual(n1.call("hits", b"", 1), ("EXPIRED", b""))

        status = n2.status("hits", "account:new")
        self.assertEqual([(member.name, member.state, member.address) for member in status.members],
                         [("n1", api.MEMBER_STATE_ACTIVE, n1.address), ("n2", api.MEMBER_STATE_ACTIVE, n2.address),
                          ("n3", api.MEMBER_STATE_LEFT, "")])
        self.assertEqual([(actor.name, actor.state) for actor in status.actors],
                         [("hits", b"17"), ("account:new", b"")])
        self.assertIn(status.actors[0].owner, ["n1", "n2"])
        self.assertEqual(status.cluster, n1.await_event("started")["cluster"])
        self.assertEqual(status.actor_types, ["account", "agent", "counter"])
        self.assertEqual([actor.name for actor in n1.status().actors], ["account:ann", "hits"])

    def test_a_long_list_of_actors_is_cut_off_and_says_so(self):
        names = [f"c{number:04}" for number in range(1025)]
        for count, name in enumerate(names, 1):
            self.assertEqual(self.n1.call(name, b"add", 1), ("COMMITTED", b"1"))
            if count >= 1024:
                status = json.loads(subprocess.check_output(
                    [PROGRAMS / "kelpie-node", "status", "--json", "--node", self.n1.address, "--timeout-ms=120000"]))
                self.assertEqual([actor["name"] for actor in status["actors"]], names[:1024])
                self.assertEqual(status["actors_truncated"], count > 1024)

    def test_without_the_store(self):
        n2 = self.join()
        self.assertEqual(self.n1.stop(), 0)
        request = api.CallRequest(actor="a2", client="shop", sequence=1)
        undecided = n2.stub.Call.future(request, timeout=HANG_SECONDS)
        self.assertEqual(n2.call("a1", b"add", 1, wait=api.WAIT_ACCEPTED), ("ACCEPTED", b""))
        self.assertEqual(n2.call("a1", b"", 1, wait=api.WAIT_ACCEPTED), ("CONFLICT", b""))
        self.assert_fails("UNAVAILABLE", "the store is not available", n2.status)
        self.assertEqual(undecided.result().outcome, api.OUTCOME_UNKNOWN)

        # An open call does not keep the node from stopping.
        open_call = n2.stub.Call.future(request, timeout=HANG_SECONDS)
        n2.call("a3", b"add", 1, wait=api.WAIT_ACCEPTED)
        self.assertEqual(n2.stop(), 0)
        self.assertTrue(open_call.exception() or open_call.result().outcome == api.OUTCOME_UNKNOWN)

    def test_a_full_log_refuses_calls(self):
        n2 = self.join()
        self.assertEqual(self.n1.stop(), 0)

        def accept(sequence):
            request = api.CallRequest(actor="a1", message=b"x" * 16000, client="shop", sequence=sequence,
                                      wait=api.WAIT_ACCEPTED)
            return n2.stub.Call.future(request, timeout=HANG_SECONDS)

        def fill():
            for first in range(1, 10_000, 100):  # the log takes about 4,200 of these calls
                for call in [accept(sequence) for sequence in range(first, first + 100)]:
                    call.result()

        self.assert_fails("RESOURCE_EXHAUSTED", "write-ahead log", fill)
        self.assertEqual(accept(1).result().outcome, api.OUTCOME_ACCEPTED)
        call = subprocess.run([PROGRAMS / "kelpie-node", "call", "a1", "x" * 16000, "--wait", "accepted", "--node",
                               n2.address, "--timeout-ms", "2000"], capture_output=True, text=True)
        self.assertIn(call.returncode, (1, 2))  # 2 if the time ran out during an attempt
        self.assertIn("write-ahead log", call.stderr)
        self.assertEqual(n2.stop(), 0)

    def test_status_names_a_rollback_also_without_the_store(self):
        self.assertEqual(self.n1.stop(), 0)
        shutil.copytree(self.folder / "n1", self.folder / "copy")
        self.n1 = self.start("n1")
        n2 = self.join()
        self.assertEqual(n2.call("a1", b"add", 1), ("COMMITTED", b"1"))
        self.assertEqual((n2.stop(), self.n1.stop()), (0, 0))
        shutil.rmtree(self.folder / "n1")
        (self.folder / "copy").rename(self.folder / "n1")
        n1 = self.start("n1")
        n2 = Node(self, "n2", "--join", n1.address)
        n2.await_event("store_rolled_back")
        self.assertEqual(n1.stop(), 0)
        self.assert_fails("UNAVAILABLE", "n2: store_rolled_back: ", n2.status)

    def test_more_open_calls_than_connections_are_each_executed_once(self):
        requests = [api.CallRequest(actor="a1", client=f"c{number}", sequence=1) for number in range(600)]
        counts = []
        while requests:
            calls = [(request, self.n1.stub.Call.future(request, timeout=HANG_SECONDS)) for request in requests]
            requests = [request for request, call in calls if call.result().outcome == api.OUTCOME_UNKNOWN]
            counts += [int(call.result().reply) for _, call in calls if call.result().outcome != api.OUTCOME_UNKNOWN]
        self.assertEqual(sorted(counts), list(range(1, 601)))

    def test_bad_requests(self):
        node, invalid = self.n1, "INVALID_ARGUMENT"
        self.assert_fails(invalid, "type 'acount'", node.call, "acount:ann", b"balance")
        self.assert_fails(invalid, "type 'acount'", node.status, "acount:ann")
        self.assert_fails(invalid, "is not a name", node.call, "", b"get")
        self.assert_fails(invalid, "needs a client and a sequence", node.call, "a1", b"add")
        self.assert_fails(invalid, "at most 16384 bytes", node.call, "a1", b"x" * 16385, 1)
        self.assert_fails(invalid, "there is no Wait", node.call, "a1", b"add", 1, wait=7)
        self.assert_fails(invalid, "the limit is 1024 actors", node.status, *["a1"] * 1025)
        for method in "Call", "Status":
            raw = node.channel.unary_unary(f"/kelpie.node.v1.Node/{method}")
            for request in b"\xff\xff", b"\x0a\x01\xff":
                self.assert_fails(invalid, f"not a {method}Request", raw, request, timeout=HANG_SECONDS)
        self.assert_fails("UNIMPLEMENTED", "", node.channel.unary_unary("/kelpie.node.v1.Node/Move"), b"")
        self.assertEqual(node.call("a1", b"get"), ("COMMITTED", b"0"))
        self.assertEqual(node.stop(), 0)
        self.assertEqual(node.events()[-1]["event"], "stopped")  # and every line is JSON


if __name__ == "__main__":
    unittest.main()
