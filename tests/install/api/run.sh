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

# Each header of the manual's table compiles alone, and the compiler reads all that is installed.
# shellcheck disable=SC2016
sed -n '/^## Installed headers/,$p' "$source/docs/embedding.md" | cut -s -d'|' -f3 | grep -oE '`[a-z_/]+\.h`' | tr -d '`' >named
ln -s "$prefix/include/kelpie" include
while read -r header; do
  "${CXX:-c++}" -std=c++20 -fsyntax-only -Iinclude -MD -MF used.d -x c++ - <<<"#include \"$header\""
  tr ' ' '\n' <used.d | sed -n 's|^include/||p'
done <named | sort -u >needed
find include/ -type f -printf '%P\n' | sort >installed
comm -3 needed installed | expect_none 'the installed headers differ from the named ones and those that they include'
tail -n +101 installed | expect_none 'more than 100 headers are installed'

# shellcheck disable=SC2016
sed -n '/^## Functions/,/^## Checking/p' "$source/docs/embedding.md" | cut -s -d'|' -f2 | grep -oE '`\w+`' | tr -d '`' |
  while read -r name; do grep -qE "\b${name}[(:]" api_program.cpp || echo "$name"; done |
  expect_none 'api_program.cpp does not call these functions of the manual'

cmake -S api -B api/build -G Ninja -DCMAKE_PREFIX_PATH="$prefix"
ninja -C api/build
mkdir files
cd files
PATH=$prefix/bin:$PATH ../api/build/api_program
