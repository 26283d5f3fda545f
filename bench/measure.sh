#!/usr/bin/env bash
# The measurements that are not Google Benchmark programs. Each replaces one file in bench/results.
# Exit 0; 3 for bad arguments; 70 when a program fails or TLC counts other states.
set -euo pipefail
export LC_ALL=C
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
bin=${KELPIE_BIN:-$root/build/release/bin}
results=${KELPIE_BENCH_RESULTS:-$root/bench/results}

# Module, model file, and a constant that is changed to make the state space larger.
models=(
  'tla/specs/KelpieLease|KelpieLease_Large.cfg|'
  'tla/specs/KelpieClusterMembership|KelpieClusterMembership_Large.cfg|Leavers = {n2}'
  'tla/specs/KelpieRegistry|KelpieRegistry_Large.cfg|Callers = {n1, n2}'
  'tla/specs/KelpieAgentActor|KelpieAgentActor_Large.cfg|'
  'tla/specs/KelpieSingleActivation|KelpieSingleActivation_Large.cfg|'
  'bench/specs/Rows|Rows.cfg|'
  'bench/specs/Tickets|Tickets.cfg|'
  'bench/specs/Ballots|Ballots.cfg|'
  'bench/specs/Tiles|Tiles.cfg|'
  'bench/specs/Queues|Queues.cfg|Last = 9'
  'bench/specs/Buckets|Buckets.cfg|Growth = 4'
  'bench/specs/Letters|Letters.cfg|Size = 160'
  'bench/specs/Reach|Reach.cfg|'
)

usage() {
  cat <<'TEXT'
usage: bench/measure.sh workers [FILTER]         explore with one worker and with two
       bench/measure.sh tlc CLASSPATH [FILTER]   explore against TLC (tla2tools.jar), one worker each
       bench/measure.sh mutations                how often an explanation names an injected fault
  FILTER is a regular expression for model names. With it the result is printed and not kept.
TEXT
}

fail() {
  echo "measure.sh: $*" >&2
  exit 70
}

# timed COMMAND...: prints the wall time in seconds; the command's output is in $work/out.
timed() {
  local begin=$EPOCHREALTIME
  "$@" >"$work/out" 2>"$work/err" || fail "$* failed: $(tail -n 5 "$work/out" "$work/err")"
  awk -v begin="$begin" -v end="$EPOCHREALTIME" 'BEGIN { printf "%.2f", end - begin }'
}

explore() { "$bin/kelpie-checker" explore "$work/$1.tla" --config "$work/model.cfg" --json "${@:2}"; }
tlc() { java -XX:+UseParallelGC -cp "$classpath" tlc2.TLC -workers 1 -metadir "$work/states" -config "$2" "$work/$1.tla"; }
count() { sed -n "s/^  \"states_$1\": \([0-9]*\),/\1/p" "$work/out"; }

# workers_row MODEL: the gain is the best time of one worker over the best time of two.
workers_row() {
  local one=() two=() round
  for round in 0 1; do
    one[round]=$(timed explore "$1" --skip-liveness --workers 1)
    two[round]=$(timed explore "$1" --skip-liveness --workers 2)
  done
  awk -v distinct="$(count distinct)" -v a="${one[0]}" -v b="${one[1]}" -v c="${two[0]}" -v d="${two[1]}" 'BEGIN {
    printf "\"distinct\": %s, \"one_worker_seconds\": [%s, %s], \"two_workers_seconds\": [%s, %s], \"gain\": %.2f",
      distinct, a, b, c, d, (a < b ? a : b) / (c < d ? c : d) }'
}

# tlc_row MODEL: the ratio is TLC's time without its start-up over the mean of a run before it and one after it.
tlc_row() {
  local before after theirs generated distinct
  before=$(timed explore "$1" --workers 1)
  generated=$(count generated) distinct=$(count distinct)
  theirs=$(timed tlc "$1" "$work/model.cfg")
  grep -q "^$generated states generated, $distinct distinct" "$work/out" || fail "TLC counts other states of $1"
  after=$(timed explore "$1" --workers 1)
  awk -v counts="\"generated\": $generated, \"distinct\": $distinct" -v tlc="$theirs" -v start="$tlc_start" \
    -v a="$before" -v b="$after" 'BEGIN {
    printf "%s, \"tlc_seconds\": [%s], \"kelpie_seconds\": [%s, %s], \"ratio\": %.1f",
      counts, tlc, a, b, 2 * (tlc - start) / (a + b) }'
}

# measure_models KIND FIELDS: one JSON object with a row for each model that the filter selects.
measure_models() {
  local model module config change name row separator=''
  printf '{"format": "kelpie.bench_%s/1", "date": "%s", "commit": "%s", "processors": %s, %s"rows": [' "$1" \
    "$(date -u +%F)" "$(git -C "$root" rev-parse --short HEAD 2>/dev/null || echo unversioned)" "$(nproc)" "$2"
  for model in "${models[@]}"; do
    IFS='|' read -r module config change <<<"$model"
    name=${module##*/}
    [[ $name =~ $filter ]] || continue
    cp "$root/${module%/*}"/*.tla "$work"
    sed "${change:+s/\\b${change%% *} = .*/$change/}" "$root/${module%/*}/$config" >"$work/model.cfg"
    echo "$name ..." >&2
    if [ "$1" = tlc ]; then row=$(tlc_row "$name"); else row=$(workers_row "$name"); fi
    printf '%s\n  {"model": "%s", "configuration": "%s", %s}' "$separator" "$name" "$config${change:+ with $change}" "$row"
    separator=,
  done
  [ -n "$separator" ] || { echo "measure.sh: no model is named like '$filter'" >&2; exit 3; }
  printf '\n]}\n'
}

shopt -s inherit_errexit
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case ${1:-}:$# in
  workers:[12])
    filter=${2:-} kept=explore_workers
    measure_models workers '' >"$work/result"
    ;;
  tlc:[23])
    classpath=$2 filter=${3:-} kept=explore_tlc
    # A model with few states shows TLC's start-up time.
    cp "$root/docs/ten-minutes/Tickets".{tla,cfg} "$work"
    tlc_start=$(timed tlc Tickets "$work/Tickets.cfg")
    measure_models tlc "\"tlc\": \"$(grep -m 1 '^TLC2' "$work/out")\", \"tlc_start_seconds\": $tlc_start, " >"$work/result"
    ;;
  mutations:1)
    filter='' kept=mutations
    KELPIE_MUTATIONS=1000 KELPIE_MUTATION_RESULTS=$work/result \
      "$bin/checker_tests" --gtest_filter='Mutations.*' >&2 ||
      fail "the mutation tests failed"
    ;;
  --help:1 | -h:1) usage; exit 0 ;;
  *) usage >&2; exit 3 ;;
esac
if [ -n "$filter" ]; then
  cat "$work/result"
else
  mkdir -p "$results"
  cp "$work/result" "$results/$kept.json"
  echo "kept in ${results#"$root"/}/$kept.json; commit it"
fi
