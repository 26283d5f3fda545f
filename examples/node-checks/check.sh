#!/usr/bin/env bash
# The one command for a change to the node; docs/reference-system/ci.md explains it.
set -eu

usage() {
  cat <<TEXT
usage: check.sh [--seeds N] [--rounds N] [--first-seed N] [--out DIR]
Simulates the node, tortures real nodes, and checks every run. It stops at the first failure.
  --seeds N        simulated runs (default: $seeds); with fewer than $batch, coverage is not required
  --rounds N       rounds of torture, on the embedded store and on etcd in turn (default: $rounds)
  --first-seed N   the seed of the first run (default: a random one)
  --out DIR        the folder whose subfolders simulated and torture are replaced (default: $out)
Exit code: 0 passed, 1 a specification rejects a run, 2 inconclusive, 3 bad input, 4 another failure, such as a crash.
TEXT
}

fail() {
  echo "check.sh: $2" >&2
  exit "$1"
}

seeds=300 rounds=2 first=$((RANDOM * 32768 + RANDOM)) out=out
batch=24          # runs that are kept, for coverage
early=40          # runs before the torture; they find most bugs sooner
steerings_max=12  # then the coverage is inconclusive
with_z3=(--guards both --spec KelpieLease --spec KelpieClusterMembership --spec KelpieWAL)
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage; exit 0 ;;
    --out) [ -n "${2:-}" ] || fail 3 "--out needs a folder"; out=$2 ;;
    --seeds | --rounds | --first-seed)
      [[ ${2:-} =~ ^(0|[1-9][0-9]{0,14})$ ]] || fail 3 "$1 needs a whole number, and got '${2:-}'"
      case $1 in --seeds) seeds=$2 ;; --rounds) rounds=$2 ;; *) first=$2 ;; esac
      ;;
    *) usage >&2; fail 3 "there is no option '$1'" ;;
  esac
  shift 2
done
here=$(cd "$(dirname "$0")" && pwd)
type -P kelpie >/dev/null || PATH=$here/../..:$PATH
type -P kelpie >/dev/null || fail 3 "kelpie is not on the PATH"
if [ "$rounds" -gt 1 ] && ! type -P etcd >/dev/null; then
  fail 3 "the second round needs etcd on the PATH; install Debian's etcd-server, or give --rounds 1"
fi
rm -rf "$out/simulated" "$out/torture"
mkdir -p "$out/simulated" "$out/torture"
report=$out/simulated/report.txt

# end_for EXIT WHAT REPLAY: ends the script with the report of a check that did not pass.
end_for() {
  case $1 in
    1) fail 1 "a specification rejects $2; replay: $3" ;;
    2) fail 2 "the check of $2 is inconclusive; replay: $3" ;;
    *) fail 4 "$2 failed with exit code $1; replay: $3" ;;
  esac
}

# show_failure RUN REPORT: prints the run's earliest violation, or else the whole report.
show_failure() {
  kelpie check "$1" --repairs 0 --json 2>/dev/null | python3 "$here/first_violation.py" 2>/dev/null || cat "$2"
}

# simulate INDEX: the seed also selects the faults and sizes that are options of the verb.
simulate() {
  local seed=$((first + $1)) options run made=0 checked=0
  options=(--system node --seed "$seed" --format ktrace)
  if ((seed % 2 == 0)); then options+=(--store-errors); fi
  if ((seed % 3 == 0)); then options+=(--successors); fi
  if ((seed % 5 == 0)); then options+=(--nodes $((2 + seed / 5 % 4)) --actors $((4 + seed / 20 % 5))); fi
  run=$out/simulated/seed-$seed
  local replay="kelpie simulate ${options[*]} --force --out $run && kelpie check $run"
  kelpie simulate "${options[@]}" --out "$run" >/dev/null || made=$?
  [ -d "$run" ] || fail 4 "the simulator failed with exit code $made; replay: $replay"
  kelpie check "$run" --repairs 0 >"$report" || checked=$?
  if [ "$checked" != 0 ]; then
    show_failure "$run" "$report"
    end_for "$checked" "the simulated run $run" "$replay"
  fi
  kelpie check "$run" "${with_z3[@]}" --repairs 0 >"$report" 2>&1 || checked=$?
  if [ "$checked" != 0 ]; then
    cat "$report"
    end_for "$checked" "the simulated run $run with Z3" "$replay ${with_z3[*]}"
  fi
  [ "$made" = 0 ] || fail 4 "a simulated node failed; replay: $replay"
  [ "$1" -lt "$batch" ] || rm -r "$run"
  if ((($1 + 1) % 50 == 0)); then echo "$(($1 + 1)) of $seeds simulated runs conform"; fi
}

# torture INDEX
torture() {
  local stores=(embedded etcd) run=$out/torture/round-$(($1 + 1)) code=0 result
  local options=(--minutes 0 --store "${stores[$1 % 2]}" --seed $((first + $1)))
  local replay="kelpie torture ${options[*]}"
  echo "torture, round $(($1 + 1)) of $rounds: $replay"
  result=$(kelpie torture "${options[@]}" --json --out "$run" 2>"$run.txt") || code=$?
  [ "$code" != 0 ] || return 0
  show_failure "$run/trace" "$run.txt"
  echo "$result" >"$run.json"
  echo "The run's faults and all its reports are in $run.txt, and its summary is in $run.json."
  if [ "$code" = 1 ] && [[ $result != *'"trace":"violates"'* ]]; then
    echo "$result"
    fail 4 "the real run $run failed, although no specification rejects it; replay: $replay"
  fi
  [ "$code" = 1 ] || echo "$result"
  end_for "$code" "the real run $run" "$replay"
}

# Adds runs that are steered towards the missing actions, until the runs together take every action.
cover() {
  local covered=$out/simulated/covered.json steering code
  for ((steering = 0; ; ++steering)); do
    code=0
    kelpie check "$out"/simulated/seed-* --strict --require-coverage >"$report" 2>&1 || code=$?
    if [ "$code" != 2 ] || [ "$steering" = "$steerings_max" ]; then break; fi
    kelpie check "$out"/simulated/seed-* --coverage --json >"$covered" || break
    kelpie simulate --system node --store-errors --successors --format ktrace --steer "$covered" --runs 2 --tries 24 \
      --seed $((first + seeds + 48 * steering)) --out "$out/simulated" || fail 4 "the simulator failed"
  done
  [ "$code" != 0 ] || return 0
  local replay="kelpie check $out/simulated/seed-* --strict --require-coverage"
  cat "$report"
  end_for "$code" "the batch" "$replay"
}

echo "seeds from $first on; --first-seed $first repeats the simulated runs"
for ((index = 0; index < seeds && index < early; ++index)); do simulate "$index"; done
for ((round = 0; round < rounds; ++round)); do torture "$round"; done
for ((; index < seeds; ++index)); do simulate "$index"; done
echo "$seeds simulated runs and $rounds real runs conform"
if [ "$seeds" -ge "$batch" ]; then
  cover
  echo "the simulated runs take every action of every specification"
fi
