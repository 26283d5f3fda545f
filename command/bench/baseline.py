"""The committed file of instruction counts."""
import json
import platform
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import processes
from config import Config
from counts import METHOD, Count
from errors import InputError, last_lines
from files import read_text

FORMAT = "kelpie.bench_baseline/1"
SIZE_BYTES_MAX = 64 << 20
FUNCTIONS_MAX = 40  # of each path and kind


def _costliest(functions: dict[str, int]) -> dict[str, int]:
    """Keeps the costliest functions. A comparison takes the others as free, so those above 0.4 % all stay."""
    least = sum(functions.values()) / 250
    ranked = sorted(functions.items(), key=lambda item: (-item[1], item[0]))
    return {name: cost for rank, (name, cost) in enumerate(ranked)
            if cost > 0 and (rank < FUNCTIONS_MAX or cost > least)}


@dataclass(frozen=True)
class Baseline:
    toolchain: str
    counts: dict[str, Count]  # by path

    def to_text(self) -> str:
        profiles = [{"name": name, "total": count.total, "iterations": count.iterations, "start": count.start,
                     "functions": _costliest(count.functions), "source_functions": _costliest(count.source_functions),
                     "method": count.method}
                    for name, count in self.counts.items()]
        fields = {"format": FORMAT, "toolchain": self.toolchain,
                  "instructions": {name: count.instructions for name, count in self.counts.items()},
                  "profiles": profiles}
        return json.dumps(fields, indent=2, ensure_ascii=False) + "\n"


def _read_count(instructions: int, profile: Any) -> Count:
    """Raises TypeError, KeyError or AttributeError for a damaged profile."""
    if profile is None:
        return Count(instructions, method=1)
    count = Count(*(profile[key] for key in ("total", "iterations", "start", "functions", "source_functions")))
    count = replace(count, method=profile.get("method", 1))
    numbers = [count.total - 1, count.iterations - 1, count.start, *count.functions.values(),
               *count.source_functions.values(), count.method - 1, METHOD - count.method]
    if any(type(number) is not int or number < 0 for number in numbers) or count.iterations > 10**9:
        raise TypeError
    # A person may have edited the count.
    return count if count.instructions == instructions else replace(count, total=instructions * count.iterations)


def current_toolchain(config: Config) -> str:
    """Returns what must be equal for instruction counts to be comparable."""
    result = processes.run(["sh", "-c", config.toolchain], config.folder)
    if result.failure:
        raise InputError(f"the toolchain command {result.failure}" + last_lines(result.output))
    return " ".join([platform.machine(), *result.output.split()])


def read_baseline(file: Path) -> Baseline:
    advice = "write one with --save-baseline"
    try:
        fields = json.loads(read_text(file, SIZE_BYTES_MAX))
    except json.JSONDecodeError as error:
        raise InputError(f"{file}:{error.lineno}: is not JSON ({error.msg}); {advice}") from error
    found = fields.get("format") if isinstance(fields, dict) else None
    if found != FORMAT:
        raise InputError(f"{file}: has the format {json.dumps(found)}, and a baseline has \"{FORMAT}\"; {advice}")
    toolchain, counts = fields.get("toolchain"), fields.get("instructions")
    if not isinstance(toolchain, str) or not isinstance(counts, dict):
        raise InputError(f"{file}: lacks \"toolchain\" or \"instructions\"; {advice}")
    for name, count in counts.items():
        if type(count) is not int or count <= 0:
            raise InputError(f"{file}: the count of '{name}' is {json.dumps(count)}, not a positive integer; {advice}")
    try:
        profiles = {profile["name"]: profile for profile in fields.get("profiles", [])}
        return Baseline(toolchain, {name: _read_count(count, profiles.get(name)) for name, count in counts.items()})
    except (TypeError, KeyError, AttributeError) as error:
        raise InputError(f"{file}: \"profiles\" is damaged; {advice}") from error
