"""Runs PySyncObj nodes in one process, with a clock for each node and queues as the network."""
import json
import sys
from collections import defaultdict, deque
from collections.abc import Iterator
from typing import Any

from pysyncobj import SyncObj, SyncObjConf, replicated, syncobj  # type: ignore[import]
from pysyncobj.node import Node  # type: ignore[import]
from pysyncobj.transport import Transport  # type: ignore[import]

Step = dict[str, Any]
queues: defaultdict[tuple[str, str], deque[Any]] = defaultdict(deque)
sent: list[Step] = []
now = 0.0  # the clock of the node that runs
syncobj.monotonicTime = lambda: now


def step(action: str, **args: Any) -> Step:
    return {"action": action, "args": args}


class Replica(SyncObj):  # type: ignore[misc]
    def __init__(self, name: str, names: list[str]) -> None:
        self.name, self.clock, self.network = name, now, Transport(self, None, [])
        self.network.send = self.send
        peers = [Node(peer) for peer in names if peer != name]
        conf = SyncObjConf(autoTick=False, raftMinTimeout=1000, raftMaxTimeout=1001, connectionTimeout=1e9,
                           leaderFallbackTimeout=1e9, logCompactionMinTime=1e9)
        super().__init__(Node(name), peers, conf, transport=self.network)
        for peer in peers:
            self.network._onNodeConnected(peer)

    def send(self, peer: Any, message: Any) -> bool:
        queues[self.name, peer.id].append(message)
        sent.append(step("Send", a=self.name, b=peer.id))
        return True

    @replicated  # type: ignore[misc]
    def command(self) -> None:
        pass

    def state(self) -> tuple[int, bool, list[int], int]:
        return self.raftCurrentTerm, self._isLeader(), [e[2] for e in self._SyncObj__raftLog[:]], self.raftCommitIndex


def react(node: Replica, action: str, sender: str) -> Iterator[Step]:
    """Applies the input, and yields a step for each change that the input itself does not make."""
    global now
    n, (term, was_leader, log, commit) = node.name, node.state()
    now = node.clock = node.clock + {"Timeout": 2000, "Heartbeat": 1}.get(action, 0)
    if action == "Submit":
        node.command()
    if action == "Deliver":
        node.network._onMessageReceived(Node(sender), queues[sender, n].popleft())
    node.doTick()
    new_term, is_leader, new_log, new_commit = node.state()
    if new_term != term + (action == "Timeout"):
        yield step("Follow", n=n, t=new_term)
    if is_leader and not was_leader:
        yield step("Lead", n=n)
    if new_log != log and not is_leader:
        yield step("Replicate", n=n, entries=new_log)
    if new_commit != commit:
        yield step("Commit", n=n, i=new_commit)


# No probes: the guards describe the timers and the network, which this adapter plays.
print(json.dumps({"format": "kelpie.drive/1", "probes": [], "inputs": {
    "Timeout": ["n"], "Heartbeat": ["n"], "Submit": ["n"], "Deliver": ["a", "b"], "Disconnect": ["a", "b"]}}),
    flush=True)
for request in map(json.loads, sys.stdin):
    answer, args = {}, request.get("args", {})
    if request.get("kind") == "init":
        names, now = request["constants"]["Node"]["#set"], 0.0
        nodes = {name: Replica(name, names) for name in names}
        queues.clear()
    elif request.get("action") == "Disconnect":
        queues[args["a"], args["b"]].clear()
        queues[args["b"], args["a"]].clear()
    elif "action" in request:
        sent.clear()
        changes = list(react(nodes[args.get("n", args.get("b"))], request["action"], args.get("a", "")))
        answer = {"steps": [step(request["action"], **args), *changes, *sorted(sent, key=str)]}
    print(json.dumps(answer), flush=True)
