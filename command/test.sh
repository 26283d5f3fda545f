# shellcheck shell=bash disable=SC2154
# The verb `test` of a checkout. ./kelpie sources this file, and defines root, build, the lists of packages and the
# functions that build. tests/tiers.cmake puts each test into a tier or a slice.

# shellcheck source=/dev/null
source "$root/command/testing/packages.sh"

sanitized_part_count=6
slices=(extended laws tables examples servers mutants seeds torture-gaps torture-long torture-hosts debian13 compilers aarch64 spark
  threads lint)
for ((part = 1; part <= sanitized_part_count; ++part)); do slices+=("sanitized-$part"); done

test_usage() {
  cat <<TEXT
usage: ./kelpie test [quick|ci|release|fuzz|lint|all] [ctest options]
       ./kelpie test changed [REVISION] [ctest options]
       ./kelpie test nightly [SLICE|long|sanitized] [ctest options]
The three tiers:
  quick     the default: the checker's short tests, a few seeds of its long laws, and the simulated node
  ci        what CI runs after quick: the long laws and tests, the real node, the manual, and lint on
            the files that differ from the last release
  nightly   all slices, or one of them:
    extended       the remaining tests of release, and fuzz
    laws           each law and each fuzzer for a time, from new seeds
    tables         all cases of the tests that otherwise take a sample
    examples       long searches of drive and diff, the JUnit example, and a build from a fresh clone
    servers        new runs of etcd and Redis Sentinel under kills, checked from their own logs
    mutants        random mutants of the node, which a specification must reject
    seeds          3,000 simulated runs of the node, from new seeds
    torture-gaps, torture-long, torture-hosts   real nodes under faults
    debian13       the README's commands, the node and the packages in a Debian 13 root
    compilers      the checker with conda-forge's g++ and clang
    aarch64        the cross-built packages, and the manual's examples under qemu against x86-64
    spark          the Spark job on two executors of conda-forge's pyspark, of which one is killed
    threads        the tests that run several threads, under the thread sanitizer
    lint           as below
    sanitized-1 to sanitized-$sanitized_part_count   fuzz, and the tests of the checker under the same sanitizers, unshortened
Selections across the tiers:
  changed   the tests of release and fuzz that cover a file which differs from REVISION (default: HEAD), and lint on it
  release   all tests that are not labelled nightly; \`test\` with ctest options alone means this
  fuzz      under clang's address and undefined behavior sanitizers: the tests of tla and trace, and a short run of
            their libFuzzer harnesses from a fixed seed
  lint      clang-format, clang-tidy, shellcheck, flake8, mypy, eslint and tsc on every file that .ci/lint-exempt.txt does not list
  all       release, then fuzz, and beside them lint on the files that differ from the last release
  nightly long        the tests that are labelled nightly; \`test nightly\` with ctest options alone means this
  nightly sanitized   sanitized-1 to sanitized-$sanitized_part_count in one run
A run fails on a compiler warning, on a skip that tests/skips.tsv does not list, and if a tier or slice runs no test.
It ends with the time of its stages, and with each skipped test and the reason.
TEXT
}

# build_preset PRESET: a build directory of its own for what the release build cannot show.
build_preset() {
  local log=$root/build/$1/build.log
  mkdir -p "$root/build/$1"
  say "building in build/$1"
  : >"$log"
  logged_build "$log" cmake -S "$root" --preset "$1"
  logged_build "$log" env -C "$root" cmake --build --preset "$1"
}

# stage NAME COMMAND...: runs the command in a subshell, records its result and its times, and returns its exit code.
stage() {
  local TIMEFORMAT='%0R %0U %0S' times=$records/times.$BASHPID code
  # With `time (...)`, a command that calls exit would print its times to its own standard error.
  ({ time { ("${@:2}") 2>&3; }; } 3>&2 2>"$times")
  code=$?
  printf '%s\t%s\t%s\n' "$1" "$code" "$(tail -n 1 "$times")" >>"$records/stages"
  [ "$code" = 0 ] || failed=$((failed == 70 || code == 70 ? 70 : 1))
  return "$code"
}

# run_ctest NAME FOLDER CTEST OPTION...: the results, with each test's whole output, stay for the summary.
run_ctest() {
  say "tests: $1"
  stage "$1 tests" ctest --test-dir "$2" --output-on-failure --no-tests=error -j "$(nproc)" \
    --output-junit "$records/$1.xml" --test-output-size-passed 10000000 "${@:3}"
}

# check_warnings TARGET...: cmake/keep_warnings.sh has kept those of each object file, also from an earlier build.
check_warnings() {
  local object code=0
  while IFS= read -r object; do
    if [ -s "$build/$object.warnings" ]; then cat "$build/$object.warnings" >&2; code=1; fi
  done < <(ninja -C "$build" -t commands "$@" | sed -n 's/.* -o \([^ ]*\.o\) .*/\1/p')
  [ "$code" = 0 ] || say "the compiler printed the warnings above, and the tests allow none"
  return "$code"
}

# build_and_run NAME TARGETS CTEST OPTION...: after a warning, the tests still run.
build_and_run() {
  local targets
  read -ra targets <<<"$2"
  if [ ${#targets[@]} -gt 0 ]; then
    stage "$1 build" build "${targets[@]}" || return
    stage "$1 warnings" check_warnings "${targets[@]}"
  fi
  run_ctest "$1" "$build" "${@:3}"
}

# configure_tests TIER: the quick tier leaves out what needs the node's libraries, unless the build already has it.
configure_tests() {
  local options=(-DKELPIE_TESTS=ON -DKELPIE_BENCH=ON)
  if [ "$1" = quick ]; then
    options=(-DKELPIE_TESTS=QUICK)
    if [ -f "$build/build.ninja" ] && grep -qx 'KELPIE_TESTS:[A-Z]*=ON' "$build/CMakeCache.txt"; then options=(); fi
  fi
  mkdir -p "$build"
  configure "$records/configure.log" "${options[@]}"
}

# select_tests ARGUMENT...: writes the targets to build and the pattern of the tests to run.
select_tests() { python3 -B "$root/command/testing/select_tests.py" "$build/tests.tsv" "$records" "$@"; }

# select_tier TIER CTEST OPTION...: only the tests that the options select are built.
select_tier() {
  local names
  configure_tests "$1"
  mapfile -t names < <(ctest --test-dir "$build" --show-only "${@:2}" | sed -n 's/^ *Test *#[0-9]*: //p')
  select_tests --tier "$1" "${names[@]}"
}

select_changed() { configure_tests changed && select_tests --changed "$@"; }

# test_tier TIER CTEST OPTION...: the pattern and the range come last, to replace the options that it was selected by.
test_tier() {
  stage "$1 selection" select_tier "$@" &&
    build_and_run "$1" "$(<"$records/targets")" "${@:2}" -I 1,,1 -R "$(<"$records/pattern")"
}

test_release() { build_and_run release all -LE nightly "$@"; }

# test_preset NAME PRESET CTEST OPTION...
test_preset() { stage "$1 build" build_preset "$2" && run_ctest "$1" "$root/build/$2" "${@:3}"; }

test_fuzz() { test_preset fuzz fuzz -LE nightly -L sanitized "$@"; }

# test_sanitized NAME CTEST OPTION...
test_sanitized() { test_preset "$1" sanitize-all -LE nightly -L sanitized "${@:2}"; }

# unless_options COUNT COMMAND...: runs a stage of the preset fuzz, unless the user gave COUNT > 0 ctest options.
unless_options() {
  if [ "$1" = 0 ]; then "${@:2}"; else say "the sanitized tests are left out, because ctest options were given"; fi
}

# test_slice SLICE CTEST OPTION...
test_slice() {
  case $1 in
    extended) test_tier "$@"; unless_options $(($# - 1)) test_fuzz ;;
    laws) test_tier "$@"; unless_options $(($# - 1)) test_preset fuzzers fuzz -L nightly -L fuzz ;;
    sanitized) test_sanitized "$@" ;;
    sanitized-*) test_sanitized "$1" -I "${1#*-},,$sanitized_part_count" "${@:2}" ;;
    threads) test_preset threads tsan -LE nightly -L threads "${@:2}" ;;
    lint) stage lint bash "$root/.ci/lint.sh" ;;
    long) build_and_run long all -L nightly "${@:2}" ;;
    *) test_tier "$@" ;;
  esac
}

# The builds and tests leave a core idle at times, so lint runs beside them at the lowest priority.
start_lint() {
  set -m  # a process group of its own, which end_run can stop
  stage lint nice -n 19 bash "$root/.ci/lint.sh" "$@" >"$records/lint.log" 2>&1 </dev/null &
  lint=$!
  set +m
}

wait_for_lint() {
  say "tests: lint"
  wait "$lint" || failed=$((failed == 70 ? 70 : 1))
  lint=
  cat "$records/lint.log"
}

# test_changed REVISION CTEST OPTION...
test_changed() {
  local files
  git -C "$root" rev-parse --verify --quiet "$1^{commit}" >/dev/null ||
    { say "'$1' is no revision of this checkout"; exit 3; }
  mapfile -d '' -t files < <(git -C "$root" diff -z --name-only --no-renames "$1" -- &&
    git -C "$root" ls-files -z --others --exclude-standard)
  if [ ${#files[@]} = 0 ]; then
    say "no file differs from $1; to test commits, name the revision before them: ./kelpie test changed HEAD~1"
    return
  fi
  start_lint --changed "${files[@]}"
  if stage selection select_changed "${files[@]}"; then
    build_and_run changed "$(<"$records/targets")" -R "$(<"$records/pattern")" "${@:2}"
    if [ -e "$records/sanitized" ]; then unless_options $(($# - 1)) test_fuzz; fi
  fi
  wait_for_lint
}

# A skip that is not listed fails a run that has passed so far.
end_run() {
  local code=$?
  [ -z "$lint" ] || kill -- "-$lint" 2>/dev/null
  if [ -s "$records/stages" ]; then
    python3 -B "$root/command/testing/summarize_run.py" "$records" "$SECONDS" "$root/tests/skips.tsv" || code=$((code ? code : 1))
  fi
  rm -rf "$records"
  exit "$code"
}

provide_for() {
  case $1 in
    quick) provide quick ;;
    ci) provide test ci docs runner lint ;;
    release) provide test ci docs runner extended ;;
    extended) provide test ci docs runner extended fuzz ;;
    changed | all) provide test ci docs runner extended fuzz lint ;;
    examples) provide test ci docs runner extended junit ;;
    servers) provide test servers ;;
    long) provide test ci docs runner extended servers junit cross ;;
    nightly) provide test ci docs runner extended servers junit fuzz lint cross ;;
    torture-* | debian13) provide test ci extended ;;
    mutants | tables) provide test ci ;;
    aarch64) provide test docs runner cross ;;
    fuzz | laws | sanitized*) provide test fuzz ;;
    lint) provide test lint ;;
    *) provide test ;;
  esac
}

test_verb() {
  local kind=quick revision=HEAD slice
  case ${1:-} in
    --help | --help-all | -h) test_usage; exit 0 ;;
    quick | ci | changed | release | nightly | fuzz | lint | all) kind=$1; shift ;;
    -*) kind=release ;;
    ?*) say "no tests '$1'"; test_usage >&2; exit 3 ;;
  esac
  if [ "$kind" = changed ] && [[ ${1:--} != -* ]]; then revision=$1; shift; fi
  if [ "$kind" = nightly ] && [ $# -gt 0 ]; then
    if [[ $1 == -* ]]; then
      kind=long
    elif printf '%s\n' long sanitized "${slices[@]}" | grep -qxF -- "$1"; then
      kind=$1
      shift
    else
      say "no nightly slice '$1'"; test_usage >&2; exit 3
    fi
  fi
  failed=0 lint=
  records=$(mktemp -d) || exit 70
  trap end_run EXIT
  provide_for "$kind"
  case $kind in
    quick) test_tier quick "$@" ;;
    ci) start_lint --since-release; test_tier ci "$@"; wait_for_lint ;;
    changed) test_changed "$revision" "$@" ;;
    release | fuzz) "test_$kind" "$@" ;;
    all) start_lint --since-release; test_release "$@"; test_fuzz "$@"; wait_for_lint ;;
    nightly) for slice in "${slices[@]}"; do test_slice "$slice"; done ;;
    *) test_slice "$kind" "$@" ;;
  esac
  exit "$failed"
}
