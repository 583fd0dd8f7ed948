#!/usr/bin/env bash
# Runs small programs in virtual time, and compares what they saw with what they should have seen.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
source test/checks.bash

limit=$((60 * ${SLOWER:-1}))
run() { timeout $limit build/virtual-time "$@" 2>&1; }

expect sleeps $'1500 usleep\n3601500 clock_nanosleep' "$(run build/program sleeps)"
expect threads $'9 nine turns\n2009 nobody signalled' "$(run build/program threads)"
expect polls $'2000 poll found nothing\n3500 select found nothing\n5000 epoll found a byte\n5000 read it' "$(run build/program polls)"
expect timers $'10000 timerfd\n12000 timerfd\n72000 alarm' "$(run build/program timers)"
expect children $'1000 child 1\n2000 child 2\n3000 child 3' "$(run build/program children)"
is_emulated || expect 'long output' "$(seq -f %0100.0f 0 19999 | cksum)" "$(run build/program output | cksum)"

expect 'the same seed' "$(run -s 7 build/program chance)" "$(run -s 7 build/program chance)"
seeds=$(amount 10 2)
expect 'different seeds' "$seeds" "$(for seed in $(seq "$seeds"); do run -s "$seed" build/program number; done | sort -u | wc -l)"
expect 'shells with children' $'done\n3' "$(run sh -c 'sleep 1000 & wait; echo done; exit 3'; echo $?)"

expect 'a paused process' 1700000021 "$(run sh -c '(sleep 5; date +%s) & sleep 1; kill -STOP $!; sleep 20; kill -CONT $!; wait')"
expect 'the end of a paused process' 137 "$(run sh -c 'sleep 9 & kill -STOP $!; kill -9 $!; wait $!; echo $?')"

runs=$(amount 3 1)
expect 'signals while threads take turns' "$(yes "$(amount 12000 1200) turns, 0 meetings" | head -"$runs")" \
  "$(for _ in $(seq "$runs"); do timeout $limit build/races with-signals build/virtual-time build/races turns 2>&1; done)"
expect 'programs that somebody kills' '20 of 20 killed' "$(timeout $limit build/races killed build/virtual-time build/races ping-pong 2>&1)"
expect 'a thread that sleeps in the kernel' '0 meetings' "$(run build/races sleeper)"
expect 'a thread that executes a program' executed "$(run build/races exec)"
expect 'the end of the first thread' $'outlived the first thread\n5' "$(run build/races first-thread; echo $?)"
expect 'signals for threads that wait' $'-1 Interrupted system call\n1\n0 after 2000 ms\n-1, 4 s left' "$(run build/races signals)"
expect 'a timer that sends a signal' $'after 1000 ms\n101 ticks, 0 others, 100 interruptions, 7000 ms' "$(run build/races posix-timer)"
expect 'the alarm of a process that has ended' 'status 0' "$(run build/races leftover-alarm)"
expect 'bad pointers' $'-1 Bad address, -1 Bad address\n-1 Bad address, -1 Bad address' "$(run build/races pointers)"
one_instruction=$'child 7\nreceived 1\nlocked 0'
expect 'calls from one instruction' "$one_instruction" "$(run build/races one-instruction)"
expect 'the same in a container' "$one_instruction" "$(timeout $limit build/races without-getfd build/virtual-time build/races one-instruction 2>&1)"
# There, the tracer keeps the pipe of a waiting reader open. Its writer must still notice when the reader has gone.
writer='{ trap "" PIPE; sleep 1; echo first; sleep 2; echo second 2>/dev/null || echo refused >&2; }'
in_container() { timeout $limit build/races without-getfd build/virtual-time bash -c "sleep 9 | cat & $1; wait" 2>&1; }
expect 'a reader that closes its pipe in a container' $'first\nrefused' \
  "$(in_container "$writer | { read -r line; exec <&-; echo \$line; sleep 5; }")"
expect 'a reader that is killed in a container' $'first\nrefused' \
  "$(in_container "$writer > >(exec timeout --foreground -s KILL 2 cat)")"
# It also keeps the epoll instance of a thread that it has had to poll several times, here because of the other process.
expect 'a long wait for epoll in a container' $'5000 epoll found a byte\n5000 read it' \
  "$(in_container 'for _ in {1..30}; do sleep 0.25; done & build/program polls' | tail -n 2)"
# The second reader cannot register the same pipe itself, and the readers still take turns.
reader() { echo "while read -r line; do echo $1 \$line; done <&0"; }
expect 'two readers of one pipe in a container' 'a 1 b 2 a 3 b 4' \
  "$(in_container "for i in 1 2 3 4; do sleep 1; echo \$i; done | { $(reader a) & sleep 0.5; $(reader b); wait; }" | xargs)"
expect 'no stops for pauses in Go' yes "$(run -r build/report build/races pauses; sed -n 's/.*"stops": [0-9][0-9]\{0,1\},.*/yes/p' build/report)"
expect 'a thread that has no turn' $'bug in virtual-time\n125' "$(run build/races stray | grep -o 'bug in virtual-time'; echo "${PIPESTATUS[0]}")"
broken_invariant() { run build/invariants "$1" | sed 's/.*broken invariant \([A-Z_]*\):.*/\1/'; echo "${PIPESTATUS[0]}"; }
expect 'no broken invariant' $'finished\n0' "$(broken_invariant none)"
expect 'an invariant that the shim checks' $'ONE_TABLE_OWNER\n125' "$(broken_invariant taken-tables)"
expect 'an invariant that the tracer checks' $'IDLE_MEANS_NO_RUNNER\n125' "$(broken_invariant second-runner)"

for name in receive expirations futexes ids children locks loops clocks chosen selects senders latch; do
  expect "calls: $name" "$(cat test/calls-"$name".txt)" "$(run build/calls $name)"
done
# Some virtual machines, and Linux before 6.12 on arm64, let programs read the processor's counter all the same.
{ (build/calls forbidden-counter); } 2>/dev/null || expect "the processor's counter" '1000 ms, set' "$(run build/calls counter)"
run -r build/report build/calls clocks >/dev/null
sysinfo=$([[ $(uname -m) == x86_64 ]] && echo 99 || echo 179)
expect 'only the first sysinfo stops' "\"$sysinfo\": 1" "$(grep -o "\"$sysinfo\": [0-9]*" build/report)"
expect 'calls that wait' "$(cat test/waits.txt)" "$(run build/waits)"
# A C++ program that has no library for it asks the processor for random numbers, unless a breakpoint is in its code.
printf '%s\n' '#include <iostream>' '#include <random>' 'int main() { std::random_device random; std::cout << random() << random(); }' >build/random.cpp
for unwinder in -shared-libgcc -static-libgcc; do
  if c++ -static-libstdc++ "$unwinder" -o build/random build/random.cpp 2>/dev/null; then
    expect "the random device of C++, with $unwinder" "$(run build/random)" "$(run build/random)"
  else
    skip "the random device of C++, with $unwinder" 'c++ cannot build it'
  fi
done

# Go takes the order of its maps from random numbers, also in a program that has lost its build id, and their seed from a counter.
mkdir -p build/go
printf 'module test\n' >build/go/go.mod
touch build/go/allows-linkname.s
cat >build/go/main.go <<'EOF'
package main

import _ "unsafe"

//go:linkname cputicks runtime.cputicks
func cputicks() int64

//go:linkname nanotime runtime.nanotime
func nanotime() int64

func main() {
	before := nanotime()
	println(cputicks() - before)
	numbers := map[int]bool{}
	for i := 0; i < 1000; i++ {
		numbers[i] = true
	}
	for i := range numbers {
		print(i, " ")
	}
}
EOF
if (cd build/go && go build -ldflags='-s -w -buildid=' -o order .) 2>/dev/null; then
  expect 'the order of maps in Go' "$(run build/go/order)" "$(run build/go/order)"
  expect 'the counter of Go' 0 "$(run build/go/order | head -1)"
else
  skip 'the maps and the counter of Go' 'go cannot build the program'
fi
# musl keeps what gettid returns in memory.
cat >build/threads.c <<'EOF'
#define _GNU_SOURCE
#include <pthread.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>
static void *compare(void *nothing) {
    printf("%d ", gettid() == syscall(SYS_gettid));
    return nothing;
}
int main() {
    pthread_t thread;
    compare(NULL);
    pthread_create(&thread, NULL, compare, NULL);
    pthread_join(thread, NULL);
}
EOF
if musl-gcc -static -o build/threads build/threads.c 2>/dev/null; then
  expect 'ids of threads in musl' '1 1 ' "$(run build/threads)"
else
  skip 'ids of threads in musl' 'musl-gcc cannot build the program'
fi
# AddressSanitizer looks for leaks at the end. What only a thread that waits has in its registers is none.
cat >build/leaks.c <<'EOF'
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>
static void *keep(void *nothing) {
    char *kept = malloc(77);
    for (;;) sleep(*kept = 100);
}
int main(int count, char **arguments) {
    pthread_t thread;
    pthread_create(&thread, NULL, keep, NULL);
    sleep(1);
    for (int i = 1; i < count; i++) *(volatile char *) malloc(33) = 1;
}
EOF
if cc -O1 -fsanitize=address -o build/leaks build/leaks.c -pthread 2>/dev/null; then
  expect 'no leaks' 0 "$(run build/leaks; echo $?)"
  expect 'leaks' 'SUMMARY: AddressSanitizer: 33 byte(s) leaked in 1 allocation(s).' "$(run build/leaks x | grep SUMMARY)"
else
  skip 'leaks' 'cc cannot build a program with AddressSanitizer'
fi

if unshare -rn true 2>/dev/null; then
  unshare -rn build/virtual-time -r build/report build/calls lookup
  expect 'the lookup of a name' '"sleptInKernel": 1' "$(grep -o '"sleptInKernel": [0-9]*' build/report)"
fi

run true; expect 'exit code' 0 $?
run sh -c 'kill -9 $$'; expect 'exit code after a signal' 137 $?
run -r nowhere/report sh -c 'exit 3' >/dev/null; expect 'exit code without a report' 3 $?
expect 'no such program' $'nosuch: No such file or directory\n127' "$(run nosuch; echo $?)"
expect 'bad option' $'virtual-time: expected a whole number, found "x"' "$(run -s x true | head -1)"

expect 'a node' $'rest -1 0 0 0\noutput a\nrest -1 0 1000000000 1\nrest -1 0 2000000000 1\noutput b\nrest -1 0 2500000000 2' \
  "$(printf '1000000000 a\n2000000000\n2500000000 b\n' | run -n cat -u)"
expect 'a node with timers' $'output 1700000007\nrest 8000 0\noutput 1700000008\nended 0' \
  "$(echo 8001000000 | run -t 7000000000 -n sh -c 'date +%s; sleep 1; date +%s' | sed 's/ \([0-9]\{4\}\)[0-9]* 0 .*/ \1 0/')"
expect 'a node that gets a line early' $'output a\nstep\noutput b\nrest' \
  "$(echo '+1500000000 b' | run -n sh -c 'sleep 1; echo a; cat' | sed '1d; s/\(step\|rest\).*/\1/')"
expect 'a node that goes on alone' $'output a\nstep\noutput b\nrest\noutput c\nrest' \
  "$(printf '<2500000000\n4000000000\n' | run -n sh -c 'for i in a b c; do sleep 1; echo $i; done; cat' | sed '1d; s/\(step\|rest\).*/\1/')"
cpus=$(taskset -cp $$ | sed 's/.*: //')
expect 'a node that begins on another CPU' "${cpus##*[-,]} ${cpus%%[-,]*}" \
  "$(echo '1000000000 x' | run -p 0 -b "${cpus##*[-,]}" -n sh -c 'taskset -cp $$; read line; taskset -cp $$; cat' | sed -n 's/^output pid.*: //p' | xargs)"
expect 'the CPU time of a node' 'cpu yes yes' \
  "$(echo cpu | run -n sh -c 'i=0; while [ $i -lt $0 ]; do i=$((i + 1)); done; cat' "$(amount 100000 5000)" | sed -n 's/cpu [1-9][0-9]* [0-9]*/cpu yes yes/p')"
expect 'a node that ends' $'output bye\nlog why\nended 3' "$(run -n sh -c 'echo bye; echo why >&2; exit 3' </dev/null)"
expect 'a node with half a line' $'unfinished 4 half\nlast half\nended 0' "$(run -n printf half </dev/null)"
expect 'a node that signals its group' 'ended 143' "$(run -n sh -c 'sleep 9 & kill 0' </dev/null)"
expect 'a node with a timer that ticks' 200 "$(seq 1000000 5000000 1000000000 | sed 's/$/ x/' | run -r build/report -n build/races ticks | grep -c '^output xxxxx')"
expect 'its stops: none for a poll' yes "$(sed -n 's/.*"stops": 2[0-9][0-9],.*/yes/p' build/report)"
expect 'a node that asks every millisecond' 'step 300 output 300 -- step 600 output 600 -- rest 700 output a line' \
  "$(printf '<700000000\n800000000 x\n' | run -r build/report -n build/races asks | sed 's/[0-9]\{6\} .*//' | grep -B1 output | xargs)"
expect 'its stops: none for a select' yes "$(sed -n 's/.*"stops": [0-9][0-9],.*/yes/p' build/report)"
for call in connect sendto sendmsg sendmmsg; do
  expect "$call to another program" $'output to itself\noutput to another one\ndoubt' \
    "$(printf '500000000\n1500000000\n' | run -n build/calls $call | grep -oE '^(output.*|doubt)')"
done
# Its clock may be past the time at which it is asked.
expect 'a line for a node in real time' 'output x' "$(echo '1 x' | run -n bash -c 'exec 3<>/dev/udp/127.0.0.1/9; cat' | grep output)"

# What a node sends to others, and what arrives. The other end begins each line.
if unshare -rn true 2>/dev/null; then
  in_network() { run -n -a 198.18.0.1 -w "$@" | sed '/^sockets$/d'; }
  expect 'a node stops running ahead at its first socket' 'rest step sockets rest output rest' \
    "$(printf '%s\n' '+5000000000 early' '<6000000000' '5000000000 again' |
      run -n -a 198.18.0.1 -w bash -c 'sleep 1; sleep 1; { : >/dev/udp/127.0.0.1/0; } 2>&-; read -r line; [[ $line = again ]] && echo yes; read -r' |
      grep -o '^rest\|^step\|^sockets\|^output' | xargs)"
  other=198.18.0.2:5000 node=198.18.0.1:7080
  much=$(head -c 300000 /dev/zero | tr '\0' a | base64 -w0)
  expect 'a server' "listens loopback [::]:7080
rest
sent $node $other accepted
rest
output ::ffff:198.18.0.2 said hi
sent $node $other bytes aGk=
rest
output end
sent $node $other end
ended 0" "$(printf '%s\n' "1@$other $node connect" "2@$other $node bytes aGk=" "3@$other $node end" | in_network build/network tcp | sed 's/^rest.*/rest/')"
  expect 'a large message, and its echo' "sent $node $other bytes $much" \
    "$(printf '%s\n' "1@$other $node connect" "2@$other $node bytes $much" | in_network build/network tcp | grep ' bytes ')"
  expect 'datagrams' "listens loopback [::]:7080
output ::ffff:198.18.0.2 said hi
sent $node $other datagram aGk=
output 2001:2::2 said hi
sent [2001:2::1]:7080 [2001:2::2]:5 datagram aGk=" \
    "$(printf '%s\n' "1@$other $node datagram aGk=" '2@[2001:2::2]:5 [2001:2::1]:7080 datagram aGk=' | in_network build/network udp | grep -v ^rest)"
  expect 'a port where nobody listens' "sent 198.18.0.1:81 $other refused" \
    "$(echo "1@$other 198.18.0.1:81 connect" | in_network cat | grep sent)"
  as_user() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }
  reports=$(mktemp -d)
  chmod 777 "$reports"
  pipeline() { seq 1000000 5000000 "$(amount 1000000000 50000000)" | sed 's/$/ x/' | "$@" build/virtual-time -r "$reports/$1" -n -a 198.18.0.1 -w sh -c 'cat -u | cat -u' 2>&1; }
  if as_user build/virtual-time -n -a 198.18.0.1 -w true &>/dev/null; then
    pipeline env >/dev/null && pipeline as_user >/dev/null
    expect "another user's stops" "$(grep -o '"stops": [1-9][0-9]*' "$reports/env")" "$(grep -o '"stops": [0-9]*' "$reports/as_user")"
  fi
  rm -r "$reports"
  client='exec 3<>/dev/tcp/server/80 && echo hi >&3 && cat <&3'
  echo '198.18.0.2 server' >build/hosts
  from=$(in_network -f build/hosts bash -c "$client" </dev/null | sed -n 's/sent \(.*\) .* connect/\1/p')
  for end in end reset refused; do
    from_server() { echo "$1@198.18.0.2:80 $from $2"; }
    [[ $end == refused ]] || from_server 1 accepted
    [[ $end == refused ]] || from_server 2 'bytes aGVsbG8K'
    from_server 3 $end
  done >build/segments
  expect 'a client' "sent $from 198.18.0.2:80 connect
sent $from 198.18.0.2:80 bytes aGkK
output hello
sent $from 198.18.0.2:80 end
ended 0" "$(sed 3q build/segments | in_network -f build/hosts bash -c "$client" | grep -v '^rest\|^writes')"
  expect 'the reset of a connection' "log cat: -: Connection reset by peer" "$(sed -n 4,6p build/segments | in_network -f build/hosts bash -c "$client" | grep ^log)"
  expect 'a refused connection' 2 "$(sed -n 7p build/segments | in_network -f build/hosts bash -c "$client" | grep -c 'Connection refused')"
  # After a second of real time, its kernel asks again.
  expect 'a late answer' 1 "$({ sleep 1.2; sed -n 7p build/segments; } | in_network -f build/hosts bash -c "$client" | grep -c 'connect$')"
  expect 'a node that needs a network' network "$(run -n -a 198.18.0.1 bash -c 'echo >/dev/tcp/198.18.0.2/80' </dev/null)"
fi
expect 'a node that wants a port' $'listens loopback [::]:7080\nnetwork' "$(run -n -a 198.18.0.1 build/network tcp </dev/null)"
if [[ -x /usr/bin/python3 ]]; then
  expect isolation '' "$(timeout $limit /usr/bin/python3 -IS test/isolation.py 2>&1 || echo failed)"
else
  skip isolation 'Python is missing'
fi

# Faults of a node's disk and clock. A file without its last line was not synced.
rm -rf build/disk && mkdir -p build/disk
cat >build/disk/node.sh <<'EOF'
cd build/disk
echo synced >a
sync a
echo lost >>a
echo lost >b
read -r line
echo more >c || echo full
read -r line
echo more >c && date +%s
read -r line
date +%s
cat
EOF
expect 'faults of the disk and the clock' 'full 1700000000 1700003600' \
  "$(printf '%s\n' '+'{'10000002!disk-full','10000003 x','10000004!disk-full-ends','10000005 x'} \
    '+'{'10000006!clock 3600000000000','10000007 x','10000008!power-failure'} |
    run -n -d build/disk bash build/disk/node.sh | sed -n 's/^output //p' | xargs)"
expect 'what a power failure leaves' 'synced build/disk/a build/disk/node.sh' "$(cat build/disk/a) $(echo build/disk/*)"
expect 'bad line for a node' 'virtual-time: expected a time and a line, found "what"' "$(echo what | run -n cat | tail -1)"

# The check of the layers must reject an include that points upwards.
rm -rf build/layers && mkdir -p build/layers/src/core && cp README.md build/layers
printf '// A comment.\n#include "shared/state.h"\n#include "net/tcp.h"\n' >build/layers/src/core/wrong.c
expect 'an include from a higher layer' $'src/core/wrong.c:3: core/ may not include net/tcp.h\n1' "$(test/layers.sh build/layers; echo $?)"

summarize
