#!/usr/bin/env bash
# Runs the programs of spins.c, which compute, busy-wait or use asynchronous I/O. TRACER may name another tracer.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

# As in Glomers, the tracer shares one CPU with the program. On another CPU of a busy host, it may not run for seconds while a counter
# overflows. The timeout is long because such a host may give a computation only a tenth of a CPU.
trace() { timeout $((180 * ${SLOWER:-1})) "${TRACER:-build/virtual-time}" -p 0 "$@" 2>&1; }
# Also prints each count of the report which says that the run depended on real time.
run() {
  trace -r build/spins-report "$@"
  grep -oE '"(sleptInKernel|interruptedLoops)": [1-9][0-9]*' build/spins-report
}

names=(flag phases shim-calls plain-calls clock-reads timer-signal async-poll counting interpreter)
# A stop or a single step takes milliseconds in an emulated machine.
is_emulated || names+=(two-spinners mutex wake-each-other stopping-calls statistics)
for name in "${names[@]}"; do
  first=$(run build/spins $name)
  expect "$name ends when the other thread wakes up" 'on time' "$(sed 2d <<<"$first")"
  expect "$name reproduces" "$first" "$(run build/spins $name)"
done
expect 'time passes for a node that busy-waits' $'output on time\nended 0' \
  "$(echo '<1000000000' | trace -n build/spins mutex | grep -E '^(output on|doubt|ended)')"
expect 'single steps keep the handler and the mask of SIGTRAP' 'blocked 1, handled 1' "$(run build/spins blocked-trap)"
expect 'a computation is not interrupted' 300000000 "$(run -c 60 build/spins computation)"
expect 'loops that count up to a limit are not interrupted' 256 "$(run -c 60 build/spins limits)"
expect 'the loop that .NET times at its start ends' measured "$(run build/spins calibration)"
is_emulated ||
  expect 'a loop that neither repeats a state nor counts is preempted and reported' '"interruptedLoops": 1' "$(run -c 1 build/spins hashing)"
expect 'timers that the shim sets expire on time' '198 298 450, 1 ready' "$(run build/spins rearmed-timers)"
expect 'they need few stops' '' "$(grep -oE '"stops": [0-9]{3,}' build/spins-report)"
expect 'waitid reports no child that has not changed' 'result 0, pid 0' "$(run build/spins unchanged-child)"
expect 'a read of the counter keeps the handler and the mask of SIGSEGV' $'blocked 1, handled\nblocked 1, handled' \
  "$(run build/spins fault-handler)"
expect 'asynchronous writes complete in order, and timeouts are virtual' $'7 submitted, 7 completed: 0 1 2 3 4 5 6\n0 after 2000 ms' \
  "$(run build/spins async-writes)"

summarize
