#!/usr/bin/env bash
# The steps of the GitHub action; action.yml describes their inputs and outputs.
# usage: action.sh locate|build|run
set -euo pipefail
package_folder=$RUNNER_TEMP/kelpie-package
outputs=(json sarif junit markdown lcov html)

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

# attempt MESSAGE COMMAND...: if the command fails, shows its output and ends the step with the message.
attempt() {
  local log=$RUNNER_TEMP/kelpie-install.log
  "${@:2}" >"$log" 2>&1 </dev/null && return 0
  print_inert "$log"
  refuse "$1"
}

# unpack ARCHIVE: puts its `kelpie` on the PATH of the later steps.
unpack() {
  local folder
  folder=$(mktemp -d "$RUNNER_TEMP/kelpie-installed.XXXXXX")
  attempt 'the archive cannot be unpacked; give the file kelpie-VERSION-linux-CPU.tar.gz' \
    tar --extract --gzip --force-local --file "$1" --directory "$folder" --strip-components 1 --no-same-owner
  [ -f "$folder/bin/kelpie" ] || refuse 'the archive has no bin/kelpie; give the file kelpie-VERSION-linux-CPU.tar.gz'
  attempt "Kelpie does not start on this runner; it needs Linux with glibc 2.34 or newer, and the archive for $(uname -m)" \
    "$folder/bin/kelpie" check --help
  echo "$folder/bin" >>"$GITHUB_PATH"
}

install_given_archive() {
  local archive file expected found headers=
  archive=${INPUT_ARCHIVE//'{machine}'/$(uname -m)}
  file=$archive
  # The whole line of a .sha256 file is accepted too, and a further line for each other machine.
  [[ ${INPUT_SHA256,,} =~ ^(([0-9a-f]{64})([[:space:]].*)?)?$ ]] || refuse 'the input sha256 must be 64 hexadecimal digits'
  expected=$(sed -nE 's/^([0-9a-f]{64})([[:space:]].*)?$/\1/p' <<<"${INPUT_SHA256,,}")
  expected=${expected//$'\n'/ or }
  if [[ $file =~ ^https?:// ]]; then
    [ -n "$expected" ] || refuse 'an archive from a URL needs the input sha256'
    type -P curl >/dev/null || refuse 'an archive from a URL needs curl; install it, or give a path'
    file=$RUNNER_TEMP/kelpie-download.tar.gz
    # The token stays off the command line, and curl does not send it to another host after a redirect.
    if [ -n "${INPUT_TOKEN:-}" ]; then
      [[ $archive =~ ^(https://|http://127\.0\.0\.1[:/]) ]] || refuse 'the input token needs a URL with https'
      [[ $INPUT_TOKEN =~ ^[[:graph:]]+$ ]] || refuse 'the input token has a blank or a line break'
      headers="Authorization: Bearer $INPUT_TOKEN"$'\nAccept: application/octet-stream'
    fi
    attempt 'the archive cannot be downloaded' curl --silent --show-error --fail --location --globoff --retry 3 \
      --header @<(printf '%s\n' "$headers") \
      --max-time 300 --max-filesize 500M --output "$file" --url "$archive"
  elif [[ $file != /* ]]; then
    file=$GITHUB_WORKSPACE/$file
  fi
  [ -f "$file" ] || refuse 'the input archive is neither a URL nor a file; a path is relative to the workspace'
  found=$(sha256sum <"$file")
  found=${found%% *}
  [[ -z $expected || $expected == *"$found"* ]] || refuse "the archive has the SHA-256 $found, but the input sha256 is $expected"
  unpack "$file"
}

# Sets outputs only if Kelpie has to be built. The built archive depends on the action's sources and on the CPU.
locate() {
  local digest
  if [ -n "$INPUT_ARCHIVE" ]; then install_given_archive; return; fi
  [ -z "$INPUT_SHA256" ] || refuse 'the input sha256 needs the input archive'
  if type -P kelpie >/dev/null; then return 0; fi
  digest=$(cd "$GITHUB_ACTION_PATH" && {
    find . \( -name .git -o -path ./build \) -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
    uname -m
  } | sha256sum)
  set_output cache-key "kelpie-archive-${digest%% *}"
  set_output package-folder "$package_folder"
}

# The build needs Debian 12, so another system runs it in a container.
build() {
  local builder
  if compgen -G "$package_folder/*.tar.gz" >/dev/null; then
    echo 'Kelpie comes from the cache of an earlier build. The input archive makes builds needless.'
  else
    if grep -qx 'VERSION_CODENAME=bookworm' /etc/os-release; then
      builder=(bash "$GITHUB_ACTION_PATH/kelpie" package --archive --out "$package_folder" --no-profile)
    elif type -P docker >/dev/null; then
      builder=(docker run --rm --volume "$GITHUB_ACTION_PATH:/source:ro" --volume "$package_folder:/out" debian:12
        bash -ec 'cp -r /source /kelpie; rm -rf /kelpie/build; bash /kelpie/kelpie package --archive --out /out --no-profile')
    else
      refuse 'set the input archive: kelpie is not on the PATH, and building it needs Debian 12 or Docker'
    fi
    echo '::warning title=Kelpie is being built::The input archive is not set and kelpie is not on the PATH, so the action' \
      'compiles Kelpie, which takes about 20 CPU minutes. With the input archive it installs in seconds.'
    mkdir -p "$package_folder"
    "${builder[@]}"
  fi
  unpack "$package_folder"/*.tar.gz
}

# Sets `words` from the input `arguments`. A line is cut before each --option and after it. Other blanks belong to a
# value, and so do all blanks of a line that begins with --option=.
read_arguments() {
  local line piece option='--[a-z][a-z0-9-]*'
  while IFS= read -r line; do
    if [[ $line =~ ^$option= ]]; then words+=("$line"); continue; fi
    line=$(sed -E "s/(^|[[:blank:]]+)($option)/\n\2/g" <<<"$line" | sed -E "s/^($option)[[:blank:]]+/\1\n/")
    while IFS= read -r piece; do
      if [ -n "$piece" ]; then words+=("$piece"); fi
    done <<<"$line"
  done <<<"${INPUT_ARGUMENTS//$'\r'/}"
}

# given OPTION: prints the value that `words` has for the option, and fails if it has none.
given() {
  local word previous=''
  for word in "${words[@]}"; do
    if [ "$previous" = "$1" ]; then printf '%s\n' "$word"; return 0; fi
    if [[ $word == "$1="* ]]; then printf '%s\n' "${word#*=}"; return 0; fi
    previous=$word
  done
  return 1
}

# is_written OUTPUT: did this run write the output's file? One that the arguments name may be left from an earlier run.
is_written() { [[ -f ${files[$1]:-} && ! ${files[$1]} -ot $folder/started ]]; }

# run_verbs: each verb leaves its JSON result in $folder/results. One that gives none ends the step;
# `kelpie report` rejects any other output that is no result.
run_verbs() {
  local verb more word previous='' accepted=()
  mkdir "$folder/results"
  # The verbs decide --strict, so they get --accept-doubt too. `kelpie report` gets all arguments.
  for word in "${words[@]}"; do
    if [[ ${word%%=*} == --accept-doubt || $previous == --accept-doubt ]]; then accepted+=("$word"); fi
    previous=$word
  done
  for verb in "${verbs[@]}"; do
    more=("${accepted[@]}")
    [ ${#verbs[@]} != 1 ] || more=("${words[@]}")
    [[ $INPUT_COVERAGE == false || $verb == diff || $verb == bench ]] || more=(--coverage "${more[@]}")
    kelpie "$verb" --json "${more[@]}" >"$folder/results/$verb.json" 2>"$folder/$verb.txt" </dev/null || true
    print_inert "$folder/$verb.txt"
    if [ ! -s "$folder/results/$verb.json" ] || grep -q '^{"format": *"kelpie.error/' "$folder/results/$verb.json"; then
      refuse "kelpie $verb gave no result; see its messages above"
    fi
  done
  [ ${#verbs[@]} != 1 ] || words=("${accepted[@]}")
}

run() {
  local folder line words=() options=() verbs=() wanted=(json html) name option path code=0
  read -ra verbs <<<"${INPUT_VERBS:-check}"
  [[ " ${verbs[*]}" =~ ^( (check|drive|diff|bench))+$ ]] || refuse 'the input verbs must list check, drive, diff or bench'
  [[ ${verbs[*]} == check || -z $INPUT_SHARD$INPUT_RESULTS ]] || refuse 'the inputs shard and results exclude the input verbs'
  case $INPUT_COVERAGE in true | false) ;; *) refuse 'the input coverage must be true or false' ;; esac
  [[ $INPUT_SHARD =~ ^([0-9]+/[0-9]+)?$ ]] || refuse 'the input shard must have the form I/N, such as 2/4'
  [[ -z $INPUT_SHARD || -z $INPUT_RESULTS ]] || refuse 'the inputs shard and results exclude each other'
  read_arguments

  folder=$(mktemp -d "$RUNNER_TEMP/kelpie.XXXXXX")
  if [ "${verbs[*]}" != check ]; then
    run_verbs
    words+=(--partial)
    INPUT_RESULTS=$folder/results
  fi
  local -A files=() names=([json]=result.json [sarif]=kelpie.sarif [junit]=junit.xml [markdown]=summary.markdown
    [lcov]=lcov.info [html]=report.html)
  if [ -n "$INPUT_SHARD" ]; then
    names[json]=shard-${INPUT_SHARD/\//-of-}.json
    options=(--shard "$INPUT_SHARD")
    [ "$INPUT_COVERAGE" = false ] || options+=(--coverage)
  else
    options=(--github)
    given --source-root >/dev/null || options+=(--source-root "$GITHUB_WORKSPACE")
    wanted+=(sarif junit markdown)
    [ "$INPUT_COVERAGE" = false ] || wanted+=(lcov)
  fi
  # A report goes where the arguments say, or else into the folder.
  for name in "${outputs[@]}"; do
    option=--${name/json/save-json}
    if path=$(given "$option"); then
      if [[ $path == /* ]]; then files[$name]=$path; else files[$name]=$PWD/$path; fi
    elif [[ " ${wanted[*]} " == *" $name "* ]]; then
      files[$name]=$folder/${names[$name]}
      options+=("$option" "${files[$name]}")
    fi
  done
  if [ -n "$INPUT_RESULTS" ]; then
    options=(report "${options[@]}" "${words[@]}" -- "$INPUT_RESULTS")
  else
    options=(check "${options[@]}" "${words[@]}")
  fi

  : >"$folder/started"
  kelpie "${options[@]}" >"$folder/stdout.txt" 2>"$folder/stderr.txt" </dev/null || code=$?
  # With --github, Kelpie has made its text inert itself, and the annotations after it are to be obeyed.
  if [ -z "$INPUT_SHARD" ] && is_written json; then
    cat "$folder/stdout.txt"
  else
    print_inert "$folder/stdout.txt"
  fi
  print_inert "$folder/stderr.txt"

  for name in "${outputs[@]}"; do
    if is_written "$name"; then set_output "$name" "${files[$name]}"; fi
  done
  if is_written markdown; then cat "${files[markdown]}" >>"$GITHUB_STEP_SUMMARY"; fi
  if ! is_written json; then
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
  locate | build | run) "$1" ;;
  *) echo "usage: action.sh locate|build|run" >&2; exit 3 ;;
esac
