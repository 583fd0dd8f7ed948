#!/usr/bin/env bash
# Checks that what a node learns about its sockets is the same in each run, or else is reported. TRACER may name another tracer.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

tracer=${TRACER:-build/virtual-time}
node() { # NETWORK FUNCTION
  timeout $((60 * ${SLOWER:-1})) "$tracer" -n -H n0 -a 198.18.0.1 "$1" /usr/bin/python3 -IS test/socket_state.py "$2" </dev/null 2>&1
}

if [[ ! -x /usr/bin/python3 ]] || ! unshare -rn true 2>/dev/null; then
  skip 'the state of sockets' 'it needs Python and namespaces'
  summarize
  exit
fi

for name in options netlink unbound_listener shared_port shared_multipath_port proc_files harmless_attempts unused_timestamps; do
  first=$(node -w $name)
  expect "$name: no warning" 'ended 0' "$(grep -E '^(doubt|ended|log)' <<<"$first")"
  expect "$name: the same twice" "$first" "$(node -w $name)"
done
for name in timestamps awaited_timestamps timestamp_ioctl cookie socket_diagnostics; do
  expect "$name: a warning" $'doubt state\nended 0' "$(node -w $name | grep -E '^(doubt|ended|log)')"
done
if command -v ss >/dev/null; then
  expect 'ss names the process of each socket' 7 "$(node -w owners | grep -c '^output True$')"
else
  skip 'the processes of sockets' 'it needs ss'
fi
for name in join multicast; do
  expect "$name: only in the test's network" network "$(node -l $name)"
done

summarize
