#!/bin/sh
# collect_less_test.sh LAUNCHER: the heap that cmake/collect_less.sh gives g++ follows the memory of one job.
launcher=$1
KELPIE_SYSTEM_ROOT=$(mktemp -d) || exit 1
export KELPIE_SYSTEM_ROOT
trap 'rm -rf "$KELPIE_SYSTEM_ROOT"' EXIT
jobs=$(($(getconf _NPROCESSORS_ONLN) + 2))

write() { mkdir -p "$KELPIE_SYSTEM_ROOT/${1%/*}" && echo "$2" >"$KELPIE_SYSTEM_ROOT/$1"; }
# expect [KIB]
expect() {
  found=$(sh "$launcher" echo c++)
  [ "$found" = "c++${1:+ --param=ggc-min-heapsize=$1}" ] || { echo "expected ${1:-no option}, found: $found"; exit 1; }
}

expect
write proc/meminfo "MemTotal: $((jobs * 500000)) kB"
expect
write proc/meminfo "MemTotal: $((jobs * 40000000)) kB"
expect 2097152
write proc/meminfo "MemTotal: $((jobs * 4000000)) kB"
expect 1000000
write proc/self/cgroup 0::/outer/inner
write sys/fs/cgroup/outer/inner/memory.max max
expect 1000000
write sys/fs/cgroup/outer/memory.max $((jobs * 2000000 * 1024))
expect 500000
# A container sees its own group as the root.
write proc/self/cgroup 4:memory:/unseen
write sys/fs/cgroup/memory/memory.limit_in_bytes $((jobs * 1000000 * 1024))
expect 250000
