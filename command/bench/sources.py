"""The files that a result is of. `kelpie report` compares their digests with those of its checkout."""
import time
import zlib
from collections.abc import Iterable
from pathlib import Path

from config import Config
from trees import Repository

# No build is taken to read these. They count only if a run used them.
OTHER_SUFFIXES = {".md", ".rst", ".adoc", ".pdf", ".png", ".jpg", ".gif", ".svg", ".log", ".jsonl", ".ktrace"}
CHUNK_BYTES = 1 << 20


def _digest(file: Path) -> str:
    crc = 0
    with file.open("rb") as stream:
        while chunk := stream.read(CHUNK_BYTES):
            crc = zlib.crc32(chunk, crc)
    return f"{crc:08x}"


class Sources:
    """Create it before the build: a file that is written later is an output."""

    def __init__(self, config: Config, repository: Repository) -> None:
        self._config = config
        self._repository = repository
        self._begin = time.time()

    def to_fields(self, used: frozenset[Path], named: Iterable[Path]) -> dict[str, object]:
        root, tracked = self._repository.root, self._repository.tracked
        own = {file for file in used if file.is_relative_to(root) and not file.is_relative_to(root / ".git")}
        files = own & tracked if tracked else own
        # The files that a run used do not show what they were built from.
        if self._config.build or not files or any(file.suffix != ".pyc" for file in own - tracked):
            files |= {file for file in tracked if file.suffix.lower() not in OTHER_SUFFIXES}
        config_file = self._config.folder.resolve() / self._config.file.name
        digests = {}
        for file in sorted(files | {config_file, *(file.resolve() for file in named)}):
            try:
                if file.is_relative_to(root) and file.is_file() and file.stat().st_ctime < self._begin:
                    # JSON cannot hold a name that is not UTF-8.
                    digests[bytes(file.relative_to(root)).decode()] = _digest(file)
            except (OSError, UnicodeDecodeError):
                continue
        return {"entry": str(config_file.relative_to(root)), "files": digests}
