"""A client, an office and a till. With --bug, the client pays before it has reserved."""
import sys
from multiprocessing import Pipe, Process
from multiprocessing.connection import Connection
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent / "../../python"))  # or install the package
from kelpie import EventId, Recorder  # noqa: E402


def office(client: Connection) -> None:
    trace, free = Recorder(sys.argv[1], "office"), 5
    while request := client.recv():
        args, causes = request
        free -= args["n"]
        client.send(trace.emit(action="Reserve", args=args, updates={"free": free}, causes=causes))


def till(client: Connection) -> None:
    trace, sold = Recorder(sys.argv[1], "till"), 0
    while request := client.recv():
        args, causes = request
        sold += args["n"]
        client.send(trace.emit(action="Pay", args=args, updates={"sold": sold}, causes=causes))


if __name__ == "__main__":
    Path(sys.argv[1]).mkdir(parents=True)
    servers = []
    for serve in [till, office] if "--bug" in sys.argv else [office, till]:
        ours, theirs = Pipe()
        Process(target=serve, args=(theirs,)).start()
        servers.append(ours)
    for buyer, seats in [("ann", 2), ("bob", 1), ("cleo", 2)]:
        causes: list[EventId] = []
        for server in servers:
            server.send(({"b": buyer, "n": seats}, causes))
            causes = [server.recv()]  # the next request depends on this reply
    for server in servers:
        server.send(None)
