"""What valgrind cannot see of a Python or Node program: its own functions, and where the interpreter's start ends."""
import contextlib
import json
import marshal
import os
import re
import shutil
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote

PROBE = Path(__file__).resolve().parent / "probe"
STARTS_MAX = 8  # different ones, each of which takes a run under valgrind
IMPORT_ALL = "import sys\nfor name in sys.argv[1:]:\n  try: __import__(name)\n  except ImportError: pass"


@dataclass
class SourceProfile:
    steps: Counter[str] = field(default_factory=Counter)  # by function: bytecode instructions, or executed blocks
    starts: Counter[tuple[str, ...]] = field(default_factory=Counter)  # commands that only start an interpreter
    uses_monitoring: bool = False  # Python 3.12 or later ran
    python_folders: set[str] = field(default_factory=set)  # of the interpreters that found theirs first on the PATH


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


def without_shims(profile: SourceProfile) -> dict[str, str]:
    """The shim of a version manager runs a dozen programs to put one folder on the PATH. Returns that PATH."""
    folders = os.environ.get("PATH", "").split(":")
    shims = next((i for i, folder in enumerate(folders) if Path(folder).name == "shims"), None)
    if shims is None or len(profile.python_folders) != 1:
        return {}
    return {"PATH": ":".join([*folders[:shims], *profile.python_folders, *folders[shims:]])}


def _python_steps(names: Path) -> Iterator[tuple[str, str, int]]:
    steps = memoryview(names.with_suffix(".steps").read_bytes()).cast("Q")
    with names.open("rb") as file, contextlib.suppress(EOFError):
        while True:
            slot, source, function = marshal.load(file)
            yield source, function, steps[slot]


def read_profiles(folder: Path, root: Path) -> SourceProfile:
    profile = SourceProfile()
    for file in sorted(folder.glob("coverage-*.json")):
        profile.starts[tuple(with_repeatable_counts([shutil.which("node") or "node", "-e", "0"]))] = 1
        for script in json.loads(file.read_bytes())["result"]:
            for function in script["functions"] if script["url"].startswith("file://") else []:
                name = _label(function["functionName"] or "<anonymous>", unquote(script["url"][len("file://"):]), root)
                profile.steps[name] += sum(block["count"] for block in function["ranges"])
    for file in folder.glob("python.*.names"):
        for source, function, count in _python_steps(file):
            if not source.startswith("<frozen "):
                profile.steps[_label(function, source, root)] += count
    for file in folder.glob("python.*.start"):
        with contextlib.suppress(EOFError):  # a signal ended the process while it wrote
            program, modules, first_folder, uses_monitoring = marshal.loads(file.read_bytes())
            profile.starts[(program, "-c", IMPORT_ALL, *modules)] += 1
            profile.uses_monitoring |= uses_monitoring
            profile.python_folders |= {first_folder} & {os.path.dirname(program)}
    profile.starts = Counter(dict(sorted(profile.starts.items(), key=lambda item: (-item[1], item[0]))[:STARTS_MAX]))
    return profile
