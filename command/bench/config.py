"""Reads bench.toml, which lists a project's hot paths and the command that builds them."""
import difflib
import re
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NoReturn

from errors import InputError
from files import read_text


@dataclass(frozen=True)
class HotPath:
    name: str
    command: tuple[str, ...]
    benchmark: str  # the name of a Google Benchmark in the command; empty: the whole process is measured
    is_quick: bool


@dataclass(frozen=True)
class Config:
    folder: Path  # absolute; every command runs here
    build: str  # a shell command; empty: there is nothing to build
    build_dir: str  # relative to the folder
    toolchain: str  # a shell command that prints the compiler's version
    paths: tuple[HotPath, ...]


TOP_KEYS: dict[str, type] = {"build": str, "build_dir": str, "toolchain": str, "path": list}
PATH_KEYS: dict[str, type] = {"name": str, "command": list, "benchmark": str, "quick": bool}
TYPE_NAMES: dict[type, str] = {str: "a string", list: "a list", bool: "true or false"}


class _Table:
    """A TOML table that knows where it begins, because tomllib keeps no positions."""

    def __init__(self, file: Path, lines: list[str], start: int, values: dict[str, Any]) -> None:
        self._file = file
        self._lines = lines
        self._start = start
        self.values = values

    def fail(self, key: str, message: str) -> NoReturn:
        pattern = re.compile(rf"[\s\[\"']*{re.escape(key)}\b")
        later = range(self._start, len(self._lines))
        index = next((i for i in later if key and pattern.match(self._lines[i])), self._start)
        raise InputError(f"{self._file}:{index + 1}: {message}")

    def check_keys(self, types: dict[str, type]) -> None:
        for key, value in self.values.items():
            if key not in types:
                near = difflib.get_close_matches(key, types, 1)
                advice = f"did you mean '{near[0]}'?" if near else f"the keys are {', '.join(types)}"
                self.fail(key, f"unknown key '{key}'; {advice}")
            if not isinstance(value, types[key]):
                self.fail(key, f"'{key}' must be {TYPE_NAMES[types[key]]}")


def _read_path(table: _Table) -> HotPath:
    table.check_keys(PATH_KEYS)
    values = table.values
    for key in ("name", "command"):
        if not values.get(key):
            table.fail("", f"this [[path]] needs a '{key}'")
    if not all(isinstance(word, str) for word in values["command"]):
        table.fail("command", "'command' must be a list of strings: the program and its arguments")
    return HotPath(values["name"], tuple(values["command"]), values.get("benchmark", ""), values.get("quick", False))


def read_config(file: Path) -> Config:
    text = read_text(file)
    try:
        values = tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        raise InputError(f"{file}: {error}") from error
    lines = text.split("\n")
    top = _Table(file, lines, 0, values)
    top.check_keys(TOP_KEYS)
    entries = values.get("path", [])
    if not entries or not all(isinstance(entry, dict) for entry in entries):
        top.fail("path", "the file lists no hot path; add a [[path]] with a name and a command")

    starts = [i for i, line in enumerate(lines) if re.match(r"\s*\[\[\s*path\s*\]\]", line)]
    paths: dict[str, HotPath] = {}
    for index, entry in enumerate(entries):
        table = _Table(file, lines, starts[index] if index < len(starts) else 0, entry)
        path = _read_path(table)
        if path.name in paths:
            table.fail("name", f"two paths have the name '{path.name}'")
        paths[path.name] = path
    return Config(file.absolute().parent, values.get("build", ""), values.get("build_dir", "build"),
                  values.get("toolchain", ""), tuple(paths.values()))
