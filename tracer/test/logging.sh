#!/usr/bin/env bash
# Checks that a log line does not move a node's responses. TRACER may name another tracer.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
# shellcheck source=/dev/null
. test/checks.bash

# Sends each length of a sleep at a full second, and prints it with the latency of the response in tenths of a ms.
latencies() {
  local second=0 microseconds
  for microseconds in 100 250 500 900 1000 2000 10000; do
    echo "+$((++second))000000000 $microseconds"
  done | cat - <(echo '<9000000000') | timeout $((60 * ${SLOWER:-1})) "${TRACER:-build/virtual-time}" -n -p 0 "$@" |
    while read -r event first _ time _; do
      [[ $event == output ]] && microseconds=$first
      [[ $event == step || $event == rest ]] && [[ ${microseconds:-} ]] &&
        echo "$microseconds $((time % 1000000000 / 100000))" && microseconds=
    done
}

nodes=(build/logging)
# test/arm64 builds this node before it starts the emulated machine.
if command -v go >/dev/null; then go build -o build/logging-go test/logging.go || exit; fi
if [[ -x build/logging-go ]]; then nodes+=(build/logging-go); else skip 'the node in Go' 'Go is missing'; fi
for node in "${nodes[@]}"; do
  silent=$(latencies "$node")
  expect "a log line moves no response of $node" "$silent" "$(latencies "$node" log)"
  expect "nor if threads are descheduled" "$(latencies -Y "$node")" "$(latencies -Y "$node" log)"
  expect "a sleep of 1 ms delays the response of $node" '1000 10' "$(grep '^1000 ' <<<"$silent")"
done
summarize
