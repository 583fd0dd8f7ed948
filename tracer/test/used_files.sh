#!/usr/bin/env bash
# Tests the list of the paths that programs use. An argument names another tracer.
# shellcheck disable=SC2016 # The programs expand the variables.
set -uo pipefail
build=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../build" && pwd)
tracer=${1:-$build/virtual-time}
work=$(realpath "$(mktemp -d)")
trap 'rm -rf "$work"' EXIT
source "$build/../test/checks.bash"
mkdir "$work/files" && cd "$work/files" || exit

run() { timeout $((60 * ${SLOWER:-1})) "$tracer" "$@" 2>&1; }

# Prints the entries for the files below the working directory, with relative paths.
listed() { # OPTION... COMMAND...
  rm -f ../list
  run -L ../list "$@" >/dev/null
  tr '\0' '\n' <../list | sed -n "s|/$||; s|^\(.\)$PWD/\(\./\)*|\1:|p" | grep -vx 'r:[.]' | LC_ALL=C sort -u | xargs
}

mkdir directory && touch first second third directory/inner
printf '#!/bin/sh\nread -r _ <second\n' >script && chmod +x script

# The shim handles all but the first of these calls.
expect 'files that are read' 'r:first r:second r:third' "$(listed sh -c 'for f in first second third; do read -r _ <$f; done')"
expect 'files that are missing' 'r:a r:b r:c' "$(listed sh -c 'test -e a || test -e b || test -e c')"
expect 'a program that is missing' 'r:directory/true' "$(listed env PATH="directory:$PATH" true)"
expect 'a script and its file' 'r:script r:second' "$(listed ./script)"
expect 'a path below an open directory' 'r:directory/inner' "$(listed find directory -size 0 | grep -o r:directory/inner)"
expect 'a listing' 'l:directory r:directory' "$(listed sh -c 'echo directory/*')"
expect 'a second listing' 'L:directory l:directory r:directory' "$(listed sh -c 'echo directory/* directory/*')"
expect 'a write' 'w:first' "$(listed sh -c 'echo >first')"
expect 'only the processes of one program' 'r:script r:second' \
  "$(listed -K script sh -c 'read -r _ <first; ./script; cat third')"

polls='(sleep 1; touch "$0") & i=0; until test -e "$0"; do i=$((i + 1)); done; echo $i; date +%N'
expect 'the list does not change the run' "$(run sh -c "$polls" ../one)" "$(run -L ../list sh -c "$polls" ../two)"

summarize
