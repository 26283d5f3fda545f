"""Runs the shell steps of action.yml as a runner would. The cache is a folder, and apt-get is a stand-in."""
import json
import re
import shutil
import subprocess
import tempfile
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
        assert set(inputs) <= set(ACTION["inputs"])
        self.values = {f"inputs.{name}": inputs.get(name, one["default"]) for name, one in ACTION["inputs"].items()}
        for step in ACTION["runs"]["steps"]:
            if self.code == 0 and self.holds(step.get("if")):
                (self.run_shell if "run" in step else self.run_cache)(step)
        self.outputs = {name: self.expand(one["value"]) for name, one in ACTION["outputs"].items()}

    def expand(self, text):
        return re.sub(r"\$\{\{ (.*?) \}\}", lambda match: self.values.get(match[1], ""), text)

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
        with tempfile.NamedTemporaryFile("r") as output, tempfile.NamedTemporaryFile("r") as summary:
            environment = dict(
                self.test.environment, GITHUB_OUTPUT=output.name, GITHUB_STEP_SUMMARY=summary.name,
                GITHUB_ACTION_PATH=str(self.action_path), GITHUB_WORKSPACE=str(self.test.root),
                RUNNER_TEMP=str(self.temp), **{name: self.expand(text) for name, text in step.get("env", {}).items()})
            run = subprocess.run([step["shell"], "--noprofile", "--norc", "-eo", "pipefail", "-c",
                                  self.expand(step["run"])],
                                 cwd=self.test.root / self.expand(step.get("working-directory", ".")), env=environment,
                                 stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=600)
            self.code, self.log, self.summary = run.returncode, self.log + run.stdout.decode(), summary.read()
            for line in output:
                name, value = line.rstrip("\n").split("=", 1)
                self.values[f"steps.{step.get('id')}.outputs.{name}"] = value

    def levels(self):
        return [name for name, _, _ in workflow_commands(self.log)]

    def files(self):
        return {name for name, path in self.outputs.items()
                if name != "exit-code" and path and Path(path).stat().st_size}


class ActionTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write("kelpie.toml", '[[check]]\nname = "shelf"\nspec = "specs/Shelf.tla"\ntraces = "runs/*.jsonl"\n')

    def job(self, code, inputs, **options):
        job = Job(self, inputs, **options)
        self.assertEqual((job.code, job.outputs["exit-code"]), (code, str(code)), job.log)
        return job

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
                         (["error", "notice", "notice"], {"json", "sarif", "junit", "markdown", "lcov"}))
        shutil.rmtree(self.root / "results/kelpie-1")
        [(level, _, text)] = workflow_commands(self.job(3, {"results": "results"}).log)
        self.assertEqual(level, "error")
        self.assertIn("shard 1/2 is missing", text)

    def test_no_input_is_read_as_shell_code_or_as_a_workflow_command(self):
        for step in ACTION["runs"]["steps"]:
            self.assertNotIn("${{", step.get("run", ""))
        for text in ["$(touch ran)", "`touch ran`", '"; touch ran; "', "'; touch ran; '",
                     "1/2\n::warning::a\ntouch ran", "--x=##[warning]a", "runs/*.jsonl\n--spec\nspecs/Shelf.tla"]:
            for name in ["arguments", "shard", "results", "coverage"]:
                job = self.job(3, {name: text})
                self.assertEqual(set(job.levels()), {"error"}, job.log)
        self.assertEqual(list(self.scratch.rglob("ran")), [])

    def test_a_run_that_checks_nothing_does_not_pass(self):
        self.job(3, {"arguments": "--help"})
        self.job(3, {"shard": "1/2", "results": "results"})

    def test_without_kelpie_the_package_is_built_once_and_installed(self):
        action = self.scratch / "action"
        self.write("../action/command/action.sh", (SOURCE / "command/action.sh").read_text())
        self.write_program("../action/kelpie", f'echo >>"{self.scratch}/builds"; mkdir "$3"; '
                           f'cp "{self.scratch}/program" "$3/kelpie.deb"')
        (self.scratch / "bin/kelpie").rename(self.scratch / "program")
        self.write_program("../bin/apt-get", f'[ "$1" != install ] || cp "${{@: -1}}" "{self.scratch}/bin/kelpie"')
        self.write_program("../bin/sudo", 'exec "$@"')
        # The PATH has only these tools, so that no installed Kelpie and no real apt-get is found.
        for tool in "bash cat cp env find head id mkdir mktemp od sha256sum sort tr uname xargs".split():
            (self.scratch / "bin" / tool).symlink_to(shutil.which(tool))
        self.environment["PATH"] = str(self.scratch / "bin")
        for change, builds in [("a", 1), ("a", 1), ("b", 2)]:
            self.write("../action/source.cpp", change)
            self.assertIn("1 violates", self.job(1, {}, action_path=action).summary)
            self.assertEqual(len((self.scratch / "builds").read_text()), builds)
            (self.scratch / "bin/kelpie").unlink()
            shutil.rmtree(self.scratch / "runner temp")


if __name__ == "__main__":
    main()
