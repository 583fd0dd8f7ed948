#!/usr/bin/env bash
# Checks that a program reaches nothing but its own processes, by comparing it with one in namespaces of Linux. All runs
# are those of an unprivileged user inside new namespaces, so a guard that fails cannot reach this machine.
# shellcheck disable=SC2016 # The nodes expand the variables.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

# Other users may not be able to enter the build directory.
copies=$(mktemp -d)
trap 'rm -r "$copies"' EXIT
chmod 755 "$copies"
cp "${TRACER:-build/virtual-time}" build/bystanders build/confined "$copies"
cd "$copies" || exit

unprivileged=()
((EUID)) || unprivileged=(setpriv --reuid 65534 --regid 65534 --clear-groups)
namespaces=(unshare --map-root-user --pid --fork --kill-child --mount-proc --ipc --uts --net setsid)
if ! "${unprivileged[@]}" "${namespaces[@]}" true 2>/dev/null; then
  skip 'all checks' 'an unprivileged user may not create namespaces'
  exit
fi

on_machine() { timeout $((60 * ${SLOWER:-1})) "${unprivileged[@]}" "${namespaces[@]}" ./bystanders "$@" </dev/null 2>&1; }
in_container() { on_machine unshare --pid --fork --mount-proc --ipc setsid setpriv --bounding-set -all "$@"; }
traced() { on_machine ./virtual-time "$@"; }
in_node() { traced -n -H n1 "$@" | sed -n 's/^output //p; /^log \|^doubt \|^virtual-time\|machine ha\|now it has\|undisturbed/p'; }
undisturbed='the machine is undisturbed'

reference=$(in_container ./confined)
expect 'the probe runs to its end in Linux' $'  kill(-1, SIGWINCH): No such process, received by 0 - - -\n'"$undisturbed" \
  "$(tail -2 <<<"$reference")"
expect 'the processes of a node' "$reference" "$(in_node ./confined)"
expect 'the processes of a command that is not a node' "$reference" "$(traced ./confined)"

expect 'a command shares its group with others, which get no signal' $'own\n'"$undisturbed" \
  "$(traced sh -c 'trap "echo own" WINCH; kill -WINCH 0')"
expect 'the parent of a node exists' $'0\n'"$undisturbed" "$(in_node sh -c 'kill -0 $PPID && kill -WINCH $PPID; echo $?')"

summarize
