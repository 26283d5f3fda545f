#!/usr/bin/env bash
# Runs clang-format and clang-tidy on C++ files, shellcheck on shell scripts, and flake8 and mypy on Python. Any finding fails.
# usage: .ci/lint.sh [FILE...]   Without arguments: every file that .ci/lint-exempt.txt does not list.
#        .ci/lint.sh --changed FILE...   Those of the files that it would check without arguments.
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
        *.cpp | *.h | *.sh | *.py) echo "$file" ;;
        *.*) ;;
        *) if [ "$(head -c 19 "$file" | tr -d '\0')" = '#!/usr/bin/env bash' ]; then echo "$file"; fi ;;
      esac
    done | sort
}

list_exempt() { grep -v '^#' "$exempt" | sort; }

if [ "${1:-}" = --changed ]; then
  mapfile -t files < <(comm -23 <(list_sources) <(list_exempt) | comm -12 - <(printf '%s\n' "${@:2}" | sort))
elif [ $# -gt 0 ]; then
  files=("$@")
else
  while IFS= read -r file; do
    echo "$exempt: $file does not exist. If it moved, write its new path; if it was deleted, remove the line." >&2
    failed=1
  done < <(comm -13 <(list_sources) <(list_exempt))
  mapfile -t files < <(comm -23 <(list_sources) <(list_exempt))
fi

sources=() headers=() scripts=() python=()
for file in "${files[@]}"; do
  case $file in
    *.cpp) sources+=("$file") ;;
    *.h) headers+=("$file") ;;
    *.py) python+=("$file") ;;
    *) scripts+=("$file") ;;
  esac
done

# Prints one line of clang-tidy arguments per translation unit. Most of clang-tidy's time goes into headers, so the
# files that the build compiles together are checked together. A file is checked alone if it defines main, or if
# it includes a source file: that check does not work on a group.
list_units() {
  local file group alone='^(int main|extern "C"|#include .*\.c(c|pp|xx)?[">])'
  local -A arguments=()
  for file in "$@"; do
    group=$(cut -d/ -f1,2 <<<"$file")
    if [[ $file = *.h ]] || grep -qE "$alone" "$file"; then group=$file; fi
    if [ -z "${arguments[$group]:-}" ]; then
      arguments[$group]=$file
    else
      [[ ${arguments[$group]} = *' '* ]] || arguments[$group]+=" --checks=-bugprone-suspicious-include"
      arguments[$group]+=" --extra-arg=-include --extra-arg=$file"
    fi
  done
  printf '%s\n' "${arguments[@]}" | sort
}

# clang-tidy checks a header with a file that includes it, and by itself where none of them does.
run_clang_tidy() {
  local header units=("${sources[@]}") filter
  for header in "${headers[@]}"; do
    grep -qsF "#include \"$header\"" "${sources[@]}" "${headers[@]}" || units+=("$header")
  done
  filter="/($(IFS='|' && echo "${files[*]}"))\$"
  mkdir -p "$build"
  if ! { cmake -S . -B "$build" -G Ninja -DCMAKE_CXX_COMPILER=clang++ -DKELPIE_UNITY=OFF \
    -DKELPIE_WERROR=OFF && ninja -C "$build" generated_headers; } >"$build/build.log" 2>&1; then
    tail -n 40 "$build/build.log" >&2
    return 1
  fi
  list_units "${units[@]}" |
    xargs -L 1 -P "$(nproc)" clang-tidy -p "$build" --quiet --warnings-as-errors='*' --header-filter="$filter" 2>&1 |
    sed '/^[0-9]* warnings\? generated\.$/d'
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
  [ ${#examples[@]} = 0 ] || "${mypy[@]}" --explicit-package-bases "${examples[@]}" || return 1
  [ ${#typed[@]} = 0 ] || "${mypy[@]}" "${typed[@]}"
}

if [ ${#python[@]} -gt 0 ]; then run_python_linters || failed=1; fi
if [ ${#scripts[@]} -gt 0 ]; then shellcheck "${scripts[@]}" || failed=1; fi
if [ $((${#sources[@]} + ${#headers[@]})) -gt 0 ]; then
  clang-format --dry-run --Werror "${sources[@]}" "${headers[@]}" || failed=1
  check_using_declarations || failed=1
  run_clang_tidy || failed=1
fi
if [ $failed = 0 ]; then result=clean; else result="FAILED (clang-format -i FILE fixes the layout)"; fi
echo "lint: ${#sources[@]} source files, ${#headers[@]} headers, $((${#scripts[@]} + ${#python[@]})) scripts: $result"
exit $failed
