"""Edits a copy of a recorded run. An edit changes no time stamp, so the line keeps its place in the order."""
import gzip
import re
from pathlib import Path
from typing import Callable, NamedTuple


class Line(NamedTuple):
    file: str
    number: int  # from 1

    def __str__(self) -> str:
        return f"{self.file}:{self.number}"


class Run:
    def __init__(self, folder: Path) -> None:
        self._files: dict[str, list[str]] = {}
        for path in sorted(folder.iterdir()):
            content = gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()
            self._files[path.name.removesuffix(".gz")] = content.decode().splitlines()

    def write(self, folder: Path) -> None:
        folder.mkdir(parents=True)
        for file, lines in self._files.items():
            (folder / file).write_text("".join(line + "\n" for line in lines))

    def find(self, file: str, pattern: str) -> Line:
        """The first line of the file that matches."""
        for number, text in enumerate(self._files[file], 1):
            if re.search(pattern, text):
                return Line(file, number)
        raise LookupError(f"no line of {file} matches {pattern}")

    def capture(self, file: str, pattern: str) -> str:
        """The pattern's group in the first line that matches."""
        return str(re.findall(pattern, self._files[file][self.find(file, pattern).number - 1])[0])

    def change(self, line: Line, pattern: str, replacement: str) -> Line:
        lines = self._files[line.file]
        lines[line.number - 1], count = re.subn(pattern, replacement, lines[line.number - 1], count=1)
        if count == 0:
            raise LookupError(f"{line} does not match {pattern}")
        return line

    def add_after(self, line: Line, pattern: str, replacement: str) -> Line:
        """Adds a changed copy of the line, and returns the copy."""
        lines = self._files[line.file]
        lines.insert(line.number, lines[line.number - 1])
        return self.change(Line(line.file, line.number + 1), pattern, replacement)

    def remove(self, line: Line) -> None:
        del self._files[line.file][line.number - 1]


# Edits the run, and returns the first line that is then wrong.
Fault = Callable[[Run], Line]
