#!/usr/bin/env bash
# command/java.sh at its installed place, with the command lines of the VS Code extension for TLA+.
# usage: java_test.sh SOURCE BIN
set -euo pipefail
source=$1 bin=$2
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
java="$scratch/a prefix/share/kelpie/vscode/bin/java"
install -D "$source/command/java.sh" "$java"
mkdir 'a prefix/bin' path lib jdk jdk/bin
printf '#!/usr/bin/env bash\nexec %q "$@"\n' "$bin/kelpie-checker" >'a prefix/bin/kelpie'
printf '#!/usr/bin/env bash\nprintf "real Java:"; printf " [%%s]" "$@"\n' >jdk/bin/java
chmod +x 'a prefix/bin/kelpie' jdk/bin/java
# A PATH without Java, on which the wrapper finds itself and a copy of itself.
for tool in bash readlink grep; do ln -s "$(type -P $tool)" path/; done
cp "$java" path/java
ln -s '../a prefix/bin/kelpie' path/
java_home=''

# expect EXIT PATTERN ARGUMENT...
expect() {
  local code=0
  JAVA_HOME=$java_home PATH="${java%/*}:$scratch/path" "$java" "${@:3}" >output 2>&1 || code=$?
  if [ $code != "$1" ] || ! { [ -z "$2" ] && [ ! -s output ] || grep -qE -- "${2:-^$}" output; }; then
    cat output
    echo "FAILED: java ${*:3}: exit code $code; expected $1 and a line with '$2'"
    exit 1
  fi
}

module() { printf -- '---- MODULE %s ----\n%s\n====\n' "${1##*/}" "$2" >"$1.tla"; }
module lib/Hours 'EXTENDS Naturals'
module Clock $'EXTENDS Hours\nVARIABLE h\nInit == h = 0\nNext == h\' = (h + 1) % 12\nEarly == h < 3'
module Typo 'A == B'
module Algorithm '(* --algorithm A begin skip; end algorithm *)'
echo 'INIT Init NEXT Next' >Clock.cfg
echo 'INIT Init NEXT Next INVARIANT Early' >Early.cfg
jvm=(-cp '/an extension/tools/tla2tools.jar' -XX:+UseParallelGC)
library=("${jvm[@]}" "-DTLA-Library=$scratch/lib")
ide=("${library[@]}" -Dtlc2.TLC.ide=vscode)
tlc=(tlc2.TLC Clock.tla -tool -modelcheck -config)
debug=("${ide[@]}" "${tlc[@]}" "$scratch/Clock.cfg" -simulate -noTE -debugger 'nosuspend,port=4712')

test_tlc() {
  local trace=$scratch/Early_trace_F7_W1_Mbfs.tlc
  expect 0 '^<Next line 5, .* of module Clock>: 11:12$' "${ide[@]}" "${tlc[@]}" "$scratch/Clock.cfg" -fp 7 \
    -dumptrace tlc "$trace" -workers 1 -coverage 1
  expect 12 'STARTMSG 2110' "${ide[@]}" "${tlc[@]}" "$scratch/Early.cfg" -fp 7 -dumptrace tlc "$trace"
  expect 12 'STARTMSG 2110' "${ide[@]}" "${tlc[@]}" "$scratch/Early.cfg" -cleanup -fp 7 -loadtrace tlc "$trace"
  expect 0 'STARTMSG 2186' "${ide[@]}" -Dtlc2.TLC.stopAfter=0 "${tlc[@]}" "$scratch/Clock.cfg" -simulate -cleanup
  expect 12 'STARTMSG 2110' "${ide[@]}" -Dtlc2.TLC.stopAfter=3 "${tlc[@]}" "$scratch/Clock.cfg" -simulate -invlevel 5
  expect 0 'No error has been found' "-DTLA-Library=$scratch/lib" -jar /opt/tla2tools.jar Clock
}

test_tlc
expect 0 'version "17"' -version
expect 0 "^Parsing file .*/lib/Hours.tla" "${library[@]}" tla2sany.SANY Clock.tla
expect 150 '^line 2, col 6 to line 2, col 6 of module Typo$' "${library[@]}" tla2sany.SANY Typo.tla
expect 0 '' "${jvm[@]}" pcal.trans -nocfg Clock.tla
expect 0 '' "${jvm[@]}" pcal.trans -nocfg Algorithm.tla
grep -q '^Next ==' Algorithm.tla
module Lost '(* --algorithm A begin goto far; end algorithm *)'
expect 255 '^ -- .* has no label .far' "${jvm[@]}" pcal.trans -nocfg Lost.tla
grep -q 'at line 2, column 29\.$' output
expect 1 'XMLExporter needs Java' "${library[@]}" tla2sany.xml.XMLExporter -o -u -r Clock.tla
expect 1 '-debugger is not supported' "${debug[@]}"

java_home=$scratch/jdk
test_tlc
expect 0 '^real Java: \[-version\]$' -version
expect 0 '^real Java: \[-cp\] \[/an extension/.*\[pcal.trans\] \[-nocfg\] \[Clock.tla\]$' "${jvm[@]}" pcal.trans -nocfg Clock.tla
expect 0 '^real Java: .*\[tla2sany.SANY\]' "${library[@]}" tla2sany.SANY Clock.tla
expect 0 '^real Java: .*\[-debugger\]' "${debug[@]}"
