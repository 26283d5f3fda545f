#!/usr/bin/env bash
# The installed command: runs the program of a verb from ../libexec/kelpie. CMake fills in the version and the CPU.
# shellcheck disable=SC2034  # dispatch.sh reads name and version
set -u
name=kelpie version=@PROJECT_VERSION@
self=${BASH_SOURCE[0]}
if [ -L "$self" ] || [[ $self != */* ]]; then self=$(readlink -f -- "$self"); fi
programs=${self%/*}/../libexec/kelpie

# shellcheck source=/dev/null
source "$programs/dispatch.sh" || exit 70

has_program() { [ -x "$programs/$1" ]; }

run_program() {
  if has_program "$1"; then
    shopt -s execfail
    # shellcheck disable=SC2093  # with execfail, it returns if the program does not start
    exec "$programs/$1" "${@:2}"
    say "$1 did not start. It needs Linux with glibc on @CMAKE_SYSTEM_PROCESSOR@;" \
      "on other systems use the container image (share/kelpie/docs/install.md)"
    exit 3
  fi
  case $1 in
    kelpie-node)
      say "this installation has no node; install the Debian package kelpie-node, or build with -DKELPIE_NODE=ON"
      exit 3
      ;;
    kelpie-demo | kelpie-simulate | kelpie-wal)
      say "this installation has no reference system; install the Debian package kelpie-checker, or use a checkout"
      exit 3
      ;;
  esac
  say "the installation is incomplete: $programs/$1 is missing"
  exit 70
}

dispatch "$@"
