#!/usr/bin/env bash
# Memory that runs out below --max-memory is a limit.
# usage: memory_test.sh CHECKER
set -euo pipefail
checker=$1
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
cat >Grow.tla <<'END'
---- MODULE Grow ----
EXTENDS Naturals
VARIABLE f
Init == f = [i \in 1..1000 |-> 0]
Next == \E d \in 1..9 : f' = [i \in 1..1000 |-> f[i] * 10 + d]
====
END
echo 'INIT Init NEXT Next' >Grow.cfg
ulimit -v 400000
# A sanitizer cannot start under such a limit.
"$checker" parse Grow.tla || exit 77

expect() {
  local code=0
  "$checker" "${@:2}" --max-memory 9000 Grow.tla >output 2>&1 || code=$?
  cat output
  [ $code = "$1" ] && grep -qE 'no more memory|out of memory' output
}
expect 2 explore
expect 2 explore --workers 2
expect 152 tlc
