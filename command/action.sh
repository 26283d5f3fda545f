#!/usr/bin/env bash
# The steps of the GitHub action; action.yml describes their inputs and outputs.
# usage: action.sh locate|install|run
set -euo pipefail
package_folder=$RUNNER_TEMP/kelpie-package

set_output() { printf '%s=%s\n' "$1" "$2" >>"$GITHUB_OUTPUT"; }

refuse() {
  echo "::error title=Kelpie::$1"
  set_output exit-code 3
  exit 3
}

# Prints a file so that the runner finds no workflow command in it.
print_inert() {
  local token
  [ -s "$1" ] || return 0
  token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
  printf '::stop-commands::%s\n%s\n::%s::\n' "$token" "$(cat "$1")" "$token"
}

# Sets no output if `kelpie` is installed. The package depends on the action's sources and on the system.
locate() {
  local digest
  if type -P kelpie >/dev/null; then return 0; fi
  digest=$(cd "$GITHUB_ACTION_PATH" && {
    find . \( -name .git -o -path ./build \) -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
    cat /etc/os-release
    uname -m
  } | sha256sum)
  set_output cache-key "kelpie-${digest%% *}"
  set_output package-folder "$package_folder"
}

install() {
  local sudo=()
  [ "$(id -u)" = 0 ] || sudo=(sudo)
  compgen -G "$package_folder/*.deb" >/dev/null || bash "$GITHUB_ACTION_PATH/kelpie" package --out "$package_folder"
  "${sudo[@]}" apt-get update -qq
  "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$package_folder"/*.deb
}

run() {
  local folder line words=() options=() name code=0
  case $INPUT_COVERAGE in true | false) ;; *) refuse 'the input coverage must be true or false' ;; esac
  [[ $INPUT_SHARD =~ ^([0-9]+/[0-9]+)?$ ]] || refuse 'the input shard must have the form I/N, such as 2/4'
  [[ -z $INPUT_SHARD || -z $INPUT_RESULTS ]] || refuse 'the inputs shard and results exclude each other'
  while IFS= read -r line; do
    if [ -n "$line" ]; then words+=("$line"); fi
  done <<<"${INPUT_ARGUMENTS//$'\r'/}"

  folder=$(mktemp -d "$RUNNER_TEMP/kelpie.XXXXXX")
  local -A files=([json]=result.json [sarif]=kelpie.sarif [junit]=junit.xml [markdown]=summary.markdown [lcov]=lcov.info
    [html]=report.html)
  if [ -n "$INPUT_SHARD" ]; then
    files[json]=shard-${INPUT_SHARD/\//-of-}.json
    options=(--shard "$INPUT_SHARD")
    [ "$INPUT_COVERAGE" = false ] || options+=(--coverage)
  else
    options=(--github --source-root "$GITHUB_WORKSPACE")
    for name in sarif junit markdown; do options+=("--$name" "$folder/${files[$name]}"); done
    [ "$INPUT_COVERAGE" = false ] || options+=(--lcov "$folder/${files[lcov]}")
  fi
  options+=(--save-json "$folder/${files[json]}")
  if [ -n "$INPUT_RESULTS" ]; then
    options=(report "${options[@]}" "${words[@]}" -- "$INPUT_RESULTS")
  else
    options=(check "${options[@]}" --html "$folder/${files[html]}" "${words[@]}")
  fi

  kelpie "${options[@]}" >"$folder/stdout.txt" 2>"$folder/stderr.txt" </dev/null || code=$?
  # With --github, Kelpie has made its text inert itself, and the annotations after it are to be obeyed.
  if [[ -z $INPUT_SHARD && -f $folder/${files[json]} ]]; then
    cat "$folder/stdout.txt"
  else
    print_inert "$folder/stdout.txt"
  fi
  print_inert "$folder/stderr.txt"

  for name in json sarif junit markdown lcov html; do
    if [ -f "$folder/${files[$name]}" ]; then set_output "$name" "$folder/${files[$name]}"; fi
  done
  if [ -f "$folder/${files[markdown]}" ]; then cat "$folder/${files[markdown]}" >>"$GITHUB_STEP_SUMMARY"; fi
  if [ ! -f "$folder/${files[json]}" ]; then
    # An argument such as --help ends Kelpie with 0 although nothing was checked.
    [ $code != 0 ] || code=3
    line=$(head -n 20 "$folder/stderr.txt")
    line=${line//'%'/%25}
    echo "::error title=Kelpie gave no result::${line//$'\n'/%0A}"
  fi
  set_output exit-code $code
  exit $code
}

case ${1:-} in
  locate | install | run) "$1" ;;
  *) echo "usage: action.sh locate|install|run" >&2; exit 3 ;;
esac
