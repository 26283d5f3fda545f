# shellcheck shell=bash disable=SC2154
# The verb `test` of a checkout. ./kelpie sources this file, and defines root, build, the lists of packages and the
# functions that build.

test_usage() {
  cat <<'TEXT'
usage: ./kelpie test [release|fuzz|lint|all] [ctest options]
       ./kelpie test changed [REVISION] [ctest options]
       ./kelpie test nightly [long|lint|sanitized|threads] [ctest options]
  changed   the release tests that cover a file which differs from REVISION (default: HEAD), and lint on those files
  release   all tests that are not labelled nightly
  fuzz      under address and undefined behavior sanitizers (built by clang, which is installed then): the
            tests of tla and trace, and a short run of their libFuzzer harnesses from a fixed seed
  lint      clang-format, clang-tidy, shellcheck, flake8, mypy, eslint and tsc on every file that .ci/lint-exempt.txt does not list
  all       release, then fuzz, and beside them lint on the files that differ from the last release
  With none of them: all; with ctest options alone: release.
  nightly   one of these stages, or all four; with ctest options alone: long
    long       the tests that are labelled nightly: long sweeps, the JUnit example, and a build from a fresh clone
    lint       as above
    sanitized  fuzz, and under the same sanitizers the tests of the checker and its verbs, none of them shortened
    threads    the tests that run several threads, under the thread sanitizer
Each run ends with the time of its stages, and with each skipped test and the reason.
TEXT
}

# provide_server NAME FOLDER PROGRAMS PACKAGE...: puts the programs, which Debian keeps in FOLDER, on the PATH.
# Installing a server would start a system service, so missing packages are only unpacked, into build/NAME.
provide_server() {
  local folder=$root/build/$1 programs deb
  read -ra programs <<<"$3"
  PATH=$PATH:$2:$folder$2
  type -P "${programs[@]}" >/dev/null && return 0
  say "unpacking ${*:4} into build/$1"
  rm -rf "$folder"
  mkdir -p "$folder"
  local download=(env -C "$folder" apt-get download -qq "${@:4}")
  if ! { "${download[@]}" || { [ "$(id -u)" = 0 ] && apt-get update -qq && "${download[@]}"; }; } >&2; then
    say "the packages could not be downloaded; run apt-get update and try again"
    exit 70
  fi
  for deb in "$folder"/*.deb; do dpkg-deb --extract "$deb" "$folder" || exit 70; done
}

provide_servers() {
  provide_server etcd /usr/bin 'etcd etcdctl' etcd-server etcd-client
  provide_server postgresql /usr/lib/postgresql/15/bin 'initdb postgres' postgresql-15
  provide_server redis /usr/bin redis-server redis-server redis-tools
}

# The tests start Python very often, and a version manager's wrapper makes each start several times slower.
provide_python() {
  local folder=$root/build/python
  mkdir -p "$folder" && ln -sf /usr/bin/python3 "$folder/python3" || exit 70
  PATH=$folder:$PATH
}

# Debian has no actionlint. Where micromamba cannot get conda-forge's, the test that needs it is skipped.
provide_actionlint() {
  local folder=$root/build/actionlint
  PATH=$PATH:$folder/bin
  if type -P actionlint >/dev/null || ! type -P micromamba >/dev/null; then return 0; fi
  timeout 120 micromamba create -q -y -p "$folder" --override-channels -c conda-forge actionlint >&2 ||
    say "actionlint could not be installed"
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
  local labels=(-LE nightly)
  [ "$1" != nightly ] || labels=(-L nightly)
  say "tests: $1"
  stage "$1 tests" ctest --test-dir "$2" --output-on-failure "${labels[@]}" -j "$(nproc)" \
    --output-junit "$records/$1.xml" --test-output-size-passed 10000000 "${@:3}"
}

test_release() { stage 'release build' build all && run_ctest release "$build" "$@"; }

test_long() { stage 'release build' build all && run_ctest nightly "$build" "$@"; }

# test_preset PRESET LABEL CTEST OPTION...
test_preset() { stage "$2 build" build_preset "$1" && run_ctest "$2" "$root/build/$1" -L "$2" "${@:3}"; }

test_fuzz() { test_preset fuzz sanitized "$@"; }

test_sanitized() { test_preset sanitize-all sanitized "$@"; }

test_threads() { test_preset tsan threads "$@"; }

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
  local files targets
  git -C "$root" rev-parse --verify --quiet "$1^{commit}" >/dev/null ||
    { say "'$1' is no revision of this checkout"; exit 3; }
  mapfile -d '' -t files < <(git -C "$root" diff -z --name-only --no-renames "$1" -- &&
    git -C "$root" ls-files -z --others --exclude-standard)
  if [ ${#files[@]} = 0 ]; then
    say "no file differs from $1; to test commits, name the revision before them: ./kelpie test changed HEAD~1"
    return
  fi
  start_lint --changed "${files[@]}"
  if stage selection select_tests "${files[@]}"; then
    mapfile -t targets <"$records/targets"
    stage 'release build' build "${targets[@]}" && run_ctest release "$build" -R "$(<"$records/pattern")" "${@:2}"
  fi
  wait_for_lint
}

# select_tests FILE...: writes the targets to build and the pattern of the tests to run.
select_tests() {
  mkdir -p "$build"
  logged_build "$records/configure.log" cmake -S "$root" -B "$build" -G Ninja -DCMAKE_BUILD_TYPE=Release \
    -DKELPIE_TESTS=ON -DKELPIE_BENCH=ON
  python3 -B "$root/command/testing/select_tests.py" "$build/tests.tsv" "$records" "$@"
}

end_run() {
  [ -z "$lint" ] || kill -- "-$lint" 2>/dev/null
  [ ! -s "$records/stages" ] || python3 -B "$root/command/testing/summarize_run.py" "$records" "$SECONDS"
  rm -rf "$records"
}

test_verb() {
  local kind=all revision=HEAD
  case ${1:-} in
    --help | --help-all | -h) test_usage; exit 0 ;;
    changed | release | nightly | fuzz | lint | all) kind=$1; shift ;;
    -*) kind=release ;;
    ?*) say "no tests '$1'"; test_usage >&2; exit 3 ;;
  esac
  if [ "$kind" = changed ] && [[ ${1:--} != -* ]]; then revision=$1; shift; fi
  if [ "$kind" = nightly ]; then
    case ${1:-} in
      long | lint | sanitized | threads) kind=$1; shift ;;
      -*) kind=long ;;
      ?*) say "no nightly stage '$1'"; test_usage >&2; exit 3 ;;
    esac
  fi
  packages+=("${test_packages[@]}")
  case $kind in
    changed | release | long | nightly | all)
      packages+=("${ci_packages[@]}" "${docs_packages[@]}" "${bench_packages[@]}" "${drive_packages[@]}" "${team_packages[@]}")
      type -P npm >/dev/null || packages+=(npm)  # Debian's would remove a Node.js from elsewhere
      ;;
  esac
  case $kind in long | nightly) packages+=("${junit_packages[@]}") ;; esac
  case $kind in fuzz | sanitized | nightly | all) packages+=("${fuzz_packages[@]}") ;; esac
  case $kind in changed | lint | nightly | all) packages+=("${lint_packages[@]}") ;; esac
  failed=0 lint=
  records=$(mktemp -d) || exit 70
  trap end_run EXIT
  install_packages
  case $kind in changed | release | long | nightly | all) provide_servers; provide_python ;; esac
  case $kind in changed | release | all) provide_actionlint ;; esac
  case $kind in
    changed) test_changed "$revision" "$@" ;;
    release | fuzz | long | sanitized | threads) "test_$kind" "$@" ;;
    lint) stage lint bash "$root/.ci/lint.sh" ;;
    all) start_lint --since-release; test_release "$@"; test_fuzz "$@"; wait_for_lint ;;
    nightly) start_lint; test_long "$@"; test_sanitized "$@"; test_threads "$@"; wait_for_lint ;;
  esac
  exit "$failed"
}
