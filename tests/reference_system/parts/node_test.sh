#!/usr/bin/env bash
# Real nodes as a user runs them, on free ports of the loopback interface.
# usage: node_test.sh PROGRAMS CASE     CASE names a function test_CASE below
set -euo pipefail
programs=$(realpath "$1")
here=$(realpath "${BASH_SOURCE[0]%/*}")
work=$(mktemp -d)
declare -A pid=() address=()

finish() {
  local name
  for name in "${!pid[@]}"; do stop "$name" KILL || true; done
  rm -rf "$work"
}
trap finish EXIT
cd "$work"

kelpie() {
  if [ "$1" = check ]; then "$programs/kelpie-checker" "$@"; else "$programs/kelpie-node" "$@"; fi
}

fail() {
  echo "FAILED: $*"
  tail -n 60 output ./*.log 2>&1 || true
  exit 1
}

# expect EXIT PATTERN ARGUMENT...: runs kelpie, and leaves what it printed in the file `output`.
expect() {
  local exit=0
  kelpie "${@:3}" >output 2>&1 || exit=$?
  [ "$exit" = "$1" ] || fail "kelpie ${*:3}: exit $exit, not $1"
  grep -qE -- "$2" output || fail "kelpie ${*:3}: no '$2'"
}

# await NAME PATTERN: waits for a line in the node's log. The limit is against hangs only.
await() {
  local end=$((SECONDS + 120))
  until grep -qE -- "$2" "$1.log"; do
    [ $SECONDS -lt $end ] || fail "$1 did not log '$2'"
    sleep 0.05
  done
}

# start NAME OPTION...: the node's data directory is NAME.
start() {
  : >"$1.log"
  "$programs/kelpie-node" node --data "$1" --listen 127.0.0.1:0 "${@:2}" 2>"$1.log" &
  pid[$1]=$!
  await "$1" '"listening".*}'
  address[$1]=$(grep -m1 -oE '127\.0\.0\.1:[0-9]+' "$1.log")
}

# stop NAME SIGNAL: returns the node's exit code.
stop() {
  local process=${pid[$1]}
  unset "pid[$1]"
  kill "-$2" "$process"
  wait "$process" 2>/dev/null
}

# ask EXIT PATTERN ARGUMENT...: a client of n1 that waits as long as a slow machine needs.
ask() { expect "$@" --node "${address[n1]}" --timeout-ms 120000; }

# call_above ACTOR COUNT: a committed call returns more than COUNT, which it leaves in `count`. On a slow machine a call
# may have an unknown outcome first.
call_above() {
  for _ in {1..30}; do
    count=$(kelpie call "$1" --node "${address[n1]}" --timeout-ms 4000 2>output) || continue
    [ "$count" -gt "$2" ] || fail "$1 has the count $count after $2"
    return
  done
  fail "no call of $1 was committed"
}

test_cluster() {
  local options=(--record records --ttl-ms 1000) count
  start n1 "${options[@]}"
  start n2 --name n2 --join "${address[n1]}" "${options[@]}"
  call_above a1 0
  ask 0 '^a1 is active on n2$' move a1 n2
  call_above a1 "$count"
  expect 0 '^a1 +n[12] +[0-9]+$' status --node "${address[n2]}" --timeout-ms 120000
  ask 0 "\"name\":\"n2\",\"state\":\"[A-Za-z]+\",\"address\":\"${address[n2]}\"" status --json
  ask 0 '^n3 {25}NeverJoined -$' status account:with-a-longer-name
  ask 3 'the cluster has no member n9' move a1 n9
  expect 2 '"outcome":"unfinished"' move a1 n3 --json --node "${address[n1]}" --timeout-ms 3000

  ask 0 '^n2 has left$' drain n2
  call_above a1 "$count"
  ask 0 '^a1 +n1 ' status
  ask 0 '^n2 +Left ' status
  expect 2 'has not finished' drain n1 --node "${address[n1]}" --timeout-ms 3000
  ask 0 '^n1 is active$' drain n1 --undo
  ask 0 '^n2 is active$' drain n2 --undo

  ask 0 'active on n2' move a1 n2
  stop n2 KILL || true
  call_above a1 "$count"
  # A node whose disk is lost joins again under its name.
  rm -r n2
  start n2 --name n2 --join "${address[n1]}" "${options[@]}"
  await n2 '"waiting_for_session"'
  ask 0 'active on n2' move a1 n2
  call_above a1 "$count"

  stop n1 TERM || fail "n1 did not stop cleanly"
  expect 1 'the call was not executed: the store is not available' call a1 --node "${address[n2]}" --timeout-ms 3000
  stop n2 INT || fail "n2 did not stop cleanly"
  expect 0 '^trace: [0-9]+ events$' project records --out trace
  expect 0 'conforms to KelpieOwnership' check trace --all-specs
  ! grep 'was not read' output || fail "check warns of a file that project wrote"
  expect 3 'trace is not empty' project records --out trace
  rm records/n1.1.rec
  expect 3 'no process recorded the request n1' project records --out other
  [ ! -e other ] || fail "a trace of incomplete records was left"
}

# shows PATTERN ARGUMENT...: repeats a read-only call until its reply has the pattern.
shows() {
  local end=$((SECONDS + 120))
  until ask 0 . call "${@:2}" && grep -qE -- "$1" output; do
    [ $SECONDS -lt $end ] || fail "call ${*:2} did not show '$1'"
    sleep 0.1
  done
}

test_calls() {
  local id=(--client shop --sequence) sequence
  cat >tools.sh <<'TOOLS'
#!/bin/sh
echo "$1 $2 $3 $(cat)" >>tools.txt
[ "$2" != email ]
TOOLS
  chmod +x tools.sh
  start n1 --tools tools.sh --tool-timeout-ms 2000
  start edge --name edge --join "${address[n1]}"
  ask 0 '^ok entry=1 balance=5$' call account:ann deposit 5 "${id[@]}" 1
  expect 0 '"outcome":"committed","count":null,"reply":"ok entry=1 balance=5"' call account:ann deposit 5 "${id[@]}" 1 \
    --json --node "${address[edge]}" --timeout-ms 120000
  ask 1 'another message was executed' call account:ann deposit 6 "${id[@]}" 1
  ask 3 'account:ann rejected the message: an account takes' call account:ann borrow 5
  ask 3 "there is no actor type 'acount'" call acount:ann
  ask 3 'needs a --sequence' call account:ann deposit 1 --client shop
  ask 0 '^account:ann +[a-z0-9]+ +"1 5"$' status account:ann
  ask 0 '^account:new is active on edge$' move account:new edge
  for sequence in {1..17}; do ask 0 "^$sequence\$" call hits "${id[@]}" "$sequence"; done
  ask 2 '"outcome":"expired"' call hits "${id[@]}" 1 --json

  ask 0 '^task=1$' call agent:bob run search=tea email=hello order=tea
  shows '^task=1 idle search=done email=unknown$' agent:bob status
  [ "$(grep -c '^call email agent:bob hello$' tools.txt)" = 1 ] || fail "the email was not sent once: $(cat tools.txt)"

  # A call that is accepted while the store is down survives the death of the node that accepted it.
  stop n1 TERM
  expect 0 '^accepted as --client shop --sequence 2$' call account:ann deposit 2 "${id[@]}" 2 --wait accepted \
    --node "${address[edge]}" --timeout-ms 120000
  stop edge KILL || true
  start n1
  shows 'entry=1 balance=5' account:ann balance
  start edge --join "${address[n1]}"
  await edge '"wal_replayed"'
  ask 0 '^ok entry=2 balance=7$' call account:ann balance
  ask 0 '^ok entry=2 balance=7$' call account:ann deposit 2 "${id[@]}" 2

  stop edge TERM
  rm edge/wal/*.wal
  expect 3 '"failed".*edge/wal' node --data edge --listen 127.0.0.1:0 --join "${address[n1]}"
}

# refused PATTERN DIRECTORY OPTION...: the node does not start, and the directory's files stay as they are.
refused() {
  local before
  before=$(find "$2" -type f -exec cksum {} + 2>/dev/null || true)
  expect 3 "$1" node --data "$2" --listen 127.0.0.1:0 "${@:3}"
  [ "$(find "$2" -type f -exec cksum {} + 2>/dev/null || true)" = "$before" ] || fail "'$1' changed $2"
}

test_refusals() {
  local option count
  expect 3 'not a loopback address' node --advertise 0.0.0.0:7400
  for option in --listen --advertise --join; do expect 3 'is not an address' node "$option" 7400; done
  expect 3 'is not an address' call a1 --node 7400
  expect 3 'is not a name' node --name N1
  expect 3 'runs only in the simulator' torture --bug blind_writes
  expect 3 'is not an executable file' node --tools absent
  expect 3 'HTTP is served without TLS' node --http 0.0.0.0:9400
  expect 3 "has no fault 'lose_quorum'" torture --faults kill,lose_quorum
  refused 'occurs twice' new --members n1,a1
  mkdir other && echo text >other/notes
  refused "is not a node's data directory" other
  refused 'cannot create the data directory' other/notes
  expect 3 'cannot use other for --out' torture --out other
  expect 3 'holds no .rec file' project other --out trace

  start n1
  start n2 --name n2 --join "${address[n1]}" --ttl-ms 6000
  start foreign
  call_above a1 0
  await n2 '"serving"'
  await foreign '"started"'
  expect 3 'the port is in use' node --data new --listen "${address[n1]}"
  refused 'another process uses the data directory' n2 --join "${address[n1]}"
  refused 'a node named n2 is running' new --name n2 --join "${address[n1]}"
  refused 'does not have the store' new --name n3 --join "${address[n2]}"
  refused 'needs --name' new --join "${address[n1]}"
  stop n2 TERM
  refused 'belongs to the cluster' n2 --join "${address[foreign]}"
  truncate -s -2 n2/join
  refused 'n2/join is not one line with an address' n2
  rm n2/join
  refused 'start it with --join' n2
  stop n1 TERM
  refused 'belongs to the node n1' n1 --name n2
  refused 'without --join' n1 --join "${address[foreign]}"
  refused 'these lists cannot change' n1 --actors b1
  expect 3 'needs the records of all earlier processes' node --data n1 --listen 127.0.0.1:0 --record records
  cp -r n1 newer && sed -i 's|kelpie.node/2|kelpie.node/3|' newer/identity
  refused 'has the format kelpie.node/3' newer
  cp -r n1 damaged && truncate -s -2 damaged/identity
  refused 'is damaged' damaged
  cp -r n1 unlogged && rm -r unlogged/wal
  refused 'the write-ahead log unlogged/wal is missing' unlogged
  rm -r n1/store
  refused 'the store n1/store is missing' n1

  # A node waits for its store, and stops on request meanwhile.
  kill -STOP "${pid[foreign]}"
  expect 3 'no node answers' status --node "${address[foreign]}" --timeout-ms 200
  start waiting --name n2 --join "${address[foreign]}"
  await waiting '"waiting_for_store"'
  stop waiting TERM || fail "a waiting node did not stop cleanly"

  # A node that can write no more ends, and has lost nothing.
  rm -r n1
  start n1
  call_above a1 0
  prlimit --pid "${pid[n1]}" --fsize=2048
  while kelpie call a1 --node "${address[n1]}" >last 2>output; do count=$(<last); done
  await n1 '"failed".*the store has failed'
  stop n1 KILL 2>/dev/null || true
  start n1
  call_above a1 "$count"
}

# http_get METHOD PATH: leaves the response of the node whose port is in `http_port` in the file `output`.
http_get() {
  local socket
  exec {socket}<>"/dev/tcp/127.0.0.1/$http_port"
  printf '%s %s HTTP/1.0\r\n\r\n' "$1" "$2" >&"$socket"
  cat <&"$socket" >output || true
  exec {socket}>&-
}

# http_shows METHOD PATH PATTERN: waits until the response has the pattern.
http_shows() {
  local end=$((SECONDS + 120))
  until http_get "$1" "$2" && grep -qE -- "$3" output; do
    [ $SECONDS -lt $end ] || fail "$1 $2 did not show '$3'"
    sleep 0.1
  done
}

test_http() {
  local http_port count
  start n1 --ttl-ms 1000
  start n2 --name n2 --join "${address[n1]}" --http 127.0.0.1:0 --ttl-ms 1000
  await n2 '"http".*}'
  http_port=$(sed -nE 's/.*"http".*:([0-9]+)"}/\1/p' n2.log)
  refused 'cannot serve HTTP' new --http "127.0.0.1:$http_port"
  http_shows GET /health '^HTTP/1.1 200'
  http_shows GET /metrics '^kelpie_serving 1$'
  http_shows GET /metrics '^kelpie_store_commits_total [1-9]'
  http_shows GET /other '^HTTP/1.1 404'
  http_shows POST /health '^HTTP/1.1 405'
  stop n1 TERM
  http_shows GET /health '^not serving$'
  grep -q '^HTTP/1.1 503' output || fail "a node without a session is healthy"
}

# n2 accepts three calls while the store is away, and dies. One is overtaken, and another message takes the id of one.
test_dropped() {
  local id=(--client shop --sequence) http_port sequence
  start n1 --record records
  start n2 --name n2 --join "${address[n1]}" --record records
  await n2 '"serving"'
  stop n1 TERM
  for sequence in 1 19 20; do
    expect 0 '^accepted' call account:ann deposit 1000 "${id[@]}" $sequence --wait accepted --node "${address[n2]}" \
      --timeout-ms 120000
  done
  stop n2 KILL || true
  start n1 --record records
  for sequence in {2..19}; do ask 0 '^ok' call account:ann deposit 1 "${id[@]}" "$sequence"; done
  start n2 --join "${address[n1]}" --record records --http 127.0.0.1:0
  await n2 '"wal_replayed"'
  ask 0 '^ok entry=20 balance=2018$' call account:ann balance
  [ "$(grep -c '"call_dropped"' n2.log)" = 1 ] || fail "n2 did not report one call"
  await n2 '"call_dropped","actor":"account:ann","client":"shop","sequence":"19","reason":"another message'
  http_port=$(sed -nE 's/.*"http".*:([0-9]+)"}/\1/p' n2.log)
  http_shows GET /metrics '^kelpie_calls_dropped_total 1$'
  stop n2 TERM
  stop n1 TERM
  expect 0 events project records --out trace
  expect 0 'conforms to KelpieNodeLogs' check trace --all-specs
  "$programs/kelpie-trace" trace cat trace --json >output
  grep -q ReportDrop output || fail "the trace does not show the drop"
}

# certify NAME AUTHORITY DAYS IP: writes NAME.pem and NAME.key. An authority signs its own certificate.
certify() {
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1.key" -subj "/CN=$1")
  if [ "$1" = "$2" ]; then
    openssl req -x509 "${key[@]}" -days "$3" -out "$1.pem"
  else
    openssl req "${key[@]}" |
      openssl x509 -req -CA "$2.pem" -CAkey "$2.key" -days "$3" -extfile <(echo "subjectAltName=IP:$4") -out "$1.pem"
  fi 2>output
}

# turned_away REASON OPTION...: a client with these options gets no answer from n1, which logs why.
turned_away() {
  local lines
  lines=$(wc -l <n1.log)
  expect 3 'no node answers' call a1 --node "${address[n1]}" --timeout-ms 2000 "${@:2}"
  grep -qE "\"tls_failed\".*$1" <(tail -n "+$((lines + 1))" n1.log) || fail "n1 did not log $1"
}

test_tls() {
  local trusted=(--tls-ca ca.pem --tls-cert good.pem --tls-key good.key)
  certify ca ca 2
  certify other other 2
  certify good ca 2 127.0.0.1
  certify expired ca -1 127.0.0.1
  certify foreign other 2 127.0.0.1
  certify misnamed ca 2 127.0.0.2
  expect 3 'needs all of' node --tls-ca ca.pem
  expect 3 'cannot read' node --listen 127.0.0.1:0 --tls-ca '' --tls-cert '' --tls-key ''
  expect 3 'ca.pem has no PRIVATE KEY' node --listen 127.0.0.1:0 "${trusted[@]:0:4}" --tls-key ca.pem
  expect 3 'does not fit the certificate' node --listen 127.0.0.1:0 "${trusted[@]:0:4}" --tls-key ca.key

  start n1 "${trusted[@]}"
  start n2 --name n2 --join "${address[n1]}" "${trusted[@]}"
  ask 0 'active on n2' move a1 n2 "${trusted[@]}"
  turned_away 'wrong version number'
  turned_away 'certificate verify failed' --tls-ca ca.pem --tls-cert expired.pem --tls-key expired.key
  turned_away 'certificate verify failed' --tls-ca ca.pem --tls-cert foreign.pem --tls-key foreign.key
  openssl s_client -connect "${address[n1]}" -alpn h2 -CAfile ca.pem <<<'' >output 2>&1 || true
  await n1 '"tls_failed".*peer did not return a certificate'
  ask 0 '^a1 +n[12] +0$' status "${trusted[@]}"

  # A client checks the node, too.
  expect 3 'no node answers' status --node "${address[n1]}" --timeout-ms 2000 --tls-ca other.pem "${trusted[@]:2}"
  start misnamed --tls-ca ca.pem --tls-cert misnamed.pem --tls-key misnamed.key
  start plain
  await misnamed '"started"'
  await plain '"started"'
  expect 3 'no node answers' status --node "${address[misnamed]}" --timeout-ms 2000 "${trusted[@]}"
  expect 3 'no node answers' status --node "${address[plain]}" --timeout-ms 2000 "${trusted[@]}"
}

# The sample has the data directories and records of n1 and n2, in the first formats. a1 was called three times, and
# moved to n2 before both nodes were killed.
test_kept_sample() {
  local count
  tar -xzf "$here/testdata/node-format-1.tar.gz"
  expect 0 events project records --out trace
  expect 0 'conforms to KelpieOwnership' check trace --all-specs
  start n1
  start n2 --join "${address[n1]}"
  ask 0 '^a1 +n[12] +3$' status
  await n2 '"serving"'
  call_above a1 3
  grep -qx 'format kelpie.node/2' n1/identity || fail 'the directory kept its old format'
}

# at_least FIELD NUMBER: of the JSON in `output`.
at_least() {
  [ "$(grep -oE "\"$1\":[0-9]+" output | cut -d: -f2)" -ge "$2" ] || fail "fewer than $2 $1"
}

# A run passes only if each kind of fault left evidence, and every actor committed a call after each fault.
# tortured STORE KINDS_OF_FAULTS
tortured() {
  expect 0 '"verdict":"passed","trace":"conforms"' torture --store "$1" --minutes 0 --wait-ms 120000 --out run --json
  [ "$(grep -oE '"with_evidence":[1-9]' output | wc -l)" = "$2" ] || fail "a fault left no evidence"
  at_least committed 60
  at_least accepted 8000
  at_least tool_effects 3
  at_least takeovers 1
  at_least migrations 1
  at_least queries 1000
  at_least other_message 1
  grep -qF 'conforms to KelpieClients' run/check.txt || fail "the clients were not checked"
  grep -qF 'conforms to KelpieNodeOutside' run/outside.txt || fail "the tools' programs were not checked"
}

test_torture() { tortured embedded 32; }
test_torture_etcd() { tortured etcd 28; }

test_torture_bug() {
  expect 1 'KelpieOwnership violated' torture --minutes 0 --faults kill,pause --bug hasty_takeover --out run
  grep -qF '> MayClaim(n, a)' output || fail "the bug was caught elsewhere"

  # A node crashes, and the nodes' records are damaged. The clients still read what is left, and show the bug.
  "$programs/kelpie-node" torture --minutes 2 --faults delay --bug state_not_stored --out alone >output 2>torture.log &
  pid[torture]=$!
  # With this bug the run may never reach its first fault. The third step of a task shows that clients have had replies.
  local end=$((SECONDS + 120))
  until compgen -G 'alone/tools/effects/email *' >/dev/null; do
    [ $SECONDS -lt $end ] || fail "no agent sent an email"
    sleep 0.05
  done
  cp alone/records/store.1.rec alone/records/store.9.rec
  local first exit=0
  read -r first _ <"/proc/${pid[torture]}/task/${pid[torture]}/children" || true
  kill -KILL "$first"
  stop torture 0 || exit=$?
  [ $exit = 1 ] || fail "exit $exit after a crash"
  grep -qF '"started"' alone/logs/n1.2.log || fail "the nodes were not started for the last reads"
  grep -qF "only the clients' records are checked" output || fail "the damaged records gave a trace"
  grep -qF 'KelpieClients violated' output || fail "the clients did not show the bug"

  # Impossible records fail a run that has no other fault.
  : >torture.log  # The background job may open the log only after `await` has read the last run's faults there.
  "$programs/kelpie-node" torture --minutes 0 --faults delay --out twice >output 2>torture.log &
  pid[torture]=$!
  await torture ': delay'
  cp twice/records/store.1.rec twice/records/store.9.rec
  exit=0
  stop torture 0 || exit=$?
  [ $exit = 1 ] || fail "exit $exit with impossible records"
  grep -q '^impossible records: ' output || fail "the impossible records are not named"
}

# Repeats the rows of the manual's table. A real run never repeats exactly, so a bug gets up to three, each longer.
catches_gaps() {
  local gap bug faults spec pattern minutes gaps=() page=$here/../../../docs/reference-system/gaps.md
  while IFS='|' read -r _ gap bug faults spec _; do
    pattern="$spec violated"
    [ "$spec" != - ] || pattern='^history: violates'
    for minutes in 0 0.3 0.9 0.9 0.9 missed; do
      [ $minutes != missed ] || fail "$bug was not caught"
      rm -rf run
      kelpie torture --minutes $minutes --bug "$bug" --faults "$faults" --wait-ms 15000 --out run "$@" >output 2>&1 </dev/null || true
      ! grep -qE -- "$pattern" output || break
    done
    echo "gap $gap: $bug was caught with --minutes $minutes; $(grep '^history:' output)"
    if grep -qE "^\| $gap: .* $spec \|$" "$page"; then gaps[gap]=1; fi
  done < <(grep -E '^\| [0-9]+ \|' "$page" | tr -d ' `')
  for gap in 1 2 3 {5..13} 15 16 17; do [ -n "${gaps[gap]:-}" ] || fail "no bug violates the specification of gap $gap"; done
}

test_torture_gaps() {
  catches_gaps --clocks shared
  catches_gaps --clocks own
}

# The workload provokes each of these bugs, and the check of the clients names it.
test_torture_calls() {
  expect 1 '^history: violates; account:logged' torture --minutes 0.3 --faults restart \
    --bug overtaken_call_expires --out lost
  grep -qE '> .*~KeyWasExecuted' output || fail "the specification allows the lost call"
  expect 1 '^history: violates; .*without a call' torture --minutes 0.5 --faults kill,kill_in_migration,drain \
    --bug waits_for_call --out stalled
}

# sum_of PATTERN: of the numbers that follow the pattern in the file `results`.
sum_of() { grep -oE "$1:[0-9]+" results | awk -F: '{ sum += $NF } END { print sum + 0 }'; }

has_done_enough() {
  (($(sum_of '"committed"') >= 10000 && $(sum_of '"takeovers"') >= 20 && $(sum_of '"unknown"') >= 5 &&
    $(sum_of '"kill_in_migration":\{"injected":[0-9]+,"with_evidence"') >= 5))
}

# torture_until CONDITION NAME COMMAND...: a slow machine does less in ten minutes, so it runs further rounds of all faults.
torture_until() {
  local seed
  "${@:3}" --minutes 10 --out "$2"
  cp output results
  for seed in 2 3 4 5; do
    if "$1"; then return; fi
    "${@:3}" --minutes 0 --seed "$seed" --out "$2-$seed"
    cat output >>results
  done
  "$1" || fail "too few calls or faults: $(grep -F '"verdict"' results)"
}

test_torture_long() {
  local store
  for store in embedded etcd; do
    torture_until has_done_enough "$store" expect 0 '"verdict":"passed"' torture --store "$store" --json
  done
}

# shellcheck source=/dev/null
source "$here/node_operation_cases.sh"
# shellcheck source=/dev/null
source "$here/node_failover_cases.sh"

"test_$2"
echo "passed: $2"
