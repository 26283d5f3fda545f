"""Starts valgrind, and reads the profiles and logs that it leaves in a folder."""
import os
import re
import shutil
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from errors import InputError

# Google Benchmark calls the first two around everything that it times, so the set-up of a benchmark is not counted.
# It calls the third at the end of each attempt, and an attempt that is too short is followed by a longer one.
END_OF_ATTEMPT = "--dump-after=benchmark::State::FinishKeepRunning()"
TIMED_REGIONS = ["--zero-before=benchmark::State::ResumeTiming()", "--dump-before=benchmark::State::PauseTiming()",
                 END_OF_ATTEMPT]
NAME_LENGTH_MAX = 200


@dataclass
class Profile:
    functions: Counter[str] = field(default_factory=Counter)  # instructions, without those of the callees
    objects: set[str] = field(default_factory=set)  # the programs and libraries that ran
    total: int = 0
    dump_count: int = 0

    def add(self, dump: Path) -> None:
        function = binary = ""
        is_call = False
        self.dump_count += 1
        with dump.open(encoding="utf-8", errors="replace") as lines:
            for line in lines:
                if line[0].isdigit() and not is_call:
                    self.functions[function] += int((line.split() + ["0"])[1])
                elif line.startswith("ob="):
                    self.objects.add(binary := line[3:-1])
                elif line.startswith("fn=0x"):
                    function = f"code without symbols in {os.path.basename(binary)}"
                elif line.startswith("fn="):
                    function = re.sub(r"'\d+$", "", line[3:-1])[:NAME_LENGTH_MAX]  # the suffix counts recursion
                elif line.startswith("totals: "):
                    self.total += int(line.split()[1])
                is_call = line.startswith("calls=")


def require_valgrind() -> None:
    if not shutil.which("valgrind"):
        raise InputError("counting instructions needs valgrind; install the package valgrind")


def command_prefix(folder: Path, is_benchmark: bool) -> list[str]:
    return ["valgrind", "--quiet", "--vgdb=no", "--tool=callgrind", "--trace-children=yes", "--trace-syscalls=yes",
            "--dump-line=no", "--compress-strings=no", "--compress-pos=no", f"--callgrind-out-file={folder}/count.%p",
            f"--log-file={folder}/log.%p", *(TIMED_REGIONS if is_benchmark else [])]


def _is_complete(dump: Path) -> bool:
    return dump.exists() and b"\ntotals: " in dump.read_bytes()


def process_ids(folder: Path) -> list[str]:
    return [log.suffix[1:] for log in folder.glob("log.*")]


def lost_process_count(folder: Path) -> int:
    return sum(not _is_complete(folder / f"count.{process}") for process in process_ids(folder))


def read_processes(folder: Path) -> Profile:
    profile = Profile()
    for process in process_ids(folder):
        profile.add(folder / f"count.{process}")
    return profile


class AttemptReader:
    """Reads the attempts of a Google Benchmark while it runs."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._read: set[Path] = set()
        self._current = Profile()
        self.attempts: list[Profile] = []

    def read(self) -> list[Profile]:
        # The dump at the exit has no second suffix, and holds what ran after the last timed region.
        for dump in sorted(set(self._folder.glob("count.*.*")) - self._read, key=lambda path: int(path.suffix[1:])):
            if not _is_complete(dump):
                break
            self._read.add(dump)
            if END_OF_ATTEMPT.encode() in dump.read_bytes():
                self.attempts.append(self._current)
                self._current = Profile()
            else:
                self._current.add(dump)
        return self.attempts


def used_files(folder: Path, working_folder: Path, profile: Profile) -> set[Path]:
    """Returns the regular files that ran, or that a system call named."""
    names = set(profile.objects)
    for log in folder.glob("log.*"):
        with log.open(encoding="utf-8", errors="replace") as lines:
            names.update(name for line in lines for name in re.findall(r"0x[0-9a-f]+\((.*?)\)(?=,| \))", line))
    paths = (os.path.join(working_folder, name) for name in names)
    return {Path(os.path.realpath(path)) for path in paths if os.path.isfile(path)}
