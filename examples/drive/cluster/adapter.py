"""usage: adapter.py KELPIE NODE_SERVICE.PROTO [OPTION-OF-NODE...]

Runs three nodes on the loopback interface; n1 holds the store. Each run has a new actor.
"""
import contextlib
import importlib
import json
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any, Callable

import grpc  # type: ignore[import]

sys.path.append(str(Path(__file__).resolve().parent.parent / "adapters"))
from kelpie_drive import serve  # noqa: E402

KELPIE, PROTO, TTL_MS, CALL_SECONDS = sys.argv[1], Path(sys.argv[2]), 300, 4


class Link:
    """A TCP proxy on the loopback interface, which holds all bytes while its gate is closed."""

    def __init__(self, target: Callable[[], str], gate: threading.Event) -> None:
        self.target, self.gate = target, gate
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self.listener.getsockname()[1]}"
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        while True:
            threading.Thread(target=self.connect, args=(self.listener.accept()[0],), daemon=True).start()

    def connect(self, near: socket.socket) -> None:
        host, port = self.target().split(":")
        with contextlib.suppress(OSError), near, socket.create_connection((host, int(port))) as far:
            back = threading.Thread(target=self.copy, args=(far, near), daemon=True)
            back.start()
            self.copy(near, far)
            back.join()

    def copy(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(65536):
                self.gate.wait()
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


class Node:
    def __init__(self, name: str, store: "Node | None") -> None:
        self.options = ["--name", name, "--data", f"{folder}/{name}", "--ttl-ms", str(TTL_MS), *sys.argv[3:]]
        self.address: str = "127.0.0.1:0"
        self.log, self.lock = Path(folder, f"{name}.log"), threading.Lock()
        self.connected = threading.Event()
        self.connected.set()
        if store:
            self.options += ["--join", Link(store.get_address, self.connected).address,
                             "--advertise", Link(self.get_address, self.connected).address]
        self.pause_seconds = TTL_MS / 1000 * (5 if store else 0.5)  # nothing happens while the store is paused
        self.pause_timer: threading.Timer | None = None
        self.start()

    def get_address(self) -> str:
        return self.address

    def start(self) -> None:
        with self.log.open("w") as log:
            self.process = subprocess.Popen([KELPIE, "node", "--listen", self.address, *self.options], stderr=log)
        while not (lines := [line for line in self.log.read_text().split("\n")[:-1] if '"listening"' in line]):
            assert self.process.poll() is None, self.log.read_text()
            time.sleep(0.01)
        self.address = json.loads(lines[0])["address"]
        options = [("grpc.use_local_subchannel_pool", 1), ("grpc.enable_http_proxy", 0)]
        self.stub = service.NodeStub(grpc.insecure_channel(self.address, options))

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def cut(self) -> None:
        """For a while, only clients reach the node."""
        if self.connected.is_set():
            self.connected.clear()
            threading.Timer(4 * TTL_MS / 1000, self.connected.set).start()

    def pause(self) -> None:
        """Returns at once, so that later inputs can make another node take the actor over."""
        if self.pause_timer is None:
            self.process.send_signal(signal.SIGSTOP)
            self.pause_timer = threading.Timer(self.pause_seconds, self.resume)
            self.pause_timer.start()

    def resume(self) -> None:
        with self.lock:
            if self.pause_timer is not None:
                self.pause_timer.cancel()
                self.pause_timer = None
                self.process.send_signal(signal.SIGCONT)

    def call(self, **fields: Any) -> int | None:
        """Repeats the call until it is committed. A paused node wakes up with the call in its socket."""
        deadline = time.monotonic() + CALL_SECONDS
        while (seconds := deadline - time.monotonic()) > 0:
            reply = self.stub.Call.future(api.CallRequest(**fields), timeout=seconds)
            self.resume()
            if reply.exception() is None and reply.result().outcome == api.OUTCOME_COMMITTED:
                return int(reply.result().reply)
            time.sleep(0.02)
        return None


def apply(name: str, args: dict[str, Any], client: int) -> dict[str, Any]:
    global run
    if name in ("init", "observe"):
        run += name == "init"
        for node in nodes.values():
            node.resume()
            node.connected.wait()
        return {}
    node, actor = nodes[args["n"]], f"a{run}"
    if name == "Add":
        count = node.call(actor=actor, message=b"add", client=f"c{args['id']}", sequence=1)
        return {"outcome": "unknown"} if count is None else {"args": {"v": count}}
    if name == "Get":
        count = node.call(actor=actor, message=b"get")
        return {"outcome": "failed"} if count is None else {"args": {"v": count}}
    if name == "Move":  # it may go on after the timeout, beside later inputs
        node.resume()
        move = [KELPIE, "move", actor, args["n"], "--node", node.address, "--timeout-ms", str(TTL_MS)]
        return {} if subprocess.call(move, stdout=sys.stderr) == 0 else {"outcome": "failed"}
    with node.lock:
        if name == "Pause":
            node.pause()
        elif name == "Cut":
            node.cut()
        else:
            node.kill()
            node.start()
    return {}


with tempfile.TemporaryDirectory() as folder:
    subprocess.check_call([sys.executable, "-m", "grpc_tools.protoc", f"-I{PROTO.parent}", f"--python_out={folder}",
                           f"--grpc_python_out={folder}", PROTO.name])
    sys.path.append(folder)
    api = importlib.import_module("node_service_pb2")
    service = importlib.import_module("node_service_pb2_grpc")
    run, nodes = 0, {"n1": Node("n1", None)}
    try:
        nodes.update((name, Node(name, nodes["n1"])) for name in ("n2", "n3"))
        inputs = {"Add": ["n", "id"], "Get": ["n"], "Move": ["n"], "Kill": ["n"], "Pause": ["n"], "Cut": ["n"]}
        serve({"inputs": inputs, "probes": [], "clients": 3}, apply)
    finally:
        for one in nodes.values():
            one.kill()
