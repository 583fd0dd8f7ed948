#!/usr/bin/env bash
# Checks that a program reaches neither other processes nor the host, partly by comparing it with one in a container. All
# runs are those of an unprivileged user inside new namespaces, so a guard that fails cannot reach this machine.
# shellcheck disable=SC2016 # The nodes expand the variables.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

# Other users may not be able to enter the build directory.
copies=$(mktemp -d)
trap 'rm -r "$copies"' EXIT
chmod 755 "$copies"
cp "${TRACER:-build/virtual-time}" build/bystanders build/confined build/host_calls "$copies"
expected=$PWD/test
cd "$copies" || exit
mkdir -m 755 scratch

unprivileged=()
((EUID)) || unprivileged=(setpriv --reuid 65534 --regid 65534 --clear-groups)
namespaces=(unshare --map-root-user --pid --fork --kill-child --mount-proc --ipc --uts --net setsid)
if ! "${unprivileged[@]}" "${namespaces[@]}" true 2>/dev/null; then
  skip 'all checks' 'an unprivileged user may not create namespaces'
  exit
fi

# The tracer runs as root of those namespaces, unless `as` has a command that changes that.
as=()
on_machine() {
  timeout $((60 * ${SLOWER:-1})) "${unprivileged[@]}" "${namespaces[@]}" ./bystanders \
    sh -c 'mount -t tmpfs none scratch && mknod scratch/device c 0 0 && exec "$@"' sh "$@" </dev/null 2>&1
}
in_container() { on_machine unshare --pid --fork --mount-proc --ipc setsid setpriv --bounding-set -all "$@"; }
traced() { on_machine "${as[@]}" ./virtual-time "$@"; }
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
expect 'process 1 takes the output of its children' $'hello\n'"$undisturbed" "$(in_node sh -c '(echo hello >/proc/1/fd/1) >/dev/null')"
expect 'also through a link' $'hello\n'"$undisturbed" \
  "$(in_node sh -c 'ln -s /proc/1/fd/1 scratch/log && (echo hello >>scratch/log) >/dev/null')"

expect 'the states of processes' $'R\nS\n'"$undisturbed" \
  "$(traced -H n1 sh -c 'sleep 9 & sleep 1; state() { cut -d " " -f 3 /proc/$1/stat; }; state self; state $!')"

# This root directory is as good as an image. The starter runs the service as a child, so that it can restart it.
if [[ -x /bin/busybox ]] && ! is_emulated && ! ldd /bin/busybox &>/dev/null; then
  mkdir -p image/bin && cp /bin/busybox image/bin/sh && chmod -R a+rX image
  expect 'process 1 of a service that may restart' $'got it\nthen\n'"$undisturbed" \
    "$(in_node -m scratch/machine -I image /run/glomers/start --supervise -r on-failure /bin/sh -c \
      'trap "echo got it" WINCH; (kill -WINCH 1); echo then; (kill -WINCH -1 2>/dev/null); true')"
else
  skip 'process 1 of a service' 'it needs a static busybox'
fi

# Sends a command after one second, lets five more pass, and prints the output and the exit status of a supervised script.
stopped() { # COMMAND POLICY SCRIPT
  on_machine sh -c 'printf "%s\n" "+1000000000$1" +6000000000 | ./virtual-time -n -H n1 /run/glomers/start --supervise -r "$2" sh -c "$3"' \
    sh "$@" | sed -n 's/^output //p; /^ended /p; /undisturbed/p'
}
draining='trap "sleep 2; echo drained; exit 3" TERM; (trap "echo child" TERM; sleep 99) & wait'
for policy in never always; do
  expect "$policy: only the main process gets the stop signal, and the node ends with it" $'drained\nended 3\n'"$undisturbed" \
    "$(stopped '!stop 15 pid1' $policy "$draining")"
  expect "$policy: process 1 ignores a stop signal without a handler" $'alive\n'"$undisturbed" \
    "$(stopped '!stop 15 pid1' $policy 'sleep 2; echo alive; sleep 99')"
  expect "$policy: another process does not" $'ended 143\n'"$undisturbed" "$(stopped '!stop 15' $policy 'sleep 99; echo alive')"
  expect "$policy: no process ignores SIGKILL" $'ended 137\n'"$undisturbed" "$(stopped '!stop 9 pid1' $policy 'sleep 99; echo alive')"
done
expect 'a stop between two runs ends the node' $'ran\nended 143\n'"$undisturbed" \
  "$(stopped '!stop 28 pid1' always 'echo ran; sleep 0.5')"

check_host_calls() { # WHO
  for kind in host files ipc privileges; do
    expect "$1: $kind" "$(cat "$expected/host-calls-$kind.txt")" "$(in_node -a 198.18.0.1 -l ./host_calls $kind)"
  done
}
check_host_calls root
ordinary=(unshare --map-user 1000 --map-group 1000)
as=("${ordinary[@]}" nice -n 5 sh -c 'umask 077; trap "" HUP; exec "$@"' sh)
check_host_calls 'an ordinary user with other settings'
# Docker mounts the sysctls in this way.
as=(sh -c 'mount --bind /proc/sys /proc/sys && mount -o remount,bind,ro /proc/sys && exec "$@"' sh "${ordinary[@]}")
expect 'port 80 with read-only sysctls' '1' "$(in_node -a 198.18.0.1 -l ./host_calls privileges | grep -c '^bind.*: ok')"
as=("${ordinary[@]}")
cp "$BASH" java
expect "an ordinary user's JVM has fixed paths, and no capability" $'/run/.node/0/_/_/_/_/_/_/_/_\nCapPrm:\t0000000000000000\n'"$undisturbed" \
  "$(in_node -m scratch/machine ./java -c 'pwd -P; grep CapPrm /proc/self/status')"
expect 'IPC without a namespace' "$(cat "$expected/host-calls-ipc.txt")" "$(in_node ./host_calls ipc)"

# Prints a checksum of each file that a node can read in /proc and /sys, apart from the host's fixed settings.
as=()
survey='exec 3< <(:); cd /proc && ls . self/ self/net/ /sys /sys/devices; readlink self/fd/3
  for file in [a-z]* self/* self/net/* self/fdinfo/* sys/fs/*-{nr,state} $PPID/{cmdline,stat}; do
    [[ -f $file && $file != */@(mem|clear_refs|exe) ]] && cksum $file
  done; head -c 8 //dev/./urandom | cksum'
if ! is_emulated && setarch -R true 2>/dev/null; then
  first=$(in_node -a 198.18.0.1 -l bash -O extglob -c "$survey")
  expect 'a hidden file is also missing under a relative path' $'missing\n'"$undisturbed" \
    "$(in_node sh -c 'cd /sys/devices/system/cpu; [ -e online ] && [ ! -e cpu0/topology ] && [ ! -r cpu0/topology ] && echo missing')"
  expect 'the survey reads files' 1 "$(grep -c ' self/net/tcp$' <<<"$first")"
  expect '/proc and /sys are the same in two runs' "$first" "$(in_node -a 198.18.0.1 -l bash -O extglob -c "$survey")"
fi

summarize
