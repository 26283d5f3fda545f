"""Measures one hot path in one tree, in instructions or in seconds."""
import contextlib
import dataclasses
import functools
import json
import os
import re
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import callgrind
import interpreters
import process_tree
import processes
from config import HotPath
from counts import METHOD, Count
from errors import RunError, last_lines
from trees import Tree

ONE_ITERATION_SECONDS = "0.000000001"
TIMED_RUN_SECONDS = "0.05"
ENDLESS_SECONDS = "10000000"  # every attempt is so much shorter that the next has ten times its iterations
SECONDS_PER_UNIT = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0}
# The limits of the attempt that is counted.
ITERATIONS_MAX = 100_000
INSTRUCTIONS_MAX = 200_000_000
PAUSES_MAX = 300
ENVIRONMENT = {"PYTHONHASHSEED": os.environ.get("PYTHONHASHSEED", "0")}

_go_paths: set[HotPath] = set()  # those that have started a Go program


@contextlib.contextmanager
def _scratch() -> Iterator[Path]:
    with tempfile.TemporaryDirectory(prefix="kelpie-bench-") as folder:
        Path(folder, "tmp").mkdir()
        yield Path(folder)


def _command(path: HotPath, tree: Tree, scratch: Path, min_seconds: str = "") -> list[str]:
    command = [word.replace("{build}", str(tree.build_dir)).replace("{tmp}", str(scratch / "tmp"))
               for word in path.command]
    if path.benchmark:
        name = re.sub(r"[][.*+?^$(){}|\\]", r"\\\g<0>", path.benchmark)
        command += [f"--benchmark_filter=^{name}(/|$)", f"--benchmark_min_time={min_seconds}",
                    f"--benchmark_out={scratch / 'result.json'}", "--benchmark_out_format=json"]
    return command


def _run(path: HotPath, tree: Tree, command: list[str], environment: dict[str, str] | None = None,
         is_done: Callable[[], bool] | None = None) -> None:
    result = processes.run(command, tree.folder, ENVIRONMENT | (environment or {}), is_done)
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


def _count_of(profile: callgrind.Profile, iterations: int, tree: Tree, scratch: Path) -> Count:
    if profile.total == 0:
        raise RunError(f"in {tree.name}, valgrind counted no instruction; do not strip a benchmark program")
    logs = list(scratch.glob("log.*"))
    return callgrind.count_of(profile, logs, tree.folder, len(logs), iterations)


def _is_last_attempt(attempt: callgrind.Profile, iterations: int, earlier: Count | None) -> bool:
    if earlier:
        return iterations >= earlier.iterations
    return (10 * iterations > ITERATIONS_MAX or 10 * attempt.total > INSTRUCTIONS_MAX
            or 10 * attempt.dump_count > PAUSES_MAX)


def _counted_benchmark(path: HotPath, tree: Tree, scratch: Path, min_seconds: str) -> list[str]:
    return callgrind.command_prefix(scratch, callgrind.TIMED_REGIONS) + _command(path, tree, scratch, min_seconds)


def _count_iterations(path: HotPath, tree: Tree, earlier: Count | None) -> Count:
    """Google Benchmark chooses iterations by time. It tries 1, 10, 100, ... on any machine; one of those counts."""
    with _scratch() as scratch:
        reader = callgrind.AttemptReader(scratch)

        def last_index() -> int | None:
            return next((i for i, one in enumerate(reader.read()) if _is_last_attempt(one, 10**i, earlier)), None)

        _run(path, tree, _counted_benchmark(path, tree, scratch, ENDLESS_SECONDS),
             {"TMPDIR": str(scratch / "tmp")}, lambda: last_index() is not None)
        index = last_index()
        if (scratch / "result.json").exists() and b'"error_occurred"' in (scratch / "result.json").read_bytes():
            _benchmark_result(path, tree, scratch)
        if index is None:
            raise RunError(f"in {tree.name}, {path.benchmark} ended before it had run enough iterations")
        return _count_of(reader.attempts[index], 10**index, tree, scratch)


def _count_benchmark(path: HotPath, tree: Tree, earlier: Count | None) -> Count:
    with _scratch() as scratch:
        _run(path, tree, _counted_benchmark(path, tree, scratch, ONE_ITERATION_SECONDS))
        result = _benchmark_result(path, tree, scratch)
        attempts = callgrind.AttemptReader(scratch).read() or [callgrind.Profile()]
        profile = attempts[-1]
        for other in attempts[-int(result.get("threads", 1)):-1]:  # each thread ends the attempt
            profile.total += other.total
            profile.functions += other.functions
        count = _count_of(profile, int(result["iterations"]), tree, scratch)
    chooses_iterations = re.search("/(iterations|min_time|threads):|/manual_time", result["name"])
    if chooses_iterations or _is_last_attempt(profile, 1, earlier):
        return count
    return _count_iterations(path, tree, earlier)


def _count_processes(path: HotPath, tree: Tree, command_for: Callable[[Path], list[str]], method: int = METHOD,
                     environment: dict[str, str] | None = None) -> Count:
    with _scratch() as scratch:
        def run(prefix: list[str], variables: dict[str, str], is_done: Callable[[], bool]) -> None:
            _run(path, tree, prefix + command_for(scratch), (environment or {}) | variables, is_done)

        count = process_tree.count(run, scratch, tree.folder, tree.name, path in _go_paths, method)
    if count:
        return count
    _go_paths.add(path)
    return _count_processes(path, tree, command_for, method, environment)


@functools.cache
def _source_profile(path: HotPath, tree: Tree) -> tuple[interpreters.SourceProfile, int]:
    """Returns the steps of an interpreted program, and the instructions of its start. The run also fills its caches."""
    def count_start(command: tuple[str, ...]) -> int:
        return _count_processes(path, tree, lambda _: list(command)).total

    with _scratch() as scratch:
        _run(path, tree, _command(path, tree, scratch),
             interpreters.probe_environment(scratch, os.environ.get("PYTHONPATH", "")))
        profile = interpreters.read_profiles(scratch, tree.folder.resolve())
    return profile, sum(times * count_start(command) for command, times in profile.starts.items() if profile.steps)


def count_instructions(path: HotPath, tree: Tree, earlier: Count | None = None) -> Count:
    """Counts the command with its threads and child processes, or the benchmark, as the earlier count did."""
    if path.benchmark:
        return _count_benchmark(path, tree, earlier)
    profile, start = _source_profile(path, tree)
    method = earlier.method if earlier else METHOD

    def command(scratch: Path) -> list[str]:
        words = _command(path, tree, scratch)
        return words if earlier and not earlier.functions else interpreters.with_repeatable_counts(words)

    count = _count_processes(path, tree, command, method, interpreters.without_shims(profile) if method > 1 else {})
    has_comparable_steps = method > 1 or not profile.uses_monitoring
    return dataclasses.replace(count, source_functions=profile.steps if has_comparable_steps else {}, start=start,
                               method=method)


def time_seconds(path: HotPath, tree: Tree) -> float:
    """Returns the wall time of the command, or of one iteration of the benchmark."""
    with _scratch() as scratch:
        begin = time.perf_counter()
        _run(path, tree, _command(path, tree, scratch, TIMED_RUN_SECONDS))
        seconds = time.perf_counter() - begin
        if not path.benchmark:
            return seconds
        result = _benchmark_result(path, tree, scratch)
        return float(result["real_time"]) * SECONDS_PER_UNIT[result["time_unit"]]
