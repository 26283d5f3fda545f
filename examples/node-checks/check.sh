#!/usr/bin/env bash
# The one command for a change to the node; docs/reference-system/ci.md explains it.
set -eu

usage() {
  cat <<TEXT
usage: check.sh [--seeds N] [--rounds N] [--first-seed N] [--keep-going] [--out DIR]
Simulates the node, tortures real nodes, and checks every run. It stops at the first failure.
  --seeds N        simulated runs (default: $seeds); with fewer than $batch, coverage is not required
  --rounds N       rounds of torture, on the embedded store and on etcd in turn (default: $rounds)
  --first-seed N   the seed of the first run (default: a random one)
  --keep-going     report every run that fails, and exit with the code of the first
  --out DIR        the folder whose subfolders simulated and torture are replaced (default: $out)
Exit code: 0 passed, 1 a specification rejects a run, 2 inconclusive, 3 bad input, 4 another failure, such as a crash.
TEXT
}

fail() {
  echo "check.sh: $2" >&2
  exit "$1"
}

seeds=300 rounds=2 first=$((RANDOM * 32768 + RANDOM)) out=out keeps_going=false
group_size=10     # runs in one check
batch=24          # runs that are kept, for coverage
early=40          # runs before the torture; they find most bugs sooner
steerings_max=12  # then the coverage is inconclusive
with_z3=(--guards both --spec KelpieLease --spec KelpieClusterMembership --spec KelpieWAL)
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage; exit 0 ;;
    --keep-going) keeps_going=true; shift; continue ;;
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

# options_of SEED: sets `options`. The seed also selects the faults and sizes that are options of the verb.
options_of() {
  options=(--system node --seed "$1" --format ktrace --force --out "$out/simulated/seed-$1")
  if (($1 % 2 == 0)); then options+=(--store-errors); fi
  if (($1 % 3 == 0)); then options+=(--successors); fi
  if (($1 % 5 == 0)); then options+=(--nodes $((2 + $1 / 5 % 4)) --actors $((4 + $1 / 20 % 5))); fi
}

# check_seed SEED: simulates and checks one run, and exits if it does not pass.
check_seed() {
  local options run=$out/simulated/seed-$1 made=0 checked=0
  options_of "$1"
  local replay="kelpie simulate ${options[*]} && kelpie check $run"
  kelpie simulate "${options[@]}" >/dev/null || made=$?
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
}

# all_pass SEED...: one check takes all the runs, so that it loads the specifications once.
all_pass() {
  local seed options runs=()
  for seed; do
    options_of "$seed"
    kelpie simulate "${options[@]}" || return
    runs+=("$out/simulated/seed-$seed")
  done
  kelpie check "${runs[@]}" --repairs 0 && kelpie check "${runs[@]}" "${with_z3[@]}" --repairs 0
}

# attempt COMMAND...: returns whether it passed. Without --keep-going, a failure ends the script.
attempt() {
  local code=0
  ("$@") || code=$?
  [ "$code" != 0 ] || return 0
  $keeps_going || exit "$code"
  failures+=("$code")
  return 1
}

# simulate_until END: takes the runs from `index` on. If a group does not pass, each of its seeds is repeated alone.
simulate_until() {
  local group seed has_passed known
  while ((index < $1)); do
    group=() has_passed=true known=${#failures[@]}
    for ((; index < $1 && ${#group[@]} < group_size; ++index)); do group+=($((first + index))); done
    all_pass "${group[@]}" >"$report" 2>&1 || has_passed=false
    for seed in "${group[@]}"; do
      $has_passed || attempt check_seed "$seed" || continue
      ((seed - first < batch)) || rm -r "$out/simulated/seed-$seed"
    done
    $has_passed || ((${#failures[@]} > known)) || attempt fail 4 "the seeds ${group[*]} pass only one by one" || true
    if ((index % 50 == 0)); then echo "$index of $seeds simulated runs are checked"; fi
  done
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
index=0 failures=()
simulate_until $((seeds < early ? seeds : early))
for ((round = 0; round < rounds; ++round)); do attempt torture "$round" || true; done
simulate_until "$seeds"
[ ${#failures[@]} = 0 ] || fail "${failures[0]}" "${#failures[@]} of $((seeds + rounds)) runs did not pass"
echo "$seeds simulated runs and $rounds real runs conform"
if [ "$seeds" -ge "$batch" ]; then
  cover
  echo "the simulated runs take every action of every specification"
fi
