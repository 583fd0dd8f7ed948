#!/usr/bin/env bash
# Tests what a JVM sees of the machine. A copy of bash with the name java stands in for the JVM. It needs the right to
# create namespaces. An argument names another tracer.
# shellcheck disable=SC2016 # The nodes expand the variables.
set -uo pipefail
build=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../build" && pwd)
tracer=${1:-$build/virtual-time}
work=$(mktemp -d /tmp/runtimes.XXXXXX)
trap 'rm -rf "$work"' EXIT
source "$build/../test/checks.bash"

run() { timeout $((60 * ${SLOWER:-1})) "$tracer" -H n0 -m "$work/machine" "$@" 2>&1 | xargs; }

mkdir "$work/bin" && cp "$BASH" "$work/bin/java"
PATH=$work/bin:$PATH
first=$work/a/project/node second=$work/another/deeper/copy/of-the-node
for directory in "$first" "$second"; do
  mkdir -p "$directory" "$directory/../lib"
  echo beside >"$directory/../lib/file"
  echo above >"$directory/../../file"
  printf '#!/bin/sh\nexec java -c "$1" "-Dhome=${0%%/*}" "${0%%/*}/x.jar:${0%%/*}/../lib"\n' >"$directory/start"
  chmod +x "$directory/start"
done

show='pwd -P; echo "$PWD"; realpath ../lib'
expect 'a JVM has the same working directory in each copy' \
  "$(cd "$first" && run sh -c "java -c '$show'")" "$(cd "$second" && run sh -c "java -c '$show'")"
expect 'a JVM has the same arguments in each copy' \
  "$(cd / && run "$first/start" 'echo "$0" "$1"')" "$(cd / && run "$second/start" 'echo "$0" "$1"')"
expect 'so it has if a shell enters the directory' \
  "$(cd / && run sh -c "cd $first; java -c '$show'")" "$(cd / && run sh -c "cd $second; java -c '$show'")"
expect 'so it has if another server has started elsewhere before it' \
  "$(cd / && run sh -c "java -c :; cd $first; java -c '$show'")" \
  "$(cd / && run sh -c "java -c :; cd $second; java -c '$show'")"

# The tracer knows a Go program by a name in its first page, here in the padding of the header, and a server by its size.
for name in go-tool go-server; do
  cp "$BASH" "$work/bin/$name" && printf 'Go\0\0' | dd of="$work/bin/$name" bs=1 seek=9 conv=notrunc status=none
done
truncate -s 8M "$work/bin/go-server"
expect 'a Go server has the same working directory in each copy' \
  "$(cd "$first" && run go-server -c "$show")" "$(cd "$second" && run go-server -c "$show")"
expect 'a small Go program keeps the real path' "$first" "$(cd "$first" && run go-tool -c 'pwd -P')"

for name in node-server node python3.12; do cp "$BASH" "$work/bin/$name" && truncate -s 8M "$work/bin/$name"; done
expect 'a large program in another language has the same working directory in each copy' \
  "$(cd "$first" && run node-server -c "$show")" "$(cd "$second" && run node-server -c "$show")"
for name in node python3.12; do
  expect "the interpreter $name keeps the real path" "$first" "$(cd "$first" && run "$name" -c 'pwd -P')"
done

cd "$first" || exit
expect 'other programs keep the real path' "$first" "$(run bash -c 'pwd -P')"
expect 'a path that only begins alike stays as it is' "$first-2/file" "$(run java -c 'echo "$0"' "$first-2/file")"
expect 'a JVM finds the files around its directory' 'beside above beside above' \
  "$(run java -c 'cat ../lib/file ../../file; cd ..; cat lib/file "${PWD%/*}/file"')"
run java -c 'echo inside >new; echo above >../new' >/dev/null
expect 'its own files are real, and those above survive a restart' 'inside above' "$(cat new) $(run java -c 'cat ../new')"

# The kernel's order changes from one namespace to the next.
orders=$(for _ in $(seq "$(amount 8 2)"); do run -n -a 198.18.0.1 -w cut -c 1-4 /proc/net/if_inet6 </dev/null | grep -o 'output [0-9]*' | xargs; done)
expect 'IPv6 addresses are listed in a fixed order' 'output 0000 output 2001' "$(sort -u <<<"$orders")"

summarize
