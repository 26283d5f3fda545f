#!/usr/bin/env bash
# Builds the checker with a current compiler and current libraries from conda-forge, with warnings as errors, and runs it.
# Exit code 77 means that micromamba is missing.
# usage: compiler_test.sh g++|clang++ FOLDER
set -euo pipefail
compiler=$1 folder=$(realpath -m "$2")
source=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../..")
prefix=$folder/conda build=$folder/$compiler
type -P micromamba >/dev/null || { echo "skipped: micromamba is not on the PATH"; exit 77; }

packages=(gxx_linux-64 clangxx sysroot_linux-64=2.34 cmake ninja antlr antlr-cpp-runtime libprotobuf libz3 re2 isa-l
  tomlplusplus cli11 cpp-expected howardhinnant_date nlohmann_json gmp zstd zlib fmt pugixml)
if ! grep -qsxF "${packages[*]}" "$prefix/.packages"; then
  rm -rf "$prefix"
  micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "${packages[@]}"
  echo "${packages[*]}" >"$prefix/.packages"
fi
PATH=$prefix/bin:$PATH
"x86_64-conda-linux-gnu-$compiler" --version
# protozero's headers are this machine's, in a folder without its other headers.
mkdir -p "$folder/protozero"
ln -sfn /usr/include/protozero "$folder/protozero/protozero"
# Without optimisation the build takes half as long.
cmake -S "$source" -B "$build" -G Ninja -DCMAKE_CXX_COMPILER="x86_64-conda-linux-gnu-$compiler" -DCMAKE_PREFIX_PATH="$prefix" \
  -DCMAKE_CXX_FLAGS="-isystem $prefix/include" -DCMAKE_EXE_LINKER_FLAGS="-L$prefix/lib -Wl,-rpath,$prefix/lib" \
  -DCMAKE_BUILD_TYPE=None -DKELPIE_TESTS=OFF -DKELPIE_BENCH=OFF -DKELPIE_WERROR=ON -DPROTOZERO_INCLUDE_DIR="$folder/protozero"
ninja -C "$build" -k 0 -j "$(nproc)" kelpie-checker

cd "$source"
"$build/bin/kelpie-checker" check tests/install/counter.jsonl --spec tests/install/Counter.tla | grep 'conforms to Counter'
code=0
"$build/bin/kelpie-checker" check docs/ten-minutes/tickets-broken.jsonl --spec docs/ten-minutes/Tickets.tla >"$build/report" || code=$?
[ $code = 1 ]
grep 'Tickets violated at event 10' "$build/report"
