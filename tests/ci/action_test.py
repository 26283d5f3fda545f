"""Runs the shell steps of action.yml as a runner would. The cache is a folder; the build and Docker are stand-ins."""
import hashlib
import http.server
import json
import os
import re
import shutil
import subprocess
import tarfile
import tempfile
import threading
from pathlib import Path

import yaml
from fixture import SOURCE, RepositoryTest, main, workflow_commands

ACTION = yaml.safe_load((SOURCE / "action.yml").read_text())


class Job:
    """One use of the action. It has `code`, `log`, `summary` and `outputs` afterwards."""

    def __init__(self, test, inputs, action_path=SOURCE):
        self.test, self.code, self.log, self.summary = test, 0, "", ""
        self.temp = test.scratch / "runner temp"
        self.temp.mkdir(exist_ok=True)
        self.action_path = action_path
        self.path = test.environment["PATH"]
        assert set(inputs) <= set(ACTION["inputs"])
        self.values = {f"inputs.{name}": inputs.get(name, one["default"]) for name, one in ACTION["inputs"].items()}
        for step in ACTION["runs"]["steps"]:
            if self.code == 0 and self.holds(step.get("if")):
                (self.run_shell if "run" in step else self.run_cache)(step)
        self.outputs = {name: self.expand(one["value"]) for name, one in ACTION["outputs"].items()}

    def expand(self, text):
        def first_value(match):
            return next(filter(None, map(self.values.get, match[1].split(" || "))), "")
        return re.sub(r"\$\{\{ (.*?) \}\}", first_value, text)

    def holds(self, condition):
        parts = [re.fullmatch(r"(\S+) != '(.*)'", part) for part in condition.split(" && ")] if condition else []
        return all(self.values.get(part[1], "") != part[2] for part in parts)

    def run_cache(self, step):
        folder, saved = Path(self.expand(step["with"]["path"])), self.test.scratch / self.expand(step["with"]["key"])
        if step["uses"].startswith("actions/cache/save@"):
            shutil.copytree(folder, saved)
        elif saved.exists():
            shutil.copytree(saved, folder)
            self.values[f"steps.{step['id']}.outputs.cache-hit"] = "true"

    def run_shell(self, step):
        with (tempfile.NamedTemporaryFile("r") as output, tempfile.NamedTemporaryFile("r") as summary,
              tempfile.NamedTemporaryFile("r") as paths):
            environment = dict(
                self.test.environment, GITHUB_OUTPUT=output.name, GITHUB_STEP_SUMMARY=summary.name,
                GITHUB_PATH=paths.name, PATH=self.path,
                GITHUB_ACTION_PATH=str(self.action_path), GITHUB_WORKSPACE=str(self.test.root),
                RUNNER_TEMP=str(self.temp), **{name: self.expand(text) for name, text in step.get("env", {}).items()})
            run = subprocess.run([step["shell"], "--noprofile", "--norc", "-eo", "pipefail", "-c",
                                  self.expand(step["run"])],
                                 cwd=self.test.root / self.expand(step.get("working-directory", ".")), env=environment,
                                 stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=600)
            self.code, self.log, self.summary = run.returncode, self.log + run.stdout.decode(), summary.read()
            self.path = ":".join([*reversed(paths.read().splitlines()), self.path])
            for line in output:
                name, value = line.rstrip("\n").split("=", 1)
                self.values[f"steps.{step.get('id')}.outputs.{name}"] = value

    def levels(self):
        return [name for name, _, _ in workflow_commands(self.log)]

    def files(self):
        return {name for name, path in self.outputs.items()
                if name != "exit-code" and path and Path(path).stat().st_size}


class JobTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write("kelpie.toml", '[[check]]\nname = "shelf"\nspec = "specs/Shelf.tla"\ntraces = "runs/*.jsonl"\n')

    def job(self, code, inputs, **options):
        job = Job(self, inputs, **options)
        self.assertEqual((job.code, job.outputs["exit-code"]), (code, str(code)), job.log)
        return job


class RunTest(JobTest):
    def test_a_violation_fails_the_step_with_annotations_a_summary_and_reports(self):
        job = self.job(1, {"coverage": "true", "working-directory": "runs"})
        self.assertEqual([(name, properties.get("file")) for name, properties, _ in workflow_commands(job.log)],
                         [("error", "specs/Shelf.tla"), ("notice", "runs/bad.jsonl"), ("notice", None)])
        self.assertIn("2 checks: 1 violates, 1 conforms", job.summary)
        self.assertEqual(job.files(), {"json", "sarif", "junit", "markdown", "lcov", "html"})

    def test_arguments_take_the_place_of_the_project_file(self):
        shutil.copy(self.root / "runs/good.jsonl", self.root / "a b.jsonl")
        job = self.job(0, {"arguments": "a b.jsonl\r\n\r\n--spec\r\nspecs/Shelf.tla\r\n"})
        self.assertEqual(job.levels(), ["notice"])  # what the pass rests on
        self.assertEqual(json.loads(Path(job.outputs["json"]).read_text())["trace"], "a b.jsonl")

    def test_options_and_their_values_may_share_a_line(self):
        shutil.copy(self.root / "runs/good.jsonl", self.root / "a b.jsonl")
        shutil.copytree(self.root / "specs", self.root / "my --specs")
        shutil.copytree(self.root / "specs", self.root / "my specs")
        for code, text in [(0, "a b.jsonl\n--spec my specs/Shelf.tla"), (0, "a b.jsonl --spec  specs/Shelf.tla"),
                           (0, "a b.jsonl\n--spec=my --specs/Shelf.tla"),
                           (2, "a b.jsonl --spec=specs/Shelf.tla --strict"),
                           (2, "--strict a b.jsonl --spec specs/Shelf.tla --jobs 1")]:
            job = self.job(code, {"arguments": text})
            self.assertEqual(json.loads(Path(job.outputs["json"]).read_text())["trace"], "a b.jsonl")

    def test_a_report_that_the_arguments_name_is_the_output(self):
        text = "--sarif my findings.sarif\n--save-json=all.json\n--markdown\npage.txt\n--source-root .."
        job = self.job(1, {"arguments": text, "working-directory": "runs"})
        self.assertEqual([job.outputs[name] for name in ["sarif", "json", "markdown"]],
                         [f"{self.root}/runs/{name}" for name in ["my findings.sarif", "all.json", "page.txt"]])
        self.assertEqual(job.summary, self.read("runs/page.txt"))
        # The files of that run are no result of the next one.
        for path in (self.root / "runs").iterdir():
            os.utime(path, (1e9, 1e9))
        job = self.job(3, {"arguments": text + "\n--help", "working-directory": "runs"})
        self.assertEqual((job.files(), job.summary), (set(), ""))

    def test_shards_are_merged_as_in_the_sample_workflow(self):
        self.write_trace("runs/z ##[error]a.jsonl", {"action": "Put", "args": {"n": 1}})
        for index, code in [(1, 1), (2, 0)]:
            shard = self.job(code, {"shard": f"{index}/2", "coverage": "true"})
            self.assertEqual((shard.levels(), shard.summary, shard.files()), ([], "", {"json", "html"}))
            self.write(f"results/kelpie-{index}/{Path(shard.outputs['json']).name}",
                       Path(shard.outputs["json"]).read_bytes())
        merged = self.job(1, {"results": "results", "coverage": "true"})
        self.assertEqual(merged.summary, self.job(1, {"coverage": "true"}).summary)
        self.assertEqual((merged.levels(), merged.files()),
                         (["error", "notice", "notice"], {"json", "sarif", "junit", "markdown", "lcov", "html"}))
        shutil.rmtree(self.root / "results/kelpie-1")
        [(level, _, text)] = workflow_commands(self.job(3, {"results": "results"}).log)
        self.assertEqual(level, "error")
        self.assertIn("shard 1/2 is missing", text)

    def test_several_verbs_have_one_summary(self):
        for side, action in (("base", "Open"), ("head", "Force")):
            (self.root / side).mkdir()
            for number in range(8):
                (self.root / side / f"{number}.jsonl").write_text(json.dumps({"action": action}) + "\n")
        (self.root / "kelpie.toml").write_text('[[check]]\nname = "door"\ntraces = "base/0.jsonl"\nspec = "Door.tla"\n'
                                               '[[diff]]\nname = "drift"\nbase = "base/*"\nhead = "head/*"\n')
        (self.root / "Door.tla").write_text("---- MODULE Door ----\nVARIABLE x\nInit == x = 0\nOpen == x' = 1\n"
                                            "Force == x' = 2\nNext == Open \\/ Force\n====\n")
        job = self.job(1, {"verbs": "check diff"})
        self.assertRegex(job.summary, r"(?s)2 checks: 1 violates, 1 conforms.*gained +action Force")
        self.assertIn("1 check: 1 violates", self.job(1, {"verbs": "diff", "arguments": "--only drift"}).summary)
        with (self.root / "base/0.jsonl").open("a") as log:
            log.write('{"act')
        job = self.job(1, {"verbs": "check diff", "arguments": "--accept-doubt cut-off"})
        self.assertEqual(job.log.count("[cut-off] (accepted)"), job.log.count("[cut-off]"))
        self.assertIn("[cut-off] (accepted)", job.log)
        self.assertRegex(self.job(3, {"verbs": "check drive"}).log, "kelpie drive .*no result")
        self.assertIn("the comparison failed", self.job(3, {"verbs": "diff", "arguments": "--only absent"}).log)
        self.assertIn("the input verbs must", self.job(3, {"verbs": "check; true"}).log)

    def test_a_doubt_fails_each_verb_until_it_is_accepted(self):
        for side in ("base", "head"):
            for number in range(6):
                self.write(f"{side}/{number}/a.jsonl", '{"action": "Open"}\n')
        self.write("base/0/more/a.jsonl", '{"action": "Open"}\n')
        self.write("Door.tla", "---- MODULE Door ----\nVARIABLE x\nInit == x = 0\nOpen == x' = 1\nShut == x' = 0\n"
                               "Next == Open \\/ Shut\n====\n")
        self.write("adapter.sh", """echo '{"format": "kelpie.drive/1", "inputs": {"Open": [], "Shut": []}}'
            while read -r line; do case $line in *Shut*) echo '{"outcome": "failed"}' ;; *) echo '{}' ;; esac; done""")
        self.write("kelpie.toml", '[defaults]\nspec = "Door.tla"\n[[check]]\nname = "c"\ntraces = "base/0"\n'
                                  '[[diff]]\nname = "d"\nbase = "base/*"\nhead = "head/*"\n'
                                  '[[drive]]\nname = "r"\ncommand = "sh adapter.sh"\nruns = 2\n')
        for verbs, codes in (("check", "unread-folder"), ("diff", "unread-folder"), ("drive", "unused-input"),
                             ("check diff drive", "unread-folder,unused-input")):
            with self.subTest(verbs):
                job = self.job(2, {"verbs": verbs})
                for code in codes.split(","):
                    self.assertIn(f"to resolve {code}: ", job.log)
                    self.assertIn(f"to resolve {code}: ", job.summary.replace("\\", ""))
                self.job(0, {"verbs": verbs, "arguments": f"--accept-doubt {codes}"})

    def test_no_input_is_read_as_shell_code_or_as_a_workflow_command(self):
        for step in ACTION["runs"]["steps"]:
            self.assertNotIn("${{", step.get("run", ""))
        for text in ["$(touch ran)", "`touch ran`", '"; touch ran; "', "'; touch ran; '",
                     "1/2\n::warning::a\ntouch ran", "--x=##[warning]a", "runs/*.jsonl\n--spec\nspecs/Shelf.tla"]:
            for name in ["arguments", "shard", "results", "coverage", "archive", "sha256"]:
                job = self.job(3, {name: text})
                self.assertEqual(set(job.levels()), {"error"}, job.log)
        self.assertEqual(list(self.scratch.rglob("ran")), [])

    def test_a_run_that_checks_nothing_does_not_pass(self):
        self.job(3, {"arguments": "--help"})
        self.job(3, {"shard": "1/2", "results": "results"})


class InstallTest(JobTest):
    """The archives here hold a script that starts the built checker; tests/install gives the action the real one."""

    def setUp(self):
        super().setUp()
        (self.scratch / "bin/kelpie").rename(self.scratch / "program")
        self.archive = self.pack("tools/my kelpie.tar.gz", "program")
        self.sha256 = hashlib.sha256(self.archive.read_bytes()).hexdigest()
        # The PATH has only these tools, so that no installed Kelpie and no real Docker is found.
        tools = "bash cat cp curl find grep gzip head mkdir mktemp od sed sha256sum sort tar tr uname xargs"
        for tool in tools.split():
            (self.scratch / "bin" / tool).symlink_to(shutil.which(tool))
        self.environment.update(PATH=str(self.scratch / "bin"), no_proxy="127.0.0.1")

    def pack(self, name, program, member="bin/kelpie"):
        with tarfile.open(self.write(name, ""), "w:gz") as archive:
            archive.add(self.scratch / program, f"kelpie-1.2.3/{member}")
        return self.root / name

    def serve(self):
        """Starts a server on which /latest redirects to the archive, and returns its address."""
        content = self.archive.read_bytes()

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                is_allowed = (self.headers["Authorization"], self.headers["Accept"]) == (
                    "Bearer secret", "application/octet-stream")
                codes = {"/latest": 302, "/file": 200, "/private": 302 if is_allowed else 404}
                self.send_response(codes.get(self.path, 404))
                self.send_header("Location", "/file")
                self.end_headers()
                self.wfile.write(content if self.path == "/file" else b"")

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def assert_stops(self, inputs, message, **options):
        job = self.job(3, inputs, **options)
        [(level, _, text)] = workflow_commands(job.log)
        self.assertEqual((level, job.path), ("error", self.environment["PATH"]))
        self.assertIn(message, text)

    def test_an_archive_comes_from_a_path_or_a_url_and_precedes_the_path(self):
        self.write_program("../bin/kelpie", "exit 70")
        for inputs in [{"archive": "tools/my kelpie.tar.gz", "working-directory": "runs"},
                       {"archive": str(self.archive), "sha256": f"{self.sha256.upper()}  kelpie.tar.gz\n"},
                       {"archive": self.serve() + "/latest", "sha256": self.sha256},
                       {"archive": self.serve() + "/private", "sha256": self.sha256, "token": "secret"}]:
            job = self.job(1, inputs)
            self.assertIn("1 violates", job.summary)
            self.assertNotIn("warning", job.levels())

    def test_one_step_serves_both_machines(self):
        self.write_program("../foreign", "exit 3")
        archives = [self.pack("kelpie-x86_64.tar.gz", "foreign"), self.pack("kelpie-aarch64.tar.gz", "program")]
        sums = [f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n" for file in archives]
        (self.scratch / "bin/uname").unlink()
        self.write_program("../bin/uname", "echo aarch64")
        inputs = {"archive": "kelpie-{machine}.tar.gz", "sha256": "".join(sums)}
        self.assertIn("1 violates", self.job(1, inputs).summary)
        self.assert_stops(inputs | {"sha256": sums[0] * 2}, f"has the SHA-256 {sums[1][:64]}")
        self.assert_stops({"archive": archives[0].name}, "the archive for aarch64")

    def test_a_wrong_archive_is_not_installed(self):
        url = self.serve()
        self.write_program("../too-new", "echo \"version 'GLIBC_2.35' not found\"; exit 1")
        for inputs, message in [
                ({"archive": url + "/private", "sha256": self.sha256}, "cannot be downloaded"),
                ({"archive": url + "/file"}, "needs the input sha256"),
                ({"archive": url + "/file", "sha256": "0" * 64}, f"has the SHA-256 {self.sha256}"),
                ({"archive": str(self.archive), "sha256": "0" * 64}, f"has the SHA-256 {self.sha256}"),
                ({"archive": str(self.archive), "sha256": self.sha256[1:]}, "64 hexadecimal digits"),
                ({"archive": url + "/nothing", "sha256": self.sha256}, "cannot be downloaded"),
                ({"archive": "tools"}, "neither a URL nor a file"),
                ({"archive": "kelpie.toml"}, "cannot be unpacked"),
                ({"archive": str(self.pack("source.tar.gz", "program", "kelpie"))}, "has no bin/kelpie"),
                ({"archive": str(self.pack("new.tar.gz", "too-new"))}, "glibc 2.34"),
                ({"sha256": self.sha256}, "needs the input archive")]:
            self.assert_stops(inputs, message)

    def action_on(self, system):
        """A copy of the action that takes the runner for this system. Its build counts how often it runs."""
        release = self.write("../os-release", f"VERSION_CODENAME={system}\n")
        script = (SOURCE / "command/action.sh").read_text().replace("/etc/os-release", str(release))
        self.write("../action/command/action.sh", script)
        self.write_program("../action/kelpie", f'[ "$1 $2 $3" = "package --archive --out" ] && '
                           f'echo >>"{self.scratch}/builds" && cp "{self.archive}" "$4"')
        return self.scratch / "action"

    def test_as_a_last_resort_the_archive_is_built_once_with_a_warning(self):
        action = self.action_on("bookworm")
        for change, builds, warns in [("a", 1, True), ("a", 1, False), ("b", 2, True)]:
            self.write("../action/source.cpp", change)
            job = self.job(1, {}, action_path=action)
            self.assertIn("1 violates", job.summary)
            self.assertEqual((len((self.scratch / "builds").read_text()), "warning" in job.levels()), (builds, warns))
            shutil.rmtree(self.scratch / "runner temp")

    def test_another_system_builds_in_a_container_or_asks_for_the_archive(self):
        action = self.action_on("noble")
        self.assert_stops({}, "needs Debian 12 or Docker", action_path=action)
        self.write_program("../bin/docker", '[ "$7" = debian:12 ] && "${4%:/source:ro}/kelpie" package --archive '
                           '--out "${6%:/out}"')
        job = self.job(1, {}, action_path=action)
        self.assertIn("warning", job.levels())
        self.assertIn("1 violates", job.summary)


if __name__ == "__main__":
    main()
