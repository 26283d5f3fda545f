"""Runs the shell steps of the guides' workflows on a pull request, in a clone that has main only as origin/main."""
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


class WorkflowsTest(unittest.TestCase):
    def run_workflow(self, name, old, new):
        """Replaces a text of shop.py in the pull request. Returns the result of the last step, and the workspace."""
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        origin = shutil.copytree(SOURCE / "examples/shop", root / "origin")
        (root / "kelpie").write_text(LAUNCHER)
        (root / "kelpie").chmod(0o755)
        environment = {**os.environ, "PATH": f"{root}:{os.environ['PATH']}", "BASE": "origin/main", "PIP_NO_INDEX": "1"}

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
        require(origin, f"{commit} change")
        workspace = root / "runner/shop"
        require(root, "git clone -q origin runner/shop")
        require(workspace, "git checkout -q --detach; git branch -qD change")

        workflow = (origin / "workflows" / name).read_text()
        steps = [textwrap.dedent(block) or line
                 for block, line in re.findall(r"- run: (?:\|\n((?: {10}.*\n)+)|(.*))", workflow)]
        for step in steps[:-1]:
            if not step.startswith(INSTALLATIONS):
                require(workspace, step)
        return shell(workspace, steps[-1]), workspace

    def assert_fails(self, name, old, new, message, page):
        done, workspace = self.run_workflow(name, old, new)
        self.assertEqual(done.returncode, 1, done.stdout)
        self.assertRegex(done.stdout, message)
        self.assertTrue((workspace / page).is_file())

    def test_a_harmless_change_is_valid(self):
        done, _ = self.run_workflow("validate.yml", "the gateway failed", "the gateway has failed")
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_a_double_charge_is_annotated(self):
        self.assert_fails("validate.yml", '"double_charge" not in planted', "False",
                          "::error file=Shop.tla", "head/check.html")

    def test_a_slower_carrier_is_a_regression(self):
        self.assert_fails("regressions.yml", "in planted else 8)", "in planted else 40)",
                          "slower .* carrier_ms", "diff.html")

    def test_a_slower_query_fails_the_hot_path(self):
        self.assert_fails("hot-paths.yml", "WHERE item = ?", "WHERE lower(item) = lower(?)",
                          "Slower than origin/main by more than 3%: stock", "bench.html")


if __name__ == "__main__":
    main()
