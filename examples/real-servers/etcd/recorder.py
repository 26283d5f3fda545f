"""Runs three members of etcd through four faults, and writes to them in between."""
import contextlib
import http.client
import json
import random
import time
from pathlib import Path
from typing import Any, Optional

from processes import HOST, Processes

MEMBERS = ["m1", "m2", "m3"]
ROUNDS = 4


class Cluster:
    def __init__(self, processes: Processes, logs: Path, choices: random.Random) -> None:
        self.processes = processes
        self._logs = logs
        self._choices = choices
        self._peer_urls = {member: f"http://{HOST}:{processes.reserve_port()}" for member in MEMBERS}
        self._client_ports = {member: processes.reserve_port() for member in MEMBERS}

    def start(self, member: str) -> None:
        peer, client = self._peer_urls[member], f"http://{HOST}:{self._client_ports[member]}"
        # The default logger stamps whole seconds, which order too little.
        command = ["etcd", "--name", member, "--data-dir", member, "--logger", "zap", "--log-outputs", "stderr",
                   "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                   "--listen-client-urls", client, "--advertise-client-urls", client,
                   "--initial-cluster", ",".join(f"{name}={url}" for name, url in self._peer_urls.items())]
        self.processes.start(member, command, self._logs)

    def leader(self, members: list[str]) -> str:
        """Waits until the members follow one of themselves, and have applied the same entries."""
        def probe() -> Optional[str]:
            status = {member: self._post(member, "/v3/maintenance/status", {}) for member in members}
            if len({(s.get("leader"), s["raftTerm"], s.get("raftAppliedIndex")) for s in status.values()}) > 1:
                return None
            return next((member for member, s in status.items() if s["header"]["member_id"] == s.get("leader")), None)
        return self.processes.wait_for("a leader of " + ", ".join(members), probe)

    def write(self, member: str) -> None:
        for _ in range(self._choices.randint(1, 3)):
            # Without a majority the write times out, but stays in the leader's log.
            with contextlib.suppress(OSError, http.client.HTTPException):
                self._post(member, "/v3/kv/put", {"key": "aw==", "value": "dg=="})

    def _post(self, member: str, path: str, body: dict[str, str]) -> Any:
        with contextlib.closing(http.client.HTTPConnection(HOST, self._client_ports[member], 1.5)) as connection:
            connection.request("POST", path, json.dumps(body))
            response = connection.getresponse()
            if response.status != 200:
                raise http.client.HTTPException(response.reason)
            return json.load(response)


def kill_the_leader(cluster: Cluster, leader: str, followers: list[str]) -> None:
    cluster.processes.kill(leader)
    cluster.write(cluster.leader(followers))
    cluster.start(leader)


def pause_the_leader(cluster: Cluster, leader: str, followers: list[str]) -> None:
    cluster.processes.pause(leader)
    cluster.write(cluster.leader(followers))
    cluster.processes.resume(leader)


def elect_with_a_stale_follower(cluster: Cluster, leader: str, followers: list[str]) -> None:
    cluster.processes.kill(followers[0])
    cluster.write(leader)
    cluster.processes.kill(leader)
    cluster.start(followers[0])
    cluster.write(cluster.leader(followers))
    cluster.start(leader)


def kill_both_followers(cluster: Cluster, leader: str, followers: list[str]) -> None:
    for member in followers:
        cluster.processes.kill(member)
    cluster.write(leader)
    time.sleep(2)
    for member in followers:
        cluster.start(member)


def record(processes: Processes, logs: Path, choices: random.Random) -> None:
    cluster = Cluster(processes, logs, choices)
    for member in MEMBERS:
        cluster.start(member)
    for _ in range(ROUNDS):
        cluster.write(cluster.leader(MEMBERS))
        # etcd logs a vote before it stores it, so no member is killed during an election.
        leader = cluster.leader(MEMBERS)
        fault = choices.choice([kill_the_leader, pause_the_leader, elect_with_a_stale_follower, kill_both_followers])
        print(fault.__name__.replace("_", " "), flush=True)
        fault(cluster, leader, [member for member in MEMBERS if member != leader])
        time.sleep(2)
    cluster.leader(MEMBERS)
