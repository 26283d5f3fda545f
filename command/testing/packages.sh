# shellcheck shell=bash disable=SC2154,SC2034  # provide reads the lists by name
# The packages and programs that the tests need. test.sh sources this file; ./kelpie defines root and the other lists.

ci_packages=(chromium cmark-gfm curl iproute2 lcov nodejs openssl python3-grpcio python3-grpc-tools python3-jsonschema python3-yaml tzdata)
docs_packages=(golang-go rustc "${bench_packages[@]}")
runner_packages=(mypy python3-pip python3-pytest)
# The libraries of Redis, which provide_server only unpacks.
servers_packages=(libatomic1 libjemalloc2 liblzf1)
# The clients of the examples of `drive`, and the libraries of their servers.
drive_packages=(python3-psycopg2 python3-pysyncobj python3-redis libicu-dev libxml2 "${servers_packages[@]}")
extended_packages=(cargo debootstrap nftables skopeo umoci "${drive_packages[@]}")
junit_packages=(default-jdk-headless junit5 maven libmaven-compiler-plugin-java libmaven-resources-plugin-java libsurefire-java)
fuzz_packages=(clang libclang-rt-dev)
lint_packages=(clang clang-format clang-tidy shellcheck mypy flake8 python3-pytest eslint node-typescript)

# provide_server NAME FOLDER PROGRAMS PACKAGE...: puts the programs, which Debian keeps in FOLDER, on the PATH.
# Installing a server would start a system service, so missing packages are only unpacked, into build/NAME.
provide_server() {
  local folder=$root/build/$1 programs deb
  read -ra programs <<<"$3"
  PATH=$PATH:$2:$folder$2
  if type -P "${programs[@]}" >/dev/null || ! has_apt; then return 0; fi
  say "unpacking ${*:4} into build/$1"
  rm -rf "$folder"
  mkdir -p "$folder"
  local download=(env -C "$folder" apt-get download -qq "${@:4}")
  if ! { "${download[@]}" || { [ "$(id -u)" = 0 ] && apt-get update -qq && "${download[@]}"; }; } >&2; then
    say "the packages could not be downloaded; run apt-get update and try again"
    exit 70
  fi
  for deb in "$folder"/*.deb; do dpkg-deb --extract "$deb" "$folder" || exit 70; done
}

provide_etcd() { provide_server etcd /usr/bin 'etcd etcdctl' etcd-server etcd-client; }

provide_redis() { provide_server redis /usr/bin 'redis-server redis-sentinel' redis-server redis-sentinel redis-tools; }

provide_databases() {
  local version
  has_apt || return 0
  [ -n "$(apt-cache depends postgresql 2>/dev/null)" ] || [ "$(id -u)" != 0 ] || apt-get update -qq >&2
  version=$(apt-cache depends postgresql | sed -n 's/^ *Depends: postgresql-\([0-9]*\)$/\1/p' | head -n 1)
  provide_server postgresql "/usr/lib/postgresql/$version/bin" 'initdb postgres' "postgresql-$version"
  provide_redis
}

# The tests start Python very often, and a version manager's wrapper makes each start several times slower.
provide_python() {
  local folder=$root/build/python
  [ -x /usr/bin/python3 ] || return 0
  mkdir -p "$folder" && ln -sf /usr/bin/python3 "$folder/python3" || exit 70
  PATH=$folder:$PATH
}

# provide_from_conda PROGRAM PACKAGE: for a program that Debian lacks. Where micromamba cannot get conda-forge's, the test
# that needs it is skipped.
provide_from_conda() {
  local folder=$root/build/$1
  PATH=$PATH:$folder/bin
  if type -P "$1" >/dev/null || ! type -P micromamba >/dev/null; then return 0; fi
  timeout 120 micromamba create -q -y -p "$folder" --override-channels -c conda-forge "$2" >&2 ||
    say "$1 could not be installed"
}

# provide NEED...: installs and unpacks what the tests need. Each need is the name of a list above, without `_packages`.
provide() {
  local need list
  for need in "$@"; do
    list="${need}_packages[@]"
    packages+=("${!list}")
  done
  # Debian's npm would remove a Node.js from elsewhere.
  [[ " $* " != *' extended '* ]] || type -P npm >/dev/null || packages+=(npm)
  install_packages
  provide_python
  if [[ " $* " == *' ci '* ]]; then
    provide_etcd
    provide_from_conda actionlint actionlint
  fi
  if [[ " $* " == *' servers '* ]]; then
    provide_etcd
    provide_redis
  fi
  if [[ " $* " == *' extended '* ]]; then
    provide_databases
    provide_from_conda python3.13 python=3.13
  fi
}
