#!/usr/bin/env bash
# usage: with-server.sh COMMAND...
# Runs the command beside a new PostgreSQL server, which listens only on a socket in a temporary folder.
# PG_BIN is the folder of initdb and postgres; the default is that on the PATH, or else Debian 12's.
set -eu
bin=${PG_BIN:-$(dirname "$(realpath "$(type -P initdb || echo /usr/lib/postgresql/15/bin/initdb)")")}
folder=$(mktemp -d)
server=
stop() {
  if [ -n "$server" ] && kill -INT "$server" 2>/dev/null; then wait "$server" || true; fi
  rm -rf "$folder"
}
trap stop EXIT
fail() {
  cat "$folder/log" >&2
  echo "with-server.sh: PostgreSQL in $bin did not start" >&2
  exit 3
}

launch=(env -C "$folder")
if [ "$(id -u)" = 0 ]; then  # PostgreSQL does not run as root
  chown nobody "$folder"
  launch+=(setpriv --reuid=nobody --regid=nogroup --clear-groups)
fi
"${launch[@]}" "$bin/initdb" --no-sync --no-locale --auth=trust --username=kelpie data >"$folder/log" 2>&1 || fail
"${launch[@]}" "$bin/postgres" -D data -k "$folder" -p 5432 -c listen_addresses= -c fsync=off -c jit=off \
  -c synchronous_commit=off -c autovacuum=off -c log_min_messages=fatal >>"$folder/log" 2>&1 &
server=$!
until grep -qs '^ready' "$folder/data/postmaster.pid"; do
  kill -0 "$server" 2>/dev/null || fail
  sleep 0.05
done
env -u PGHOSTADDR -u PGSERVICE PGHOST="$folder" PGPORT=5432 PGUSER=kelpie PGDATABASE=postgres "$@"
