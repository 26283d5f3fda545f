#!/usr/bin/env bash
# Runs laws for a time, from seeds that no earlier night has used. The caller's environment overrides both variables.
# usage: new_seeds.sh SECONDS COMMAND...
export KELPIE_SEED=${KELPIE_SEED:-$(date -u +%Y%m%d)0000000} KELPIE_SECONDS=${KELPIE_SECONDS:-$1}
exec "${@:2}"
