#!/usr/bin/env bash
# Writes the man page and the completion scripts. The build runs it after the programs change.
# usage: generate.sh PROGRAMS VERSION OUT [EMULATOR...]
# shellcheck disable=SC2034  # dispatch.sh reads name
set -euo pipefail
here=${BASH_SOURCE[0]%/*}
programs=$1 version=$2 out=$3 emulator=("${@:4}") name=kelpie
# shellcheck source=/dev/null
source "$here/dispatch.sh"

# The node is an optional part of the build.
if [ ! -x "$programs/kelpie-node" ]; then mapfile -t verbs < <(printf '%s\n' "${verbs[@]}" | grep -vF '|kelpie-node '); fi

run_program() {
  [[ $1 != *.sh ]] || exec "$here/$1" "${@:2}"
  exec ${emulator[@]+"${emulator[@]}"} "$programs/$1" "${@:2}"
}

# Turns a help text into roff. A line indented by two spaces starts an entry, whose text follows after two more spaces
# or on lines that are indented further.
to_roff() {
  sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e "s/'/\\\\(aq/g" -e 's/`/\\(ga/g' | awk '
    function text(line) { sub(/^ +/, "", line); if (line != "") print "\\&" line }
    /^$/ { is_open = 0; next }
    /^   / { text($0); next }
    /^  / {
      term = substr($0, 3); at = index(term, "  ")
      print ".TP"; print "\\fB" (at ? substr(term, 1, at - 1) : term) "\\fR"
      if (at) text(substr(term, at))
      is_open = 0; next
    }
    /^Usage: / { print ".PP"; print "\\fB" substr($0, 8) "\\fR"; is_open = 0; next }
    /:$/ && !is_open { print ".PP"; print "\\fI" $0 "\\fR"; next }
    { if (!is_open) print ".PP"; is_open = 1; text($0) }'
}

# section WORD...: the help of `kelpie WORD...`, then that of its subcommands.
section() {
  local help word
  if ! help=$(help_of "$@") || [ -z "$help" ]; then
    echo "generate.sh: kelpie $* --help-all failed" >&2
    exit 1
  fi
  echo ".SH KELPIE ${*^^}"
  to_roff <<<"$help"
  for word in $(subcommands <<<"$help"); do section "$@" "$word"; done
}

man_page() {
  local verb
  cat <<ROFF
.TH KELPIE 1 "" "Kelpie $version" "User Commands"
.nh
.ad l
.SH NAME
kelpie \\- check recorded executions against TLA+ specifications
.SH DESCRIPTION
ROFF
  usage | to_roff
  for verb in $(usage | subcommands); do [ "$verb" = help ] || section "$verb"; done
  cat <<'ROFF'
.SH ENVIRONMENT
.TP
.B KELPIE_SPECS
A folder that is searched for the specifications that a trace names, before the shipped ones.
.SH FILES
Paths are relative to the installation prefix, such as /usr.
.TP
.I share/kelpie/docs
The manual, and the files of the tutorial.
.TP
.I share/kelpie/specs
The shipped specifications.
.TP
.I share/kelpie/trace.proto
The schema of binary traces.
ROFF
}

mkdir -p "$out"
for shell in bash zsh fish; do (dispatch completion $shell) >"$out/completion.$shell"; done
man_page >"$out/kelpie.1.new"
gzip -9n <"$out/kelpie.1.new" >"$out/kelpie.1.gz"
rm "$out/kelpie.1.new"
