"""A temporary folder in which tests write specifications and adapters, and run `kelpie drive` on them."""
import json
import os
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))  # for seeds.py and its neighbors
from golden import GoldenTest  # noqa: E402

SOURCE = Path(__file__).resolve().parents[2]
RING = SOURCE / "examples/drive/ring"
CHECKER = os.environ["KELPIE_BIN"] + "/kelpie-checker"

COUNTER = r"""
    EXTENDS Naturals
    VARIABLE n
    Init == n = 0
    Add(k) == n + k <= 6 /\ n' = n + k
    Read(v) == v = n /\ UNCHANGED n
    Reset == n > 0 /\ n' = 0
    Next == Reset \/ (\E k \in 1..3 : Add(k)) \/ \E v \in 0..9 : Read(v)
"""
COUNTER_INPUTS = {"Add": ["k"], "Read": [], "Reset": []}
# A test puts its own lines in front of these.
COUNTER_BODY = """
    if action == "Add" and s.n + k <= 6:
        s.n += k
    elif action == "Reset" and s.n > 0:
        s.n = 0
    elif action == "Read":
        return {"args": {"v": s.n}}
    elif action not in ("init", "observe"):
        return REFUSED
"""

# `s` is the system, which `init` resets. The arguments of a request are global variables, and `requests` gets its line.
ADAPTER = """
import json, os, random, subprocess, sys, time, types
REFUSED = {{"outcome": "refused"}}
def answer(action):
{body}
print(json.dumps({hello!r}), flush=True)
with open("requests" + os.environ["KELPIE_JOB"], "a", buffering=1) as log:
    for line in sys.stdin:
        log.write(line)
        request = json.loads(line)
        if request.get("kind") == "init":
            s = types.SimpleNamespace(n=0, history=[], items=[], **request["constants"])
        globals().update(request.get("args", {{}}))
        s.history.append(request.get("action") or request["kind"])
        print(json.dumps(answer(s.history[-1]) or {{}}), flush=True)
"""


class DriveTest(GoldenTest):
    maxDiff = None

    def setUp(self):
        scratch = tempfile.TemporaryDirectory(prefix="kelpie-drive-")
        self.addCleanup(scratch.cleanup)
        self.root = Path(scratch.name).resolve()
        (self.root / ".git").mkdir()
        (self.root / "tmp").mkdir()
        self.environment = dict(os.environ, TMPDIR=str(self.root / "tmp"))
        self.command = [sys.executable, "-S", "adapter.py"]
        self.spec(COUNTER)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(textwrap.dedent(text))

    def spec(self, body, model=""):
        self.write("Spec.tla", f"---- MODULE Spec ----\n{textwrap.dedent(body)}\n====\n")
        self.write("Spec.cfg", f"INIT Init\nNEXT Next\n{model}\n")

    def adapter(self, inputs, *bodies, probes=(), **fields):
        body = "".join(textwrap.indent(textwrap.dedent(one), "    ") + "\n" for one in bodies)
        hello = {"format": "kelpie.drive/1", "inputs": inputs, "probes": list(probes or ()), **fields}
        if probes is None:
            del hello["probes"]
        self.write("adapter.py", ADAPTER.format(body=body or "    pass", hello=hello))

    def counter(self, first="", probes=()):
        self.adapter(COUNTER_INPUTS, first, COUNTER_BODY, probes=probes)

    def kelpie(self, code, *words):
        run = subprocess.run([CHECKER, *map(str, words)], cwd=self.root, env=self.environment, capture_output=True,
                             timeout=300, text=True)
        self.assertEqual(run.returncode, code, f"{words}\n{run.stdout[-3000:]}{run.stderr}")
        self.assertEqual(list((self.root / "tmp").iterdir()), [], "temporary files are removed")
        return run.stdout + run.stderr

    def words(self, *options):
        runs = [] if {"--runs", "--replay", "--seconds"} & set(options) else ["--runs", 30]
        return ["drive", "--spec", "Spec.tla", *runs, *options, "--", *self.command]

    def text(self, code, *options):
        return self.kelpie(code, *self.words(*options))

    def drive(self, code, *options):
        """The JSON of the verb, with the fields of its one drive."""
        result = json.loads(self.text(code, "--json", *options))
        self.assertEqual(result["exit"], code)
        return {**result, **result["drives"][0]}

    def violation(self, *options, check=()):
        """Requires a violation, and that `check` repeats it on both saved runs and `--replay` on the shrunk one."""
        result = self.drive(1, "--out", "out", *options, *check)
        for name in "run", "shrunk":
            again = json.loads(self.kelpie(1, "check", f"out/{name}.jsonl", "--spec", "Spec.tla", "--json", *check))
            self.assertEqual(again["check"], result["check"])
        self.assertEqual(again["explanations"], result["explanations"])
        self.assertEqual(self.events("out/shrunk.jsonl")[1:], result["failure"]["events"])
        if result["failure"]["reproduced"] == result["failure"]["replays"]:
            self.text(1, "--replay", "out/shrunk.jsonl", *check)
        return result

    def events(self, name):
        return [json.loads(line) for line in (self.root / name).read_text().splitlines()]

    def take_requests(self, job=0):
        requests = self.events(f"requests{job}")
        (self.root / f"requests{job}").unlink()
        return requests


def shrunk(result):
    """The inputs of the shrunk run, such as ["Add 1", "Read"]."""
    inputs = [event["input"] for event in result["failure"]["events"] if "action" in event.get("input", {})]
    return [" ".join([one["action"], *map(str, one["args"].values())]) for one in inputs]
