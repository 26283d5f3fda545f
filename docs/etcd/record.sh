#!/usr/bin/env bash
# Runs three etcd members on free loopback ports, kills and pauses leaders, and keeps what docs/etcd.md checks:
#   DIR/logs/m1.log ...  the members' standard error
#   DIR/history.jsonl    the operations of three concurrent clients on the key x
#   DIR/stale.jsonl      two writes of the key y, and a serializable read from a member that missed the second
# usage: record.sh DIR   DIR must not exist. Exits with 1 if a fault did not have its effect.
set -euo pipefail
unset "${!ETCD_@}" "${!ETCDCTL_@}"
export ETCDCTL_API=3
members=(1 2 3)
declare -A member_pid=()
client_pids=()

fail() {
  echo "record.sh: $*" >&2
  exit 1
}

# await WHAT COMMAND...: repeats the command until it succeeds.
await() {
  local deadline=$((SECONDS + 60)) m
  until "${@:2}"; do
    for m in "${!member_pid[@]}"; do
      [ -d "/proc/${member_pid[$m]}" ] || fail "m$m ended: $(tail -n 3 "logs/m$m.log")"
    done
    [ $SECONDS -lt $deadline ] || fail "gave up waiting for $1"
    sleep 0.05
  done
}

# --- members

# Six consecutive ports that no socket uses, below the range that Linux gives to outgoing connections.
choose_ports() {
  local used
  base=$((20000 + RANDOM % 1200 * 10))
  used=$(printf ':%04X |' $(seq $((base + 1)) $((base + 6))))
  ! grep -qsE "${used%|}" /proc/net/tcp /proc/net/tcp6
}
client_url() { echo "http://127.0.0.1:$((base + $1))"; }
peer_url() { echo "http://127.0.0.1:$((base + 3 + $1))"; }

# setpriv ends the member even if this script is killed.
start() {
  setpriv --pdeathsig KILL etcd --name "m$1" --data-dir "data/m$1" --heartbeat-interval 50 --election-timeout 500 \
    --listen-client-urls "$(client_url "$1")" --advertise-client-urls "$(client_url "$1")" \
    --listen-peer-urls "$(peer_url "$1")" --initial-advertise-peer-urls "$(peer_url "$1")" \
    --initial-cluster "m1=$(peer_url 1),m2=$(peer_url 2),m3=$(peer_url 3)" >>"logs/m$1.log" 2>&1 &
  member_pid[$1]=$!
}

crash() {
  { kill -KILL "${member_pid[$1]}" && wait "${member_pid[$1]}"; } 2>>data/errors || true
  unset "member_pid[$1]"
}

is_paused() { ! grep -sh '^State:' "/proc/${member_pid[$1]}"/task/*/status | grep -v stopped >>data/errors; }
pause() {
  kill -STOP "${member_pid[$1]}"
  await "m$1 to pause" is_paused "$1"
}
resume() { kill -CONT "${member_pid[$1]}"; }

# has_logged MEMBER COUNT TEXT
has_logged() { [ "$(grep -c "$3" "logs/m$1.log")" -ge "$2" ]; }
last_role() { grep -o 'became [a-z]* at term [0-9]*' "logs/m$1.log" | tail -n 1; }

# Sets leader and term if some member leads in a term after $1.
find_leader() {
  local m
  for m in "${!member_pid[@]}"; do
    if [[ $(last_role "$m") =~ leader\ at\ term\ ([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -gt "$1" ]; then
      leader=$m term=${BASH_REMATCH[1]}
      return 0
    fi
  done
  return 1
}

# Sets victim. The leader may lose its role just before the signal arrives.
pause_leader() {
  find_leader $((term - 1)) || return 1
  victim=$leader
  pause "$victim"
  [ "$(last_role "$victim")" = "became leader at term $term" ] && return 0
  resume "$victim"
  return 1
}

# shellcheck disable=SC2317  # the trap calls it
stop_all() {
  local m
  : >data/stop
  for m in "${!member_pid[@]}"; do crash "$m"; done
  wait
  rm -r data
}

# --- clients

# `etcdctl txn` ignores --command-timeout.
ctl() { timeout --foreground --signal KILL 2 etcdctl --endpoints "$(client_url "$1")" "${@:2}" 2>>data/errors; }

# log CLIENT TYPE FIELDS. Each line is one append, so the order of the file is the order in time.
log() { echo "{\"client\": $1, \"type\": \"$2\", $3}" >>"$history"; }

# Client N talks to member N. A read without an answer had no effect; any other operation may still have one.

# get CLIENT KEY [OPTION]
get() {
  local fields="\"op\": \"get\", \"key\": \"$2\"" answer
  log "$1" call "$fields"
  answer=$(ctl "$1" get "$2" --print-value-only "${@:3}") || { log "$1" failed "$fields" && return 1; }
  seen=$answer
  log "$1" ok "$fields, \"value\": $seen"
}

# put CLIENT KEY VALUE
put() {
  local fields="\"op\": \"put\", \"key\": \"$2\", \"value\": $3"
  log "$1" call "$fields"
  [ "$(ctl "$1" put "$2" "$3")" = OK ] || { log "$1" unknown "$fields" && return 1; }
  log "$1" ok "$fields"
}

# swap CLIENT KEY OLD NEW
swap() {
  local fields="\"op\": \"swap\", \"key\": \"$2\", \"old\": $3, \"new\": $4"
  log "$1" call "$fields"
  case $(printf 'value("%s") = "%s"\n\nput %s %s\n\n\n' "$2" "$3" "$2" "$4" | ctl "$1" txn) in
    SUCCESS*) log "$1" ok "$fields, \"done\": true" ;;
    FAILURE*) log "$1" ok "$fields, \"done\": false" ;;
    *) log "$1" unknown "$fields" && return 1 ;;
  esac
}

# No value is written twice. A client writes only after a successful read, which keeps unknown outcomes few.
client() {
  local value=$1
  while [ ! -e data/stop ] && [ -d /proc/$$ ]; do
    get "$1" x || continue
    value=$((value + 10))
    if ((RANDOM % 2)); then put "$1" x "$value" || true; else swap "$1" x "$seen" "$value" || true; fi
  done
}

create_x() { [[ $(printf 'version("x") = "0"\n\nput x 0\n\n\n' | ctl 1 txn) =~ SUCCESS|FAILURE ]]; }

# count_lines CLIENT TYPES
count_lines() { grep -cE "\"client\": $1, \"type\": \"($2)\"" "$history" || true; }
has_lines() { [ "$(count_lines "$1" "$2")" -ge "$3" ]; }

# await_lines COUNT TYPES CLIENT...: waits until each client has logged that many more lines of these types.
await_lines() {
  local c wanted=()
  for c in "${@:3}"; do wanted[c]=$(($(count_lines "$c" "$2") + $1)); done
  for c in "${@:3}"; do await "client $c to log $2" has_lines "$c" "$2" "${wanted[c]}"; done
}

others() { printf '%s\n' "${members[@]}" | grep -vx "$1"; }

# The victim's client must miss an answer, and the other members must elect a leader and serve their clients.
go_on_without() {
  local old_term=$term rest
  mapfile -t rest < <(others "$victim")
  await_lines 1 'unknown|failed' "$victim"
  await "a new leader" find_leader "$old_term"
  echo "$1 m$victim, the leader of term $old_term; m$leader leads in term $term"
  await_lines 4 ok "${rest[@]}"
}

# --- the run

[ $# = 1 ] || fail "usage: record.sh DIR"
[[ $(type -P etcd) && $(type -P etcdctl) ]] || fail "install etcd-server and etcd-client"
mkdir -- "$1"
cd -- "$1"
mkdir logs data
touch logs/m{1,2,3}.log
trap stop_all EXIT
trap 'exit 1' HUP INT TERM

await "free ports" choose_ports
for m in "${members[@]}"; do start "$m"; done
for m in "${members[@]}"; do await "m$m to start" has_logged "$m" 1 'ready to serve client requests'; done
await "a leader" find_leader 0
await "the key x" create_x
history=history.jsonl
: >"$history"
for c in "${members[@]}"; do
  client "$c" &
  client_pids+=($!)
done
await_lines 4 ok "${members[@]}"

await "a leader to kill" pause_leader
crash "$victim"
go_on_without killed
start "$victim"
await "m$victim to restart" has_logged "$victim" 2 'ready to serve client requests'
await_lines 4 ok "${members[@]}"

await "a leader to pause" pause_leader
go_on_without paused
resume "$victim"
await_lines 4 ok "${members[@]}"
: >data/stop
wait "${client_pids[@]}"

# A new leader sends no further entries to a member that has not answered it. So the old leader misses the second write,
# and cannot fetch it while the others are paused.
history=stale.jsonl
value=0
write_at_leader() { find_leader "$1" && writer=$leader && put "$writer" y $((++value)); }
write_and_pause() {
  write_at_leader $((term - 1)) && pause_leader || return 1
  [ "$victim" = "$writer" ] || { resume "$victim" && return 1; }
}
await "a write at the leader" write_and_pause
await "a write at a new leader" write_at_leader "$term"
mapfile -t rest < <(others "$victim")
for m in "${rest[@]}"; do pause "$m"; done
resume "$victim"
await "a serializable read" get "$victim" y --consistency s
[ "$seen" -lt "$value" ] || fail "m$victim was not held back: it has y = $seen"
echo "held m$victim back; it answers y = $seen after m$writer has acknowledged y = $value"
