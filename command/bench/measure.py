"""Measures one hot path in one tree, in instructions or in seconds."""
import json
import re
import shutil
import tempfile
import time
from pathlib import Path
from typing import Any

import processes
from config import HotPath
from errors import InputError, RunError, last_lines
from trees import Tree

# Google Benchmark calls these two around everything that it times, so the set-up of a benchmark is not counted.
TIMED_REGIONS = ["--zero-before=benchmark::State::ResumeTiming()", "--dump-before=benchmark::State::PauseTiming()"]
ONE_ITERATION_SECONDS = "0.000000001"
TIMED_RUN_SECONDS = "0.05"
SECONDS_PER_UNIT = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0}


def require_valgrind() -> None:
    if not shutil.which("valgrind"):
        raise InputError("counting instructions needs valgrind; install the package valgrind")


def _run(path: HotPath, tree: Tree, scratch: Path, prefix: list[str], min_seconds: str) -> None:
    (scratch / "tmp").mkdir()
    command = [word.replace("{build}", str(tree.build_dir)).replace("{tmp}", str(scratch / "tmp"))
               for word in path.command]
    if path.benchmark:
        name = re.sub(r"[][.*+?^$(){}|\\]", r"\\\g<0>", path.benchmark)
        command += [f"--benchmark_filter=^{name}(/|$)", f"--benchmark_min_time={min_seconds}",
                    f"--benchmark_out={scratch / 'result.json'}", "--benchmark_out_format=json"]
    result = processes.run(prefix + command, tree.folder)
    if result.failure:
        raise RunError(f"in {tree.name}, {path.command[0]} {result.failure}" + last_lines(result.output, 5))


def _benchmark_result(path: HotPath, tree: Tree, scratch: Path) -> dict[str, Any]:
    try:
        results: list[dict[str, Any]] = json.loads((scratch / "result.json").read_bytes())["benchmarks"]
    except (OSError, ValueError, KeyError):
        results = []
    if len(results) != 1:
        raise RunError(f"in {tree.name}, {len(results)} benchmarks are named {path.benchmark}; exactly one must be")
    if results[0].get("error_occurred"):
        raise RunError(f"in {tree.name}, {path.benchmark} failed: {results[0].get('error_message')}")
    return results[0]


def _instructions_in(dump: Path) -> int:
    found = re.search(rb"^totals: (\d+)", dump.read_bytes(), re.MULTILINE)
    return int(found[1]) if found else 0


def count_instructions(path: HotPath, tree: Tree) -> int:
    """Counts the command with all its threads and child processes, or one iteration of the benchmark."""
    with tempfile.TemporaryDirectory(prefix="kelpie-bench-") as folder:
        scratch = Path(folder)
        valgrind = ["valgrind", "--quiet", "--vgdb=no", "--tool=callgrind", "--trace-children=yes",
                    "--dump-line=no", f"--callgrind-out-file={scratch}/count.%p"]
        _run(path, tree, scratch, valgrind + (TIMED_REGIONS if path.benchmark else []), ONE_ITERATION_SECONDS)
        if path.benchmark:
            # The dump at the exit has no second suffix, and holds what ran after the last timed region.
            iterations = int(_benchmark_result(path, tree, scratch)["iterations"])
            count = sum(map(_instructions_in, scratch.glob("count.*.*"))) // iterations
        else:
            count = sum(map(_instructions_in, scratch.glob("count.*")))
    if count == 0:
        raise RunError(f"in {tree.name}, valgrind counted no instruction; do not strip a benchmark program")
    return count


def time_seconds(path: HotPath, tree: Tree) -> float:
    """Returns the wall time of the command, or of one iteration of the benchmark."""
    with tempfile.TemporaryDirectory(prefix="kelpie-bench-") as folder:
        begin = time.perf_counter()
        _run(path, tree, Path(folder), [], TIMED_RUN_SECONDS)
        seconds = time.perf_counter() - begin
        if not path.benchmark:
            return seconds
        result = _benchmark_result(path, tree, Path(folder))
        return float(result["real_time"]) * SECONDS_PER_UNIT[result["time_unit"]]
