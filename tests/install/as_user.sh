#!/usr/bin/env bash
# What a user does with an installation. install_test.sh and archive_test.sh run it in a temporary folder.
# usage: as_user.sh VARIANT PREFIX SOURCE BUILD [DEMO OPTION...]
set -euo pipefail
variant=$1 prefix=$2 source=$3 build=$4 demo=("${@:5}")
share=$prefix/share/kelpie
tutorial=$share/docs/ten-minutes
mkdir path
ln -s "$prefix/bin/kelpie" path/kelpie
PATH=$PWD/path:$PATH

fail() {
  echo "FAILED: $*"
  exit 1
}

# expect EXIT PATTERN COMMAND...: the command exits with EXIT and prints a line that matches; its output stays in `output`.
expect() {
  local code=0
  "${@:3}" >output 2>&1 || code=$?
  if [ $code != "$1" ] || ! grep -qE -- "$2" output; then
    cat output
    fail "${*:3}: exit code $code; expected $1 and a line with '$2'"
  fi
}

# configure PROJECT FOLDER OPTION...
configure() { cmake -S "$1" -B "$2" -G Ninja "${@:3}"; }

# compile FOLDER: builds a user's project, and checks that no header or library came from the checkout or its build.
compile() {
  ninja -C "$1"
  { ninja -C "$1" -t deps && ninja -C "$1" -t commands; } >"$1/inputs"
  if grep -F -e " $source/" -e "-I$source" -e " $build/" "$1/inputs"; then fail "$1 uses the checkout"; fi
  if [ "$variant" != fetch ] && grep -F /protozero/ "$1/inputs"; then fail "$1 needs protozero"; fi
}

test_tutorial() {
  expect 0 'conforms to Tickets' kelpie check "$tutorial/tickets.jsonl" --spec "$tutorial/Tickets.tla"
  expect 1 'violated at event 10' kelpie check "$tutorial/tickets-broken.jsonl" --spec "$tutorial/Tickets.tla"
  [ -s "$share/trace.proto" ] || fail "trace.proto is not installed"
  [ -s "$share/docs/json-output.schema.json" ] || fail "the JSON Schema is not installed"
}

test_demo() {
  local page
  expect 0 '^([0-9]+) of \1 planted bugs caught, ([0-9]+) of \2 correct runs conform' kelpie demo "${demo[@]}"
  grep -qE 'fencingTokens\[a\] = [0-9]+ +set by event' output || fail "the demo shows no example: $(cat output)"
  grep -q '<b>11\.</b>.*href="bug-no_fencing.html"' out/demo/report.html || fail "the report does not name the gap"
  while read -r page; do
    [ -s "out/demo/$page" ] || fail "the report links to $page, which does not exist"
  done < <(grep -o 'href="[^"#]*"' out/demo/report.html | cut -d'"' -f2)
  # The command that the demo prints finds the shipped specification by itself.
  expect 1 'KelpieLease violated' bash -c "$(sed -n 's/^Explanation: *//p' output)"
}

# test_recorder PROGRAM
test_recorder() {
  "$1"
  expect 0 . kelpie trace recover killed-recorder
  expect 0 'checked 2 events' kelpie check killed-recorder --spec "$tutorial/Tickets.tla"
}

# test_lookup COMMAND...: COMMAND TRACE [SPEC] uses the installed specifications and solver, and no others.
test_lookup() {
  local solver=(counter.jsonl Counter.tla)
  [ "$1" != kelpie ] || solver=(counter.jsonl --spec Counter.tla)
  expect 0 conforms "$@" out/demo/seed-1
  expect 0 conforms "$@" "${solver[@]}"
  mkdir removed
  mv "$share/specs" "$prefix/libexec/kelpie/kelpie-z3.so" removed
  if "$@" out/demo/seed-1 >output 2>&1; then fail "$1 finds specifications outside the installation"; fi
  if "$@" "${solver[@]}" >output 2>&1; then fail "$1 finds a solver outside the installation"; fi
  mv removed/specs "$share"
  mv removed/kelpie-z3.so "$prefix/libexec/kelpie"
  rmdir removed
}

test_cmake_package() {
  configure packaged both -DCMAKE_PREFIX_PATH="$prefix"
  compile both
  test_recorder both/recorder_program
  test_lookup kelpie check
  test_lookup both/embedding_example
}

test_own_actor() { bash own_actor.sh "$prefix"; }

test_components() {
  local without_antlr=(-DCMAKE_PREFIX_PATH="$prefix" -Dkelpie_antlr4-runtime_LIBRARY=OFF)
  expect 0 'kelpie::checker is not defined' configure packaged parts "${without_antlr[@]}"
  expect 1 'kelpie::checker needs the library antlr4-runtime' configure packaged parts '-DCOMPONENTS=COMPONENTS;checker'
  expect 1 'no component nothing' configure packaged parts '-DCOMPONENTS=COMPONENTS;nothing'
  expect 0 'Generating done' configure packaged parts '-DCOMPONENTS=COMPONENTS;record' -U 'kelpie_*_LIBRARY'
  if grep -iE 'antlr|z3|rocksdb' parts/build.ninja parts/CMakeCache.txt; then fail "the recorder needs too much"; fi
}

# The tests of conformance/CMakeLists.txt whose names begin with `good` pass, and the others fail.
test_conformance_function() {
  local ctest=(ctest --test-dir 'tests [1]' --output-on-failure)
  expect 0 'Generating done' configure conformance 'tests [1]' -DCMAKE_PREFIX_PATH="$prefix" -DTUTORIAL="$tutorial"
  if grep -iE 'protobuf|antlr' 'tests [1]/CMakeCache.txt'; then fail "the command needs libraries"; fi
  expect 0 '100% tests passed, 0 tests failed out of 5' "${ctest[@]}" -R '^good'
  grep -q 'tests="2" failures="0"' 'tests [1]/good_recorded.kelpie/junit.xml' || fail "good_recorded has no JUnit file"
  expect 8 'Tickets violated at event 10' "${ctest[@]}" -R '^violation$'
  expect 8 'strict found actions that were never taken' "${ctest[@]}" -R '^strict$'
  expect 8 'Failed test dependencies: crash.record' "${ctest[@]}" -R '^crash$'
  mkdir -p 'tests [1]/nothing.kelpie/run'
  cp "$tutorial/tickets.jsonl" 'tests [1]/nothing.kelpie/run/stale.jsonl'
  expect 8 'no trace matches' "${ctest[@]}" -R '^nothing$'
  expect 1 'unknown arguments: SPECS' configure conformance 'tests [1]' -DMISTAKE='SPECS;Tickets.tla'
  expect 1 'give either TRACES or PROJECT' configure conformance 'tests [1]' -DMISTAKE='SPEC;Tickets.tla'
}

test_project_file() {
  expect 1 '^3 checks: 1 violates, 2 conform' env -C "$tutorial" kelpie check
  expect 1 . kelpie check --project "$tutorial/kelpie.toml" --shard 1/2 --save-json shard-1.json
  expect 0 . kelpie check --project "$tutorial/kelpie.toml" --shard 2/2 --save-json shard-2.json
  expect 1 '^3 checks: 1 violates, 2 conform' kelpie report shard-1.json shard-2.json --sarif kelpie.sarif
  grep -q 'violation/guard' kelpie.sarif || fail "the SARIF file has no finding"
}

# completes 'WORD...' EXPECTED: the installed script for bash offers exactly these words.
completes() {
  local COMP_WORDS COMP_CWORD COMPREPLY
  read -ra COMP_WORDS <<<"kelpie $1"
  [[ $1 != *' ' ]] || COMP_WORDS+=('')
  COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
  _kelpie kelpie
  [ "${COMPREPLY[*]}" = "$2" ] || fail "'kelpie $1' completes to '${COMPREPLY[*]}', not to '$2'"
}

test_command() {
  local verb option node_verbs=(node call status move drain project torture)
  expect 0 '^kelpie [0-9]+\.[0-9]+\.[0-9]+$' kelpie --version
  expect 3 "no verb 'test'" kelpie test
  expect 3 "no verb 'nothing'" kelpie help nothing
  expect 0 '--no-header' kelpie help trace cat
  expect 3 "no planted bug 'nothing'" kelpie demo --bug nothing
  expect 1 'FAILED: the bug no_fencing was not caught' kelpie demo --bug no_fencing --steps 5 --out short
  expect 0 'Not caught' cat short/report.html

  if [ "$variant" = clone ]; then
    node_verbs=()
    expect 3 'this installation has no node' kelpie node
  else
    expect 3 'is not an address' kelpie node --listen 7400
    # It finds the node and the checker, and then has no time for the cluster.
    expect 2 '^stall: waited 1 ms' kelpie torture --wait-ms 1 --out tortured
  fi

  gzip -dc "$prefix/share/man/man1/kelpie.1.gz" | sed 's/\\-/-/g' >manual
  for verb in check drive report init lines recheck explore tlc parse pcal trace 'trace cat' diff bench demo simulate wal 'wal repair' completion \
    "${node_verbs[@]}"; do
    # shellcheck disable=SC2086  # a verb may be two words
    expect 0 Usage kelpie $verb --help-all
    sed -n "/^\.SH KELPIE ${verb^^}\$/,/^\.SH/p" manual >section
    [ -s section ] || fail "the man page has no section for $verb"
    while read -r option; do
      grep -qF -- "$option" section || fail "the man page lacks $verb $option"
    done < <(grep -oE -- '--[a-z-]+' output)
  done

  # shellcheck source=/dev/null
  source "$prefix/share/bash-completion/completions/kelpie"
  completes 'ch' check
  completes 'help ex' explore
  completes 'trace co' convert
  completes 'trace cat --no-h' --no-header
  completes 'check a.jsonl --html' '--html --html-title'
  completes 'check --guards ' 'auto concrete z3 both'
  completes 'simulate --format k' ktrace
  completes 'check --order ' 'file causal'
  completes 'tlc -wo' -workers
  completes 'wal re' repair
  completes 'check --spec ' ''
  completes 'nothing ' ''
}

# declares PACKAGE FIELD LIBRARY...: the package's FIELD names the Debian package of each of these system libraries.
declares() {
  local field files=("${@:3}") owners owner
  field=$(dpkg-deb --field debian/"$1"_*.deb "$2")
  owners=$(dpkg-query --search "${files[@]/#/*/$(dpkg-architecture -qDEB_HOST_MULTIARCH)/}" | cut -d: -f1 | sort -u)
  for owner in $owners; do
    [[ ", $field," =~ ,\ "$owner"[\ ,] ]] || fail "$2 of $1 lacks $owner: $field"
  done
}

test_dependencies() {
  local files package
  for package in kelpie kelpie-checker kelpie-node; do
    mapfile -t files < <(readelf -d "unpacked/$package"/usr/libexec/kelpie/{kelpie-*,lib*} 2>/dev/null |
      sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p' | sort -u | comm -23 - <(find unpacked/kelpie -name 'lib*.so*' -printf '%f\n' | sort))
    declares $package Depends "${files[@]}"
    if dpkg-deb --field debian/"$package"_*.deb Depends | grep -E 'absl|fmt|grpc|pugixml|re2|rocksdb'; then
      fail "$package depends on a package that the next release of Debian lacks"
    fi
  done
  mapfile -t files < <(grep -oE ' /usr/lib/[^ ]+\.(so|a)\b' both/inputs | sed 's|.*/||' | sort -u)
  declares kelpie Recommends "${files[@]}"
  declares kelpie-dev Recommends "${files[@]}"
  if dpkg-deb --field debian/kelpie-checker_*.deb Depends Recommends | grep -E 'grpc|rocksdb|microhttpd|-dev'; then
    fail "the checker's package needs too much"
  fi
}

# Each file of `kelpie` is in exactly one of the other packages, and that of the checker works alone.
test_package_parts() {
  local checker=unpacked/kelpie-checker/usr/bin/kelpie
  diff <(find unpacked/kelpie ! -type d -printf '%P\n' | sort) <(find unpacked/kelpie-* ! -type d -printf '%P\n' | sort) ||
    fail "the parts do not add up to the package kelpie"
  expect 0 conforms $checker check counter.jsonl --spec Counter.tla
  expect 3 'install the Debian package kelpie-node' $checker node
  [ -x unpacked/kelpie-node/usr/libexec/kelpie/kelpie-node ] || fail "kelpie-node lacks its program"
  (cd unpacked/kelpie-node/usr/share/kelpie && [ -s docs/reference-system/node.md ]) || fail "kelpie-node lacks its pages"
}

# Runs the commands of the tutorial. Each line that the page shows as their output has to be printed, apart from times.
test_tutorial_page() {
  local without_times='s/[0-9.]+ m?s\b/TIME/g; s/ +$//'
  # shellcheck disable=SC2016  # fences of Markdown
  sed -n '/^```console/,/^```$/{/^```/!p}' "$share/docs/tutorial.md" >page
  sed -n 's/^\$ //p' page >commands
  mkdir tutorial
  # The page begins in an empty folder, and has the reader save each file that its commands need.
  local line name='' saved=''
  while IFS= read -r line; do
    if [ -n "$saved" ]; then
      if [ "$line" = $'\x60\x60\x60' ]; then saved=''; else printf '%s\n' "$line" >>"tutorial/$saved"; fi
    elif [[ $line =~ Save\ (it|this\ log)\ as\ .([A-Za-z.]+).:$ ]]; then
      name=${BASH_REMATCH[2]}
    elif [[ -n $name && -n $line ]]; then
      saved=$name name=''
    fi
  done <"$share/docs/tutorial.md"
  env -C tutorial bash ../commands 2>&1 | sed -E "$without_times" >printed || true
  grep -q 'violated at event' printed || fail "the tutorial shows no violation: $(cat printed)"
  if grep -vE '^(\$ |\.\.\.$)' page | sed -E "$without_times" | grep -vxFf printed; then
    fail "the tutorial does not print the lines above, but: $(cat printed)"
  fi
}

test_solver() {
  expect 0 'conforms to Counter' kelpie check counter.jsonl --spec Counter.tla
  sed s/10/11/ counter.jsonl >odd.jsonl
  expect 1 'Counter violated at event 2' kelpie check odd.jsonl --spec Counter.tla
  mv "$prefix/libexec/kelpie/libz3.so.4" .
  expect 2 'libz3' kelpie check counter.jsonl --spec Counter.tla
  mv libz3.so.4 "$prefix/libexec/kelpie"
}

test_drive() {
  local drive=(kelpie drive --spec "$share/examples/drive/ring/Ring.tla" --runs 20)
  expect 0 'conforms to Ring' "${drive[@]}" -- bash ring_adapter.sh
  expect 1 'Ring violated' "${drive[@]}" --out failure -- bash ring_adapter.sh --bug
}

# The verbs of the archive that no other test of it runs, and those that it lacks.
test_other_verbs() {
  expect 0 'No error has been found' kelpie tlc "$tutorial/Tickets.tla"
  expect 0 'No error has been found' "$share/vscode/bin/java" -cp tla2tools.jar tlc2.TLC "$tutorial/Tickets.tla"
  expect 0 . kelpie init "$tutorial/tickets.jsonl" --spec "$tutorial/Tickets.tla"
  expect 0 . kelpie trace convert "$tutorial/tickets.jsonl" tickets.ktrace
  expect 1 . kelpie diff tickets.ktrace "$tutorial/tickets-broken.jsonl" --spec "$tutorial/Tickets.tla"
  expect 0 '^  drive ' kelpie --help
  if grep -E 'simulate|reference' output; then fail "the help lists verbs that the archive lacks"; fi
  expect 3 'this installation has no reference system' kelpie demo
  expect 3 'this installation has no node' kelpie node
}

test_fetch() {
  expect 1 libprotozero-dev configure fetched fetch -DKELPIE_URL="file://$PWD/repository" -DPROTOZERO_INCLUDE_DIR=OFF
  configure fetched fetch -UPROTOZERO_INCLUDE_DIR
  compile fetch
  if grep -E -- '-Werror' fetch/inputs; then fail "the parent project gets -Werror"; fi
  if grep -iE '^(antlr|z3|rocksdb|gtest|benchmark|cpack|kelpie_(tests|werror))' fetch/CMakeCache.txt; then
    fail "more than the recorder was configured"
  fi
  expect 0 '^libkelpie_trace_file.a libkelpie_trace_proto.a libkelpie_trace_record.a libkelpie_trace_value.a $' \
    bash -c "find fetch -name '*.a' -printf '%f\n' | sort | tr '\n' ' '"
  test_recorder fetch/recorder_program
}

case $variant in
  package) tests=(tutorial project_file demo cmake_package own_actor dependencies package_parts) ;;
  prefix | clone) tests=(tutorial demo cmake_package components conformance_function command) ;;
  fetch) tests=(fetch) ;;
  root) tests=(tutorial_page solver drive project_file other_verbs) ;;
esac
for test in "${tests[@]}"; do
  "test_$test"
  echo "passed: $test"
done
