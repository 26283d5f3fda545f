#!/usr/bin/env bash
# Tests the archive in FOLDER. Exit code 77 means that the variant cannot run on this machine.
# usage: archive_test.sh VARIANT FOLDER [BUILD]
#   pack    writes the archive of BUILD into FOLDER, compares its notices with what the compiler read, and runs the
#           commands of the README with it
#   files   what each of its files needs from the system, and the GitHub action with it
#   root    as_user.sh, as an ordinary user in debootstrap's minimal root
#   npm     `npm install` of the file, and `npm ci` as on other systems
#   image   builds its container image, reads that with skopeo and umoci, and runs it
set -euo pipefail
variant=$1 folder=$(realpath -m "$2") build=$(realpath "${3:-.}")
source=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
work=$(realpath "$(mktemp -d)")
trap 'rm -rf --one-file-system "$work"' EXIT
unset KELPIE_SPECS KELPIE_BIN LD_LIBRARY_PATH
export LC_ALL=C
cd "$work"
prefix="$work/my tools"
solver_check=(check "$source/tests/install/counter.jsonl" --spec "$source/tests/install/Counter.tla")

fail() {
  echo "FAILED: $*"
  exit 1
}

skip() {
  echo "skipped: $*"
  exit 77
}

unpack() { mkdir "$prefix" && tar -xzf "$folder"/*.tar.gz -C "$prefix" --strip-components 1; }

test_pack() {
  local packages package
  rm -f "$folder"/*.tar.gz "$folder"/*.sha256
  bash "$source/command/package/archive.sh" "$build" "$folder"
  unpack
  packages=$(ninja -C "$build" -t deps |
    awk '/^[^ ]/ { is_shipped = /^(checker|tla|trace)\// } is_shipped && /^ +\/usr\// { print $1 }' |
    sort -u | xargs realpath | xargs dpkg-query --search | cut -d: -f1 | sort -u)
  for package in $packages; do
    package=$(dpkg-query --show --showformat '${source:Package}\n' "$package" | sort -u)
    case $package in glibc | linux | llvm-*) continue ;; esac  # the system's and the compiler's own headers
    grep -qF " $package " "$prefix/share/kelpie/notices/README.txt" || fail "the archive has code of $package and no notice"
  done
  KELPIE_INSTALLED=$prefix/bin/kelpie "$build/bin/docs_test" --gtest_filter='*CommandsPrintWhatIsShown/README' | tee page.log
  grep -qF '[  PASSED  ] 1 test' page.log
}

# check_program FILE: it needs nothing but glibc 2.34 and files of the archive.
check_program() {
  local name
  for name in $(readelf --version-info --wide "$1" | sed -n 's/.*Name: \(GLIBC_[^ ]*\) *Flags.*/\1/p'); do
    [[ $name =~ ^GLIBC_2\.([0-9]+) && ${BASH_REMATCH[1]} -le 34 ]] || fail "$1 needs $name"
  done
  for name in $(readelf --dynamic "$1" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
    [[ $name =~ ^(lib(c|m|dl|rt|pthread)\.so|ld-linux) || -f $prefix/libexec/kelpie/$name ]] || fail "$1 needs $name"
  done
  if readelf --dynamic "$1" | grep -E 'R(UN)?PATH' | grep -vF "[\$ORIGIN]"; then fail "$1 searches another folder"; fi
  if LD_LIBRARY_PATH=$prefix/libexec/kelpie ldd -r "$1" 2>&1 | grep -E 'undefined symbol|not found|no version'; then
    fail "$1 lacks a symbol"
  fi
}

test_files() {
  local file link count=0 size
  env -C "$folder" sha256sum --check "$folder"/*.sha256
  size=$(stat --format %s "$folder"/*.tar.gz)
  [ "$size" -lt 25000000 ] || fail "the archive has $size bytes"
  unpack
  while IFS= read -r -d '' file; do
    check_program "$file"
    count=$((count + 1))
  done < <(grep -rlaPZ '\A\x7fELF' "$prefix")
  [ $count -ge 5 ] || fail "only $count programs and libraries were found"
  echo "$size bytes; $count programs and libraries need at most glibc 2.34"
  [ -s "$prefix/share/kelpie/docs/tutorial.md" ] || fail "the manual is missing"
  for file in adr contributing reference-system; do
    [ ! -e "$prefix/share/kelpie/docs/$file" ] || fail "the archive has the pages of $file, which are not for its users"
  done
  while IFS=: read -r file link; do
    [ -e "$(dirname "$file")/$link" ] || fail "$file links to $link, which the archive lacks"
  done < <(grep -roP --include '*.md' '\]\(\K[\w./-]*[./][\w./-]*(?=[#)])' "$prefix/share/kelpie")
  for file in libz3-4 libgmp10 libfmt9 libpugixml1v5 libstdc++6 common-licenses/LGPL-3; do
    [ -s "$prefix/share/kelpie/notices/$file.txt" ] || fail "the notice $file is missing"
  done

  export RUNNER_TEMP=$work GITHUB_WORKSPACE=$prefix/share/kelpie GITHUB_PATH=$work/path GITHUB_OUTPUT=$work/outputs \
    GITHUB_STEP_SUMMARY=$work/summary
  INPUT_ARCHIVE=$(echo "$folder"/*.tar.gz) INPUT_SHA256=$(cat "$folder"/*.sha256) bash "$source/command/action.sh" locate
  env -C "$GITHUB_WORKSPACE/docs/ten-minutes" PATH="$(cat path):$PATH" INPUT_ARGUMENTS='--only two-nodes' INPUT_COVERAGE=true \
    INPUT_SHARD= INPUT_RESULTS= bash "$source/command/action.sh" run >action.log || fail "the action: $(cat action.log)"
  grep -q conforms summary || fail "the action wrote no summary"
}

test_root() {
  local top=$work/minimal user='/tmp/a user'
  # shellcheck source=/dev/null
  source "$source/tests/support/debian_root.sh"
  make_debian_root bookworm "$top" --foreign  # configuring the packages would take as long again, and add no library
  # apt and coreutils bring these. The archive must not rely on them.
  rm "$top"/usr/lib/*-linux-gnu/lib{stdc++,gcc_s,gmp,zstd}.so*
  mkdir "$top$user"
  cp -r "$source/tests/install/." "$folder"/*.tar.gz "$top$user"
  chown -R 1000:1000 "$top$user"
  # shellcheck disable=SC2016
  unshare --mount --pid --fork --mount-proc="$top/proc" chroot --userspec=1000:1000 --groups=1000 "$top" \
    env -i -C "$user" PATH=/usr/bin:/bin bash -ec 'echo "user $(id -u) in $PWD"; tar -xzf ./*.tar.gz
      bash as_user.sh root "$PWD"/kelpie-*[0-9] "" ""'
}

test_npm() {
  type -P npm >/dev/null || skip "npm is not installed"
  mkdir 'my project'
  cd 'my project'
  cp "$folder"/*.tar.gz .
  echo '{"private": true, "scripts": {"conform": "kelpie"}}' >package.json
  export npm_config_cache=$work/cache npm_config_offline=true npm_config_audit=false npm_config_fund=false \
    npm_config_update_notifier=false
  npm install --save-dev ./*.tar.gz
  unpack
  diff -r "$prefix" node_modules/kelpie || fail "npm changed the files"
  [ -x node_modules/kelpie/share/kelpie/vscode/bin/java ] || fail "the wrapper for VS Code is not executable"
  node -e 'require("kelpie/drive").serve({}, () => {})' </dev/null | grep -F kelpie.drive/1.1
  npm run --silent conform -- "${solver_check[@]}" | grep 'conforms to Counter'
  cd node_modules/kelpie/share/kelpie/docs/ten-minutes
  local code=0
  "$work/my project/node_modules/.bin/kelpie" check >"$work/check.log" || code=$?
  [ $code = 1 ] || fail "a violation exits with $code: $(cat "$work/check.log")"
  cd "$work/my project"
  test_npm_elsewhere
}

# npm takes the system from Node, so this changes what Node reports.
test_npm_elsewhere() {
  local system code=0
  for system in darwin win32; do
    echo "require('child_process'); require('os');
      Object.defineProperties(process, {platform: {value: '$system'}, arch: {value: 'arm64'}});" >"$work/system.js"
    NODE_OPTIONS="--require $work/system.js" npm ci || fail "npm ci fails on $system"
    node -e 'require("kelpie/drive")'
  done
  tar -tzf ./*.tar.gz | sed 's|/$||' >names
  if sort -f names | uniq -di | grep .; then fail "these names differ only in case"; fi
  if grep -iE '[<>:"|?*\]|/(aux|con|nul|prn)(\.|$)' names; then fail "Windows does not allow these names"; fi
  # Byte 18 of a program names its CPU.
  printf '\0' | dd of=node_modules/kelpie/libexec/kelpie/kelpie-checker bs=1 seek=18 conv=notrunc status=none
  node_modules/kelpie/bin/kelpie check 2>foreign.log || code=$?
  [[ $code = 3 && $(<foreign.log) == *'use the container image'* ]] || fail "a foreign program gives $code: $(<foreign.log)"
}

# in_container ARGUMENT...: runs the unpacked image with its own entry point, environment and working folder.
in_container() {
  python3 -c 'import json, os, sys
process = json.load(open("bundle/config.json"))["process"]
os.execvp("unshare", ["unshare", *sys.argv[1].split(), "--root=bundle/rootfs", "--wd=" + process["cwd"],
                      "/usr/bin/env", "-i", *process["env"], *process["args"], *sys.argv[2:]])' "${isolation[*]}" "$@"
}

test_image() {
  local image name transport code=0 isolation=(--mount --net --pid --fork --mount-proc)
  type -P skopeo umoci >/dev/null || skip "skopeo or umoci is not installed"
  mkdir first 'second try' layout
  cp "$folder"/*.tar.gz first
  cp "$folder"/*.tar.gz 'second try'
  image=$(bash "$source/command/package/image.sh" first/*.tar.gz)
  for transport in oci-archive docker-archive; do skopeo --insecure-policy copy --quiet "$transport:$image" "dir:$transport"; done
  cmp "$image" "$(umask 077 && bash "$source/command/package/image.sh" 'second try'/*.tar.gz)" || fail "two builds differ"
  tar -xf "$image" -C layout
  name=$(umoci list --layout layout)
  grep -qF "$name " "$source/docs/install.md" || fail "the manual does not name the image $name"
  umoci unpack --rootless --image "layout:$name" bundle  # verifies each digest
  [ -s bundle/rootfs/notices/libc6.txt ] || fail "the image has no notice of glibc"

  if [ "$(id -u)" = 0 ]; then isolation+=(--setuid 1000 --setgid 1000); else isolation+=(--map-root-user); fi
  unshare "${isolation[@]}" true || skip "the image is valid, but this machine allows no namespace to run it in"
  install -m 644 "$source"/tests/install/{[Cc]ounter.*,ring_adapter.sh} "$source"/docs/ten-minutes/[Tt]ickets* \
    "$source"/examples/drive/ring/Ring.* bundle/rootfs/work
  install -m 666 /dev/null bundle/rootfs/dev/null  # a runtime provides the device
  in_container | grep 'Exit status'
  in_container check counter.jsonl --spec Counter.tla | grep 'conforms to Counter'
  in_container trace convert tickets-broken.jsonl broken.ktrace
  in_container check broken.ktrace --spec Tickets.tla --html report.html >check.log || code=$?
  [[ $code = 1 && -s bundle/rootfs/work/report.html ]] || fail "a violation exits with $code: $(cat check.log)"
  in_container drive --spec Ring.tla --runs 5 -- bash ring_adapter.sh | grep 'conforms to Ring'
}

"test_$variant"
echo "passed: $variant"
