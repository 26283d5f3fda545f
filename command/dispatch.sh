# shellcheck shell=bash disable=SC2154
# The table of verbs and the dispatcher. The installed `kelpie`, ./kelpie and the generator of the man page source it.
#
# The caller sets `name` (the command as the user types it) and `version`, defines `run_program PROGRAM ARGUMENT...`,
# which does not return, and calls `dispatch "$@"`.

# VERB|PROGRAM AND ITS FIRST ARGUMENTS|SUMMARY
verbs=(
  'check|kelpie-checker check|check that traces conform to their TLA+ specifications'
  'drive|kelpie-checker drive|test a system with inputs that its specification chooses'
  'report|kelpie-checker report|merge the results of check --shard, and write reports for CI'
  'init|kelpie-checker init|write a first mapping from the lines of a log to the actions of a specification'
  'lines|kelpie-checker lines|print each line of a log as a mapping sees it'
  'recheck|kelpie-checker recheck|verify a behavior that check --witness wrote, without the search'
  'explore|kelpie-checker explore|model-check a specification, breadth first'
  'tlc|kelpie-checker tlc|model-check with the command line, output and exit codes of TLC'
  'parse|kelpie-checker parse|report syntax and name errors in specifications'
  'pcal|kelpie-checker pcal|write the translation of a PlusCal algorithm into its module'
  'trace|kelpie-trace trace|print, verify, convert, merge and recover traces'
  'diff|kelpie-checker diff|compare two runs, two sets of runs, or two revisions of a specification'
  'bench|bench.sh|compare the hot paths of a project with another revision or a baseline'
  'demo|kelpie-demo|check simulated clusters and catch the bugs planted in them'
  'simulate|kelpie-simulate|record a deterministic run of the reference cluster'
  'wal|kelpie-wal|verify, print and repair the write-ahead log of a stopped node'
  'node|kelpie-node node|run a node of the reference cluster'
  'call|kelpie-node call|call an actor of a running cluster'
  'status|kelpie-node status|print the members and actors of a running cluster'
  'move|kelpie-node move|migrate an actor to another node'
  'drain|kelpie-node drain|move all actors off a node, and let it leave'
  'project|kelpie-node project|turn the records of real nodes into a trace (unrelated to kelpie.toml)'
  'torture|kelpie-node torture|run real nodes under faults, and check the run'
  'completion|completion|print the completion script for bash, zsh or fish'
)

messages=''
# say WORD...: prints a message, and keeps it for print_error_json.
say() {
  printf 'kelpie: %s\n' "$*" >&2
  messages+="${messages:+$'\n'}kelpie: $*"
}

# print_error_json EXIT: the object that trace/io/program.cpp prints for a program.
print_error_json() {
  local LC_ALL=C text code=internal outcome=internal
  case $1 in 3) code=bad-input outcome=bad_input ;; 70) ;; *) return ;; esac
  text=${messages//\\/\\\\}
  text=${text//\"/\\\"}
  text=${text//$'\n'/\\n}
  text=${text//[[:cntrl:]]/?}
  # JSON has to be UTF-8, and a file name need not be.
  iconv -f UTF-8 -t UTF-16 <<<"$text" &>/dev/null || text=${text//[![:print:]]/?}
  printf '{"format":"kelpie.error/1","verdict":"%s","result":"%s","exit":%d,"error":{"code":"%s","message":"%s"}}\n' \
    $outcome $outcome "$1" $code "$text"
}

# fail_in_json ARGUMENT...: with --json among them, a failure of this shell prints an object. A program that replaces
# the shell prints its own.
fail_in_json() {
  local word
  for word in "$@"; do
    case $word in
      --) return ;;
      --json) trap 'print_error_json $?' EXIT ;;
    esac
  done
}

# has_program PROGRAM: whether the help lists its verbs. An installation that may lack programs redefines this.
has_program() { true; }

# list_verbs yes|no: the verbs that belong to the reference system, or the others.
list_verbs() {
  local row program is_reference
  for row in "${verbs[@]}"; do
    program=${row#*|} program=${program%%[ |]*}
    case $program in kelpie-demo | kelpie-simulate | kelpie-wal | kelpie-node) is_reference=yes ;; *) is_reference=no ;; esac
    [ $is_reference = no ] || has_program "$program" || continue
    if [ $is_reference = "$1" ]; then printf '  %-12s%s\n' "${row%%|*}" "${row##*|}"; fi
  done
}

usage() {
  local reference
  reference=$(list_verbs yes)
  printf 'Checks that recorded executions of a system conform to its TLA+ specification.\n'
  printf 'Usage: %s VERB [OPTIONS]\n\nVerbs:\n' "$name"
  list_verbs no
  printf '  help        print the options of a verb: %s help check\n' "$name"
  [ -z "$reference" ] || printf '\nVerbs of the reference system, an example cluster that tests Kelpie:\n%s\n' "$reference"
  cat <<TEXT

Options:
  -h,--help   print this help
  --version   print the version

Exit status:
  0           the trace conforms, or the verb succeeded
  1           a violation or a difference was found
  2           inconclusive, for example because a limit was reached
  3           bad input or bad options
  70          internal error
TEXT
}

dispatch() {
  local verb=${1:-help} row program
  fail_in_json "$@"
  shift $(($# > 0))
  case $verb in
    --version) echo "kelpie $version"; exit ;;
    --help | --help-all | -h) usage; exit ;;
    help)
      case ${1:-help} in help | -*) usage; exit ;; esac
      dispatch "$@" --help
      ;;
  esac
  for row in "${verbs[@]}"; do
    [ "${row%%|*}" = "$verb" ] || continue
    row=${row#*|}
    # shellcheck disable=SC2206  # split into words
    program=(${row%|*})
    [ "${program[0]}" = completion ] || run_program "${program[@]}" "$@"
    # shellcheck source=/dev/null
    source "${BASH_SOURCE[0]%/*}/completion.sh"
    completion "$@"
    exit
  done
  say "no verb '$verb'"
  usage >&2
  exit 3
}

# help_of WORD...: the whole help text of `kelpie WORD...`.
help_of() { (dispatch "$@" --help-all) 2>/dev/null </dev/null; }

# Reads a help text and prints the verbs or subcommands that it lists.
subcommands() { awk '/^[^ ]/ { is_listed = /^(Verbs|Subcommands).*:$/ } is_listed && /^  [a-z]/ { print $1 }'; }
