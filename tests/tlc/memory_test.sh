#!/usr/bin/env bash
# Memory that runs out below --max-memory is a limit, and --spill avoids it.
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

# Spilled values, small and large, take none of the process's own memory.
cat >Sets.tla <<'END'
---- MODULE Sets ----
EXTENDS Naturals
VARIABLES n, s
Init == n = 0 /\ s = {}
Next == n' = (n + 1) % 150000 /\ s' = {n + 2 * i : i \in 0..(n % 100)}
====
END
echo 'INIT Init NEXT Next' >Sets.cfg
ulimit -d 110000
if "$checker" explore Sets.tla; then exit 1; fi
"$checker" explore Sets.tla --max-memory 40 --spill . | grep '150001 distinct'
