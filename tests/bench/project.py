"""A small project in git, on which the tests run the verb bench."""
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

COMMAND = Path(__file__).resolve().parents[2] / "command"
PROGRAM = """#include <unistd.h>
int main(void) {
  volatile long sum = 0;
  for (long i = 0; i < %d; ++i) sum += i;
  return usleep(%d);
}
"""
CONFIG = """build = "mkdir -p {build} && gcc -O2 -static -o {build}/sum sum.c"
toolchain = "echo one"

[[path]]
name = "sum"
command = ["{build}/sum"]
"""


class Project(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="a project "))
        self.addCleanup(shutil.rmtree, self.folder)
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        self.git("init", "-q", "-b", "main")
        self.write("bench.toml", CONFIG)
        self.set_program()
        self.commit()

    def write(self, name, text):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def set_program(self, count=500000, sleep_us=0):
        self.write("sum.c", PROGRAM % (count, sleep_us))

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.invalid", *arguments],
                       cwd=self.folder, env=self.environment, check=True)

    def commit(self, *more):
        self.git("add", "sum.c", "bench.toml", *more)
        self.git("commit", "-qn", "--no-gpg-sign", "-m", "change")

    def bench(self, exit_code, *arguments):
        result = subprocess.run(["bash", COMMAND / "bench.sh", *arguments], cwd=self.folder, env=self.environment,
                                capture_output=True, text=True)
        self.assertEqual(result.returncode, exit_code, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def paths(self, exit_code, *arguments):
        return json.loads(self.bench(exit_code, "--json", *arguments))["paths"]

    def set_command(self, *command, build=""):
        self.write("bench.toml", f'build = {json.dumps(build)}\n[[path]]\nname = "sum"\n'
                                 f'command = {json.dumps(command)}\n')
