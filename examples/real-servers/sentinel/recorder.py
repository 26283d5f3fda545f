"""Runs three sentinels through three failovers of the Redis servers that they watch."""
import random
import socket
import time
from pathlib import Path
from typing import Optional

from processes import HOST, Processes

SENTINELS = ["s1", "s2", "s3"]
SERVERS = ["r1", "r2", "r3"]
CONFIG = """port {port}
bind {host}
sentinel monitor shop {host} {master} 2
sentinel down-after-milliseconds shop 2000
sentinel failover-timeout shop 3000
"""


class Cluster:
    def __init__(self, processes: Processes, logs: Path) -> None:
        self.processes = processes
        self.logs = logs
        self._ports = {name: processes.reserve_port() for name in SENTINELS + SERVERS}

    def start_server(self, server: str, master: str) -> None:
        command = ["redis-server", "--port", str(self._ports[server]), "--bind", HOST, "--save", "",
                   "--dbfilename", f"{server}.rdb", "--repl-diskless-sync-delay", "0"]
        if server != master:
            command += ["--replicaof", HOST, str(self._ports[master])]
        self.processes.start(server, command, self.processes.scratch)

    def configure(self, sentinel: str, master: str) -> None:
        text = CONFIG.format(port=self._ports[sentinel], host=HOST, master=self._ports[master])
        (self.processes.scratch / f"{sentinel}.conf").write_text(text)

    def start_sentinel(self, sentinel: str) -> None:
        self.processes.start(sentinel, ["redis-sentinel", f"{sentinel}.conf"], self.logs)

    def ask(self, name: str, command: str) -> str:
        with socket.create_connection((HOST, self._ports[name]), 1.5) as connection:
            # The reply to PING marks the end of the first reply, whatever its type.
            connection.sendall(f"{command}\r\nPING end\r\n".encode())
            reply = b""
            while not reply.endswith(b"$3\r\nend\r\n"):
                if not (part := connection.recv(65536)):
                    raise ConnectionError(f"{name} closed the connection")
                reply += part
        return reply.decode()

    def master(self, sentinels: list[str], dead: Optional[str] = None) -> str:
        """Waits until the sentinels agree on a master, which the other servers follow."""
        def probe() -> Optional[str]:
            views = [self.ask(sentinel, "INFO sentinel") for sentinel in sentinels]
            for server in SERVERS:
                healthy = f"status=ok,address={HOST}:{self._ports[server]},slaves=2,sentinels=3"
                if server != dead and all(healthy in view for view in views):
                    return server if self.count_replicas(server) == (1 if dead else 2) else None
            return None
        return self.processes.wait_for("a master of " + ", ".join(sentinels), probe)

    def count_replicas(self, server: str) -> int:
        return self.ask(server, "INFO replication").count("state=online")


def kill_the_master(cluster: Cluster, master: str, sentinels: list[str]) -> None:
    cluster.processes.kill(master)


def kill_a_sentinel_and_the_master(cluster: Cluster, master: str, sentinels: list[str]) -> None:
    cluster.processes.kill(sentinels[0])
    cluster.processes.kill(master)
    cluster.master(sentinels[1:], dead=master)
    cluster.start_sentinel(sentinels[0])


def leave_one_sentinel_alone(cluster: Cluster, master: str, sentinels: list[str]) -> None:
    """With a quorum of one it starts a failover, which it must give up for lack of votes."""
    def count_aborts() -> int:
        return (cluster.logs / f"{sentinels[0]}.log").read_text().count("-failover-abort-not-elected")

    for name in sentinels[1:]:
        cluster.processes.kill(name)
    before = count_aborts()
    cluster.ask(sentinels[0], "SENTINEL SET shop quorum 1")
    cluster.processes.kill(master)
    cluster.processes.wait_for("a lost election", lambda: count_aborts() > before)
    cluster.ask(sentinels[0], "SENTINEL SET shop quorum 2")
    for name in sentinels[1:]:
        cluster.start_sentinel(name)


def record(processes: Processes, logs: Path, choices: random.Random) -> None:
    cluster = Cluster(processes, logs)
    for server in SERVERS:
        cluster.start_server(server, SERVERS[0])
    processes.wait_for("two replicas", lambda: cluster.count_replicas(SERVERS[0]) == 2)
    for sentinel in SENTINELS:
        cluster.configure(sentinel, SERVERS[0])
        cluster.start_sentinel(sentinel)
    for fault in choices.sample([kill_the_master, kill_a_sentinel_and_the_master, leave_one_sentinel_alone], 3):
        # A sentinel cannot store and log a step at once, so none is killed during an election.
        old = cluster.master(SENTINELS)
        print(fault.__name__.replace("_", " "), flush=True)
        fault(cluster, old, choices.sample(SENTINELS, 3))
        cluster.start_server(old, cluster.master(SENTINELS, dead=old))
        time.sleep(3)
