"""Real nodes and their gRPC service, for tests whose first argument is the folder of the programs."""
import importlib
import json
import pathlib
import subprocess
import sys
import tempfile
import time
import unittest

import grpc

PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
SOURCE = pathlib.Path(__file__).resolve().parents[3]
HANG_SECONDS = 120
NO_PROXY = [("grpc.enable_http_proxy", 0)]


def compile_service():
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([sys.executable, "-m", "grpc_tools.protoc", f"-I{SOURCE}/impl/server", f"--python_out={folder}",
                        f"--grpc_python_out={folder}", "node_service.proto"], check=True)
        sys.path.insert(0, folder)
        return importlib.import_module("node_service_pb2"), importlib.import_module("node_service_pb2_grpc")


api, service = compile_service()


class Node:
    def __init__(self, test, name, *options):
        self.log = test.folder / f"{name}.log"
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [PROGRAMS / "kelpie-node", "node", "--data", name, "--name", name, "--listen", "127.0.0.1:0", *options],
                cwd=test.folder, stderr=log)
        test.addCleanup(self.process.wait)
        test.addCleanup(self.process.kill)
        self.address = self.await_event("listening")["address"]
        self.channel = grpc.insecure_channel(self.address, NO_PROXY)
        test.addCleanup(self.channel.close)
        self.stub = service.NodeStub(self.channel)

    def events(self):
        return [json.loads(line) for line in self.log.read_text().split("\n")[:-1]]

    def await_event(self, name):
        end = time.monotonic() + HANG_SECONDS
        while time.monotonic() < end:
            for event in self.events():
                if event["event"] == name:
                    return event
            time.sleep(0.02)
        raise AssertionError(f"no event {name} in {self.log.read_text()}")

    def stop(self):
        self.process.terminate()
        return self.process.wait(HANG_SECONDS)

    def call(self, actor, message, sequence=0, **fields):
        """Repeats the call until it has an outcome, and returns that outcome's name with its text."""
        request = api.CallRequest(actor=actor, message=message, client="shop" if sequence else "", sequence=sequence,
                                  **fields)
        for _ in range(HANG_SECONDS // 5):
            reply = self.stub.Call(request, timeout=HANG_SECONDS)
            if reply.outcome != api.OUTCOME_UNKNOWN:
                break
        return api.Outcome.Name(reply.outcome).removeprefix("OUTCOME_"), reply.reply or reply.reason

    def status(self, *actors):
        return self.stub.Status(api.StatusRequest(actors=actors), timeout=HANG_SECONDS)


class NodeTestCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def start(self, name, *options):
        node = Node(self, name, *options)
        node.await_event("serving")
        return node
