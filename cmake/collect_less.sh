#!/bin/sh
# Runs g++ with fewer collections of its own garbage, as far as the memory allows. The object file stays the same, so
# ccache ignores the option, and as a launcher this script keeps it out of compile_commands.json.
# usage: collect_less.sh COMMAND...
# KELPIE_SYSTEM_ROOT is for tests: the folder that holds proc/ and sys/.
system=${KELPIE_SYSTEM_ROOT:-}
[ -r "$system/proc/meminfo" ] || exec "$@"
read -r _ kib _ <"$system/proc/meminfo"

# A control group, or any group above it, may have less memory than the machine.
[ ! -r "$system/proc/self/cgroup" ] || while IFS=: read -r _ controllers group; do
  case ,$controllers, in
    ,,) top=$system/sys/fs/cgroup file=memory.max ;;
    *,memory,*) top=$system/sys/fs/cgroup/memory file=memory.limit_in_bytes ;;
    *) continue ;;
  esac
  group=$group/
  while [ "$group" != "${group%/*}" ]; do
    group=${group%/*}
    if [ -r "$top$group/$file" ] && read -r bytes <"$top$group/$file" && [ "$bytes" != max ]; then
      kib=$((bytes / 1024 < kib ? bytes / 1024 : kib))
    fi
  done
done <"$system/proc/self/cgroup"

# Ninja runs two jobs more than there are processors. g++ first collects at twice this size, which is half the memory
# of one job. Its own choice is 128 MiB.
heap=$((kib / ($(getconf _NPROCESSORS_ONLN) + 2) / 4))
[ "$heap" -gt 131072 ] || exec "$@"
export CCACHE_IGNOREOPTIONS="--param=ggc-min-heapsize=* ${CCACHE_IGNOREOPTIONS:-}"
exec "$@" "--param=ggc-min-heapsize=$((heap < 2097152 ? heap : 2097152))"
