#!/usr/bin/env bash
# Checks that a thread which has yielded in a read of the clock handles its signals before it goes on.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

run() { timeout $((60 * ${SLOWER:-1})) build/virtual-time "$@" build/clock_signals 2>&1 | xargs; }

expect 'reads between a signal and its handler' '0 0 0 0 0 0' "$(run)"
expect 'the same while syscalls are recorded' '0 0 0 0 0 0' "$(run -R /dev/null)"

summarize
