"""Checks that the sources of tla/, trace/ and checker/ compile for macOS on Arm. Nothing is linked or run.

The compiler is conda-forge's zig, which has clang, libc++ and the headers of macOS. The headers of the other libraries
are this machine's. Exit code 77 means that micromamba is missing.

usage: macos_test.py BUILD FOLDER [PATTERN of the units' object files]
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# Only these are taken from this machine, so that no header of Linux is found.
LIBRARY_HEADERS = (
    "CLI absl date fmt gmp.h google isa-l nlohmann protozero pugi*.hpp re2 tl toml++ z3*.h zconf.h zlib.h zstd*.h"
).split()


def compiler(folder):
    """The command that checks syntax. `zig c++` cannot, but it prints the options that it gives to `zig clang`."""
    zig = folder / "zig/bin/x86_64-conda-linux-gnu-zig"
    if not zig.exists():
        create = ["micromamba", "create", "-q", "-y", "-p", folder / "zig", "--override-channels", "-c", "conda-forge"]
        subprocess.run([*create, "zig=0.15"], check=True)
    empty = folder / "empty.cpp"
    empty.write_text("")
    cache = folder / "zig-cache"
    shutil.rmtree(cache, ignore_errors=True)
    printed = subprocess.run(
        [zig, "c++", "-target", "aarch64-macos.14.0", "-c", empty, "-o", folder / "empty.o"],
        env={**os.environ, "ZIG_VERBOSE_CC": "1", "ZIG_GLOBAL_CACHE_DIR": str(cache)},
        check=True,
        capture_output=True,
        text=True,
    ).stderr
    # The paths are not quoted there, so one ends where the next option begins.
    options = re.findall(r" (?:(-target) (\S+)|(-isystem) (.+?)(?= -)|(-D\S+|-nostdinc\S*))", printed)
    return [str(zig), "clang", "--driver-mode=g++", "-fsyntax-only", *(word for one in options for word in one if word)]


def link_library_headers(folder):
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    for pattern in LIBRARY_HEADERS:
        for header in [*Path("/usr/include").glob(pattern), *Path("/usr/include").glob(f"*-linux-gnu/{pattern}")]:
            if not (folder / header.name).exists():
                (folder / header.name).symlink_to(header)


def units(build, pattern):
    """The object file and the arguments of each translation unit."""
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        output = words[words.index("-o") + 1]
        if re.match("(tla|trace|checker)/", output) and re.search(pattern, output):
            kept = [
                word
                for before, word in zip(words, words[1:])
                if before == "-isystem" or word.startswith(("-D", "-I", "-isystem", "-std="))
            ]
            yield output, [*kept, entry["file"]]


def main(build, folder, pattern=""):
    if not shutil.which("micromamba"):
        print("skipped: micromamba is not on the PATH")
        return 77
    folder = Path(folder).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    link_library_headers(folder / "include")
    command = [*compiler(folder), "-isystem", str(folder / "include")]

    def check(arguments):
        return subprocess.run([*command, *arguments], capture_output=True, text=True, check=False)

    probe = folder / "probe.cpp"
    probe.write_text("#include <sys/prctl.h>\n")
    assert "'sys/prctl.h' file not found" in check([probe]).stderr, "the compiler finds headers of Linux"
    selected = dict(units(Path(build), pattern))
    assert selected, "no translation unit was selected"
    failed = 0
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for name, result in zip(selected, pool.map(check, selected.values())):
            if result.returncode != 0:
                failed += 1
                print(f"FAILED: {name}\n{result.stderr}", flush=True)
    print(f"{len(selected) - failed} of {len(selected)} translation units compile for macOS")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
