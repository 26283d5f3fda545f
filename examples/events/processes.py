"""A client, an office and a till. With --bug, the client pays before it has reserved."""
import json
import os
import sys
from multiprocessing import Pipe, Process
from multiprocessing.connection import Connection
from typing import Any


class Trace:
    def __init__(self, node: str) -> None:
        self.node, self.seq = node, 0
        self.file = open(f"{sys.argv[1]}/{node}.jsonl", "wb", buffering=0)

    def emit(self, **event: Any) -> list[Any]:
        """Logs a step, and returns its id."""
        self.seq += 1
        event.update(node=self.node, incarnation=1, seq=self.seq)
        self.file.write(json.dumps(event).encode() + b"\n")
        return [self.node, 1, self.seq]


def office(client: Connection) -> None:
    trace, free = Trace("office"), 5
    while request := client.recv():
        args, causes = request
        free -= args["n"]
        client.send(trace.emit(action="Reserve", args=args, updates={"free": free}, causes=causes))


def till(client: Connection) -> None:
    trace, sold = Trace("till"), 0
    while request := client.recv():
        args, causes = request
        sold += args["n"]
        client.send(trace.emit(action="Pay", args=args, updates={"sold": sold}, causes=causes))


if __name__ == "__main__":
    os.makedirs(sys.argv[1])
    servers = []
    for serve in [till, office] if "--bug" in sys.argv else [office, till]:
        ours, theirs = Pipe()
        Process(target=serve, args=(theirs,)).start()
        servers.append(ours)
    for buyer, seats in [("ann", 2), ("bob", 1), ("cleo", 2)]:
        causes: list[Any] = []
        for server in servers:
            server.send(({"b": buyer, "n": seats}, causes))
            causes = [server.recv()]  # the next request depends on this reply
    for server in servers:
        server.send(None)
