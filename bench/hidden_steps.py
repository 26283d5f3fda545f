#!/usr/bin/env python3
"""Times the search for hidden steps on correct logs, and the notice of each kind of search that is stuck.

The notice is due after 1.6 s of counted work without progress, so its time shows how close that count is to the clock.
Exit 1 if a correct log does not conform, or a notice names another line.
"""
import argparse
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from compare import CHECKER, print_header, print_row, run

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/support"))
import hidden_fixture as inputs  # type: ignore  # noqa: E402

CHECK = [str(CHECKER), "check", "a.log", "--map", "M.tla"]
CORRECT = {
    "a bound of 1": inputs.bakery(inputs.baking_day()),
    "no bound": inputs.bakery(inputs.baking_day(), "Nat", "Nat"),
    "a liveness property": inputs.bakery(inputs.baking_day(), "Nat", "Nat", model="PROPERTY AllLeave\n"),
}


def write(folder: Path, files: dict[str, str]) -> Path:
    folder.mkdir()
    for name, text in files.items():
        (folder / name).write_text(text)
    return folder


def wait_for_notice(folder: Path, options: list[str]) -> tuple[str, float]:
    """Returns the first line of standard error, and the CPU seconds up to it."""
    with subprocess.Popen([*CHECK, *options, "--seconds", "60"], cwd=folder, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, text=True) as process:
        assert process.stderr is not None
        notice = process.stderr.readline()
        os.kill(process.pid, 9)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    return notice, usage.ru_utime + usage.ru_stime


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pattern", nargs="?", default="", help="run only the inputs whose names match")
    pattern = parser.parse_args().pattern
    print_header("input", "answer", "CPU (s)")
    are_right = []
    with tempfile.TemporaryDirectory() as temporary:
        for name, files in CORRECT.items():
            if re.search(pattern, name):
                done = run([*CHECK, "--json"], write(Path(temporary, name), files), "cpu")
                are_right.append(done.exit_code == 0)
                print_row(name, done.report()["checks"][0]["verdict"], f"{done.seconds:.2f}")
        for name, (files, options, line) in inputs.STUCK.items():
            if re.search(pattern, name):
                notice, seconds = wait_for_notice(write(Path(temporary, name), files), options)
                are_right.append(line in notice)
                print_row(f"stuck: {name}", "the notice" if line in notice else notice.strip(), f"{seconds:.2f}")
    if not are_right:
        parser.error(f"no input matches {pattern}")
    return 0 if all(are_right) else 1


if __name__ == "__main__":
    sys.exit(main())
