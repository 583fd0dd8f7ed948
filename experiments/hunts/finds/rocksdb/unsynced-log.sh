#!/bin/sh
# Shows that RocksDB does not sync a log that it has recovered, and cannot be opened if a power failure then tears that log.
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
log=$work/db/000004.log
syncs=fsync,fdatasync,sync_file_range,syncfs,sync
commit='import os, sys, transaction_db
db = transaction_db.Numbers(sys.argv[1])
print("The database has", db.read())
for number in sys.argv[2:]:
    db.add(int(number))
os._exit(0)'

echo '1. The process is killed between the write and the sync of its fourth commit.'
strace -f -o "$work/first" -P "$log" -e trace=write,$syncs -e inject=fdatasync:signal=KILL:when=4 python -Buc "$commit" "$work/db" 1 2 3 4
grep -E 'write\(|sync\(' "$work/first" | sed 's/^[0-9]* *//; s/".*"\.\.\., /..., /' | tail -n 4

echo '2. It restarts, and syncs these files:'
strace -f -y -o "$work/second" -e trace=$syncs python -Buc "$commit" "$work/db" 5 || exit
sed -i '/sync_file_range(.*, 0) /d' "$work/second" # Without flags, this call does nothing.
sed -n "s,.*<$work/\(.*\)>).*,\1,p" "$work/second" | sort -u | xargs
if grep -qE "$log|syncfs\(| sync\(" "$work/second" || [ ! -e "$log" ]; then
  echo 'The old log is safe.'
  exit 1
fi

echo "3. The power fails. Of the $(wc -c <"$log") bytes of 000004.log, only the first page has reached the disk."
truncate -s 4096 "$log"
python -Buc "$commit" "$work/db" 2>&1 | grep -o 'Corruption: .*beyond the point of corruption.*'
