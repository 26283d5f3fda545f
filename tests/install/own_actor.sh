#!/usr/bin/env bash
# Builds the installed examples/node against the installation, runs its node, and calls it with `kelpie` and from Python.
# usage: own_actor.sh PREFIX
set -euo pipefail
prefix=$1
share=$prefix/share/kelpie
work=$(mktemp -d)
node=
trap '[ -z "$node" ] || kill -KILL "$node"; rm -rf "$work"' EXIT
cd "$work"

# expect EXIT PATTERN COMMAND...
expect() {
  local code=0
  "${@:3}" >output 2>&1 || code=$?
  [ $code = "$1" ] && grep -qE -- "$2" output && return
  cat output node.log
  echo "FAILED: ${*:3}: exit code $code; expected $1 and a line with '$2'"
  exit 1
}

start() {
  local end=$((SECONDS + 120))
  : >node.log
  build/cell_node --listen 127.0.0.1:0 2>node.log &
  node=$!
  until grep -q '"serving"' node.log || [ $SECONDS -ge $end ]; do sleep 0.05; done
  address=$(grep -m1 -oE '127\.0\.0\.1:[0-9]+' node.log)
}

stop() {
  kill -TERM "$node"
  wait "$node"
  node=
}

ask() { expect "$1" "$2" "$prefix/bin/kelpie" "${@:3}" --node "$address" --timeout-ms 120000; }

: >node.log
cp -r "$share/examples/node" example
configure=(cmake -S example -B build -G Ninja -DCMAKE_PREFIX_PATH="$prefix")
expect 1 'kelpie::node needs the library rocksdb' "${configure[@]}" -Dkelpie_rocksdb_LIBRARY=OFF
expect 0 'Generating done' "${configure[@]}" -U kelpie_rocksdb_LIBRARY
if grep -E 'libantlr|libz3|libkelpie_checker' build/build.ninja; then
  echo "FAILED: the node needs the checker's libraries"
  exit 1
fi
ninja -C build
/usr/bin/python3 -m grpc_tools.protoc -I "$share" --python_out=example --grpc_python_out=example node_service.proto

start
ask 0 '^ok$' call cell:door set open
ask 3 "cell:door rejected the message: a cell takes" call cell:door slam
ask 3 "there is no actor type 'cel'; the types are account,agent,cell,counter" call cel:door get
ask 0 '^cell:door +n1 +"open"$' status cell:door
stop
start
expect 0 '^OUTCOME_COMMITTED open$' env -u http_proxy -u https_proxy /usr/bin/python3 example/client.py "$address" cell:door get
stop
