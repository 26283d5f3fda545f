#!/usr/bin/env bash
# Runs the tests of tests/evidence while their fixture holds each output of --json to the schema.
# usage: validated_runs.sh PYTHON [TEST FILE...]
set -u
evidence=$(realpath "$(dirname "$0")/../evidence")
files=("${@:2}")
[ $# -gt 1 ] || files=("$evidence"/*/*_test.py)
code=0
for file in "${files[@]}"; do
  KELPIE_VALIDATE_JSON=1 PYTHONPATH=$evidence "$1" -B "$file" || { code=1 && echo "FAILED: $file"; }
done
exit $code
