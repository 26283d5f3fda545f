"""Shows from the files that a run used that each side of a comparison ran its own code."""
import time
from pathlib import Path

from counts import Count
from doubts import Doubt
from errors import InputError
from trees import Tree

SYSTEM_FOLDERS = ("/proc", "/sys", "/dev")


class OriginCheck:
    """Create it before the first build, and call end_builds after the last."""

    def __init__(self, base: Tree) -> None:
        self._base = base
        self._builds_begin = self._builds_end = time.time()

    def end_builds(self) -> None:
        self._builds_end = time.time()

    def _is_from_a_build(self, file: Path) -> bool:
        return (not any(map(file.is_relative_to, SYSTEM_FOLDERS)) and file.exists()
                and self._builds_begin < file.stat().st_ctime < self._builds_end)

    def _foreign_file(self, base: Count, head: Count, tree: Tree) -> str:
        for file in sorted(file for file in base.files if not file.is_relative_to(self._base.root)):
            if file in self._base.changed_files or file.is_relative_to(tree.build_dir.resolve()):
                return f"in {self._base.name} it used {file}, which belongs to the working tree"
            if file in head.files and self._is_from_a_build(file):
                return f"both sides used {file}, which one of the builds wrote"
        other = min((file for file in head.files if file.is_relative_to(self._base.root)), default=None)
        return f"in the working tree it used {other}, which belongs to {self._base.name}" if other else ""

    def check(self, name: str, base: Count, head: Count, tree: Tree) -> list[Doubt]:
        if problem := self._foreign_file(base, head, tree):
            raise InputError(f"'{name}' cannot be compared: {problem}; build into {{build}}, and name the project's "
                             "files by {build} or by relative paths")
        if any(file.is_relative_to(self._base.root) for file in base.files):
            return []
        return [Doubt("no-own-code", f"'{name}' used no file of {self._base.name}, so both sides ran the same code")]
