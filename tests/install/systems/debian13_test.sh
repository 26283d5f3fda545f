#!/usr/bin/env bash
# Follows the README in a minimal Debian 13 root, which shares this machine's compiler cache. Exit code 77 means that this
# machine cannot make the root.
# usage: debian13_test.sh BUILD     BUILD gives the Debian packages of this machine, which the root must accept too
set -euo pipefail

# use_installed PACKAGE...: installs the files, runs the checker with Z3 and three real nodes, and removes the packages.
use_installed() {
  apt-get install -y -qq --no-install-recommends "$@" >/dev/null
  kelpie check /kelpie/tests/install/counter.jsonl --spec /kelpie/tests/install/Counter.tla | grep 'conforms to Counter'
  kelpie torture --minutes 0 --faults kill --out "$(mktemp -d)/run" --json | grep -o '"verdict":"passed","trace":"conforms"'
  apt-get purge -y -qq --autoremove '?name(^kelpie)' >/dev/null
}

in_root() {
  set -x
  apt-get update -qq
  use_installed /packages/kelpie-{checker,node,dev}_*.deb
  use_installed /packages/kelpie_*.deb
  cd /kelpie
  ./kelpie demo
  ./kelpie test
  ./kelpie torture --minutes 0 --faults kill --out out/torture
  ./kelpie package --no-profile
  use_installed ./out/kelpie_*.deb
  if find build -name '*.o.warnings' -exec cat {} + | grep .; then exit 1; fi
}

if [ "$1" = --in-root ]; then
  in_root
  exit
fi

skip() {
  echo "skipped: $*"
  exit 77
}

build=$(realpath "$1")
source=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../..")
# shellcheck source=/dev/null
source "$source/tests/support/debian_root.sh"
work=$(realpath "$(mktemp -d)")
trap 'rm -rf --one-file-system "$work"' EXIT
cd "$work"
make_debian_root trixie root
bash "$source/command/package/debian.sh" "$build" "$work/root/packages"
cache=$(ccache --get-config cache_dir)
mkdir -p root/kelpie root/ccache "$cache"
tar -C "$source" --anchored --exclude={./build,./out,./.git} -c . | tar -C root/kelpie -x
cp /etc/hosts root/etc/hosts
# shellcheck disable=SC2016
unshare --mount --pid --fork --mount-proc=root/proc bash -ec 'mount --rbind /dev root/dev; mount --bind "$1" root/ccache
  exec chroot root env -i "${@:2}" bash /kelpie/tests/install/systems/debian13_test.sh --in-root' - "$cache" \
  PATH=/usr/sbin:/usr/bin HOME=/root CI=true DEBIAN_FRONTEND=noninteractive CCACHE_DIR=/ccache \
  ${http_proxy:+"http_proxy=$http_proxy" "https_proxy=$http_proxy"}
echo "passed: Debian $(<root/etc/debian_version)"
