#!/usr/bin/env bash
# Tests the sealed machine. It needs the right to create namespaces. An argument names another tracer.
# shellcheck disable=SC2016 # The nodes expand the variables.
set -uo pipefail
build=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../build" && pwd)
tracer=${1:-$build/virtual-time}
work=$(mktemp -d /tmp/sealed.XXXXXX) user=$(mktemp -d /tmp/sealed.XXXXXX) shm=$(mktemp -d /dev/shm/sealed.XXXXXX)
trap 'rm -rf "$work" "$user" "$user.file" "$shm"' EXIT
source "$build/../test/checks.bash"
cd "$work" || exit

run() { timeout $((60 * ${SLOWER:-1})) "$tracer" "$@" 2>&1; }
node() { run -H "$1" -m "$work/$1" "${@:3}" sh -c "$2" | xargs; } # NAME SCRIPT OPTION...

expect 'the host name' 'n1 n1 n1' "$(node n1 'uname -n; cat /etc/hostname /proc/sys/kernel/hostname')"
echo '198.18.0.2 n2' >hosts
expect 'the own name and those of other nodes' '198.18.0.1 n1 198.18.0.2 n2' \
  "$(node n1 'getent -s files hosts n1 n2' -a 198.18.0.1 -l -f hosts)"
expect 'a bad host name' 2 "$(run -H 'a b' true >/dev/null; echo $?)"

own=own-$$
node n1 "echo 1 | tee /tmp/$own /run/$own /dev/shm/$own" >/dev/null
found="ls /tmp/$own /run/$own /dev/shm/$own 2>/dev/null"
expect 'the host does not see the files of a node' '' "$(sh -c "$found")"
expect 'another node does not see them' '' "$(node n2 "$found")"
expect 'only /tmp survives a restart' "/tmp/$own" "$(node n1 "$found")"

echo here >file && echo there >"$user/file" && echo original >"$user.file" && cp /bin/echo "$user/program"
expect 'a working directory in /tmp' "here $work" "$(node n1 'cat "$PWD/file"; pwd -P')"
expect 'a file of the user that only the program names' there "$(node n3 "cat $user/file")"
expect 'a program of the user' hello "$(node n4 "$user/program hello")"
mkdir "$user/data" && echo old >"$user/data/log" && ln -s log "$user/data/latest" && truncate -s 1G "$user/data/sparse"
touch -d @1234 "$user/data/log"
expect 'a copy of a directory has its links, times and holes' 'old 1234 1073741824' \
  "$(node c1 "cat $user/data/latest; stat -c %Y $user/data/log; stat -c %s $user/data/sparse; echo c1 >>$user/data/log")"
expect 'another node gets its own copy, which it can delete' 'old gone' "$(node c2 "cat $user/data/log; rm -r $user && echo gone")"
expect 'a copy survives a restart, and the original stays as it was' 'old c1 old' "$(node c1 "cat $user/data/log") $(cat "$user/data/log")"
expect 'the copy is small, and closed to other users' '700 small' "$(stat -c %a c1) $( (($(du -sk "c1$user" | cut -f 1) < 10000)) && echo small)"
append='echo "$(uname -n)" >>"$1/log"; cat "$1/log"'
echo old >"$shm/log"
for named in "$user/data" "../${user##*/}/data" "$shm"; do
  rm -rf a1 a2
  expect "each node gets its own copy of the argument $named" 'old a1 old a2 old' \
    "$({ for name in a1 a2; do run -H $name -m $name sh -c "$append" sh "$named"; done; cat "$named/log"; } | xargs)"
done
expect 'and of a directory in a variable' 'old a3 old' \
  "$(DATA=$user/data node a3 'cd "$DATA"; echo a3 >>log; cat log') $(cat "$user/data/log")"
cp /bin/touch "$user/touch"
expect 'the directory of the program is shared' shared "$(run -H a4 -m a4 "$user/touch" "$user/shared"; cd "$user" && ls shared)"
(cd "$user/data" && seq 10000 | xargs touch)
expect 'a large directory is read-only' 'old refused' "$(node c3 "cat $user/data/log; touch $user/new 2>/dev/null || echo refused")"
expect 'changes to a file directly in /tmp stay private' 'original changed original' \
  "$(node n1 "cat $user.file; echo changed >$user.file; cat $user.file") $(cat "$user.file")"
expect 'storage in /dev/shm' stored "$(node n1 "echo stored >$shm/data" -d "$shm" >/dev/null; cat "$shm/data")"
expect 'a report directly in /tmp' 1 "$(node n1 true -r "$user.file" >/dev/null; grep -c stops "$user.file")"

expect 'memory' 'MemTotal: 8388608 kB 8589934592' \
  "$(node n1 'head -1 /proc/meminfo; echo $(($(getconf _PHYS_PAGES) * $(getconf PAGESIZE)))')"
expect 'the memory of a process' 'VmRSS: 65536 kB 16384 16384' \
  "$(node n1 'grep VmRSS /proc/self/status; cut -d " " -f 24 /proc/self/stat; cut -d " " -f 2 /proc/self/statm')"
expect 'mounts and disks' '6 6 0::/ 67108864 50331648 hidden' \
  "$(node n1 'wc -l </proc/self/mountinfo; wc -l </proc/mounts; cat /proc/self/cgroup; stat -f -c "%b %a" .
    test -e /sys/block || echo hidden')"

expect '/dev/shm and /proc are not on the device of the disk' '2049 2049 25 22' "$(node n1 'stat -c %d / /tmp /dev/shm /proc')"

expect 'file times' '1700000005 1700000005 1700000012 1234' \
  "$(node n5 'cd /tmp; sleep 5; echo >a; stat -c %Y a; sleep 7; stat -c %Y a; echo >a; stat -c %Y a
    touch -d @1234 b; stat -c %Y b')"
expect 'the time of a write that nobody looks at until later' '1700000002 1700000005 1700000002' \
  "$(node n6 'mkdir /tmp/d; cd /tmp/d; sleep 2; echo >a; exec 3>b; sleep 3; echo >&3; sleep 60; stat -c %Y a b .')"
expect 'the same for a controlled node' 'output 1700000003' \
  "$(printf '%s\n' '3000000000 a' '9000000000 b' |
    run -n -H n7 -m n7 sh -c 'read -r _; echo >/tmp/a; read -r _; stat -c %Y /tmp/a' | grep ^output)"
expect 'file times after a restart' 1700000012 "$(node n5 'stat -c %Y /tmp/a' -t 100000000000)"
for date in 3000000000 $(($(date +%s) - 3600)); do
  expect "the clock and file times with the date $date" $((date + 5)) \
    "$(node "d$date" 'sleep 2; echo >/tmp/a; sleep 3; date +%s' -e "$date")"
  expect 'those times after a restart' $((date + 2)) "$(node "d$date" 'stat -c %Y /tmp/a' -e "$date" -t 100000000000)"
done
expect 'files of the host keep their times' "$(stat -c %Y /bin/sh)" "$(node n1 'stat -c %Y /bin/sh')"
expect 'a file of the user keeps its real time on the host' '1700000000 yes' \
  "$(node n1 'echo >shared; stat -c %Y shared') $( (($(stat -c %Y shared) > $(date +%s) - 3600)) && echo yes)"

listing() { # DIRECTORY NAME...
  mkdir "$1" && (cd "$1" && touch "${@:2}" && run -H n1 -o . sh -c 'ls -fi; stat -c "%d %i %h %s %b %y %z" . a; rm a; : >z; ls -i z')
}
expect 'listings on two file systems' "$(listing "$work/list" {a..m})" "$(listing "$shm/list" {m..a})"
expect 'hard links and renames keep the inode' 1 \
  "$(node n1 'cd /tmp; : >x; { stat -c %i x; ln x y; mv x z; stat -c %i y z; } | uniq | wc -l')"
expect 'a directory that needs many calls' '200 gone' \
  "$(node n1 'mkdir /run/d; cd /run/d; seq -f %0200.0f 200 | xargs touch; ls | uniq | wc -l; find . -type f -delete; rmdir ../d && echo gone')"

is_emulated || expect 'more files than the table of inode numbers holds' '0 errors' "$("$build/many_files")"
expect 'the settings of the kernel' '1 262144' "$(node n1 'cat /proc/sys/vm/overcommit_memory /proc/sys/vm/max_map_count')"
expect 'System V IPC' differs "$([[ $(node n1 'readlink /proc/self/ns/ipc' -l) != "$(readlink /proc/self/ns/ipc)" ]] && echo differs)"

# The limits apply only within this user namespace.
forbidden=$(unshare -r sh -c 'echo 0 >/proc/sys/user/max_user_namespaces; echo 0 >/proc/sys/user/max_mnt_namespaces; exec "$@"' \
  - "$tracer" -H n1 -m n1 sh -c 'uname -n; wc -l </proc/mounts' 2>&1)
expect 'without namespaces' 'shares /tmp n1 6' "$(grep -o 'shares /tmp\|^n1$\|^6$' <<<"$forbidden" | xargs)"

summarize
