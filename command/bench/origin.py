"""Shows from the files that a run used that each side of a comparison ran its own code."""
import filecmp
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

from counts import Count
from doubts import Doubt
from errors import InputError
from trees import Repository, Tree

SYSTEM_FOLDERS = ("/proc", "/sys", "/dev")
PACKAGE_FOLDERS = {"site-packages", "dist-packages"}
OWN_CODE_CURE = "let the build install into {build}, and run that copy; or run the sources, as with PYTHONPATH=src"


def _is_equal(one: Path, other: Path) -> bool:
    try:
        return filecmp.cmp(one, other, shallow=False)
    except OSError:
        return False


def _is_installed_from(copy: Path, source: Path) -> bool:
    """Whether the two are the same Python module: site-packages/shop/cart.py and src/shop/cart.py."""
    depth = next((i for i, folder in enumerate(copy.parents) if folder.name in PACKAGE_FOLDERS), None)
    return (depth is not None and copy.suffix == ".py" and copy.parts[-depth - 1:] == source.parts[-depth - 1:]
            and not (source.parents[depth] / "__init__.py").exists())


def _namesakes(used: Iterable[Path], own: Iterable[Path]) -> Iterator[tuple[Path, Path]]:
    by_name: dict[str, list[Path]] = {}
    for file in sorted(own):
        by_name.setdefault(file.name, []).append(file)
    return ((file, other) for file in sorted(used) for other in by_name.get(file.name, []) if other != file)


def installed_copy_doubts(name: str, count: Count, repository: Repository) -> list[Doubt]:
    """Against a baseline, an installed copy is as good as the working tree unless it is out of date."""
    for copy, source in _namesakes(count.files - repository.tracked, repository.tracked - count.files):
        if _is_installed_from(copy, source) and not _is_equal(copy, source):
            return [Doubt("same-code", f"'{name}' ran the installed {copy}, which differs from "
                                       f"{source.relative_to(repository.root)}", OWN_CODE_CURE)]
    return []


class OriginCheck:
    """Create it before the first build, and call end_builds after the last."""

    def __init__(self, base: Tree, repository: Repository) -> None:
        self._base = base
        self._repository = repository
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

    def _shared_copy(self, base: Count, head: Count) -> str:
        """Describes a file that both sides used in place of their own."""
        root, base_root = self._repository.root, self._base.root
        shared = (base.files & head.files) - self._repository.tracked
        unused = [file for file in self._repository.tracked - head.files
                  if base_root / file.relative_to(root) not in base.files]
        for copy, source in _namesakes(shared, unused):
            name = source.relative_to(root)
            is_copy = _is_equal(copy, source) or _is_equal(copy, base_root / name)
            if _is_installed_from(copy, source) or (is_copy and source in self._base.changed_files
                                                    and copy.stat().st_size > 0):
                return f"{copy}, a copy of {name}"
        if any(file.is_relative_to(base_root) for file in base.objects):
            return ""
        if compiled := base.compiled_files & self._repository.tracked:
            return f"a program that was built from the working tree's {min(compiled).relative_to(root)}"
        built = (file for file in self._base.build_dir.rglob("*") if file.is_file() and not file.is_symlink())
        return next((f"{copy}, and not the {own.name} that they built"
                     for copy, own in _namesakes(base.objects & head.objects, built)), "")

    def check(self, name: str, base: Count, head: Count, tree: Tree) -> list[Doubt]:
        if problem := self._foreign_file(base, head, tree):
            raise InputError(f"'{name}' cannot be compared: {problem}; build into {{build}}, and name the project's "
                             "files by {build} or by relative paths")
        if any(file.is_relative_to(self._base.root) for file in base.files):
            copy = self._shared_copy(base, head)
            return [Doubt("same-code", f"both sides of '{name}' used {copy}", OWN_CODE_CURE)] if copy else []
        return [Doubt("no-own-code", f"'{name}' used no file of {self._base.name}, so both sides ran the same code")]
