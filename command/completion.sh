# shellcheck shell=bash disable=SC2154
# The verb `completion`; dispatch.sh sources it. The script for a shell only passes the typed words back to
# `kelpie completion --words`, which reads the candidates from --help-all, so no list of options exists twice.

completion_usage() {
  cat <<TEXT
Prints the script that makes a shell complete verbs, options and their values.
Usage: $name completion SHELL

Arguments:
  SHELL                       bash, zsh or fish

Examples:
  source <(kelpie completion bash)
      Turns completion on in the current shell.
TEXT
}

# candidates WORD...: what may replace the last word. Prints nothing where a file name belongs.
candidates() {
  local current=${*: -1} previous='' path=() word help has_arguments=''
  [ $# -lt 2 ] || previous=${*: -2:1}
  help=$(usage)
  # Only listed verbs and subcommands are run, and only with --help-all.
  for word in "${@:1:$#-1}"; do
    [ "$word" != help ] || [ ${#path[@]} -gt 0 ] || continue
    subcommands <<<"$help" | grep -qxF -- "$word" || { has_arguments=yes; break; }
    path+=("$word")
    help=$(help_of "${path[@]}")
  done
  if [[ $current == -* ]]; then
    awk '/^  -/ { sub(/=.*/, "=", $1); gsub(/,/, "\n", $1); print $1 }' <<<"$help"
  elif [[ $previous == -* ]]; then
    # A choice is written as a|b after the option's name.
    option=$previous awk '/^  -/ && index("," $1 ",", "," ENVIRON["option"] ",") && $2 ~ /[|]/ {
      sub(/[.]+$/, "", $2); gsub(/[|]/, "\n", $2); print $2 }' <<<"$help"
  elif [ "$previous" = completion ]; then
    printf '%s\n' bash zsh fish
  elif [ -z "$has_arguments" ]; then
    subcommands <<<"$help"
  fi | while IFS= read -r word; do
    if [[ $word == "$current"* ]]; then printf '%s\n' "$word"; fi
  done
}

completion() {
  case ${1:-} in
    --words) [ $# -lt 2 ] || candidates "${@:2}" ;;
    --help | --help-all | -h) completion_usage ;;
    bash)
      cat <<'SCRIPT'
_kelpie() {
  mapfile -t COMPREPLY < <("${1/#\~/$HOME}" completion --words "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _kelpie kelpie
SCRIPT
      ;;
    zsh)
      cat <<'SCRIPT'
#compdef kelpie
_kelpie() {
  local -a found
  found=(${(f)"$(${~words[1]} completion --words "${(@)words[2,CURRENT]}" 2>/dev/null)"})
  compadd -a found || _files
}
if [[ ${funcstack[1]} == _kelpie ]]; then _kelpie "$@"; else compdef _kelpie kelpie; fi
SCRIPT
      ;;
    fish)
      cat <<'SCRIPT'
function __kelpie_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    $words[1] completion --words $words[2..] "$current" 2>/dev/null | string match -e ''
    or __fish_complete_path "$current"
end
complete -c kelpie -f -a '(__kelpie_complete)'
SCRIPT
      ;;
    *) completion_usage >&2; return 3 ;;
  esac
}
