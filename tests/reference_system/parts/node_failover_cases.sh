#!/usr/bin/env bash
# Cases of node_test.sh about clients that outlive a node, and nodes that hand their actors over.
# shellcheck disable=SC2154,SC2034  # node_test.sh has the variables and functions that these cases share with it

# lists NAMES OPTION...: `status` lists exactly these actors.
lists() {
  expect 0 '^actor ' status --timeout-ms 120000 "${@:2}"
  [ "$(sed -n '/^actor /,/^$/s/ .*//p' output | tail -n +2 | xargs)" = "$1" ] || fail "status does not list '$1'"
}

# waited_for PATTERN: the last verb has printed one line about its wait.
waited_for() {
  [ "$(grep -c ': waiting for ' output)" = 1 ] || fail "the verb did not report its wait once"
  grep -qE -- ": waiting for $1" output || fail "the verb did not wait for '$1'"
}

test_failover() {
  local nodes
  start n1
  start n2 --name n2 --join "${address[n1]}"
  nodes=(--node "${address[n2]},${address[n1]}" --timeout-ms 120000)
  await n2 '"serving"'
  expect 3 'is not an address' call a1 --node "${address[n1]},7400"
  expect 0 '^1$' call --timeout-ms 120000 --node "${address[n2]}" --node "${address[n1]}" cart

  # The first node hangs.
  kill -STOP "${pid[n2]}"
  expect 0 '^2$' call cart "${nodes[@]}"
  kill -CONT "${pid[n2]}"

  # The first node dies with the call. It has forwarded it to the owner, which then gets the repeat as well.
  stop n2 TERM
  start n2 --http 127.0.0.1:0 --ttl-ms 10000
  await n2 '"started"'
  local http_port
  http_port=$(sed -nE 's/.*"event":"http".*:([0-9]+)"}/\1/p' n2.log)
  nodes=(--node "${address[n2]},${address[n1]}" --timeout-ms 120000)
  expect 0 '^2$' call cart get --node "${address[n2]}" --timeout-ms 120000
  kill -STOP "${pid[n1]}"
  "$programs/kelpie-node" call cart --client shop --sequence 1 "${nodes[@]}" >client.log 2>client-errors.log &
  pid[client]=$!
  http_shows GET /metrics '^kelpie_calls_open [1-9]'
  stop n2 KILL || true
  kill -CONT "${pid[n1]}"
  wait "${pid[client]}" || fail "the client did not outlive its node"
  unset 'pid[client]'
  [ "$(<client.log)" = 3 ] || fail "the call was not executed once"

  # The first node is dead.
  expect 0 '^4$' call cart "${nodes[@]}"
  expect 0 '^cart +n1 +4$' status "${nodes[@]}"
  stop n1 TERM
  expect 3 "^call: no node answers at ${address[n2]}; no node answers at ${address[n1]}\$" call cart "${nodes[@]:0:2}" \
    --timeout-ms 3000
  waited_for "a node to answer at ${address[n2]},${address[n1]} "
}

test_actor_list() {
  start n1
  start n2 --name n2 --join "${address[n1]}"
  lists '' --node "${address[n1]}"
  ask 0 '^1$' call a2
  ask 0 '^0$' call unused get
  ask 0 'active on n2' move account:ann n2
  expect 0 '^1$' call cart --node "${address[n2]}" --timeout-ms 120000
  ask 0 'has left' drain n2
  lists 'a2 account:ann cart' --node "${address[n2]}"
  ask 0 '"actors_truncated":false,"conditions":\[\]' status --json

  ask 0 '^task=1$' call agent:bob run search=tea
  eventually status_shows '^n1: no_tools: .*--tools' --node "${address[n1]}"
  shows '^call: warning: n1: no_tools: ' agent:bob status
  expect 2 'may or may not' call agent:bob run search=milk --node "${address[n1]}" --timeout-ms 3000
  waited_for 'the reply of agent:bob, .*tool calls'
  # The missing tools do not explain why the store is down.
  ask 0 '' drain n2 --undo
  ask 0 'active on n2' move agent:eve n2
  ask 0 '^task=1$' call agent:eve run search=tea
  await n2 '"no_tools"'
  stop n1 KILL || true
  expect 3 'the store is not available' status --node "${address[n2]}" --timeout-ms 3000
  waited_for "the cluster's store; the node at ${address[n2]} is up"
  if grep -q no_tools output; then fail "status blames the missing tools"; fi
  expect 3 '"result":"unavailable","exit":3,.*the store is not available' status --node "${address[n2]}" --timeout-ms 3000 --json
  expect 3 '"result":"bad_input"' status no_type:a --node "${address[n2]}" --json

  start named --actors z,b
  expect 0 '^1$' call a1 --node "${address[named]}" --timeout-ms 120000
  lists 'z b a1' --node "${address[named]}"
}

# Only a release leaves an actor without an owner; a takeover replaces the owner.
test_hand_over() {
  printf '#!/bin/sh\ntouch running\nwhile [ -e held ]; do sleep 0.05; done\n' >tools.sh
  chmod +x tools.sh
  touch held
  local options=(--record records --tools tools.sh --tool-timeout-ms 120000)
  start n1 "${options[@]}"
  start n2 --name n2 --join "${address[n1]}" --ttl-ms 10000 "${options[@]}"
  await n1 '"serving"'
  await n2 '"serving"'
  ask 0 'active on n2' move cart n2
  ask 0 'active on n2' move agent:bob n2
  ask 0 '^1$' call cart
  ask 0 '^task=1$' call agent:bob run email=hello
  eventually test -e running
  kill -TERM "${pid[n2]}"
  eventually status_shows '^cart  *-  *1$' --node "${address[n1]}"
  ! grep -q handed_over n2.log || fail "n2 did not wait for its tool"
  rm held
  wait "${pid[n2]}" || fail "n2 did not stop cleanly"
  unset 'pid[n2]'
  grep -q '"handed_over"' n2.log || fail "n2 did not hand over"
  ask 0 '^2$' call cart
  ask 0 '^task=1 idle email=done$' call agent:bob status

  # The node remembers whom it joined. After SIGINT it keeps its actors.
  start n2 "${options[@]}"
  ask 0 'active on n2' move cart n2
  stop n2 INT
  ask 0 '^cart +n2 ' status

  # A new address replaces the old one, and a node without its store still stops.
  stop n1 TERM
  start n1 "${options[@]}"
  start n2 --join "${address[n1]}" "${options[@]}"
  await n2 '"serving"'
  [ "$(<n2/join)" = "${address[n1]}" ] || fail "n2 kept the old address"
  kill -STOP "${pid[n1]}"
  stop n2 TERM
  grep -q '"not_handed_over"' n2.log || fail "n2 claims a hand-over without its store"
  kill -CONT "${pid[n1]}"
  stop n1 TERM
  expect 0 events project records --out trace
  expect 0 'conforms to KelpieOwnership' check trace --all-specs
}

test_hand_over_on_etcd() {
  local etcd etcd_host nodes
  start_etcd
  start n1 --name n1 "${etcd[@]}" --ttl-ms 5000
  ask 0 '^1$' call cart
  start n2 --name n2 "${etcd[@]}" --ttl-ms 5000
  await n2 '"serving"'
  nodes=(--node "${address[n1]},${address[n2]}" --timeout-ms 120000)
  stop n1 TERM
  expect 0 '^cart +- +1$' status "${nodes[@]}"
  expect 0 '^2$' call cart "${nodes[@]}"
  stop n2 TERM
  grep -q '"not_handed_over".*no other member' n2.log || fail "the last member did not stay"
  start n1 "${etcd[@]}"
  start n2 "${etcd[@]}"
  ask 0 'active on n1' move cart n1
}
