"""Python 3.12 and later report their steps through sys.monitoring. Exit code 77 means that python3.13 is missing."""
import os
import shutil
import subprocess
import sys
import unittest

from runtimes_test import Runtime


class Python313Test(Runtime):
    def test_a_twentieth_more(self):
        self.check_python("python3.13")


if __name__ == "__main__":
    if "/shims/" in (shutil.which("python3.13") or ""):
        os.environ["PYENV_VERSION"] = "3.13"  # a shim of pyenv starts only a selected version
    if subprocess.run("python3.13 --version", shell=True).returncode != 0:
        print("skipped: python3.13 is not on the PATH")
        sys.exit(77)
    unittest.main()
