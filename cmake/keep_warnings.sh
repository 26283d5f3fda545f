#!/bin/sh
# Runs a compiler, and keeps its warnings beside the object file. `./kelpie test` fails on them, so it can share its
# build with a user, for whom a warning must not be an error.
# usage: keep_warnings.sh COMMAND... -o OBJECT ...
previous='' warnings=''
for argument; do
  [ "$previous" != -o ] || warnings=$argument.warnings
  previous=$argument
done
[ -n "$warnings" ] || exec "$@"
"$@" 2>"$warnings"
code=$?
cat "$warnings" >&2
[ -s "$warnings" ] || rm -f "$warnings"
exit $code
