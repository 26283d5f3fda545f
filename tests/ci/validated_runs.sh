#!/usr/bin/env bash
# Runs tests that use evidence_fixture.py, while it holds each output of --json to the schema.
# usage: validated_runs.sh PYTHON TEST_FILE...
set -u
code=0
for file in "${@:2}"; do
  KELPIE_VALIDATE_JSON=1 "$1" -B "$file" || { code=1 && echo "FAILED: $file"; }
done
exit $code
