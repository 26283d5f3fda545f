#!/usr/bin/env bash
# Installs Kelpie in a temporary folder and runs as_user.sh on it, with the checkout and the build folder hidden.
# usage: install_test.sh VARIANT BUILD
#   package   the Debian packages of BUILD, unpacked; it also runs the commands of four pages of the manual
#   prefix    `cmake --install BUILD`, moved to another folder afterwards
#   api       `cmake --install BUILD`; builds and runs only the programs of api/CMakeLists.txt
#   fetch     FetchContent of the recorder from a git URL
#   clone     a clone of that URL, built, installed and deleted; runs the whole demo
# For clone, KELPIE_DEMO_OPTIONS holds options of the demo, and CMAKE_TOOLCHAIN_FILE can choose faster compiler flags.
set -euo pipefail
variant=$1 build=$(realpath "$2")
source=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
work=$(realpath "$(mktemp -d)")
trap 'rm -rf "$work"' EXIT
unset KELPIE_SPECS KELPIE_BIN KELPIE_BUILD DESTDIR "${!GIT_@}"
cp -r "$source/tests/install/." "$source/tests/embedding/embedding_example.cpp" "$work"
cd "$work"
demo=(--bug no_fencing)

# The files as they are now, whether committed or not.
make_repository() {
  mkdir repository
  (cd "$source" && cp -r .gitignore CMakeLists.txt README.md UPGRADING.md bench.toml kelpie bench checker cmake command docs \
    examples impl python tests tla trace "$work/repository")
  git -C repository init -q -b main
  git -C repository add -A
  git -C repository -c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false commit -qnm snapshot
}

case $variant in
  package)
    bash "$source/command/package/debian.sh" "$build" debian
    mkdir unpacked
    for package in kelpie kelpie-checker kelpie-node kelpie-dev; do
      dpkg-deb --extract debian/"$package"_*.deb "unpacked/$package"
    done
    prefix=$work/unpacked/kelpie/usr
    for page in benchmarks ci diff tlc; do
      KELPIE_INSTALLED=$prefix/bin/kelpie "$build/bin/docs_test" --gtest_filter="*CommandsPrintWhatIsShown/$page" | tee page.log
      grep -qF '[  PASSED  ] 1 test' page.log
    done
    ;;
  prefix)
    cmake --install "$build" --prefix first >install.log
    prefix="$work/moved prefix"
    mv first "$prefix"
    ;;
  api)
    cmake --install "$build" --prefix prefix >install.log
    bash api/run.sh "$work/prefix" "$source"
    exit
    ;;
  fetch)
    make_repository
    cmake --install "$build" --prefix prefix --component command >install.log  # to read what the recorder writes
    prefix=$work/prefix
    ;;
  clone)
    make_repository
    git clone -q "file://$work/repository" clone
    read -ra demo <<<"${KELPIE_DEMO_OPTIONS:-}"
    cmake -S clone -B clone/build/release -G Ninja -DKELPIE_TESTS=OFF -DKELPIE_BENCH=OFF
    if grep -iE '^(rocksdb|grpc|gtest|benchmark)_' clone/build/release/CMakeCache.txt; then
      echo "FAILED: a build without tests looks for their libraries"
      exit 1
    fi
    cmake --build clone/build/release
    prefix=$work/prefix
    cmake --install clone/build/release --prefix "$prefix" >install.log
    rm -rf clone
    ;;
esac

# Without a mount namespace the folders stay visible. as_user.sh then still shows that they are not used: it checks
# the paths that the compiler and the checker read, and that the checker fails once an installed file is removed.
run=(bash as_user.sh "$variant" "$prefix" "$source" "$build" "${demo[@]}")
if unshare --map-root-user --mount mount -t tmpfs none "$source" 2>/dev/null; then
  # shellcheck disable=SC2016
  unshare --map-root-user --mount bash -ec 'mount -t tmpfs none "$2"; mount -t tmpfs none "$1"
    test ! -e "$1/CMakeLists.txt"; test ! -e "$2/bin"; echo "hidden: $1 and $2"; exec "${@:3}"' - "$source" "$build" "${run[@]}"
else
  echo "no mount namespace here: $source and $build stay visible"
  "${run[@]}"
fi
