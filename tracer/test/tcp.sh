#!/usr/bin/env bash
# Checks TCP's windows and timeouts, and that they depend neither on real time nor on sysctls. The latter needs root.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit
# shellcheck source=/dev/null
source test/checks.bash

as=()
client() { timeout $((60 * ${SLOWER:-1})) "${as[@]}" build/virtual-time -p 0 -n -a 198.18.0.1 -w build/tcp "$@" 2>&1; }
output() { sed -n 's/^output //p; /^doubt/p; /^virtual-time/p'; }
count_bytes() { LC_ALL=C grep -F ' bytes ' | cut -d ' ' -f 5 | base64 -d | wc -c; }
# The other host sends segments of these kinds. A number waits for so many seconds of real time.
other() {
  local kind
  for kind; do
    if [[ $kind == [0-9]* ]]; then sleep "$kind"; else echo "1@198.18.0.2:80 198.18.0.1:7080 $kind"; fi
  done
}
mapfile -t windows < <(yes window | head -24)

expect 'a node sends one window, and more for each update' $((1048576 + 2 * 131072)) "$(other accepted window window | client fill | count_bytes)"
other accepted "${windows[@]}" | client write >build/tcp-sent
expect 'blocking writes return whole' $'write: 3000000\nwritev: 1000000' "$(output <build/tcp-sent)"
expect 'and all of their data arrives' 4000000 "$(count_bytes <build/tcp-sent)"
for call in more more-in-message more-in-splice; do
  expect "data with MSG_MORE does not wait for a further send ($call)" 10 "$(other accepted | client "$call" | count_bytes)"
done
expect 'a timeout ends a blocked write, and fails the next' $'write: short\nwritev: Connection timed out' \
  "$(other accepted timeout | client write | output | sed 's/: 1[0-9]*$/: short/')"
expect 'a timeout ends a connect' 'connect: Connection timed out' "$(other timeout | client fill | output)"
{ other accepted && echo '2!kill'; } | client fill >build/tcp-sent
expect 'a killed node sends what is in its buffer' "$(output <build/tcp-sent | awk '{ sum += $2 + 1 } END { print sum - 1 }')" \
  "$(count_bytes <build/tcp-sent)"
expect 'a killed node resets a connection with unread data' reset \
  "$({ other accepted 'bytes aGk=' && echo '2!kill'; } | client fill | tail -1 | cut -d ' ' -f 4)"

# The kernel would retransmit the SYN after a second, and probe the closed window after 200 ms.
prompt=$(other accepted window window window timeout | client keepalive | cut -c 1-100)
expect 'the controller learns the options' "$(printf '1 75 9 100 6' | base64)" "$(sed -n 's/.* options //p' <<<"$prompt")"
expect 'no timer of the kernel changes a run' "$prompt" \
  "$(other 2.2 accepted 0.5 window window window timeout | client keepalive | cut -c 1-100)"
expect 'nor on loopback' "$(printf '1 \n2 \n3 \n' | client loopback | output)" \
  "$(for i in 1 2 3; do sleep 0.3 && echo "$i "; done | client loopback | output)"

if ((EUID == 0)); then
  # Docker mounts the sysctls in this way.
  as=(unshare -m sh -c 'mount --bind /proc/sys /proc/sys && mount -o remount,bind,ro /proc/sys && exec "$@"' sh)
  expect 'read-only sysctls change nothing' "$prompt" "$(other accepted window window window timeout | client keepalive | cut -c 1-100)"
fi
summarize
