"""The driver's access to files, by path and by URL."""
from __future__ import annotations

import contextlib
import glob
import os
import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any, Optional

UPLOAD_BLOCK_BYTES = 1 << 20


class Store:
    """The driver's access to files by path."""

    def size(self, name: str) -> Optional[int]:
        """None: it is no file."""
        return os.path.getsize(name) if os.path.isfile(name) else None

    def is_folder(self, name: str) -> bool:
        return os.path.isdir(name)

    def entries(self, folder: str) -> list[str]:
        return sorted(os.path.join(folder, name) for name in os.listdir(folder or "."))

    def matches(self, wildcard: str) -> list[str]:
        return sorted(glob.glob(wildcard))

    def read(self, name: str, begin: int, count: int) -> bytes:
        with open(name, "rb") as file:
            file.seek(begin)
            return file.read(count)

    def put(self, file: Path, name: str) -> None:
        shutil.copyfile(file, name)

    def content(self, name: str) -> bytes:
        return self.read(name, 0, self.size(name) or 0)


StoreOf = Callable[[str], Store]


def local_store(_: str) -> Store:
    return Store()


class UrlStore(Store):
    """The driver's access to files by URL, through Hadoop."""

    def __init__(self, spark: Any) -> None:
        self.java = spark._jvm
        self.settings = spark._jsc.hadoopConfiguration()
        self.sizes: dict[str, Optional[int]] = {}  # of what was listed, to save a request for each; None: a folder

    def locate(self, name: str) -> tuple[Any, Any]:
        path = self.java.org.apache.hadoop.fs.Path(name)
        system = path.getFileSystem(self.settings)
        # The raw one writes no checksum files.
        return system.getRawFileSystem() if name.startswith("file:") else system, path

    def note(self, statuses: Any) -> list[str]:
        found = {re.sub("^file:/+", "file:///", one.getPath().toString()): None if one.isDirectory() else one.getLen()
                 for one in statuses or []}
        self.sizes.update(found)
        return sorted(found)

    def size(self, name: str) -> Optional[int]:
        if name in self.sizes:
            return self.sizes[name]
        system, path = self.locate(name)
        return int(system.getFileStatus(path).getLen()) if system.isFile(path) else None

    def is_folder(self, name: str) -> bool:
        if name in self.sizes:
            return self.sizes[name] is None
        system, path = self.locate(name)
        return bool(system.isDirectory(path))

    def entries(self, folder: str) -> list[str]:
        system, path = self.locate(folder + "/")
        return self.note(system.listStatus(path))

    def matches(self, wildcard: str) -> list[str]:
        system, path = self.locate(wildcard)
        return self.note(system.globStatus(path))

    def read(self, name: str, begin: int, count: int) -> bytes:
        system, path = self.locate(name)
        with contextlib.closing(system.open(path)) as stream:
            stream.seek(begin)
            return bytes(self.java.org.apache.commons.io.IOUtils.toByteArray(stream, count))

    def put(self, file: Path, name: str) -> None:
        system, path = self.locate(name)
        with contextlib.closing(system.create(path, True)) as stream, open(file, "rb") as content:
            while block := content.read(UPLOAD_BLOCK_BYTES):
                stream.write(block)
