"""Runs `kelpie check` from a test.

    check("run-7", "--spec", "Seats.tla", "--strict")
"""
from __future__ import annotations

import os
import shutil
import subprocess


class CheckFailed(AssertionError):
    """A violation, an inconclusive check or bad input. The message is Kelpie's report."""

    def __init__(self, exit_code: int, report: str) -> None:
        super().__init__(exit_code, report)
        self.exit_code = exit_code
        self.report = report

    def __str__(self) -> str:
        return f"{self.report}kelpie check exited with {self.exit_code}"


def check(*arguments: str | os.PathLike[str], cwd: str | os.PathLike[str] | None = None) -> str:
    """Returns the report of a pass, and raises CheckFailed for every other result."""
    program = shutil.which("kelpie")
    if program is None:
        raise FileNotFoundError("kelpie is not on the PATH; add the folder bin of Kelpie's archive to it")
    result = subprocess.run([os.path.abspath(program), "check", *arguments], cwd=cwd, stdin=subprocess.DEVNULL,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")
    if result.returncode != 0:
        raise CheckFailed(result.returncode, result.stdout)
    return result.stdout
