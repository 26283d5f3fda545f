#!/usr/bin/env bash
# Checks simulated runs of the node from a random seed on, and prints the command that repeats each failure.
# usage: new_seeds.sh PROGRAMS [OPTION OF check.sh]...
set -eu

KELPIE_BIN=$1
shift
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cat >"$folder/kelpie" <<'TEXT'
#!/bin/sh
if [ "$1" = simulate ]; then shift; exec "$KELPIE_BIN/kelpie-simulate" "$@"; fi
exec "$KELPIE_BIN/kelpie-checker" "$@"
TEXT
chmod +x "$folder/kelpie"
export KELPIE_BIN PATH=$folder:$PATH
"$(dirname "$0")/../../../examples/node-checks/check.sh" --rounds 0 --keep-going --out new-seeds "$@"
