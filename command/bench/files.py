"""Reads and writes the files that the user names."""
import codecs
import os
import tempfile
from pathlib import Path

from errors import InputError

INPUT_BYTES_MAX = 1 << 20


def read_text(path: Path, size_bytes_max: int = INPUT_BYTES_MAX) -> str:
    """Reads UTF-8, or UTF-16 with a byte order mark."""
    try:
        with path.open("rb") as file:
            data = file.read(size_bytes_max + 1)
    except OSError as error:
        raise InputError(f"{path}: cannot be read: {error.strerror}") from error
    if len(data) > size_bytes_max:
        raise InputError(f"{path}: is larger than the limit of {size_bytes_max} bytes")
    is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    try:
        return data.decode("utf-16" if is_utf16 else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise InputError(f"{path}:{line}: is not UTF-8; save the file as UTF-8") from error


class OutputFile:
    """A file that is written whole or not at all, and that replaces only a file of its own format.

    The constructor makes the checks, so that a bad name is reported before a long measurement.
    """

    def __init__(self, path: Path, format_name: str) -> None:
        self._name = path
        self._target = Path(os.path.realpath(path))
        if not os.access(self._target.parent, os.W_OK):
            raise InputError(f"{path}: cannot be written: its folder is missing or read-only")
        if not self._target.exists():
            return
        if not self._target.is_file():
            raise InputError(f"{path}: is not a regular file; choose another name")
        with self._target.open("rb") as file:
            start = file.read(1024).replace(b"\0", b"")
        if start and f'"{format_name}"'.encode() not in start:
            raise InputError(f"{path}: exists and is not in the format {format_name}; choose another name or remove it")

    def remove_older(self) -> None:
        """A report of an earlier run must not stand for one that failed."""
        self._target.unlink(missing_ok=True)

    def write(self, text: str) -> None:
        try:
            with tempfile.TemporaryDirectory(dir=self._target.parent, prefix=".kelpie-") as folder:
                draft = Path(folder, "draft")
                draft.write_text(text, encoding="utf-8")
                draft.replace(self._target)
        except OSError as error:
            raise InputError(f"{self._name}: cannot be written: {error.strerror}") from error
