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
WILDCARD = re.compile(r"[*?\[\]{}\\]")  # a character that is special in Hadoop's wildcards


def split_url(url: str) -> tuple[str, str]:
    """The scheme with the host, and the path. Hadoop knows no queries or fragments."""
    match = re.match("[^:]*:(//[^/]*)?", url)
    assert match, "a URL has a scheme"
    return match[0], url[match.end():]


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

    def remove(self, name: str) -> None:
        os.remove(os.path.realpath(name))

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
        """Hadoop's globStatus fails at a name with a colon, even at one that does not match."""
        root, path = split_url(wildcard)
        found: set[str] = set()
        for pattern in self.java.org.apache.hadoop.fs.GlobExpander.expand(path) if "{" in path else [path]:
            names = [root]
            for component in re.findall("[^/]+", pattern):
                names = [name for folder in names for name in self.matches_in(folder, component)]
            found.update(name for name in names if self.size(name) is not None or self.is_folder(name))
        return sorted(found)

    def matches_in(self, folder: str, component: str) -> list[str]:
        """Lists the folder only for a wildcard, since a user may lack the right to list those above the log."""
        if not WILDCARD.search(re.sub(r"\\.", "", component)):
            return [folder + "/" + re.sub(r"\\(.)", r"\1", component)]
        pattern = self.java.org.apache.hadoop.fs.GlobPattern(component)
        entries = self.entries(folder) if self.is_folder(folder + "/") else []
        return [entry for entry in entries if pattern.matches(os.path.basename(entry))]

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

    def remove(self, name: str) -> None:
        system, path = self.locate(name)
        system.delete(path, False)
        self.sizes.pop(name, None)
