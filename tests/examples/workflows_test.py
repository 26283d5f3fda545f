"""Runs the shell steps of the guides' workflows in a clone that has main only as origin/main."""
import os
import re
import shutil
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path

from example_fixture import BIN, SOURCE, main

# Stands for the wheel's command.
LAUNCHER = f"""#!/usr/bin/env bash
[ "$1" != bench ] || exec bash '{SOURCE}/command/bench.sh' "${{@:2}}"
exec '{BIN}/kelpie-checker' "$@"
"""
INSTALLATIONS = ("pip install tools/", "sudo apt-get ")


def evaluate(expression, context):
    """A GitHub expression of names, strings, == and Boolean operators."""
    text = expression.strip("${} ").replace("&&", "and").replace("||", "or").replace("!", "not ")
    return eval(re.sub(r"github\.([\w.]+)", lambda name: repr(context.get(name[1])), text))


class WorkflowsTest(unittest.TestCase):
    def run_workflow(self, name, old, new, event="pull_request"):
        """Replaces a text of shop.py in one of two commits. Returns the result of the last step, and the workspace."""
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        origin = shutil.copytree(SOURCE / "examples/shop", root / "origin")
        (root / "kelpie").write_text(LAUNCHER)
        (root / "kelpie").chmod(0o755)
        environment = {**os.environ, "PATH": f"{root}:{os.environ['PATH']}", "PIP_NO_INDEX": "1"}

        def shell(folder, script):
            return subprocess.run(["bash", "-e", "-c", script], cwd=folder, env=environment, text=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

        def require(folder, script):
            done = shell(folder, script)
            self.assertEqual(done.returncode, 0, script + done.stdout)

        commit = "git -c user.name=A -c user.email=a@example.com commit -qam"
        require(origin, f"git init -qb main; git add .; {commit} base; git checkout -qb change")
        service = (origin / "shop.py").read_text()
        self.assertIn(old, service)
        (origin / "shop.py").write_text(service.replace(old, new))
        require(origin, f"{commit} change; {commit} later --allow-empty")
        if event == "forced":
            require(origin, f"git checkout -q main; {commit} dropped --allow-empty; git checkout -q change")
        # An updated pull request has a `before` too, which is its previous head.
        is_push = event != "pull_request"
        context = {"event_name": "push" if is_push else event, "event.forced": event == "forced",
                   "event.before": shell(origin, "git rev-parse " + ("main" if is_push else "HEAD~1")).stdout.strip()}
        if is_push:
            require(origin, "git branch -f main")
        workspace = root / "runner/shop"
        require(root, "git clone -q --no-local origin runner/shop")
        require(workspace, "git checkout -q --detach; git branch -qD change")

        workflow = (origin / "workflows" / name).read_text()
        for base in re.findall("BASE: (.*)", workflow):
            environment["BASE"] = evaluate(base, context)
        found = re.findall(r"- (?:if: (github.*)\n +)?run: (?:\|\n((?: {10}.*\n)+)|(.*))", workflow)
        steps = [textwrap.dedent(block) or line for condition, block, line in found
                 if not condition or evaluate(condition, context)]
        for step in steps[:-1]:
            if not step.startswith(INSTALLATIONS):
                require(workspace, step)
        return shell(workspace, steps[-1]), workspace

    def assert_fails(self, name, old, new, message, page, event="pull_request"):
        done, workspace = self.run_workflow(name, old, new, event)
        self.assertEqual(done.returncode, 1, done.stdout)
        self.assertRegex(done.stdout, message)
        self.assertTrue((workspace / page).is_file())

    def test_a_harmless_change_is_valid(self):
        done, _ = self.run_workflow("validate.yml", "the gateway failed", "the gateway has failed")
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_a_double_charge_is_annotated(self):
        self.assert_fails("validate.yml", '"double_charge" not in planted', "False",
                          "::error file=Shop.tla", "head/check.html")

    def test_a_slower_carrier_in_a_forced_push_is_a_regression(self):
        self.assert_fails("regressions.yml", "in planted else 8)", "in planted else 40)",
                          "slower .* carrier_ms", "diff.html", "forced")

    def test_a_slower_query_fails_the_hot_path(self):
        self.assert_fails("hot-paths.yml", "WHERE item = ?", "WHERE lower(item) = lower(?)",
                          "Slower than origin/main by more than 3%: stock", "bench.html")

    def test_only_the_first_push_skips_the_comparison(self):
        for name in ("regressions.yml", "hot-paths.yml"):
            condition = re.search(r"\n    if: (.*)", (SOURCE / "examples/shop/workflows" / name).read_text())[1]
            runs = [evaluate(condition, {"event.created": created}) for created in (True, False, None)]
            self.assertEqual(runs, [False, True, True])


if __name__ == "__main__":
    main()
