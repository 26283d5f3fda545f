#!/usr/bin/env bash
# The verb `bench`. The help text is here so that building the man page needs no Python.
set -u

usage() {
  cat <<'TEXT'
Compares the hot paths of a project with another revision, or with a baseline of instruction counts.
Usage: kelpie bench [OPTIONS] [FILTER]

Arguments:
  FILTER                a regular expression for the names of the paths to measure

Options:
  -h,--help             print this help
  --against REV         build this git revision, or else origin/REV, and compare instruction counts and times
  --baseline FILE       compare instruction counts with this file
  --save-baseline FILE  write the instruction counts to this file
  --config FILE         the file that lists the hot paths (default: bench.toml, or else kelpie.toml)
  --build-dir DIR       measure this existing build of the working tree
  --quick               measure only the paths that are marked quick
  --tolerance PERCENT   the change that is accepted (default: 3)
  --rounds N            timed runs of each side; 0 compares instruction counts only (default: 20)
  --html FILE           write a page with plots
  --json                print the result as JSON
  --save-json FILE      write that JSON to a file, for `kelpie report`
  --strict              exit with 2 also for advice; a doubt does so without this option
  --accept-doubt CODE   give a verdict despite the doubts or the advice with this code

Exit code: 0 no path is slower, 1 one is, 2 inconclusive, 3 bad input.
TEXT
}

for argument in "$@"; do
  case $argument in --help | --help-all | -h) usage; exit 0 ;; esac
done
folder=${BASH_SOURCE[0]%/*}
interpreters=(python3)
# The environment that the wheel was installed in has its own Python, and need not be on the PATH.
if [[ $folder == */libexec/kelpie ]]; then interpreters=("$folder/../../bin/python3" python3); fi
for python in "${interpreters[@]}"; do
  if "$python" -c 'import tomllib' 2>/dev/null; then exec "$python" -B "$folder/bench" "$@"; fi
done
# shellcheck source=/dev/null
source "$folder/dispatch.sh"
fail_in_json "$@"
say "bench needs Python 3.11 or later; install the package python3"
exit 3
