"""A temporary repository with a small specification, and a `kelpie` on the PATH that runs the built programs."""
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]

SHELF = r"""---- MODULE Shelf ----
EXTENDS Naturals
VARIABLES stock, note
Init == stock = 0 /\ note = ""
Put(n) ==
  /\ stock + n <= 5
  /\ stock' = stock + n
  /\ UNCHANGED note
Take(n) ==
  /\ n <= stock
  /\ stock' = stock - n
  /\ UNCHANGED note
Label(s) ==
  /\ note # s
  /\ note' = s
  /\ UNCHANGED stock
Clear ==
  /\ stock > 3
  /\ stock' = 0
  /\ UNCHANGED note
Next == \/ \E n \in 1..5 : Put(n)
        \/ \E n \in 1..5 : Take(n)
        \/ \E s \in STRING : Label(s)
        \/ Clear
NotFull == stock < 5
====
"""

# Each would be markup, a link, a mention or a command somewhere, and each is short enough not to be cut.
HOSTILE_TEXTS = [
    "<script>window.ran=1</script>",
    "<img src=x onerror='window.ran=1'>",
    "</pre></details><h1>big</h1>",
    "[a](b) ![c](d) \\[e\\](f) {0}",
    "`a` ``` | \\| **b** @team",
    "a\n::error::b\r::warning::c",
    "##[error]a %0A%25 ::,",
    "\x1b[31m]]>-->&amp;'",
]
HOSTILE_NAME = "::error::<b>`a`|[x](y) ##[error]{0}%0A,é\n::warning::z.jsonl"


def put(n):
    return {"action": "Put", "args": {"n": n}}


def take(n):
    return {"action": "Take", "args": {"n": n}}


def label(text):
    return {"action": "Label", "args": {"s": text}}


def unescape_command(text):
    return re.sub("%(0A|0D|3A|2C|25)", lambda match: chr(int(match[1], 16)), text)


def workflow_commands(log):
    """The commands that a runner of GitHub Actions obeys in a log, as (name, properties, text)."""
    commands = []
    stop_token = None
    for line in re.split("\r\n|\r|\n", log):
        match = re.match(r"\s*::([^ :]+) ?(.*?)::(.*)", line) or re.search(r"##\[([^ \]]+) ?(.*?)\](.*)", line)
        if not match:
            continue
        if stop_token:
            stop_token = None if match[1].lower() == stop_token.lower() else stop_token
        elif match[1] == "stop-commands":
            stop_token = match[3]
        else:
            pairs = (pair.split("=", 1) for pair in match[2].split(",") if pair)
            properties = {key: unescape_command(text) for key, text in pairs}
            commands.append((match[1], properties, unescape_command(match[3])))
    assert stop_token is None, "the log leaves commands turned off"
    return commands


class RepositoryTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        scratch = tempfile.TemporaryDirectory(prefix="kelpie-ci-")
        self.addCleanup(scratch.cleanup)
        self.scratch = Path(scratch.name).resolve()
        self.root = self.scratch / "repository"
        (self.root / ".git").mkdir(parents=True)
        self.write_program("../bin/kelpie", 'exec "$KELPIE_BIN/kelpie-checker" "$@"')
        self.environment = dict(os.environ, PATH=f"{self.scratch}/bin:{os.environ['PATH']}")
        self.write("specs/Shelf.tla", SHELF)
        self.write("specs/Shelf.cfg", "INIT Init\nNEXT Next\nINVARIANT NotFull\n")
        self.write_trace("runs/good.jsonl", put(2), take(1))
        self.write_trace("runs/bad.jsonl", put(2), label("a"), take(3))

    def write(self, name, content):
        path = Path(os.path.normpath(self.root / name))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def write_program(self, name, script):
        self.write(name, f"#!/bin/bash\n{script}\n").chmod(0o755)

    def write_trace(self, name, *events):
        self.write(name, "".join(json.dumps(event) + "\n" for event in events))
        return name

    def write_hostile_traces(self):
        """Traces that violate Shelf, with a hostile text in a value or in their name."""
        names = [self.write_trace(f"runs/hostile-{i}.jsonl", label(text), label(text))
                 for i, text in enumerate(HOSTILE_TEXTS)]
        return names + [self.write_trace(HOSTILE_NAME, take(1))]

    def read(self, name):
        return (self.root / name).read_bytes().decode()

    def run_program(self, code, *command, folder=".", **options):
        run = subprocess.run(command, cwd=self.root / folder, env=self.environment, capture_output=True, timeout=600,
                             **options)
        run.stdout, run.stderr = run.stdout.decode(), run.stderr.decode()
        self.assertEqual(run.returncode, code, f"{command}\n{run.stdout[-3000:]}{run.stderr}")
        return run

    def kelpie(self, code, *words, **options):
        return self.run_program(code, "kelpie", *words, **options)

    def check(self, code, *words):
        return self.kelpie(code, "check", *words, "--spec", "specs/Shelf.tla")

    def assert_refused(self, words, *parts, **options):
        run = self.kelpie(3, *words, **options)
        if "--json" in words:
            self.assertEqual(json.loads(run.stdout)["error"]["message"], run.stderr.rstrip("\n"))
        else:
            self.assertEqual(run.stdout, "")
        for part in parts:
            self.assertIn(part, run.stderr)

    def write_every_kind_of_result(self):
        """Writes a project that has each verdict, a warning, a binary trace and hostile text."""
        self.write_trace("runs/full.jsonl", put(4), put(1))
        self.write_trace("runs/effect.jsonl", dict(put(1), updates={"stock": 2}))
        self.write("runs/damaged.jsonl", json.dumps(put(1)) + "\n{]\n" + json.dumps(put(1)) + "\n")
        self.write("runs/torn.jsonl", json.dumps(put(1)) + '\n{"action": "Pu')
        self.run_program(0, os.environ["KELPIE_BIN"] + "/kelpie-trace", "trace", "convert", "runs/bad.jsonl",
                         "runs/bad.ktrace")
        self.write("specs/Zero.tla", SHELF.replace("Shelf", "Zero").replace("stock < 5", "1 \\div (2 - stock) < 5"))
        self.write("specs/Broken.tla", SHELF.replace("Shelf", "Broken").replace("n <= stock", "n <= stok"))
        self.write_hostile_traces()
        self.write("kelpie.toml", """
            [defaults]
            spec = "specs/Shelf.tla"
            config = "specs/Shelf.cfg"
            [[check]]
            name = "all | `a` <b>"
            traces = ["runs/*", "::*"]
            [[check]]
            name = "strict"
            traces = "runs/good.jsonl"
            strict = true
            [[check]]
            name = "zero"
            traces = "runs/good.jsonl"
            spec = "specs/Zero.tla"
            [[check]]
            name = "broken"
            traces = "runs/good.jsonl"
            spec = "specs/Broken.tla"
        """)


def main():
    result = unittest.main(exit=False, verbosity=2).result
    if result.testsRun == 0 or not result.wasSuccessful():
        sys.exit(1)
    for _, reason in result.skipped:
        print(f"skipped: {reason}")
    sys.exit(77 if len(result.skipped) == result.testsRun else 0)
