#!/usr/bin/env bash
# usage: record.sh DIR [AMOUNT]
# Starts a real node on a free loopback port, makes four calls, stops the node, and writes its trace to DIR.
set -eu
out=${1:?usage: record.sh DIR [AMOUNT]} amount=${2:-5}
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT

kelpie node --help >/dev/null  # a checkout builds the node here
# With this time to live, the run ends before the first renewal of the session.
kelpie node --data "$work/data" --record "$work/records" --listen 127.0.0.1:0 --ttl-ms 60000 2>"$work/log" &
node=$!
for _ in $(seq 600); do
  if grep -qs '"primary"' "$work/log" || ! kill -0 "$node" 2>/dev/null; then break; fi
  sleep 0.1
done
grep -q '"primary"' "$work/log" || { echo "record.sh: the node did not start" >&2; cat "$work/log" >&2; exit 3; }
address=$(grep -m1 '"listening"' "$work/log" | grep -oE '127\.0\.0\.1:[0-9]+')

call() { kelpie call --node "$address" --client shop "$@" >/dev/null; }
call --sequence 1 a1
call --sequence 2 a1
call --sequence 1 account:ann deposit "$amount"
call --sequence 2 account:ann withdraw 5

kill "$node"
wait "$node"
mkdir -p "$(dirname "$out")"
kelpie project "$work/records" --out "$out" --force
