#!/usr/bin/env bash
# Runs clang-format and clang-tidy on C++ files, shellcheck on shell scripts, flake8 and mypy on Python, and eslint and
# tsc on JavaScript. Any finding fails.
# usage: .ci/lint.sh [FILE...]   Without arguments: every file that .ci/lint-exempt.txt does not list.
#        .ci/lint.sh --changed FILE...   Those of the files that it would check without arguments.
#        .ci/lint.sh --since-release   Of those, the files that differ from the revision in .ci/last-release.txt.
#        .ci/lint.sh --list ...   Prints the files, and checks none.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export LC_ALL=C
exempt=.ci/lint-exempt.txt
build=build/lint
failed=0

list_sources() {
  local file
  find . \( -path ./build -o -path ./out -o -path ./.git -o -path ./.cache \) -prune -o -type f -printf '%P\n' |
    while IFS= read -r file; do
      case ${file##*/} in
        *.cpp | *.h | *.sh | *.py | *.js) echo "$file" ;;
        *.*) ;;
        *) if [ "$(head -c 19 "$file" | tr -d '\0')" = '#!/usr/bin/env bash' ]; then echo "$file"; fi ;;
      esac
    done | sort
}

list_exempt() { grep -v '^#' "$exempt" | sort; }

list_all() { comm -23 <(list_sources) <(list_exempt); }

# Keeps the lines of standard input that name a file to check.
select_listed() { sort -u | comm -12 <(list_all) -; }

check_exempt_list() {
  local file
  while IFS= read -r file; do
    echo "$exempt: $file does not exist. If it moved, write its new path; if it was deleted, remove the line." >&2
    failed=1
  done < <(comm -13 <(list_sources) <(list_exempt))
}

# Prints the files that differ from a revision, and those that were exempt there. Fails if git cannot tell.
list_different() {
  [ "$(git rev-parse --show-toplevel)" = "$(pwd -P)" ] &&
    git -c core.quotePath=false diff --name-only --no-renames "$1" -- &&
    git -c core.quotePath=false ls-files --others --exclude-standard &&
    git show "$1:$exempt"
}

# A change to the checks does not widen the selection: it would do so in every run until the next release.
select_since_release() {
  local release different
  release=$(<.ci/last-release.txt)
  if ! different=$(list_different "$release" 2>/dev/null); then
    echo "lint: checking every file, because this checkout lacks git or the last release, ${release:0:8}"
    mapfile -t files < <(list_all)
    return
  fi
  echo "lint: checking the files that differ from the last release, ${release:0:8}"
  if grep -qxE '\.clang-(tidy|format)|\.ci/(lint\.sh|tidy_units\.py)' <<<"$different"; then
    echo "lint: the checks differ from that release too; ./kelpie test lint applies them to the other files"
  fi
  mapfile -t files < <(select_listed <<<"$different")
}

is_listing=
if [ "${1:-}" = --list ]; then is_listing=yes; shift; fi
case ${1:-} in
  --changed) mapfile -t files < <(printf '%s\n' "${@:2}" | select_listed) ;;
  --since-release) check_exempt_list; select_since_release ;;
  '') check_exempt_list; mapfile -t files < <(list_all) ;;
  *) files=("$@") ;;
esac
if [ -n "$is_listing" ]; then
  [ ${#files[@]} = 0 ] || printf '%s\n' "${files[@]}"
  exit $failed
fi

sources=() headers=() scripts=() python=() javascript=()
for file in "${files[@]}"; do
  case $file in
    *.cpp) sources+=("$file") ;;
    *.h) headers+=("$file") ;;
    *.py) python+=("$file") ;;
    *.js) javascript+=("$file") ;;
    *) scripts+=("$file") ;;
  esac
done

run_clang_tidy() {
  mkdir -p "$build"
  if ! { cmake -S . -B "$build" -G Ninja -DCMAKE_CXX_COMPILER=clang++ -DKELPIE_UNITY=OFF \
    -DKELPIE_WERROR=OFF && ninja -C "$build" generated_headers; } >"$build/build.log" 2>&1; then
    tail -n 40 "$build/build.log" >&2
    return 1
  fi
  python3 -B .ci/tidy_units.py "$build" "${sources[@]}" "${headers[@]}"
}

# clang-tidy finds an unused using-declaration only in the first file of a group, so this looks at the text.
check_using_declarations() {
  local file line name status=0
  while IFS=: read -r file line name; do
    name=${name##*:} name=${name%;*}
    [ "$(grep -cw -- "$name" "$file")" -gt 1 ] && continue
    echo "$file:$line: error: the using-declaration of $name is unused"
    status=1
  done < <(grep -HnE '^\s*using [A-Za-z0-9_:]+::\w+;' "${sources[@]}" </dev/null)
  return $status
}

# Tests need no type annotations. The examples have files of the same name, so mypy names their modules by path.
run_python_linters() {
  local typed examples mypy=(mypy --strict --no-error-summary --cache-dir="$build/mypy")
  mapfile -t typed < <(printf '%s\n' "${python[@]}" | grep -vE '^(tests|examples)/')
  mapfile -t examples < <(printf '%s\n' "${python[@]}" | grep '^examples/')
  flake8 --max-line-length=120 "${python[@]}" || return 1
  [ ${#examples[@]} = 0 ] ||
    MYPYPATH=examples/drive/adapters:examples/shop:python "${mypy[@]}" --explicit-package-bases "${examples[@]}" ||
    return 1
  [ ${#typed[@]} = 0 ] || "${mypy[@]}" "${typed[@]}"
}

# The types are in JSDoc comments. Only Debian's own node finds Debian's modules without NODE_PATH.
run_javascript_linters() {
  local -x NODE_PATH=/usr/share/nodejs:/usr/lib/nodejs
  local pages programs eslint=(eslint --format unix --no-eslintrc --config .ci/eslint.json)
  local tsc=(tsc --noEmit --allowJs --checkJs --strict --target es2020 --moduleResolution node)
  mapfile -t pages < <(printf '%s\n' "${javascript[@]}" | grep '^checker/report/page/')
  mapfile -t programs < <(printf '%s\n' "${javascript[@]}" | grep -v '^checker/report/page/')
  if [ ${#pages[@]} -gt 0 ]; then
    "${eslint[@]}" --env browser --parser-options sourceType:module --rule 'max-len: [2, 120]' "${pages[@]}" || return 1
    "${tsc[@]}" --lib es2020,dom,dom.iterable "${pages[@]}" || return 1
  fi
  [ ${#programs[@]} = 0 ] || { "${eslint[@]}" "${programs[@]}" && "${tsc[@]}" --lib es2020 .ci/node.d.ts "${programs[@]}"; }
}

if [ ${#javascript[@]} -gt 0 ]; then run_javascript_linters || failed=1; fi
if [ ${#python[@]} -gt 0 ]; then run_python_linters || failed=1; fi
if [ ${#scripts[@]} -gt 0 ]; then shellcheck "${scripts[@]}" || failed=1; fi
if [ $((${#sources[@]} + ${#headers[@]})) -gt 0 ]; then
  clang-format --dry-run --Werror "${sources[@]}" "${headers[@]}" || failed=1
  check_using_declarations || failed=1
  run_clang_tidy || failed=1
fi
if [ $failed = 0 ]; then result=clean; else result="FAILED (clang-format -i FILE fixes the layout)"; fi
echo "lint: ${#sources[@]} source files, ${#headers[@]} headers, $((${#scripts[@]} + ${#python[@]} + ${#javascript[@]})) scripts: $result"
exit $failed
