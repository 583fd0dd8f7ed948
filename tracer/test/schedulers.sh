#!/usr/bin/env bash
# Checks that a node's steps are the same whether the shim or the tracer schedules. TRACER may name another tracer.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

steps() { # SITUATION SCHEDULER
  {
    [[ $1 != input ]] || printf '1 %01500000d\n' 0
    echo '<1000000000'
  } | timeout $((60 * ${SLOWER:-1})) "${TRACER:-build/virtual-time}" -n -p 0 build/schedulers "$@"
}

for situation in overrun timer input; do
  by_shim=$(steps "$situation" shim)
  expect "$situation: the node finishes" 1 "$(grep -c '^output done' <<<"$by_shim")"
  expect "$situation: the tracer decides as the shim does" "$by_shim" "$(steps "$situation" tracer)"
done

summarize
