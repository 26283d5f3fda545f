# shellcheck shell=bash
# For tests that run in a Debian root of their own. The caller defines `skip REASON`.

# make_debian_root RELEASE FOLDER [debootstrap option...]: Debian's minimal set of packages, from the mirror that apt
# uses here. Exports the proxy of that mirror, if it has one.
make_debian_root() {
  local mirror proxy=''
  [ "$(id -u)" = 0 ] || skip "debootstrap needs root"
  PATH=$PATH:/usr/sbin:/sbin
  type -P debootstrap >/dev/null || skip "debootstrap is not installed"
  unshare --mount --pid --fork --mount-proc true || skip "this machine allows no mount namespace"
  # shellcheck disable=SC2016  # a field of apt
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | sed -n 1p)
  [ -n "$mirror" ] || skip "apt knows no mirror of Debian; run apt-get update"
  eval "$(apt-config shell proxy "Acquire::${mirror%%:*}::Proxy")"
  [[ $proxy != *://* ]] || export http_proxy=$proxy https_proxy=$proxy
  timeout 600 debootstrap --variant=minbase "${@:3}" "$1" "$2" "$mirror" >debootstrap.log 2>&1 ||
    skip "debootstrap could not make the root: $(tail -n 1 debootstrap.log)"
  # The loader finds $ORIGIN through /proc, which debootstrap makes a link when it runs in a container.
  if [ -L "$2/proc" ]; then rm "$2/proc" && mkdir "$2/proc"; fi
}
