#!/usr/bin/env bash
# Checks the C++ interface of an installation. install_test.sh runs it in a temporary copy of tests/install.
# usage: api/run.sh PREFIX SOURCE
set -euo pipefail
prefix=$1 source=$2
export LC_ALL=C

# expect_none PROBLEM: standard input is empty.
expect_none() {
  if grep .; then
    echo "FAILED: $1"
    exit 1
  fi
}

sed '/^#/d; s/ .*//' "$source/cmake/public_headers.txt" "$source/checker/compat/released_headers.txt" | sort -u >listed
grep -rhoE '^#include "[^"]+' "$prefix/include/kelpie" | cut -d'"' -f2 | sort -u - listed >allowed
find "$prefix/include/kelpie" -type f -printf '%P\n' | sort >installed
comm -23 listed installed | expect_none 'these headers are not installed'
comm -13 allowed installed | expect_none 'these headers are installed, and neither listed nor included'

# shellcheck disable=SC2016
sed -n '/^## Functions/,/^## Checking/p' "$source/docs/embedding.md" | cut -s -d'|' -f2 | grep -oE '`\w+`' | tr -d '`' |
  while read -r name; do grep -qE "\b${name}[(:]" api_program.cpp || echo "$name"; done |
  expect_none 'api_program.cpp does not call these functions of the manual'

sed -n 's/^\([^# ]*\) .*/#include "\1"/p' "$source/checker/compat/released_headers.txt" | grep -v '""' >generated_headers.h
cmake -S api -B api/build -G Ninja -DCMAKE_PREFIX_PATH="$prefix"
ninja -C api/build
mkdir files
cd files
../api/build/api_program
