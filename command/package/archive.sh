#!/usr/bin/env bash
# Packs the checker of a finished build, with every library that it loads except glibc, and prints the archive's path.
# usage: archive.sh BUILD OUT
#
# The libraries lie beside the programs, whose run path is $ORIGIN. No variable is set for them, so a system under test
# that `drive` starts keeps its own libraries.
set -euo pipefail
export LC_ALL=C
umask 022
here=${BASH_SOURCE[0]%/*}
# shellcheck source=/dev/null
source "$here/packing.sh"
build=$1 out=$2
cached() { sed -n "s/^$1:[A-Z]*=//p" "$build/CMakeCache.txt"; }
compiler=$(cached CMAKE_CXX_COMPILER) sysroot=$(cached CMAKE_SYSROOT)
machine=$("$compiler" -dumpmachine | cut -d- -f1)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
prefix=$work/prefix
programs=$prefix/libexec/kelpie
# Libraries that consist of headers or are linked statically. A test compares this list with what the compiler read.
compiled_in=(libantlr4-runtime-dev libcli11-dev libexpected-dev libhowardhinnant-date-dev libprotobuf-dev
  libprotozero-dev nlohmann-json3-dev)

# write_versions LIBRARY: a version script that exports what the library does, and nothing else.
write_versions() {
  "$(cached CMAKE_NM)" --dynamic --defined-only "$1" | awk '
    split($3, parts, "@@") == 2 { symbols[parts[2]] = symbols[parts[2]] parts[1] "; " }
    END { for (name in symbols) print name " { global: " symbols[name] "};"; print "PRIVATE { local: *; };" }' |
    sort -V >"$work/versions.map"
}

# Debian 12's libstdc++.so.6 needs glibc 2.36 for one function. This links the same code again, from libstdc++.a, with
# the symbol versions of the original and with a private copy of that function.
link_libstdcxx() {
  local static
  static=$("$compiler" -print-file-name=libstdc++.a)
  [ -z "$sysroot" ] || static=$sysroot/usr/lib/gcc/$machine-linux-gnu/$("$compiler" -dumpversion)/libstdc++.a
  write_versions "$programs/libstdc++.so.6"
  "$compiler" -shared -fPIC -O2 -s -nodefaultlibs -o "$programs/libstdc++.so.6" -x c "$here/arc4random.c" -x none \
    -Wl,-soname,libstdc++.so.6,--no-undefined,--version-script="$work/versions.map" \
    -Wl,--whole-archive "$static" -Wl,--no-whole-archive -lm -lc -lgcc_s -lgcc
}

# The same for libgcc_s.so.1, which needs glibc 2.35 for one function. The static libraries hide their symbols, so those
# get other names, and each exported function jumps to its original. A call would add a frame to what is unwound.
link_libgcc() {
  local jump=jmp name
  [ "$machine" != aarch64 ] || jump=b
  write_versions "$programs/libgcc_s.so.1"
  "$(cached CMAKE_NM)" --dynamic --defined-only "$programs/libgcc_s.so.1" |
    awk 'split($3, parts, "@@") == 2 { print parts[1], "static_" parts[1] }' >"$work/names"
  awk -v jump=$jump '{ print ".globl " $1 "; .type " $1 ", %function; " $1 ": " jump " " $2 }' "$work/names" >"$work/jumps.s"
  for name in libgcc_eh.a libgcc.a; do
    "$(cached CMAKE_OBJCOPY)" --redefine-syms="$work/names" "$("$compiler" -print-file-name=$name)" "$work/$name"
  done
  "$compiler" -shared -fPIC -O2 -s -nodefaultlibs -o "$programs/libgcc_s.so.1" -x c "$here/find_object.c" -x none \
    "$work/jumps.s" -Wl,-soname,libgcc_s.so.1,--no-undefined,-z,noexecstack,--version-script="$work/versions.map" \
    -Wl,--start-group "$work/libgcc_eh.a" "$work/libgcc.a" -Wl,--end-group -lc
}

# pip installs a wheel without a network. Debian's Python is the one that has Debian's setuptools.
write_wheel() {
  cp -rL "$prefix/share/kelpie/python" "$work/python"
  env -C "$work/python" /usr/bin/python3 -I -W 'ignore:Support for' \
    -c 'from setuptools import build_meta; build_meta.build_wheel("dist")' >"$work/wheel.log"
  cp "$work/python/dist/kelpie-$version-py3-none-any.whl" "$prefix/share/kelpie/python"
}

# With this file, npm installs the archive as it is. "private" keeps it from being published. It names no "os" or
# "cpu", because `npm ci` would then fail for the whole project on another system.
write_npm_manifest() {
  cat >"$prefix/package.json" <<JSON
{
  "name": "kelpie",
  "version": "$version",
  "description": "Check recorded executions against TLA+ specifications",
  "private": true,
  "bin": {"kelpie": "bin/kelpie"},
  "exports": {"./drive": "./share/kelpie/examples/drive/adapters/kelpie_drive.js", "./*": "./*"}
}
JSON
}

DESTDIR='' cmake --install "$build" --prefix "$prefix" --component command --strip >/dev/null
rm "$programs"/kelpie-{demo,simulate,wal}
version=$("$prefix/bin/kelpie" --version | cut -d' ' -f2)

loaded=$(libraries_of "$machine" "$programs"/kelpie-{checker,trace,z3.so})
mapfile -t libraries < <(grep -vE '/lib(c|m|dl|rt|pthread)\.so' <<<"$loaded")
cp --dereference --no-preserve=mode "${libraries[@]/#/"$sysroot"}" "$programs"
link_libstdcxx
link_libgcc
owners=$(owners_of "${libraries[@]}")
# shellcheck disable=SC2086  # names of packages
write_notices "$prefix/share/kelpie/notices" $owners "${compiled_in[@]}" <<'TEXT'
The shared libraries in libexec/kelpie can be replaced. They are Debian's files, except that libstdc++.so.6 and
libgcc_s.so.1 are linked from Debian's static libraries so that they run on glibc 2.34.
TEXT
write_wheel
write_npm_manifest

# npm drops links, so the archive has none.
name=kelpie-$version-linux-$machine.tar.gz
mv "$prefix" "$work/kelpie-$version"
reproducible_tar -C "$work" --dereference --hard-dereference --mode=u+w,go-w,a+rX "kelpie-$version" |
  gzip --best --no-name >"$work/$name"
env -C "$work" sha256sum "$name" >"$work/$name.sha256"
mkdir -p -- "$out"
mv -- "$work/$name" "$work/$name.sha256" "$out/"
echo "$out/$name"
