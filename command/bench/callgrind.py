"""Starts valgrind, and reads the profiles and logs that it leaves in a folder."""
import os
import re
import shutil
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from counts import Count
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
    sources: set[str] = field(default_factory=set)  # the files that their debug information names
    total: int = 0
    dump_count: int = 0
    is_last_partial: bool = False  # the last dump begins at an earlier one, of its process or of a parent

    def add(self, dump: Path) -> None:
        """Also reads what cachegrind writes."""
        function = binary = ""
        is_call = self.is_last_partial = False
        total = 0
        self.dump_count += 1
        with dump.open(encoding="utf-8", errors="replace") as lines:
            for line in lines:
                if line[0].isdigit() and not is_call:
                    self.functions[function] += int((line.split() + ["0"])[1])
                elif line.startswith("ob="):
                    self.objects.add(binary := line[3:-1])
                elif line.startswith("cmd: "):
                    binary = re.sub(r"\\(.)", r"\1", re.split(r"(?<!\\) ", line[5:].strip())[0])
                    self.objects.add(binary if "/" in binary else shutil.which(binary) or binary)
                elif line.startswith("fl=/"):
                    self.sources.add(line[3:-1])
                elif line.startswith(("fn=0x", "fn=???")):
                    function = f"code without symbols in {os.path.basename(binary)}"
                elif line.startswith("fn="):
                    function = re.sub(r"'\d+$", "", line[3:-1])[:NAME_LENGTH_MAX]  # the suffix counts recursion
                elif line.startswith("desc: Timerange: "):
                    self.is_last_partial = not line.startswith("desc: Timerange: Basic block 0 ")
                elif line.startswith(("summary: ", "totals: ")):  # the later one counts
                    total = int((line.split() + ["0"])[1])
                is_call = line.startswith("calls=")
        self.total += total


def require_valgrind() -> None:
    if not shutil.which("valgrind"):
        raise InputError("counting instructions needs valgrind; install the package valgrind")


def core_prefix(folder: Path) -> list[str]:
    return ["valgrind", "--quiet", "--vgdb=no", "--trace-children=yes", "--trace-syscalls=yes",
            f"--log-file={folder}/log.%p"]


def command_prefix(folder: Path, dumps: list[str]) -> list[str]:
    return [*core_prefix(folder), "--tool=callgrind", "--dump-line=no", "--compress-strings=no", "--compress-pos=no",
            f"--callgrind-out-file={folder}/count.%p", *dumps]


def is_complete(dump: Path) -> bool:
    text = dump.read_bytes() if dump.exists() else b""
    return (b"\ntotals: " if b"\npart: " in text else b"\nsummary: ") in text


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
            if not is_complete(dump):
                break
            self._read.add(dump)
            if END_OF_ATTEMPT.encode() in dump.read_bytes():
                self.attempts.append(self._current)
                self._current = Profile()
            else:
                self._current.add(dump)
        return self.attempts


def _regular_files(names: set[str], working_folder: Path) -> frozenset[Path]:
    paths = (os.path.join(working_folder, name) for name in names)
    return frozenset(Path(os.path.realpath(path)) for path in paths if os.path.isfile(path))


def count_of(profile: Profile, logs: list[Path], working_folder: Path, process_count: int, iterations: int = 1,
             repeated_max: int = 0) -> Count:
    names = set(profile.objects)
    for log in logs:
        with log.open(encoding="utf-8", errors="replace") as lines:
            names.update(name for line in lines for name in re.findall(r"0x[0-9a-f]+\((.*?)\)(?=,| \))", line))
    return Count(profile.total, iterations, functions=profile.functions, process_count=process_count,
                 files=_regular_files(names, working_folder), objects=_regular_files(profile.objects, working_folder),
                 compiled_files=_regular_files(profile.sources, working_folder), repeated_max=repeated_max)
