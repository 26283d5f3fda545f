"""With --json, every failure of every verb prints one JSON object. The verbs run through the installed command."""

import json
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

from evidence_fixture import BIN, LOCK, EvidenceTest, json_lines, mapping

ROOT = Path(__file__).resolve().parents[2]
STEPS = [{"action": name, "args": {"w": "ann"}} for name in ("Acquire", "Release")]
FILES = {
    "good.jsonl": json_lines(STEPS),
    "bad.jsonl": '{"action": "Acquire", "args": {"w": }}\n' * 3,
    "late.jsonl": json_lines(STEPS) + "{]\n" + json_lines(STEPS),
    "torn.jsonl": json_lines(STEPS) + '{"act',
    "app.log": json_lines({"op": op, "who": "ann"} for op in ("acquire", "release")),
    "Bad.tla": "---- MODULE Bad ----\nInit == (\n====\n",
    "bad.toml": "[[check]\n",
    "typo.toml": "[[check]]\ntrases = 1\n",
    "bad.json": "{",
}
CHECK = "check good.jsonl --spec Lock.tla"
# A command, and what replaces its `@` in turn. Each of these calls exits with 3.
FAILURES = [
    ("check @ --spec Lock.tla", "absent bad.jsonl late.jsonl"),
    ("check good.jsonl --spec @", "Absent.tla Bad.tla"),
    ("check app.log --map @", "Absent.tla Bad.tla"),
    ("check @ --spec Lock.tla --at 1", "absent bad.jsonl"),
    (CHECK + " @", "--jobs=0 --shard=3/2 --config=absent --constant=N --covered=bad.json --html=Lock.tla "
                   "--junit=absent/j.xml --save-json=absent/r.json --witness=absent/w.json --accept-doubt=typo"),
    *((verb + " --project @", "absent.toml bad.toml typo.toml") for verb in ("check", "drive", "diff", "bench")),
    ("drive --spec @ -- true", "Absent.tla Bad.tla"),
    ("drive --spec Lock.tla -- @", "./absent"),
    ("report @", "absent.json bad.json good.jsonl"),
    ("init @ --spec Lock.tla --out New.tla", "absent"),
    ("init app.log --spec @ --out New.tla", "Absent.tla Bad.tla"),
    ("lines @", "absent"),
    ("lines app.log --map @", "Absent.tla Bad.tla"),
    ("recheck @ --spec Lock.tla", "absent bad.json"),
    ("explore @", "Absent.tla Bad.tla"),
    ("explore Lock.tla @", "--config=absent --inductive=Absent --workers=x"),
    ("parse @", "Absent.tla Bad.tla"),
    ("pcal @", "Absent.tla"),
    ("diff good.jsonl @", "absent bad.jsonl"),
    ("diff good.jsonl @ --spec Lock.tla", "absent bad.jsonl"),
    ("diff good.jsonl good.jsonl @", "--spec=Absent.tla --spec=Bad.tla --html=Lock.tla"),
    ("diff Lock.tla @", "Absent.tla Bad.tla"),
    ("diff --base good.jsonl --head @", "absent bad.jsonl"),
    ("bench @", "--rounds=-1 --against=HEAD"),
    ("trace @ absent", "cat stats verify recover typo"),
    ("trace @ bad.jsonl", "cat stats"),
    ("trace convert @ out.ktrace", "absent bad.jsonl"),
    ("trace merge good.jsonl -o @", "good.jsonl absent/out.jsonl"),
    ("@", "typo check drive report init lines recheck explore parse pcal diff bench trace"),
    ("@ --help", "simulate wal node demo"),  # this installation lacks their programs
]


class JsonFailuresTest(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(LOCK, mapping(), FILES, {".git": ""})
        self.programs = self.folder / "prefix/libexec/kelpie"
        self.programs.mkdir(parents=True)
        for file in (BIN / "kelpie-checker", BIN / "kelpie-trace",
                     *(ROOT / "command" / name for name in ("dispatch.sh", "bench.sh", "bench"))):
            (self.programs / file.name).symlink_to(file)
        self.command = self.folder / "prefix/bin/kelpie"
        self.command.parent.mkdir()
        shutil.copy(ROOT / "command/kelpie.sh", self.command)

    def kelpie(self, *words, **variables):
        return subprocess.run(["bash", self.command, *words], cwd=self.folder, capture_output=True, timeout=300,
                              stdin=subprocess.DEVNULL, env={**os.environ, **variables})

    def failure(self, exit_code, *words, **variables):
        end = words.index("--") if "--" in words else len(words)
        done = self.kelpie(*words[:end], "--json", *words[end:], **variables)
        self.assertEqual(done.returncode, exit_code, done.stderr)
        result = json.loads(done.stdout.decode())
        self.assertRegex(result["format"], r"^kelpie\.")
        if result["format"] == "kelpie.explore/1":  # it has no `exit`
            self.assertEqual(result["result"], "bad_input")
        else:
            self.assertEqual(result["exit"], exit_code)
        if result["format"] == "kelpie.error/1":
            self.assertTrue(result["error"]["message"])
            self.assertTrue(done.stderr)
        return result

    def test_bad_input(self):
        for command, values in FAILURES:
            for value in values.split():
                with self.subTest(command.replace("@", value)):
                    self.failure(3, *command.replace("@", value).split())

    def test_an_unknown_option_of_each_verb_that_has_json(self):
        def verbs_below(*verb):
            text = self.kelpie(*verb, "--help-all").stdout.decode()
            listed = "".join(re.findall(r"^(?:Verbs|Subcommands).*:\n((?:  .*\n)+)", text, re.MULTILINE))
            for name in re.findall(r"^  ([a-z]+)", listed, re.MULTILINE):
                yield from verbs_below(*verb, name) if name not in ("help", "completion") else ()
            if re.search(r"^  --json\b", text, re.MULTILINE):
                yield verb

        verbs = list(verbs_below())
        self.assertIn(("trace", "recover"), verbs)
        for verb in verbs:
            with self.subTest(verb):
                result = self.failure(3, *verb, "--typo")
                self.assertEqual((result["verdict"], result["result"], result["error"]["code"]),
                                 ("bad_input", "bad_input", "bad-input"))
                self.assertEqual(self.kelpie(*verb, "--typo").stdout, b"")

    def test_the_message_is_that_of_standard_error_whatever_it_quotes(self):
        for words in (["report", 'a"b\\c&é.json'], ['a"b\\c&\né'], ["bench", "--config", 'a"b\\c&é']):
            self.assertEqual(self.failure(3, *words)["error"]["message"] + "\n",
                             self.kelpie(*words).stderr.decode().split("Checks that")[0])
        for words in (["report", b"a\xff\x1b\t.json"], [b"a\xff\x1b\t"], ["bench", "--config", b"a\xff\x1b\t"]):
            self.failure(3, *words)

    def test_a_long_message_keeps_its_end(self):
        message = self.failure(3, "check", *(f"--{'é' * 100}{i}" for i in range(1500)))["error"]["message"]
        self.assertLess(len(message.encode()), 66_000)
        self.assertIn("--help", message)

    def test_a_stream_ends_with_the_error(self):
        for exit_code, words in (3, "trace cat late.jsonl --by-file"), (2, "lines torn.jsonl --strict"):
            done = self.kelpie(*words.split(), "--json")
            objects = [json.loads(line) for line in done.stdout.splitlines()]
            self.assertEqual((done.returncode, objects[-1]["format"]), (exit_code, "kelpie.error/1"), words)
            self.assertGreater(len(objects), 1)

    def test_nothing_is_added_to_a_trace_or_for_an_option_of_the_adapter(self):
        done = self.kelpie("trace", "convert", "torn.jsonl", "-", "--strict", "--json")
        self.assertEqual((done.returncode, done.stdout.count(b'"action"')), (2, 2))
        self.assertNotIn(b"kelpie.error", done.stdout)
        for verb in "drive", "typo":
            self.assertEqual(self.kelpie(verb, "--typo", "--", "true", "--json").stdout, b"")

    def test_bench_runs_in_the_python_that_the_wheel_was_installed_for(self):
        self.write({"fake/python3": '#!/bin/sh\n[ "$1" = -c ] || echo "$0"\n', "old": "#!/bin/sh\nexit 1\n"})
        on_path, own = self.folder / "fake/python3", self.command.with_name("python3")
        for file in on_path, self.folder / "old":
            file.chmod(0o755)
        for program, expected in (on_path, own), (self.folder / "old", on_path):
            shutil.copy(program, own)
            done = self.kelpie("bench", PATH=f"{on_path.parent}:{os.environ['PATH']}")
            self.assertEqual(os.path.normpath(done.stdout.decode().strip()), str(expected))

    def test_a_broken_installation(self):
        self.write({"fake/python3": "#!/bin/sh\nexit 1\n"})
        (self.folder / "fake/python3").chmod(0o755)
        result = self.failure(3, "bench", PATH=f"{self.folder / 'fake'}:{os.environ['PATH']}")
        self.assertIn("Python 3.11", result["error"]["message"])
        checker = self.programs / "kelpie-checker"
        checker.unlink()
        self.assertEqual(self.failure(70, "check")["error"]["code"], "internal")
        checker.write_text("#!/absent\n")
        checker.chmod(0o755)
        self.assertIn("did not start", self.failure(3, "check")["error"]["message"])

    def test_a_checkout_that_does_not_build(self):
        self.write({"checkout/CMakeLists.txt": "", "fake/cmake": "#!/bin/sh\nexit 1\n",
                    "fake/dpkg-query": "#!/bin/sh\necho ok installed\n"})
        for name in "cmake", "dpkg-query":
            (self.folder / "fake" / name).chmod(0o755)
        (self.folder / "checkout/command").symlink_to(ROOT / "command")
        self.command = shutil.copy(ROOT / "kelpie", self.folder / "checkout")
        result = self.failure(70, "check", PATH=f"{self.folder / 'fake'}:{os.environ['PATH']}", KELPIE_BUILD="")
        self.assertIn("the build failed", result["error"]["message"])


if __name__ == "__main__":
    unittest.main()
