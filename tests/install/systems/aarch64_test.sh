#!/usr/bin/env bash
# Cross-builds the packages for aarch64, and runs them under qemu with nothing but the glibc of their image. The commands of
# the manual must print the same as with the archive of BUILD.
# usage: aarch64_test.sh BUILD
set -euo pipefail
build=$(realpath "$1")
source=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../..")
work=$(realpath "$(mktemp -d)")
trap 'rm -rf "$work"' EXIT
unset KELPIE_SPECS KELPIE_BIN KELPIE_BUILD LD_LIBRARY_PATH
cd "$work"
# The oldest processor of its kind, so that no newer instruction goes unnoticed.
emulator=(qemu-aarch64 -cpu cortex-a53 -L "$work/image")
counter=("$source/tests/install/counter.jsonl" --spec "$source/tests/install/Counter.tla")

fail() {
  echo "FAILED: $*"
  exit 1
}

check_image() {
  local file
  mkdir layout image
  tar -xf out/*-linux-aarch64.oci.tar -C layout
  grep -qF '"architecture": "arm64"' layout/index.json || fail "the image names another architecture"
  grep Layers layout/manifest.json | grep -oE 'blobs/sha256/[0-9a-f]+' | xargs -I LAYER tar -xzf layout/LAYER -C image
  "${emulator[@]}" image/usr/bin/env --version
  "${emulator[@]}" image/bin/bash image/kelpie-*/bin/kelpie --version
  "${emulator[@]}" image/kelpie-*/libexec/kelpie/kelpie-checker check "${counter[@]}" | grep 'conforms to Counter'
  while IFS= read -r -d '' file; do
    [[ $(readelf --file-header "$file") == *AArch64* ]] || fail "$file is for another machine"
    if readelf --dynamic "$file" | grep -E 'R(UN)?PATH' | grep -vF "[\$ORIGIN]"; then fail "$file searches another folder"; fi
  done < <(grep -rlaPZ '\A\x7fELF' image)
}

# pip accepts the wheel only if its tag asks for glibc 2.34 at most.
check_wheel() {
  python3 -m pip install --quiet --no-index --no-compile --platform manylinux_2_34_aarch64 --only-binary :all: \
    --target wheel out/*_aarch64.whl
  diff -r wheel/libexec image/kelpie-*/libexec
}

# run_manual MACHINE BUILD [EMULATOR...]: with the archive, and the programs of the reference system that some pages use.
# Those are not packed, so they take their libraries from the build.
run_manual() {
  local program libraries=()
  mkdir prefix
  tar -xvzf out/*-"$1".tar.gz -C prefix --strip-components 1 >"$1.files"
  cp "$2"/bin/kelpie-{simulate,wal,demo} prefix/libexec/kelpie
  for program in "$work"/prefix/libexec/kelpie/kelpie-{checker,trace,simulate,wal,demo}; do
    [ $# -gt 2 ] || break
    [[ $program == *-checker || $program == *-trace ]] || libraries=(-L "$source/build/sysroot-aarch64")
    mv "$program" "$program.$1"
    printf '#!/bin/bash\nexec %s "$@"\n' "$(printf '%q ' "${@:3}" "${libraries[@]}" "$program.$1")" >"$program"
    chmod +x "$program"
  done
  # The pages that are left out need the real node or etcd.
  KELPIE_TRANSCRIPT=$work/$1.txt KELPIE_INSTALLED=$work/prefix/bin/kelpie "$build/bin/docs_test" \
    --gtest_filter='*CommandsPrintWhatIsShown/*:-*/reference_system_*:*/contributing_*:*etcd'
  prefix/bin/kelpie simulate --system node --steps 300 --out run >/dev/null
  sha256sum run/* >>"$1.txt"
  rm -r prefix run
}

"$source/kelpie" package --machine aarch64 --out out
if find "$source/build/aarch64" -name '*.o.warnings' -exec cat {} + | grep .; then fail "the cross compiler warns"; fi
check_image
check_wheel
bash "$source/command/package/archive.sh" "$build" out
run_manual x86_64 "$build"
run_manual aarch64 "$source/build/aarch64" "${emulator[@]}"
diff x86_64.files aarch64.files || fail "the archives have different files"
# The scratch folder and the clock of `tlc` differ from run to run.
sed -Ei 's/kelpie-test-\w+/SCRATCH/g; /^(Starting|Finished|Progress)/s/[0-9-]{10} [0-9:]{8}|[0-9]+s at/TIME/g' {x86_64,aarch64}.txt
# One page runs a real logger.
sed -Ei 's/[0-9-]{10}T[0-9:]{8}[.][0-9]{6}[+-][0-9:]{5}/TIME/g' {x86_64,aarch64}.txt
diff -u x86_64.txt aarch64.txt || fail "the results differ"
count=$(grep -c '^exit code' aarch64.txt)
[ "$count" -ge 50 ] || fail "only $count commands were compared"
echo "passed: $count commands print the same on both machines"
