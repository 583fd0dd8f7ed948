#!/usr/bin/env bash
# Tests that a sealed machine hides which processor it runs on, where it was started, and what the host measures. An
# argument names another tracer.
# shellcheck disable=SC2016 # The nodes expand the variables.
set -uo pipefail
build=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../build" && pwd)
tracer=${1:-$build/virtual-time}
source "$build/../test/checks.bash"

sealed() { timeout $((60 * ${SLOWER:-1})) "$tracer" -H n0 "$@" 2>&1 | xargs; }

for cpu in 0 1; do
  expect "the processor, on the host's number $cpu" 'cpu 0 0, 1 allowed, 0 is allowed cpu 0 0, 1 allowed, 0 is allowed' \
    "$(sealed -p $cpu "$build/surroundings" processor)"
done
expect 'a thread can only be pinned to that processor' 'pinned EINVAL' "$(sealed -p 1 "$build/surroundings" pinning)"
expect 'the number of processors' '1 1 1 1 cpu0' \
  "$(sealed sh -c 'nproc; nproc --all; getconf _NPROCESSORS_ONLN; grep -c ^processor /proc/cpuinfo
    ls /sys/devices/system/cpu | grep "^cpu[0-9]"')"
expect 'the processors of a process' 'Cpus_allowed: 1 Cpus_allowed_list: 0' \
  "$(sealed -p 1 grep Cpus_allowed /proc/self/status)"

count_processors='nproc; getconf _NPROCESSORS_ONLN; grep -c ^processor /proc/cpuinfo; grep -c "^cpu[0-9]" /proc/stat'
unsealed() { timeout $((60 * ${SLOWER:-1})) "$tracer" "$@" 2>&1 | xargs; }
for machine in sealed unsealed; do
  expect "with -X, the processors of a machine that is $machine" '5 5 5 5' \
    "$($machine -p 1 -X 5 sh -c "$count_processors")"
  expect 'its threads run on the first one' 'cpu 0 0, 5 allowed, 0 is allowed cpu 0 0, 5 allowed, 0 is allowed' \
    "$($machine -p 1 -X 5 "$build/surroundings" processor)"
  expect 'but can be pinned to another' 'pinned pinned' "$($machine -p 1 -X 5 "$build/surroundings" pinning)"
  expect 'and find no limit on their CPU time' 0 \
    "$($machine -X 5 sh -c 'cat /sys/fs/cgroup/cpu.* /sys/fs/cgroup/cpu/cpu.* 2>/dev/null | wc -c')"
  expect 'the environment and the arguments of its tracer are hidden' virtual-time \
    "$($machine sh -c 'cat /proc/$PPID/environ /proc/$PPID/cmdline 2>/dev/null')"
done
expect 'the five processors of a process' 'Cpus_allowed: 1f Cpus_allowed_list: 0-4' \
  "$(sealed -X 5 grep Cpus_allowed /proc/self/status)"
expect '-G sets only the variable that is missing' 'own default' \
  "$(SET=own sealed -G SET=default -G MISSING=default printenv SET MISSING)"

# Where addresses stay random, as in a container, so does the stack's.
stack=$(LAST=intact sealed "$build/surroundings" stack)
expect 'the environment is intact' intact "${stack#* }"
if setarch -R true 2>/dev/null; then
  expect 'the address of the stack does not depend on the lengths of arguments and variables' "$stack" \
    "$(LAST=intact OTHER=$(printf '%5000s' '') sealed "$build/surroundings" stack another argument)"
fi

expect 'the use of resources' '65536 0 0' "$(sealed "$build/surroundings" usage)"
expect 'the resident memory of mappings' 'Rss: 0 kB' "$(sealed sh -c 'grep -h ^Rss /proc/self/smaps* | sort -u')"
expect 'the counters of the network' 'sockets: used 0 0' \
  "$(sealed sh -c 'head -1 /proc/net/sockstat; cat /proc/net/snmp /proc/self/net/dev | grep -o " [0-9][0-9]*$" | sort -u')"

summarize
