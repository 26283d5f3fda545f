"""Runs `kelpie check` from a test.

    check("run-7", "--spec", "Seats.tla", "--accept-doubt", "open-obligation")
"""
from __future__ import annotations

import os
from pathlib import Path

# Imported by name, so that a test which replaces them in their modules does not answer for Kelpie.
from shutil import which
from subprocess import DEVNULL, PIPE, STDOUT, Popen


def _own_checker() -> str | None:
    """The program that the wheel kelpie-checker installed with this package. The wheel `kelpie` has none."""
    packages = Path(os.path.abspath(__file__)).parents[1]
    if not any(packages.glob("kelpie_checker-*.dist-info")):
        return None
    # `pip install --target` has one folder for everything. Otherwise this is PREFIX/lib/python3.N/site-packages.
    programs = [prefix / "libexec/kelpie/kelpie-checker" for prefix in (packages, packages.parent.parent.parent)]
    return next((str(program) for program in programs if program.is_file()), None)


_OWN_CHECKER = _own_checker()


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
    program: str | os.PathLike[str] | None = _OWN_CHECKER or which("kelpie")
    if program is None:
        raise FileNotFoundError("kelpie is not on the PATH; add the folder bin of Kelpie's archive to it, or install "
                                "the wheel kelpie_checker, which has the checker")
    with Popen([os.path.abspath(program), "check", *arguments], cwd=cwd, stdin=DEVNULL, stdout=PIPE, stderr=STDOUT,
               encoding="utf-8", errors="replace") as process:
        try:
            report, _ = process.communicate()
        except BaseException:  # such as the time limit of a test
            process.kill()
            raise
    if process.returncode != 0:
        raise CheckFailed(process.returncode, report)
    return report
