"""Builds a changed copy of the simulator and the node, and runs examples/node-checks/check.sh with it.

    copy = Scratch(folder, checker)
    copy.build({Path("impl/wal/log.cpp"): text}, "-DSOMETHING")
    done = copy.check(["--rounds", "0"], {})

The checker is never part of the copy. The product's own sources are not touched.
"""
import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
COMMAND = ROOT / "examples/node-checks/check.sh"
# They also hold code of other programs, which `linked_symbols` leaves out.
NODE_FOLDERS = ["actors", "etcd", "machines", "node", "rocks", "rpc", "server", "service", "store", "wal", "wire"]
SOURCE_FOLDERS = ["checker", "cmake", "command", "impl", "python", "tla", "trace"]
COMMAND_SECONDS_MAX = 1800

# The linker drops from this program every function that neither a node nor its client can call.
NODE_ONLY = """#include <iostream>
#include "impl/server/verbs.h"
int main(int argc, char** argv) {
  return (argc > 1 ? kelpie::server::RunNode : kelpie::server::RunCall)(argc, argv, std::cout, std::cerr);
}
"""
BUILD_RULES = """
get_directory_property(targets BUILDSYSTEM_TARGETS)
foreach(target IN LISTS targets)
  get_target_property(type ${{target}} TYPE)
  if(type STREQUAL "STATIC_LIBRARY" AND NOT target MATCHES "_proto$")
    target_compile_options(${{target}} PRIVATE -ffunction-sections -fdata-sections)
    if(target MATCHES "_impl_({folders})$")
      target_compile_options(${{target}} PRIVATE {options})
      target_link_options(${{target}} INTERFACE {options})
    endif()
  endif()
endforeach()
add_executable(node-only node_only.cpp)
target_link_libraries(node-only PRIVATE kelpie_impl_server)
target_link_options(node-only PRIVATE LINKER:--gc-sections)
"""
# The limits end a mutant that loops or allocates for ever.
KELPIE = """#!/usr/bin/env bash
name=kelpie version=scratch
source '{root}/command/dispatch.sh'
run_program() {{
  ulimit -c 0 -f 1000000
  if [ "$1" = kelpie-simulate ]; then ulimit -t {simulation_seconds} -d 2000000; else ulimit -d 4000000; fi
  exec '{programs}'/"$1" "${{@:2}}"
}}
dispatch "$@"
"""
# A mutant can signal the wrong process or reach for the wrong address, and its children can outlive it.
ISOLATED = ["unshare", "--user", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child",
            "sh", "-c", 'ip link set lo up && "$@"', "sh"]


def node_sources() -> list[Path]:
    """Returns paths from the root of the repository."""
    return sorted(path.relative_to(ROOT) for folder in NODE_FOLDERS for path in (ROOT / "impl" / folder).rglob("*")
                  if path.suffix in (".cpp", ".h"))


def output_of(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        errors = [line for line in done.stdout.splitlines() if "error" in line]
        sys.exit("\n".join([f"{command[0]} exits with {done.returncode}:", *errors[:40], done.stderr[-4000:]]))
    return done.stdout


class Scratch:
    def __init__(self, folder: Path, checker: Path, simulation_seconds: int) -> None:
        self.folder = folder.resolve()
        self.source = self.folder / "source"
        self.programs = self.source / "build/release/bin"
        self.checker = checker.resolve()
        self.simulation_seconds = simulation_seconds  # of processor time, for one `kelpie simulate`

    def write(self, path: Path, content: bytes) -> None:
        """Leaves an equal file alone, so that a second build in the same folder compiles little."""
        target = self.folder / path
        if not target.exists() or target.read_bytes() != content:
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(content)

    def build(self, changed: dict[Path, str], options: str, compiler: str = "") -> None:
        """`options` are for the compiler, and apply to NODE_FOLDERS."""
        rules = BUILD_RULES.format(folders="|".join(NODE_FOLDERS), options=options)
        changed = {**changed, Path("impl/node_only.cpp"): NODE_ONLY,
                   Path("impl/CMakeLists.txt"): (ROOT / "impl/CMakeLists.txt").read_text() + rules}
        paths = [*ROOT.iterdir(), *(path for folder in SOURCE_FOLDERS for path in (ROOT / folder).rglob("*"))]
        for path in {path.relative_to(ROOT) for path in paths if path.is_file()} | changed.keys():
            self.write("source" / path, changed[path].encode() if path in changed else (ROOT / path).read_bytes())
        output_of("cmake", "-S", self.source, "--preset", "release", "-DKELPIE_TESTS=OFF", "-DKELPIE_BENCH=OFF",
                  "-DKELPIE_NODE=ON", *[f"-DCMAKE_CXX_COMPILER={compiler}"] * bool(compiler))
        output_of("cmake", "--build", self.programs.parent, "--target", "kelpie-simulate", "kelpie-node", "node-only",
                  "--", "-k", "0")
        for program in "kelpie-checker", "kelpie-trace":
            (self.programs / program).unlink(missing_ok=True)
            (self.programs / program).symlink_to(self.checker.with_name(program))
        command = KELPIE.format(root=ROOT, programs=self.programs, simulation_seconds=self.simulation_seconds)
        self.write(Path("bin/kelpie"), command.encode())
        (self.folder / "bin/kelpie").chmod(0o755)

    def linked_symbols(self) -> set[str]:
        """Returns the mangled names of what `kelpie node` and `kelpie call` can run."""
        return {line.split()[0] for line in output_of("nm", "-P", self.programs / "node-only").splitlines()}

    def check(self, arguments: list[str], variables: dict[str, str]) -> tuple[int, str]:
        """Returns the exit code and the output. The seeds are always the same. Only one call may run at a time."""
        run = self.folder / "run"
        shutil.rmtree(run, ignore_errors=True)
        run.mkdir()
        done = subprocess.run(
            ["timeout", "--signal=KILL", str(COMMAND_SECONDS_MAX), *ISOLATED, str(COMMAND), "--first-seed", "1",
             *arguments], cwd=run,
            env={**os.environ, **variables, "PATH": f"{self.folder}/bin:{os.environ['PATH']}", "TMPDIR": str(run)},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
        return done.returncode, done.stdout
