"""The committed file of instruction counts."""
import json
import platform
from dataclasses import dataclass
from pathlib import Path

import processes
from config import Config
from errors import InputError, last_lines
from files import read_text

FORMAT = "kelpie.bench_baseline/1"


@dataclass(frozen=True)
class Baseline:
    toolchain: str
    instructions: dict[str, int]  # by path

    def to_text(self) -> str:
        fields = {"format": FORMAT, "toolchain": self.toolchain, "instructions": self.instructions}
        return json.dumps(fields, indent=2, ensure_ascii=False) + "\n"


def current_toolchain(config: Config) -> str:
    """Returns what must be equal for instruction counts to be comparable."""
    result = processes.run(["sh", "-c", config.toolchain], config.folder)
    if result.failure:
        raise InputError(f"the toolchain command {result.failure}" + last_lines(result.output))
    return " ".join([platform.machine(), *result.output.split()])


def read_baseline(file: Path) -> Baseline:
    advice = "write one with --save-baseline"
    try:
        fields = json.loads(read_text(file))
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
    return Baseline(toolchain, counts)
