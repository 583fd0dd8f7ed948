#!/bin/sh
# Shows that a TransactionDB drops later commits or cannot be opened, once a kill has torn the first record of its log.
# Only RocksDB writes to its files.
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
# Runs Python statements on the database, and closes it.
session='import sys, transaction_db as rocksdb
db = rocksdb.Numbers(sys.argv[1])
exec(sys.argv[2])
rocksdb.call("transactiondb_close", db.db)'
flush='rocksdb.checked("transactiondb_flush", db.db, rocksdb.call("flushoptions_create"))'
# RocksDB writes a value of 2 MB to its log in two calls.
large_commit='rocksdb.VALUE *= 2000; db.add(2)'

# Runs the statements $4 on the database $1, with a kill before write number $3 to the log $2. Then it commits more, and reopens.
tear() {
  strace -f -o "$work/trace" -P "$1/$2" -e trace=write -e "inject=write:signal=KILL:when=$3" python -Bc "$session" "$1" "$4" && exit 1
  grep 'write(' "$work/trace" | sed 's/^[0-9]* */  /; s/".*"\.\.\., /..., /'
  python -Bc "$session" "$1" 'db.add(3); db.add(4); print("  After two synced commits:", db.read())' || exit
  outcome=$(python -Bc "$session" "$1" 'print(db.read())' 2>&1 | tail -n 1)
  echo "  Closed and opened again: $outcome"
}

echo 'A kill in the first record of a new database:'
tear "$work/new" 000004.log 2 "$large_commit"
[ "$outcome" = '[]' ] || exit
echo 'A kill in the first record after a flush:'
tear "$work/flushed" 000010.log 2 "db.add(1); $flush; $large_commit"
echo "$outcome" | grep -q Corruption || exit
echo 'As a control, a kill in the second record:'
tear "$work/control" 000004.log 3 "db.add(1); $large_commit"
[ "$outcome" = '[1, 3, 4]' ]
