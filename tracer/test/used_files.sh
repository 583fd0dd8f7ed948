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
  tr '\0' '\n' <../list | sed -n "s|/$||; s|^\(.\)$PWD/\(\./\)*|\1:|p" | grep -vxE '.:[.]?|f:.*' | LC_ALL=C sort -u | xargs
}

mkdir directory && touch first second third directory/inner
printf '#!/bin/sh\nread -r _ <second\n' >script && chmod +x script

# The shim handles all but the first of these calls.
expect 'files that are read' 'r:first r:second r:third' "$(listed sh -c 'for f in first second third; do read -r _ <$f; done')"
expect 'files that are missing' 's:a s:b s:c' "$(listed sh -c 'test -e a || test -e b || test -e c')"
expect 'files whose times stay unseen' 'a:directory a:first' "$(listed sh -c 'test -r first; cd directory')"
expect 'files that were there' "f$PWD/first" "$(listed sh -c 'test -e first -a -e a' >/dev/null; tr '\0' '\n' <../list | grep "^f$PWD/[a-z]")"
expect 'a program that is missing' 'r:directory/true' "$(listed env PATH="directory:$PATH" true)"
expect 'a script and its file' 'r:script r:second' "$(listed ./script)"
expect 'a path below an open directory' 's:directory/inner' "$(listed find directory -size 0 | grep -o s:directory/inner)"
expect 'a listing' 'l:directory r:directory' "$(listed sh -c 'echo directory/*')"
expect 'logs' 'o:first o:log' "$(listed sh -c 'echo >first; echo >>log')"
expect 'a write that can read' 'w:first' "$(listed sh -c 'echo 1<>first')"
expect 'a write that needs a new file' 'w:lock' "$(listed sh -Cc 'echo >lock' | grep -o w:lock)"
expect 'changes of names' 'm:made w:lock w:log w:moved' \
  "$(listed sh -c 'mkdir made; mv log moved; rm lock' | grep -oE '[mw]:[a-z]*' | xargs)"

# Prints how a script with these lines lists its directory, in which its first import creates __pycache__.
listings() {
  rm -rf python && mkdir python && touch python/one.py python/two.py && touch -t 202001010000 python
  printf '%s\n' 'import os, pathlib' "$@" >python/main.py
  PYTHONDONTWRITEBYTECODE='' listed /usr/bin/python3 python/main.py |
    tr ' ' '\n' | grep -x '[il]:python' | xargs
}
if [[ -x /usr/bin/python3 ]]; then
  expect 'the listings of imports' 'i:python' "$(listings 'import one, two, json')"
  expect 'a listing of the program' 'i:python l:python' "$(listings 'import colorsys' 'os.listdir("python")')"
  expect 'one that no import precedes' 'l:python' "$(listings 'os.listdir("python")' | grep -o l:python)"
  expect 'one that follows an import' 'i:python l:python' "$(listings 'import one' 'list(pathlib.Path("python").glob("*"))')"
  expect 'one between two imports' 'i:python l:python' "$(listings 'import one' 'list(pathlib.Path("python").glob("*"))' 'import two')"
fi

expect 'only the processes of one program' 'r:script r:second' \
  "$(listed -K script sh -c 'read -r _ <first; ./script; cat third')"

polls='(sleep 1; touch "$0") & i=0; until test -e "$0"; do i=$((i + 1)); done; echo $i; date +%N'
expect 'the list does not change the run' "$(run sh -c "$polls" ../one)" "$(run -L ../list sh -c "$polls" ../two)"

summarize
