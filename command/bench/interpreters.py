"""What valgrind cannot see of a Python or Node program: its own functions, and where the interpreter's start ends."""
import json
import marshal
import re
import shutil
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote

PROBE = Path(__file__).resolve().parent / "probe"
IMPORT_ALL = "import sys\nfor name in sys.argv[1:]:\n  try: __import__(name)\n  except ImportError: pass"


@dataclass
class SourceProfile:
    steps: Counter[str] = field(default_factory=Counter)  # by function: bytecode instructions, or executed blocks
    start_command: list[str] = field(default_factory=list)  # only starts the interpreter; empty: there is none


def probe_environment(folder: Path, python_path: str) -> dict[str, str]:
    """Returns the variables with which the interpreters write their profiles into the folder."""
    return {"PYTHONPATH": f"{PROBE}:{python_path}".rstrip(":"), "KELPIE_PROBE_FOLDER": str(folder),
            "NODE_V8_COVERAGE": str(folder)}


def with_repeatable_counts(command: list[str]) -> list[str]:
    """Node compiles and collects garbage on other threads, whose timing changes the count."""
    return [command[0], "--predictable", *command[1:]] if re.fullmatch("node(js)?", Path(command[0]).name) else command


def _label(function: str, file: str, root: Path) -> str:
    path = (root / file).resolve()
    return f"{function} ({path.relative_to(root) if path.is_relative_to(root) else file})"


def read_profiles(folder: Path, root: Path) -> SourceProfile:
    profile = SourceProfile()
    for file in sorted(folder.glob("coverage-*.json")):
        profile.start_command = with_repeatable_counts([shutil.which("node") or "node", "-e", "0"])
        for script in json.loads(file.read_bytes())["result"]:
            for function in script["functions"] if script["url"].startswith("file://") else []:
                name = _label(function["functionName"] or "<anonymous>", unquote(script["url"][len("file://"):]), root)
                profile.steps[name] += sum(block["count"] for block in function["ranges"])
    for file in sorted(folder.glob("python.*")):
        program, modules, functions = marshal.loads(file.read_bytes())
        profile.start_command = [program, "-c", IMPORT_ALL, *modules]
        for source, function, count in functions:
            if not source.startswith("<frozen "):
                profile.steps[_label(function, source, root)] += count
    return profile
