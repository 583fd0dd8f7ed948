#!/usr/bin/env bash
# Tests what a node's reads of stdin return, and the option -Y. An argument names another tracer.
# shellcheck disable=SC2016 # the node prints $ for a line break
set -uo pipefail
build=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../build" && pwd)
tracer=${1:-$build/virtual-time}
source "$build/../test/checks.bash"

# Takes commands on stdin, and prints the node's lines.
node() { timeout $((60 * ${SLOWER:-1})) "$tracer" -n "$@" | sed -n 's/^\(output\|log\) //p'; }

reads() { printf '1000000000 %b\n' "$1" | node "$build/streams" reads | xargs; }
expect 'a line arrives in one read' 'ab$' "$(reads 'ab')"
expect 'two lines can arrive in one read' 'ab$cd$' "$(reads 'ab\x1ecd')"
expect 'a line can arrive in pieces' 'a b $cd $' "$(reads 'a\x1fb\x1f\x1ecd\x1f')"

# Two threads print 200 lines each, in two writes for each line.
print() { echo '<9000000000' | node "$@" "$build/streams" threads; }
expect 'threads do not mix their lines' 0 "$(print | grep -cv '^[ab] $')"
mixed=$(print -Y)
expect 'with -Y, they do' yes "$(grep -q '^[ab][ab]' <<<"$mixed" && echo yes)"
expect 'and nothing is lost' 400 "$(tr -cd ab <<<"$mixed" | wc -c)"
expect 'the seed decides where' "$mixed" "$(print -Y)"
expect 'another seed mixes other lines' yes "$([[ $mixed != "$(print -Y -s 2)" ]] && echo yes)"

# Says whether the threads mix their lines under this option if they print in this way, and how many letters arrive.
mixing() {
  local lines
  lines=$(echo '<9000000000' | node "$1" "$build/streams" threads "$2")
  echo "$(grep -q '^[ab][ab]' <<<"$lines" && echo mixed || echo whole) $(tr -cd ab <<<"$lines" | wc -c)"
}
expect 'with -Y, write mixes lines' 'mixed 400' "$(mixing -Y write)"
for way in writev pwritev2 duplicate stderr; do
  expect "so does $way" 'mixed 400' "$(mixing -Y $way)"
done
expect 'a write to another pipe keeps the processor' 'whole 400' "$(mixing -Y pipe)"

summarize
