"""Reads a project's hot paths and the command that builds them, from bench.toml or the table [bench] of kelpie.toml."""
import difflib
import re
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NoReturn

from doubts import check_codes
from errors import InputError
from files import read_text


@dataclass(frozen=True)
class HotPath:
    name: str
    command: tuple[str, ...]
    benchmark: str  # the name of a Google Benchmark in the command; empty: the whole process is measured
    is_quick: bool
    tolerance: float | None  # a fraction; None: that of the comparison


@dataclass(frozen=True)
class Config:
    file: Path
    folder: Path  # absolute; every command runs here
    build: str  # a shell command; empty: there is nothing to build
    build_dir: str  # relative to the folder
    toolchain: str  # a shell command that prints the compiler's version
    paths: tuple[HotPath, ...]
    options: tuple[str, ...]  # arguments of the verb that the file gives
    accepted_doubts: tuple[str, ...]  # their codes


PROJECT_FILE = "kelpie.toml"
OPTION_KEYS: dict[str, type] = {"against": str, "baseline": str, "tolerance": float, "rounds": int, "strict": bool}
TOP_KEYS: dict[str, type] = {"build": str, "build_dir": str, "toolchain": str, "path": list,
                             "accept-doubt": object} | OPTION_KEYS
DEFAULT_KEYS = ("strict", "accept-doubt")  # of [defaults]; the others are options of other verbs
PATH_KEYS: dict[str, type] = {"name": str, "command": list, "benchmark": str, "quick": bool, "tolerance": float}
TYPE_NAMES: dict[type, str] = {str: "a string", list: "a list", bool: "true or false", float: "a number",
                               int: "a whole number"}


class _Table:
    """A TOML table that knows where it begins, because tomllib keeps no positions."""

    def __init__(self, file: Path, lines: list[str], start: int, values: dict[str, Any]) -> None:
        self._file = file
        self._lines = lines
        self._start = start
        self.values = values

    def fail(self, key: str, message: str) -> NoReturn:
        pattern = re.compile(rf"[\s\[\"']*(bench\.)?{re.escape(key)}\b")
        later = range(self._start, len(self._lines))
        index = next((i for i in later if key and pattern.match(self._lines[i])), self._start)
        raise InputError(f"{self._file}:{index + 1}: {message}")

    def check_keys(self, types: dict[str, type]) -> None:
        for key, value in self.values.items():
            if key not in types:
                near = difflib.get_close_matches(key, types, 1)
                advice = f"did you mean '{near[0]}'?" if near else f"the keys are {', '.join(types)}"
                self.fail(key, f"unknown key '{key}'; {advice}")
            if types[key] not in (type(value), object) and (type(value), types[key]) != (int, float):
                self.fail(key, f"'{key}' must be {TYPE_NAMES[types[key]]}")
        if not 0 <= self.values.get("tolerance", 0) < 100:
            self.fail("tolerance", "'tolerance' must be at least 0 and less than 100")


def _read_accepted_doubts(table: _Table) -> tuple[str, ...]:
    value = table.values.get("accept-doubt", [])
    texts = value if isinstance(value, list) else [value]
    if not all(isinstance(text, str) for text in texts):
        table.fail("accept-doubt", "'accept-doubt' must be a string or a list of strings")
    codes = [code for text in texts for code in text.split(",")]
    if problem := check_codes(codes):
        table.fail("accept-doubt", problem)
    return tuple(codes)


def _read_path(table: _Table) -> HotPath:
    table.check_keys(PATH_KEYS)
    values = table.values
    for key in ("name", "command"):
        if not values.get(key):
            table.fail("", f"this [[path]] needs a '{key}'")
    if not all(isinstance(word, str) for word in values["command"]):
        table.fail("command", "'command' must be a list of strings: the program and its arguments")
    return HotPath(values["name"], tuple(values["command"]), values.get("benchmark", ""), values.get("quick", False),
                   values["tolerance"] / 100 if "tolerance" in values else None)


def find_config() -> Path:
    """Returns bench.toml, or else the nearest project file up to the root of the git repository."""
    here = Path.cwd()
    for depth, folder in enumerate([] if Path("bench.toml").exists() else [here, *here.parents]):
        if (folder / PROJECT_FILE).is_file():
            return Path(*[".."] * depth, PROJECT_FILE)
        if (folder / ".git").exists():
            break
    return Path("bench.toml")


def _options_of(file: Path, values: dict[str, Any]) -> tuple[str, ...]:
    given = {key: file.parent / value if key == "baseline" else value for key, value in values.items()
             if key in OPTION_KEYS and value is not False}
    return tuple(f"--{key}" if value is True else f"--{key}={value}" for key, value in given.items())


def read_config(file: Path) -> Config:
    text = read_text(file)
    try:
        values = tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        raise InputError(f"{file}: {error}") from error
    lines = text.split("\n")
    start = next((i for i, line in enumerate(lines) if re.match(r"\s*\[+\s*bench\b", line)), 0)
    defaults = values["defaults"] if isinstance(values.get("defaults"), dict) else {}
    if file.name == PROJECT_FILE or "bench" in values:
        values = values.get("bench", {})
        if not isinstance(values, dict) or not values:
            raise InputError(f"{file}:{start + 1}: the file has no table [bench]; add one, and a [[bench.path]] with a "
                             "name and a command")
    top = _Table(file, lines, start, values)
    top.check_keys(TOP_KEYS)
    inherited = {key: defaults[key] for key in DEFAULT_KEYS if key in defaults and key not in values}
    defaults_start = next((i for i, line in enumerate(lines) if re.match(r"\s*\[\s*defaults\b", line)), 0)
    defaults_table = _Table(file, lines, defaults_start, inherited)
    defaults_table.check_keys(TOP_KEYS)
    accepted = _read_accepted_doubts(defaults_table) or _read_accepted_doubts(top)
    entries = values.get("path", [])
    if not entries or not all(isinstance(entry, dict) for entry in entries):
        top.fail("path", "the file lists no hot path; add a [[path]] with a name and a command")

    starts = [i for i, line in enumerate(lines) if re.match(r"\s*\[\[\s*(bench\.)?path\s*\]\]", line)]
    paths: dict[str, HotPath] = {}
    for index, entry in enumerate(entries):
        table = _Table(file, lines, starts[index] if index < len(starts) else 0, entry)
        path = _read_path(table)
        if path.name in paths:
            table.fail("name", f"two paths have the name '{path.name}'")
        paths[path.name] = path
    return Config(file, file.absolute().parent, values.get("build", ""), values.get("build_dir", "build"),
                  values.get("toolchain", ""), tuple(paths.values()), _options_of(file, inherited | values), accepted)
