#!/bin/sh
# Starts PostgreSQL. A standby is promoted when db-1 has failed three checks in a row, as a program such as Patroni would do.
data=$1

watch_primary() {
  failures=0
  while [ -e "$data/recovery.conf" ]; do
    if pg_isready -q -h db-1 -U postgres -t 2; then failures=0; else failures=$((failures + 1)); fi
    if [ "$failures" -ge 3 ]; then pg_ctl promote -D "$data"; fi
    sleep 1
  done
}

# The subshell keeps the loop from becoming a child of the postmaster, which would take its exit for that of a backend.
(watch_primary &)
exec postgres -D "$data"
