"""Writes the wheel kelpie-checker beside an archive of the checker, and prints the wheel's path.

usage: platform_wheel.py ARCHIVE

pip installs the archive's files into the environment's prefix, and with them the Python package of the archive's own
wheel, which has no checker. The same archive gives the same bytes.
"""
import base64
import csv
import hashlib
import io
import re
import sys
import tarfile
import zipfile
from pathlib import Path
from typing import NamedTuple

PROMISED_GLIBC = 34


class File(NamedTuple):
    content: bytes
    mode: int = 0o644


def read_archive(path: Path) -> dict[str, File]:
    """The files by their path in the prefix."""
    with tarfile.open(path) as archive:
        return {member.name.partition("/")[2]: File(stream.read(), member.mode)
                for member in archive if (stream := archive.extractfile(member))}


def needed_glibc(files: dict[str, File]) -> int:
    """The minor version. An archive from a newer system than Debian 12 may need more than the promised one."""
    programs = [file.content for file in files.values() if file.content.startswith(b"\x7fELF")]
    return max(PROMISED_GLIBC, *(int(minor) for text in programs for minor in re.findall(rb"GLIBC_2\.(\d+)", text)))


def wheel_files(prefix: dict[str, File], version: str, tag: str) -> dict[str, File]:
    name = f"kelpie_checker-{version}"
    files = {f"{name}.data/" + (f"scripts/{path[4:]}" if path.startswith("bin/") else f"data/{path}"): file
             for path, file in prefix.items() if path != "package.json"}
    with zipfile.ZipFile(io.BytesIO(prefix[f"share/kelpie/python/kelpie-{version}-py3-none-any.whl"].content)) as pure:
        for path in pure.namelist():
            files[path.replace(f"kelpie-{version}.dist-info/", f"{name}.dist-info/")] = File(pure.read(path))
    del files[f"{name}.dist-info/RECORD"]
    metadata = files[f"{name}.dist-info/METADATA"].content
    assert b"\nName: kelpie\n" in metadata
    files[f"{name}.dist-info/METADATA"] = File(metadata.replace(b"\nName: kelpie\n", b"\nName: kelpie-checker\n"))
    files[f"{name}.dist-info/WHEEL"] = File(
        f"Wheel-Version: 1.0\nGenerator: kelpie {version}\nRoot-Is-Purelib: false\nTag: {tag}\n".encode())

    record = io.StringIO()
    rows = csv.writer(record, lineterminator="\n")
    for path, file in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(file.content).digest()).decode().rstrip("=")
        rows.writerow([path, f"sha256={digest}", len(file.content)])
    rows.writerow([f"{name}.dist-info/RECORD", "", ""])
    return files | {f"{name}.dist-info/RECORD": File(record.getvalue().encode())}


def main(archive: Path) -> int:
    named = re.fullmatch(r"kelpie-([0-9.]+)-linux-(\w+)\.tar\.gz", archive.name)
    if not named:
        print(f"platform_wheel.py: {archive} is no archive of Kelpie", file=sys.stderr)
        return 3
    version, machine = named.groups()
    prefix = read_archive(archive)
    tag = f"py3-none-manylinux_2_{needed_glibc(prefix)}_{machine}"
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as wheel:
        for path, file in wheel_files(prefix, version, tag).items():
            entry = zipfile.ZipInfo(path, date_time=(2000, 1, 1, 0, 0, 0))
            entry.external_attr = (0o100000 | file.mode) << 16
            wheel.writestr(entry, file.content, zipfile.ZIP_DEFLATED)
    target = archive.with_name(f"kelpie_checker-{version}-{tag}.whl")
    target.write_bytes(content.getvalue())
    print(target)
    return 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
