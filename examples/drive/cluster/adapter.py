"""usage: adapter.py KELPIE [OPTION-OF-NODE...]. Runs three nodes on the loopback interface; n1 holds the store."""
import json
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parent.parent / "adapters"))
from kelpie_drive import serve  # noqa: E402

KELPIE, TTL_MS = sys.argv[1], 400


class Node:
    def __init__(self, name: str, join: list[str]) -> None:
        self.options = ["--name", name, "--data", f"{folder}/{name}", "--ttl-ms", str(TTL_MS), *join, *sys.argv[2:]]
        self.address: str = "127.0.0.1:0"
        self.log, self.lock = Path(folder, f"{name}.log"), threading.Lock()
        self.start()

    def start(self) -> None:
        with self.log.open("w") as log:
            self.process = subprocess.Popen([KELPIE, "node", "--listen", self.address, *self.options], stderr=log)
        while not (lines := [line for line in self.log.read_text().split("\n")[:-1] if '"listening"' in line]):
            assert self.process.poll() is None, self.log.read_text()
            time.sleep(0.01)
        self.address = json.loads(lines[0])["address"]

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def ask(self, *words: str) -> Any:
        done = subprocess.run([KELPIE, *words, "--node", self.address, "--json", "--timeout-ms", "3000"],
                              stdout=subprocess.PIPE, check=False)
        return json.loads(done.stdout or "{}")


def apply(name: str, args: dict[str, Any], client: int) -> dict[str, Any]:
    global run
    if name in ("init", "observe"):
        run += name == "init"  # each run has new actors
        return {}
    node, actor = nodes[args["n"]], f"{args.get('a')}_{run}"
    if name == "Move":
        return {} if node.ask("move", actor, args["n"]).get("outcome") == "done" else {"outcome": "failed"}
    if name in ("Add", "Get"):
        reply = node.ask("call", actor, name.lower())
        if reply.get("outcome") == "committed":
            return {"args": {"v": reply["count"]}}
        return {"outcome": "failed" if name == "Get" or reply.get("outcome") == "not_executed" else "unknown"}
    with node.lock:
        if name == "Kill":
            node.kill()
            node.start()
        else:
            node.process.send_signal(signal.SIGSTOP)
            time.sleep(2 * TTL_MS / 1000)
            node.process.send_signal(signal.SIGCONT)
    return {}


with tempfile.TemporaryDirectory() as folder:
    run, nodes = 0, {"n1": Node("n1", [])}
    try:
        nodes.update((name, Node(name, ["--join", nodes["n1"].address])) for name in ("n2", "n3"))
        serve({"inputs": {"Add": ["n", "a"], "Get": ["n", "a"], "Move": ["n", "a"], "Kill": ["n"], "Pause": ["n"]},
               "clients": 3}, apply)
    finally:
        for one in nodes.values():
            one.kill()
