#!/usr/bin/env bash
# Tests writes to a full pipe within a node. It needs the right to create namespaces. An argument names another tracer.
set -uo pipefail
build=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../build" && pwd)
tracer=${1:-$build/virtual-time}
source "$build/../test/checks.bash"

# Prints the node's output, and any doubt that the run reproduces.
node() {
  echo '<60000000000' | timeout $((60 * ${SLOWER:-1})) "$tracer" -n -a 198.18.0.1 -l "$build/pipes" "$@" 2>&1 |
    sed -n 's/^output //p; /^doubt/p' | xargs
}

expect 'a write waits until all is written' 'all intact' "$(node write)"
expect 'so does writev' 'all intact' "$(node writev)"
expect 'a write ends when the reader has gone' 'some intact' "$(node early)"

for mode in block poll; do
  expect "a node goes on after its log has filled a small pipe ($mode)" logged "$(node 8192 70000 "$mode")"
  expect "and after it has filled a large one ($mode)" logged "$(node 1048576 2500000 "$mode")"
done

summarize
