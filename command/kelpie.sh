#!/usr/bin/env bash
# The installed command: runs the program of a verb from ../libexec/kelpie. CMake fills in the version.
# shellcheck disable=SC2034  # dispatch.sh reads name and version
set -u
name=kelpie version=@PROJECT_VERSION@
self=${BASH_SOURCE[0]}
if [ -L "$self" ] || [[ $self != */* ]]; then self=$(readlink -f -- "$self"); fi
programs=${self%/*}/../libexec/kelpie

# shellcheck source=/dev/null
source "$programs/dispatch.sh" || exit 70

run_program() {
  if [ "$1" = kelpie-node ] && [ ! -x "$programs/$1" ]; then
    echo "kelpie: this installation has no node; configure the build with -DKELPIE_NODE=ON" >&2
    exit 3
  elif [ ! -x "$programs/$1" ]; then
    echo "kelpie: the installation is incomplete: $programs/$1 is missing" >&2
    exit 70
  fi
  exec "$programs/$1" "${@:2}"
}

dispatch "$@"
