// The store on LMDB. Its maintenance replaces the file with a compacted copy.
#include "store.h"

#include <errno.h>
#include <fcntl.h>
#include <lmdb.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static MDB_env *environment;
static MDB_txn *transaction;
static MDB_dbi database;

static void check(int code) {
    if (code) die(mdb_strerror(code));
}

static void begin(unsigned flags) {
    check(mdb_txn_begin(environment, NULL, flags, &transaction));
    check(mdb_dbi_open(transaction, NULL, 0, &database));
}

void open_store(bool is_new, const char *setting) {
    // The rename of a copy must be durable before the next write, also if the node was killed just after it.
    int directory = open(".", O_RDONLY);
    if (fsync(directory) || close(directory)) check(errno);
    check(mdb_env_create(&environment));
    check(mdb_env_set_mapsize(environment, 1 << 28));
    check(mdb_env_open(environment, "data", MDB_NOSUBDIR | MDB_NOLOCK, 0600));
}

void add_element(long element) {
    MDB_val key = {sizeof element, &element}, value = {sizeof padding, padding};
    begin(0);
    check(mdb_put(transaction, database, &key, &value, 0));
    check(mdb_txn_commit(transaction));
}

void maintain_store(void) {
    int copy = creat("copy", 0600);
    check(mdb_env_copyfd2(environment, copy, MDB_CP_COMPACT));
    mdb_env_close(environment);
    if (fsync(copy) || close(copy) || rename("copy", "data")) check(errno);
    open_store(false, "");
}

void read_elements(void) {
    MDB_cursor *cursor;
    MDB_val key, value;
    begin(MDB_RDONLY);
    check(mdb_cursor_open(transaction, database, &cursor));
    while (!mdb_cursor_get(cursor, &key, &value, MDB_NEXT)) {
        long element;
        memcpy(&element, key.mv_data, sizeof element);
        report_element(element, value.mv_data, value.mv_size);
    }
    mdb_cursor_close(cursor);
    mdb_txn_abort(transaction);
}
