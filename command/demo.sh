#!/usr/bin/env bash
# The verb `demo`: simulates the reference systems with and without planted bugs, checks every run, prints a summary
# and writes an HTML report. A bug counts as caught only at the check and the conjunct that `simulate --list-bugs` names.
# shellcheck disable=SC2034,SC2317  # the sourced files read the rows and counts; run_all calls functions by name
set -u
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=/dev/null
source "$here/demo_json.sh"
# shellcheck source=/dev/null
source "$here/demo_html.sh"

if [ -x "$here/kelpie-checker" ]; then
  name=kelpie checkout='' bin=$here
  specs=${here%/*/*}/share/kelpie/specs docs=${here%/*/*}/share/kelpie/docs
else
  name=./kelpie checkout=${here%/*}
  bin=${KELPIE_BIN:-$checkout/build/release/bin} specs=$checkout/tla/specs docs=$checkout/docs
fi
steps=3000 nodes=3 bug_seeds=8 jobs=$(nproc) out='' is_json='' wanted=()
sep=$'\037'  # between the fields of a row

# SYSTEM|CORRECT RUNS|ITS MAIN SPECIFICATION|WHAT IT DOES|COUNT:WORDS|...   The counts are those of `simulate --json`.
systems=(
  'lease|4|KelpieLease|nodes hold actors under leases|grants:leases granted|takeovers:takeovers|crashes:crashes'
  'log|2|KelpieWAL|a write-ahead log survives power failures|committed:commits|crashes:crashes|torn_records:torn records'
  'migration|2|KelpieMigration|actors move between nodes|MoveOwnership:moves|ElectPrimary:elections|crashes:crashes'
  'membership|1|KelpieClusterMembership|nodes join, leave and elect a primary|NodeJoinComplete:joins|MarkNodeFailed:evictions|elections:elections'
  'ownership|1|KelpieOwnership|membership and migration together|calls_served:calls served|MoveOwnership:moves|elections:elections'
  'registry|1|KelpieRegistry|callers find and activate actors|calls_done:calls served|moves:moves|stale_routes:stale routes'
  'agent|1|KelpieAgentActor|agents call tools and save checkpoints|answers:answers|tool_runs:tool runs|takeovers_in_calls:takeovers in a call'
  'store|1|KelpieFDBTransaction|clients run transactions|committed:commits|conflicts:conflicts|unknown_outcomes:unknown outcomes'
  'node|1|KelpieOwnership|all protocols in one node|calls_committed:calls committed|calls_accepted:calls accepted|tool_calls:tool calls'
)

usage() {
  cat <<'TEXT'
Simulates clusters under faults and checks their traces. Correct runs must conform and every planted bug must be
caught; otherwise the exit code is 1. If the node is built, it also kills one of three real processes and checks that run.
Usage: kelpie demo [OPTIONS]

Options:
  -h,--help                   print this help
  --out DIR                   folder for the runs and report.html (default: out/demo)
  --bug NAME                  only this planted bug and one correct run of its system; may be repeated
  --steps N                   length of each run (default: 3000)
  --jobs N                    runs at a time (default: the number of processors)
  --json                      one JSON object on standard output, the text on standard error

Examples:
  kelpie demo --bug no_fencing
      A demo of two runs. `kelpie simulate --list-bugs` prints the other names.
TEXT
}

# stop EXIT MESSAGE
stop() {
  printf 'kelpie demo: %s\n' "$2" >&2
  exit "$1"
}

join_fields() {
  local IFS=$sep
  printf '%s\n' "$*"
}

# simulate RUN SEED OPTION...: writes the trace to $out/RUN and the simulator's summary to $out/RUN.run.json.
simulate() {
  "$bin/kelpie-simulate" --seed "$2" --steps "$steps" "${@:3}" --force --out "$out/$1" --json \
    >"$out/$1.run.json" || stop 70 "the simulation failed: $1, seed $2"
}

# check RUN TITLE OPTION...: writes $out/RUN.check.json and $out/RUN.html, and returns the exit code of the checker.
check() {
  "$bin/kelpie-checker" check "$out/$1" "${@:3}" --json --html "$out/$1.html" --html-title "$2" >"$out/$1.check.json"
  local code=$?
  if [ "$code" -gt 3 ] || [ ! -s "$out/$1.check.json" ]; then stop 70 "the checker failed on $out/$1"; fi
  return "$code"
}

# bug_run ROW OF json_bugs: tries seeds until the bug is caught.
# Prints: bug, system, caught (true or false), seed, event, check, action, conjunct, specification, description.
bug_run() {
  local bug check action conjunct description spec seed found=(false null null) result
  IFS=$sep read -r bug check action conjunct description spec <<<"$1"
  result=$out/bug-$bug.check.json
  for ((seed = 1; seed <= bug_seeds; seed++)); do
    simulate "bug-$bug" "$seed" --bug "$bug"
    check "bug-$bug" "Planted bug $bug: $description" --spec "$KELPIE_SPECS/$spec.tla"
    if [ $? = 1 ] && [ "$(json_root "$result" check)" = "$check" ] &&
      json_false_conjuncts "$result" | grep -qxF -- "$conjunct"; then
      found=(true "$seed" "$(json_root "$result" failed_at)")
      break
    fi
  done
  join_fields "$bug" "$(json_of_run "$out/bug-$bug.run.json" system)" "${found[@]}" "$check" "$action" "$conjunct" \
    "$spec" "$description"
}

# clean_run 'SEED|ROW OF systems': checks a run without a bug against every specification that its trace names.
# Prints: run, system, seed, verdict, events, seconds, what happened.
clean_run() {
  local fields seed system run count text='' events seconds
  IFS='|' read -ra fields <<<"$1"
  seed=${fields[0]} system=${fields[1]}
  run=${system/#lease/seed}-$seed
  simulate "$run" "$seed" --system "$system"
  check "$run" "Correct run of the system $system, seed $seed"
  for count in "${fields[@]:5}"; do text+="${text:+, }${count#*:}: $(json_of_run "$out/$run.run.json" "${count%%:*}")"; done
  events=$(json_of_spec "$out/$run.check.json" "${fields[3]}" events)
  seconds=$(json_of_spec "$out/$run.check.json" "${fields[3]}" seconds)
  join_fields "$run" "$system" "$seed" "$(json_root "$out/$run.check.json" verdict)" "${events:-0}" "${seconds:-0}" "$text"
}

# Runs three real processes, kills one, and checks the run. Sets real_verdict and real_text.
real_run() {
  local result=$out/real.json field
  local -A real=()
  real_verdict=skipped
  if [ ! -x "$bin/kelpie-node" ]; then
    real_text="skipped, because the node is not built; see docs/node.md"
    return
  fi
  real_text='skipped with --bug'
  [ ${#wanted[@]} = 0 ] || return
  rm -rf "${out:?}"/real/{data,logs,records,tools,trace,check.txt,history.jsonl}
  "$bin/kelpie-node" torture --minutes 0 --faults kill --ttl-ms 2000 --out "$out/real" --json >"$result" 2>"$out/real.log"
  [ $? -le 2 ] || stop 70 "the real nodes did not run; see $out/real.log"
  for field in verdict trace takeovers committed; do real[$field]=$(json_of_run "$result" "$field"); done
  real_verdict=${real[verdict]}
  real_text="3 processes, 1 killed; actors taken over: ${real[takeovers]}, calls: ${real[committed]}; the trace ${real[trace]}"
}

# run_all ROWS LABEL FUNCTION ARGUMENT...: calls FUNCTION with each argument, $jobs at a time, and stores the lines that
# it prints in the array ROWS, in the order of the arguments.
run_all() {
  local -n rows=$1
  local label=$2 function=$3 arguments=("${@:4}") index row worker
  while read -r index row; do
    rows[index]=$row
    [ ! -t 2 ] || printf '\r%s: %s of %s\033[K' "$label" "${#rows[@]}" "${#arguments[@]}" >&2
  done < <(
    for ((worker = 0; worker < jobs && worker < ${#arguments[@]}; worker++)); do
      (
        trap - INT  # a background job would ignore it
        for ((index = worker; index < ${#arguments[@]}; index += jobs)); do
          row=$("$function" "${arguments[index]}") || exit
          printf '%s %s\n' "$index" "$row"
        done
      ) &
    done
    wait
  )
  [ ! -t 2 ] || printf '\r\033[K' >&2
  [ ${#rows[@]} = ${#arguments[@]} ] || exit 70
}

# Fills the counts by system and in all, and the list of problems.
tally() {
  local row run system verdict bug caught
  declare -gA runs_of=() conforming_of=() bugs_of=() caught_of=()
  conforming=0 caught_count=0 problems=()
  for row in "${clean_rows[@]}"; do
    IFS=$sep read -r run system _ verdict _ <<<"$row"
    runs_of[$system]=$((${runs_of[$system]:-0} + 1))
    [ "$verdict" = conforms ] || { problems+=("$run$sep""the correct run $run does not conform: $verdict"); continue; }
    conforming_of[$system]=$((${conforming_of[$system]:-0} + 1)) conforming=$((conforming + 1))
  done
  for row in "${bug_rows[@]}"; do
    IFS=$sep read -r bug system caught _ <<<"$row"
    bugs_of[$system]=$((${bugs_of[$system]:-0} + 1))
    [ "$caught" = true ] || { problems+=("bug-$bug$sep""the bug $bug was not caught in $bug_seeds runs"); continue; }
    caught_of[$system]=$((${caught_of[$system]:-0} + 1)) caught_count=$((caught_count + 1))
  done
  case $real_verdict in passed | skipped) ;; *) problems+=("$sep""the run of real nodes is $real_verdict; see $out/real.json") ;; esac
}

print_systems() {
  local row system what
  printf '  %-12s%-44s%-17s%s\n' system '' 'correct runs' 'planted bugs'
  for row in "${systems[@]}"; do
    IFS='|' read -r system _ _ what _ <<<"$row"
    [ -n "${runs_of[$system]:-}" ] || continue
    printf '  %-12s%-44s%s of %s conform   %2s of %2s caught\n' "$system" "$what" "${conforming_of[$system]:-0}" \
      "${runs_of[$system]}" "${caught_of[$system]:-0}" "${bugs_of[$system]:-0}"
  done
}

# Prints the first false conjunct of one caught bug, as `check` shows it, and the command that shows the rest.
print_example() {
  local row example=${bug_rows[0]} bug event action spec description
  for row in "${bug_rows[@]}"; do [ "${row%%"$sep"*}" != no_fencing ] || example=$row; done
  IFS=$sep read -r bug _ _ _ event _ action _ spec description <<<"$example"
  echo "Example, the bug $bug: $description."
  echo "Event $event reports the action $action, but $spec does not allow it:"
  "$bin/kelpie-checker" check "$out/bug-$bug" --spec "$KELPIE_SPECS/$spec.tla" |
    awk '/^ *> / && !count { count = 1; print; next } count && count < 3 && /^        / { count++; print; next } count { count = 3 }' |
    sed -E 's/ {12,}(FALSE)/   \1/; s/ {12,}= / = /; s/(set by event [0-9]+) \([^)]*\), ([A-Za-z0-9_]+).*/\1, \2/'
  printf -v more 'Explanation:  %s check %q' "$name" "$out/bug-$bug"
}

print_problems() {
  local problem
  for problem in "${problems[@]:0:4}"; do echo "FAILED: ${problem#*"$sep"}"; done
  [ ${#problems[@]} -le 4 ] || echo "The report lists $((${#problems[@]} - 4)) more."
}

while [ $# -gt 0 ]; do
  case $1 in
    --help | -h) usage; exit 0 ;;
    --json) is_json=yes ;;
    --out | --steps | --jobs | --bug)
      [ $# -ge 2 ] || stop 3 "$1 needs a value"
      case $1 in --out) out=$2 ;; --steps) steps=$2 ;; --jobs) jobs=$2 ;; --bug) wanted+=("$2") ;; esac
      shift
      ;;
    *) stop 3 "unknown option $1; see $name help demo" ;;
  esac
  shift
done
[[ $steps =~ ^[1-9][0-9]{0,6}$ ]] || stop 3 "--steps needs a number from 1 to 9999999"
[[ $jobs =~ ^[1-9][0-9]{0,3}$ ]] || stop 3 "--jobs needs a number from 1 to 9999"

list=$("$bin/kelpie-simulate" --list-bugs --json) || stop 70 "the planted bugs cannot be listed"
mapfile -t listed < <(json_bugs - <<<"$list")
for bug in "${wanted[@]}"; do
  printf '%s\n' "${listed[@]%%"$sep"*}" | grep -qxF -- "$bug" || stop 3 "no planted bug '$bug'; see $name simulate --list-bugs"
done
bugs=()
for row in "${listed[@]}"; do
  if [ ${#wanted[@]} = 0 ] || [[ " ${wanted[*]} " == *" ${row%%"$sep"*} "* ]]; then bugs+=("$row"); fi
done
[ ${#bugs[@]} -gt 0 ] || stop 70 "no planted bug is listed"

if [ -z "$out" ]; then
  out=out/demo
  # In a checkout the folder is the checkout's, and the commands shown work there.
  if [ -n "$checkout" ]; then
    bin=$(realpath "$bin") specs=tla/specs
    cd "$checkout" || exit 70
  fi
fi
[[ $out != -* ]] || out=./$out
export KELPIE_SPECS=${KELPIE_SPECS:-$specs}
if ! mkdir -p "$out" 2>/dev/null || [ ! -w "$out" ]; then stop 3 "cannot write to $out; name another folder with --out"; fi
exec 3>&1
[ -z "$is_json" ] || exec 1>&2

echo "Kelpie simulates clusters of $nodes nodes with crashes and lost messages, and checks each trace"
echo "against TLA+ specifications. Correct runs must conform; a run with a planted bug must not."
bug_rows=() clean_rows=() clean=() more=''
run_all bug_rows 'planted bugs' bug_run "${bugs[@]}"
for row in "${systems[@]}"; do
  IFS='|' read -r system count _ <<<"$row"
  if [ ${#wanted[@]} -gt 0 ]; then
    count=0
    if printf '%s\n' "${bug_rows[@]}" | cut -d"$sep" -f2 | grep -qxF "$system"; then count=1; fi
  fi
  for ((seed = 1; seed <= count; seed++)); do clean+=("$seed|$row"); done
done
run_all clean_rows 'correct runs' clean_run "${clean[@]}"
real_run
tally
write_html >"$out/report.html" || stop 70 "the report cannot be written"

echo
print_systems
printf '  %-12s%s\n' 'real nodes' "$real_text"
echo
if [ ${#problems[@]} = 0 ]; then print_example; else print_problems; fi
echo
echo "$caught_count of ${#bug_rows[@]} planted bugs caught, $conforming of ${#clean_rows[@]} correct runs conform, in $SECONDS s."
[ -z "$more" ] || echo "$more"
echo "Every run:    $out/report.html"
exit_code=$((${#problems[@]} > 0))
[ -z "$is_json" ] || write_json $exit_code >&3
exit $exit_code
