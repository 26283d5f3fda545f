"""For tests that run the checker on logs which they write: a folder of inputs, and a lock that two holders violate."""

import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

from golden import GoldenTest

BIN = Path(os.environ["KELPIE_BIN"]).resolve()

LOCK = {
    "Lock.tla": """---- MODULE Lock ----
VARIABLE holder
Init == holder = "nobody"
Acquire(w) == holder = "nobody" /\\ holder' = w
Release(w) == holder = w /\\ holder' = "nobody"
Next == \\E w \\in {"ann", "bob", "cy"} : Acquire(w) \\/ Release(w)
====
""",
    "Lock.cfg": "INIT Init\nNEXT Next\n",
}
LOCK_RULES = """Mapping ==
  \\/ event.op = "acquire" /\\ Acquire(event.who)
  \\/ event.op = "release" /\\ Release(event.who)
"""


def mapping(body=LOCK_RULES, log_fields="<<>>", extends="Lock"):
    """The files of a mapping M. With log_fields=None it has no LogFields."""
    fields = "" if log_fields is None else f"LogFields == {log_fields}\n"
    return {"M.tla": f"---- MODULE M ----\nEXTENDS {extends}\nVARIABLE event\n{fields}{body}\n====\n"}


def json_lines(objects):
    return "".join(json.dumps(one) + "\n" for one in objects)


def guess_of(doubt):
    """The code of a doubt of the JSON result, or the one that the note settled-guess stands for."""
    return doubt["key"] if doubt["code"] == "settled-guess" else doubt["code"]


def write_files(folder, files):
    for name, content in files.items():
        path = Path(folder, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())


def run_verb(folder, verb, *arguments, **options):
    program = "kelpie-trace" if verb == "trace" else "kelpie-checker"
    done = subprocess.run([BIN / program, verb, *arguments], cwd=folder, capture_output=True, text=True,
                          errors="replace", timeout=900, **options)
    done.stderr = re.sub(r"(?m)^still working: .*\n", "", done.stderr)  # it depends on the speed of the machine
    if os.environ.get("KELPIE_VALIDATE_JSON"):
        import output_schema  # it needs jsonschema, which the tier `quick` lacks
        output_schema.validate_run([verb, *arguments], done.stdout)
    return done


class EvidenceTest(GoldenTest):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def write(self, *file_sets):
        for files in file_sets:
            write_files(self.folder, files)

    def run_verb(self, exit_code, verb, *arguments, **options):
        """Returns all that the verb printed."""
        done = run_verb(self.folder, verb, *arguments, **options)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def check(self, exit_code, *arguments, **options):
        return self.run_verb(exit_code, "check", *arguments, **options)

    def check_json(self, exit_code, *arguments, **options):
        """Returns the result of the first trace."""
        done = run_verb(self.folder, "check", *arguments, "--json", **options)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return json.loads(done.stdout)["checks"][0]
