#!/usr/bin/env bash
# Packs a finished build as Debian packages, and prints their paths; that of `kelpie` comes last.
# usage: debian.sh BUILD OUT
#
# kelpie-checker, kelpie-node and kelpie-dev share the files out among them. `kelpie` has all the files itself, because
# apt cannot find the dependencies of a local file beside it.
#
# The packages install on the release of Debian that built them and on the next one. They therefore contain the libraries
# that change their name or their interface with each release, and depend on the others.
set -euo pipefail
export LC_ALL=C
umask 022
# shellcheck source=/dev/null
source "${BASH_SOURCE[0]%/*}/packing.sh"
build=$1 out=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
architecture=$(dpkg --print-architecture)
parts='kelpie-checker, kelpie-node, kelpie-dev'
# What a program needs to link kelpie::record or kelpie::checker, and what it needs besides for kelpie::node.
link_packages='libprotobuf-dev, libisal-dev, libzstd-dev, libantlr4-runtime-dev, libgmp-dev, libre2-dev, libexpected-dev, zlib1g-dev'
link_packages+=', libfmt-dev, libpugixml-dev'
node_link_packages='libgrpc++-dev, librocksdb-dev, libmicrohttpd-dev'

packed_libraries='^lib(absl_.*|address_sorting|fmt|gpr|grpc.*|protobuf.*|pugixml|re2|rocksdb|upb.*)[.]so'

# stage PACKAGE OPTION...
stage() { DESTDIR='' cmake --install "$build" --prefix "$work/$1/usr" --strip "${@:2}" >/dev/null; }

# add_libraries PACKAGE: copies those of packed_libraries that its programs load, unless kelpie-checker has them.
add_libraries() {
  local programs=$work/$1/usr/libexec/kelpie libraries=() library
  while read -r library; do
    [ -e "$work/kelpie-checker/usr/libexec/kelpie/${library##*/}" ] || libraries+=("$library")
  done < <(env -u LD_LIBRARY_PATH -u LD_PRELOAD ldd "$programs"/kelpie-* |
    awk -v packed="$packed_libraries" '$2 == "=>" && $1 ~ packed { print $3 }' | sort -u)
  cp --dereference --no-preserve=mode "${libraries[@]}" "$programs"
  # shellcheck disable=SC2046  # names of packages
  write_notices "$work/$1/usr/share/kelpie/notices/$1" $(owners_of "${libraries[@]}") \
    <<<"The shared libraries in libexec/kelpie are Debian's files, and can be replaced."
  cp -al --remove-destination "$work/$1/usr" "$work/kelpie"
}

# shared_libraries PACKAGE: the packages that its programs and libraries need, as a list for Depends. It reads the same
# files in `kelpie`, where each finds the packed libraries beside itself.
shared_libraries() {
  local files=("$work/$1"/usr/libexec/kelpie/{kelpie-*,lib*})
  mkdir -p "$work/kelpie/DEBIAN"  # marks the package's root
  env -C "$work" dpkg-shlibdeps -O --warnings=0 --ignore-missing-info -l/usr/libexec/kelpie \
    "${files[@]/#"$work/$1"/$work/kelpie}" | sed -n 's/^shlibs:Depends=//p'
}

# pack PACKAGE: reads the fields that are the package's own.
pack() {
  local folder=$work/$1 file=$out/$1_${version}_$architecture.deb
  mkdir -p "$folder/DEBIAN"
  (cd "$folder" && find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  cat >"$folder/DEBIAN/control" <<FIELDS
Package: $1
Version: $version
Architecture: $architecture
Maintainer: Kelpie
Section: devel
Priority: optional
Installed-Size: $(du -sk --apparent-size "$folder/usr" | cut -f1)
FIELDS
  cat >>"$folder/DEBIAN/control"
  dpkg-deb --build --root-owner-group -Zzstd -z3 "$folder" "$file" >/dev/null
  echo "$file"
}

mkdir -p -- "$out" "$work/debian"
: >"$work/debian/control"  # dpkg-shlibdeps requires one
stage kelpie
stage kelpie-checker --component command
stage kelpie-node --component node
# kelpie-dev gets all other files, so that a new component cannot be left out.
cp -al "$work/kelpie" "$work/kelpie-dev"
find "$work"/kelpie-{checker,node} ! -type d -printf '%P\0' | env -C "$work/kelpie-dev" xargs -0 rm
find "$work/kelpie-dev" -type d -empty -delete
add_libraries kelpie-checker
add_libraries kelpie-node
version=$("$work/kelpie/usr/bin/kelpie" --version | cut -d' ' -f2)
checker_libraries=$(shared_libraries kelpie-checker)
node_libraries=$(shared_libraries kelpie-node)
# A library that both need is named once, with the higher version.
all_libraries=$(tr , '\n' <<<" $checker_libraries, $node_libraries" | sort -rV | sort -suk1,1 | paste -sd,)

pack kelpie-checker <<FIELDS
Depends: $checker_libraries
Suggests: bash-completion, git, python3, valgrind
Conflicts: kelpie
Replaces: kelpie
Description: check recorded executions against TLA+ specifications
 Kelpie decides whether a trace of a running system is a behavior of its TLA+
 specification, and explains a violation. It also model-checks specifications.
 .
 This package contains the command kelpie, without the real node.
FIELDS
pack kelpie-node <<FIELDS
Depends: kelpie-checker (= $version), $node_libraries
Conflicts: kelpie
Replaces: kelpie
Description: real node of Kelpie's reference system
 This package adds the verbs that run, call and test a cluster of real nodes.
FIELDS
pack kelpie-dev <<FIELDS
Depends: kelpie-checker (= $version)
Recommends: $link_packages
Suggests: cmake, g++, $node_link_packages
Conflicts: kelpie
Replaces: kelpie
Description: Kelpie's static C++ libraries
 This package contains the libraries, their headers and the CMake package.
FIELDS
pack kelpie <<FIELDS
Depends:$all_libraries
Recommends: $link_packages
Suggests: bash-completion, cmake, g++, git, python3, valgrind, $node_link_packages
Provides: ${parts//,/ (= $version),} (= $version)
Conflicts: $parts
Replaces: $parts
Description: check recorded executions against TLA+ specifications (all parts)
 Kelpie decides whether a trace of a running system is a behavior of its TLA+
 specification, and explains a violation. It also model-checks specifications.
 .
 This package has the files of kelpie-checker, kelpie-node and kelpie-dev.
FIELDS
