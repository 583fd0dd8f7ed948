#!/usr/bin/env bash
# Checks that a survey finds the sites of a race, and that a preemption there shows it. TRACER may name another tracer.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

# run COMMAND [ARGUMENT]: gives the node this command, and then four lines within 40 ms.
run() {
  printf '%s\n' "$1" 10000000\ a 20000000\ b 30000000\ c 40000000\ d '<1000000000' |
    timeout $((60 * ${SLOWER:-1})) "${TRACER:-build/virtual-time}" -n -p 0 build/preemption "${@:2}"
}
numbers() { sed -n 's/^output //p' | paste -sd ' '; }

surveyed=$(run 'survey 20000')
expect 'a survey does not change the run' "$(run cpu | grep -v ^cpu)" "$(grep -v ^site <<<"$surveyed")"
expect 'a survey reproduces' "$surveyed" "$(run 'survey 20000')"
[[ $(uname -m) != x86_64 ]] || expect 'an emulated instruction does what the processor does' same "$(build/emulation)"

lost=
while read -r site; do
  events=$(run "preempt 7 0 15000000 1 1 $site")
  [[ $(numbers <<<"$events") != '0 0 1 2' ]] || lost=$events
done < <(sed -n 's/^site write [0-9]* \(preemption+.*\)/\1/p' <<<"$surveyed")
expect 'a preemption at one of the sites loses an update' 'preempted overtaken' \
  "$(grep -oE '^(preempted|overtaken) 7' <<<"$lost" | cut -d ' ' -f 1 | paste -sd ' ')"
expect 'the thread and its caller are located' 2 "$(grep -E '^frame 7 .*/preemption$' <<<"$lost" | head -n 2 | wc -l)"
expect 'an address that is no instruction is harmless' '0 1 2 3' "$(run 'preempt 1 0 15000000 1 1 preemption+0x1' | numbers)"

spun=
while read -r site && [[ -z $spun ]]; do
  events=$(run "preempt 7 0 15000000 1 1 $site" spin)
  [[ $events != *doubt* ]] || spun=$events
done < <(run 'survey 20000' spin | sed -n 's/^site write [0-9]* \(preemption+.*\)/\1/p')
expect 'a thread that spins for a held one waits for it' '0 1 2 3' "$(numbers <<<"$spun")"
expect 'and is not taken for an endless loop' 'doubt spin' "$(grep ^doubt <<<"$spun")"

# cpu_millis COMMAND: the CPU time that the tracer reports for a Python thread that handles 60 lines after this command.
cpu_millis() {
  local program='import sys, threading
threading.Thread(target=lambda: [sorted(map(str, range(300))) for _ in sys.stdin]).start()'
  { printf '%s\n' '<1000000' "$1" {1..60}0000000\ a '<1000000000' cpu; } |
    timeout 120 "${TRACER:-build/virtual-time}" -n -p 0 /usr/bin/python3 -c "$program" | awk '$1 == "cpu" { n = int($2 / 1e6) } END { print n }'
}
if [[ -x /usr/bin/python3 ]] && ! is_emulated; then
  # With its single steps, the thread uses many times as much.
  plain=$(cpu_millis cpu) stepped=$(cpu_millis 'survey 70000')
  expect 'a survey is not charged to the node' yes "$( ((stepped < 4 * plain + 100)) && echo yes || echo "$stepped ms, and $plain ms without")"
else
  skip 'a survey is not charged to the node' 'it needs a native Python'
fi

summarize
