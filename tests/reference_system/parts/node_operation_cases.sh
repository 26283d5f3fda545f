#!/usr/bin/env bash
# Cases of node_test.sh about the operation of a cluster: stops, restores, certificates, etcd and several hosts.
# shellcheck disable=SC2154,SC2034  # node_test.sh has the variables and functions that these cases share with it

skip() {
  echo "skipped: $*"
  exit 77
}

# eventually COMMAND...: the limit is against hangs only.
eventually() {
  local end=$((SECONDS + 120))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "never true: $*"
    sleep 0.1
  done
}

# named NODE CONDITION CLIENT_OPTION...: the condition is in the node's log once, in its /health, and in `status`.
named() {
  local http_port
  await "$1" "\"condition\":\"$2\""
  http_port=$(sed -nE 's/.*"event":"http".*:([0-9]+)"}/\1/p' "$1.log")
  http_shows GET /health "^$2: "
  grep -q '^HTTP/1.1 503' output || fail "$1 is healthy with $2"
  eventually status_shows "$1: $2: " "${@:3}"
  [ "$(grep -c "$2" "$1.log")" = 1 ] || fail "$1 logged $2 more than once"
}

status_shows() {
  kelpie status --timeout-ms 2000 "${@:2}" >output 2>&1 || true
  grep -q -- "$1" output
}

test_clean_stop() {
  local segment cluster
  start n1
  start n2 --name n2 --join "${address[n1]}"
  await n2 '"serving"'
  stop n1 TERM
  expect 0 accepted call account:ann deposit 1000 --wait accepted --node "${address[n2]}" --timeout-ms 120000
  stop n2 TERM
  segment=$(grep -l deposit n2/wal/*.wal)
  dd if=/dev/zero of="$segment" bs=1 count=512 conv=notrunc status=none \
    seek="$(grep -aob deposit "$segment" | cut -d: -f1)"
  cluster=$(sed -n 's/^cluster //p' n2/identity)
  ! "$programs/kelpie-wal" verify n2/wal --cluster "$cluster" >output 2>&1 || fail "the damage passes for a torn write"
  start n1
  expect 3 '"failed".*n2/wal' node --data n2 --listen 127.0.0.1:0 --join "${address[n1]}"
}

test_rollback() {
  local count options=(--ttl-ms 1000 --http 127.0.0.1:0)
  start n1 "${options[@]}"
  call_above a1 0
  stop n1 TERM
  cp -a n1 copy
  start n1 "${options[@]}"
  start n2 --name n2 --join "${address[n1]}" "${options[@]}"
  call_above a1 "$count"
  await n2 '"serving"'
  stop n2 KILL || true
  stop n1 KILL || true

  # The store alone is restored, and its own node knows better.
  mv n1/store newest
  cp -a copy/store n1/store
  start n1 "${options[@]}"
  named n1 store_rolled_back --node "${address[n1]}"
  stop n1 TERM

  # The whole directory is restored, and commits more than it lost before n2 returns.
  rm -r n1
  mv copy n1
  start n1 "${options[@]}"
  for _ in {1..10}; do ask 0 . call "b$RANDOM"; done
  start n2 --join "${address[n1]}" "${options[@]}"
  named n2 store_rolled_back --node "${address[n2]}"
  named n1 store_rolled_back --node "${address[n2]}"
  expect 2 'n1: store_rolled_back: .*session of n2' call a1 --node "${address[n1]}" --timeout-ms 1500
  stop n2 TERM
  stop n1 TERM
  start n1 "${options[@]}"
  named n1 store_rolled_back --node "${address[n1]}"
  stop n1 TERM

  # The manual's recovery, with the loss accepted.
  rm n1/store-seen n2/store-seen
  start n1 "${options[@]}"
  start n2 --join "${address[n1]}" "${options[@]}"
  ask 0 'active on n2' move fresh n2
  ask 0 '"conditions":\[\]' status --json
}

# issue NAME AUTHORITY DAYS EXTENSIONS: like certify, with any extensions.
issue() {
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1.key" -subj "/CN=holder" 2>output |
    openssl x509 -req -CA "$2.pem" -CAkey "$2.key" -days "$3" -extfile <(printf '%b\n' "$4") -out "$1.pem" 2>output
}

# tls_of NAME [STEM [AUTHORITY]]: sets `tls` to the three options.
tls_of() { tls=("${2:---tls}-ca" "${3:-ca}.pem" "${2:---tls}-cert" "$1.pem" "${2:---tls}-key" "$1.key"); }

test_certificates() {
  local tls trusted name
  certify ca ca 2
  certify other other 2
  certify good ca 2 127.0.0.1
  certify expired ca -1 127.0.0.1
  certify foreign other 2 127.0.0.1
  issue named ca 2 subjectAltName=DNS:localhost
  issue server ca 2 'subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth'
  tls_of good
  trusted=("${tls[@]}")
  start n1 "${trusted[@]}"
  ask 0 . status "${trusted[@]}"
  expect 0 . status --node "localhost:${address[n1]#*:}" --timeout-ms 120000 "${trusted[@]}"

  tls_of named
  start n2 --name n2 --join "${address[n1]}" --http 127.0.0.1:0 "${tls[@]}"
  named n2 certificate_refused --node "${address[n1]}" "${trusted[@]}"
  grep -q 'IP:127.0.0.1' output || fail "status does not say what the certificate lacks"
  expect 2 'n2 is not an active member' move a1 n2 --node "${address[n1]}" --timeout-ms 1500 "${trusted[@]}"
  stop n2 TERM
  "$programs/kelpie-node" node --data n2 --join "${address[n1]}" --listen localhost:0 "${tls[@]}" 2>n2.log &
  pid[n2]=$!
  ask 0 'active on n2' move a1 n2 "${trusted[@]}"

  for name in expired:'has expired' foreign:'local issuer' server:clientAuth; do
    tls_of "${name%:*}"
    start n3 --name n3 --join "${address[n1]}" "${tls[@]}"
    await n3 "\"certificate_refused\".*${name#*:}"
    stop n3 TERM
  done
  tls_of foreign --tls other
  start n3 --name n3 --join "${address[n1]}" "${tls[@]}"
  await n3 '"certificate_refused".*of another authority'
}

# start_etcd OPTION...: one member with mutual TLS, on a loopback address of its own. It sets `etcd` to a node's options.
start_etcd() {
  local tls
  if [ ! -e member.pem ]; then
    etcd_host=127.$((RANDOM % 250 + 2)).$((RANDOM % 250 + 2)).$((RANDOM % 250 + 2))
    certify etcd_ca etcd_ca 2
    certify member etcd_ca 2 "$etcd_host"
  fi
  local client=https://$etcd_host:23790 peer=http://$etcd_host:23800
  etcd --name e --data-dir e --listen-client-urls "$client" --advertise-client-urls "$client" --listen-peer-urls "$peer" \
    --initial-advertise-peer-urls "$peer" --initial-cluster "e=$peer" --heartbeat-interval 20 --election-timeout 100 \
    --client-cert-auth --trusted-ca-file etcd_ca.pem --cert-file member.pem --key-file member.key "$@" 2>>etcd.out &
  pid[etcd]=$!
  tls_of member --etcd etcd_ca
  etcd=(--etcd "$etcd_host:23790" "${tls[@]}")
}

control_etcd() {
  ETCDCTL_API=3 etcdctl --endpoints "https://$etcd_host:23790" --cacert etcd_ca.pem --cert member.pem --key member.key \
    "$@" >output 2>&1
}

is_compacted() { ! control_etcd get x --rev "$1" && grep -q 'has been compacted' output; }

test_shared_etcd() {
  local etcd etcd_host tls count
  start_etcd
  refused 'must not contain /r/' new "${etcd[@]}" --etcd-prefix kelpie/r
  certify ca ca 2
  certify good ca 2 127.0.0.1
  tls_of good
  start n1 --name n1 "${etcd[@]}" --record records --ttl-ms 1000
  call_above a1 0
  call_above a1 1

  # The second cluster's keys are inside the first one's prefix. It compacts only once the recording is released.
  local second=("${etcd[@]}" --etcd-prefix kelpie/second --etcd-history-ms 100 --etcd-compact-shared)
  start other --name n1 "${second[@]}" "${tls[@]}"
  expect 0 '^1$' call a1 --node "${address[other]}" --timeout-ms 120000 "${tls[@]}"
  await other '"etcd_not_compacted".*delete the key kelpie-history-holds/kelpie/"'
  stop n1 TERM
  expect 0 '^trace: [0-9]+ events$' project records --out trace "${etcd[@]}"
  expect 0 'conforms to KelpieOwnership' check trace --all-specs
  control_etcd del kelpie-history-holds/kelpie/
  await other '"etcd_compactable"'
  eventually is_compacted 10
  expect 3 'it has been compacted' project records --out later "${etcd[@]}"
  expect 0 '^2$' call a1 --node "${address[other]}" --timeout-ms 120000 "${tls[@]}"
  refused 'holds none under the prefix third/' n1 "${etcd[@]}" --etcd-prefix third

  # etcd would admit a node of another authority, which no peer can reach.
  certify foreign_ca foreign_ca 2
  certify foreign foreign_ca 2 127.0.0.1
  tls_of foreign --tls foreign_ca
  start n2 --name n2 "${second[@]}" "${tls[@]}"
  await n2 '"certificate_refused".*of another authority'
  ! grep -q '"started"' n2.log || fail "a node of another authority started"
}

# etcd asks for no certificate, and gets another user.
test_foreign_keys() {
  local etcd etcd_host count revision
  start_etcd --client-cert-auth=false --trusted-ca-file ''
  etcd=(--etcd "$etcd_host:23790" --etcd-ca etcd_ca.pem --etcd-history-ms 100)
  refused 'needs all of' new "${etcd[@]}" --etcd-cert member.pem
  start n1 --name n1 "${etcd[@]}" --ttl-ms 1000
  call_above a1 0
  eventually is_compacted 2
  control_etcd put zebra 1 --write-out json
  await n1 '"etcd_not_compacted".*zebra.*--etcd-compact-shared'
  control_etcd put zebra 2 --write-out json
  revision=$(grep -oE '"revision":[0-9]+' output | cut -d: -f2)
  for _ in {1..5}; do call_above a1 "$count" && sleep 0.2; done
  control_etcd get zebra --rev "$revision" || fail "the history of another user was compacted"
  stop n1 TERM
  start n1 "${etcd[@]}" --ttl-ms 1000 --etcd-compact-shared
  eventually is_compacted "$revision"
}

# The node's user, which its certificate names, may use only the cluster's keys.
test_etcd_roles() {
  local etcd etcd_host count user
  start_etcd
  user=$(openssl x509 -in member.pem -noout -subject | sed 's/.*CN *= *//')
  eventually control_etcd user add root:secret
  control_etcd user grant-role root root
  control_etcd user add "$user:secret"
  control_etcd role add cluster
  control_etcd role grant-permission cluster --prefix readwrite kelpie
  control_etcd user grant-role "$user" cluster
  control_etcd auth enable
  start n1 --name n1 "${etcd[@]}" --ttl-ms 1000 --etcd-history-ms 100
  call_above a1 0
  await n1 '"etcd_not_compacted".*whether etcd has other users.*permission denied'
}

test_full_disk() {
  local isolate=(unshare --map-root-user --mount)
  mkdir disk
  "${isolate[@]}" mount -t tmpfs tmpfs disk 2>output || skip "cannot mount here: $(head -n 1 output)"
  "${isolate[@]}" bash "$here/node_test.sh" "$programs" mounted_disk
}

# Only test_full_disk runs it, inside its namespace.
test_mounted_disk() {
  local count exit=0
  mkdir n1
  mount -t tmpfs -o size=8m tmpfs n1
  start n1 --ttl-ms 5000
  call_above a1 0
  head -c 8M /dev/zero >n1/wal.fill 2>/dev/null || true
  for _ in {1..400}; do kelpie call a1 --node "${address[n1]}" --timeout-ms 3000 >output 2>&1 || break; done
  await n1 '"failed".*No space left on device'
  wait "${pid[n1]}" || exit=$?
  unset 'pid[n1]'
  [ $exit = 3 ] || fail "the node ended with $exit"
  rm n1/wal.fill
  start n1 --ttl-ms 1000
  call_above a1 "$count"
  stop n1 TERM
  umount n1
}

test_etcd_faults() {
  local etcd etcd_host count revision
  start_etcd --quota-backend-bytes 2000000
  start n1 --name n1 "${etcd[@]}" --ttl-ms 1000 --http 127.0.0.1:0
  call_above a1 0
  control_etcd snapshot save snapshot

  head -c 300000 /dev/zero | tr '\0' x >bytes
  while control_etcd put ballast <bytes; do :; done
  named n1 etcd_full --node "${address[n1]}"
  kelpie call a1 --node "${address[n1]}" --timeout-ms 1000 >output 2>&1 && fail "a full etcd took a commit"
  grep -q 'n1: etcd_full: ' output || fail "call does not name the full etcd"
  control_etcd del ballast
  control_etcd endpoint status --write-out json
  revision=$(grep -oE '"revision":[0-9]+' output | cut -d: -f2)
  control_etcd compact --physical "$revision"
  control_etcd defrag
  control_etcd alarm disarm
  await n1 '"etcd_writable"'
  call_above a1 "$count"
  [ "$(grep -c '"condition":"etcd_full"' n1.log)" = 1 ] || fail "the condition came and went"

  stop etcd KILL || true
  rm -r e
  control_etcd snapshot restore snapshot --name e --data-dir e --initial-cluster "e=http://$etcd_host:23800" \
    --initial-advertise-peer-urls "http://$etcd_host:23800"
  start_etcd
  named n1 store_rolled_back --node "${address[n1]}"
}

# The names exist only in a mount namespace, and the network namespace has no way to a name server.
test_host_names() {
  local isolate=(unshare --map-root-user --net --mount)
  printf '127.0.0.1 localhost\n192.0.2.1 one.example\n192.0.2.2 two.example\n' >hosts
  "${isolate[@]}" mount --bind hosts /etc/hosts 2>output || skip "cannot make namespaces here: $(head -n 1 output)"
  # shellcheck disable=SC2016  # the inner shell expands them
  "${isolate[@]}" bash -ec 'mount --bind hosts /etc/hosts; PATH=$PATH:/usr/sbin; ip link set dev lo up
    ip address add 192.0.2.1/32 dev lo; ip address add 192.0.2.2/32 dev lo; exec bash "$@"' \
    - "$here/node_test.sh" "$programs" resolved_names
}

# start_named NAME HOST OPTION...
start_named() {
  issue "$1" ca 2 "subjectAltName=DNS:$2"
  tls_of "$1"
  "$programs/kelpie-node" node --data "$1" --name "$1" --listen "$2:7400" "${tls[@]}" "${@:3}" 2>"$1.log" &
  pid[$1]=$!
  address[$1]=$2:7400
}

# Only test_host_names runs it, inside its namespaces.
test_resolved_names() {
  local tls etcd
  certify ca ca 2
  issue member ca 2 subjectAltName=DNS:two.example
  etcd --name e --data-dir e --listen-client-urls https://192.0.2.2:2379 --advertise-client-urls https://two.example:2379 \
    --heartbeat-interval 20 --election-timeout 100 --client-cert-auth --trusted-ca-file ca.pem --cert-file member.pem \
    --key-file member.key 2>etcd.out &
  pid[etcd]=$!
  tls_of member --etcd
  etcd=(--etcd two.example:2379 "${tls[@]}")
  start_named n1 one.example "${etcd[@]}"
  start_named n2 Two.Example "${etcd[@]}"
  await n2 '"serving"'
  ask 0 'active on n2' move a1 n2 "${tls[@]}"
  ask 0 '^1$' call a1 "${tls[@]}"
  ask 0 '^n2 +Active +two.example:7400$' status "${tls[@]}"
  expect 3 'lacks the subject alternative name IP:192.0.2.1' status --node 192.0.2.1:7400 --timeout-ms 1000 "${tls[@]}"
  expect 3 'any other needs mutual TLS' status --node one.example:7400
  refused 'needs mutual TLS: give --etcd-ca' n3 --etcd two.example:2379
  expect 3 'cannot resolve three.example' node --data n3 --listen three.example:7400 "${tls[@]}"
}

# in_namespaces OPTION...: a run that has to pass.
in_namespaces() {
  local exit=0
  kelpie torture --network namespaces --wait-ms 120000 --json "$@" >output 2>&1 || exit=$?
  if [ $exit = 3 ] && grep -q 'cannot make network namespaces' output; then skip "$(grep 'cannot make' output)"; fi
  [ $exit = 0 ] || fail "torture $*: exit $exit"
}

machine_network() { cat /proc/net/route && cut -d: -f1 /proc/net/dev; }

# is_unused NAMESPACE...: no process is in one of them.
is_unused() { ! grep -xFf <(printf '%s\n' "$@") <(readlink /proc/[0-9]*/ns/net 2>/dev/null) >output; }

test_torture_namespaces() {
  local before namespaces
  before=$(machine_network)
  in_namespaces --store etcd --clocks own --minutes 0 --faults cut,one_way_partition,isolate_etcd_leader --out run
  at_least takeovers 1

  # A script's background job ignores SIGINT unless it is told otherwise.
  env --default-signal=INT "$programs/kelpie-node" torture --network namespaces --out interrupted 2>torture.log &
  pid[torture]=$!
  eventually grep -qs '"serving"' interrupted/logs/n3.1.log
  mapfile -t namespaces < <(readlink "/proc/${pid[torture]}/fd/"* | grep '^net:')
  [ "${#namespaces[@]}" = 4 ] || fail "the run has ${#namespaces[@]} namespaces, not one for each node and the bridge"
  ! is_unused "${namespaces[@]}" || fail "no process is in the run's namespaces"
  [ "$(machine_network)" = "$before" ] || fail "the run changed the machine's network"
  stop torture INT || true
  eventually is_unused "${namespaces[@]}"
}

have_hosts_done_enough() { (($(sum_of '"committed"') >= 5000 && $(sum_of '"takeovers"') >= 20)); }

test_torture_namespaces_long() {
  local setup
  for setup in embedded,shared etcd,shared etcd,own; do
    torture_until have_hosts_done_enough "$setup" in_namespaces --store "${setup%,*}" --clocks "${setup#*,}"
  done
}
