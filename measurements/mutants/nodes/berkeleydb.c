// The store on Berkeley DB, with transactions.
#include "store.h"

#include <db.h>
#include <string.h>

// Berkeley DB needs pages that the disk writes atomically.
enum { PAGE_BYTES = 512, LOG_FILE_BYTES = 128 << 10 };

static DB_ENV *environment;
static DB *database;

static void check(int code) {
    if (code) die(db_strerror(code));
}

void open_store(bool is_new, const char *setting) {
    unsigned subsystems = DB_INIT_LOG | DB_INIT_MPOOL | DB_INIT_TXN;
    check(db_env_create(&environment, 0));
    check(environment->set_lg_max(environment, LOG_FILE_BYTES));
    check(environment->open(environment, ".", subsystems | DB_CREATE | DB_PRIVATE | DB_RECOVER, 0600));
    check(db_create(&database, environment, 0));
    check(database->set_pagesize(database, PAGE_BYTES));
    check(database->open(database, NULL, "data", NULL, DB_BTREE, DB_AUTO_COMMIT | (is_new ? DB_CREATE : 0), 0600));
}

void add_element(long element) {
    DBT key = {.data = &element, .size = sizeof element}, value = {.data = padding, .size = sizeof padding};
    check(database->put(database, NULL, &key, &value, 0));
}

void maintain_store(void) { check(environment->txn_checkpoint(environment, 0, 0, 0)); }

void read_elements(void) {
    DBC *cursor;
    DBT key = {0}, value = {0};
    check(database->cursor(database, NULL, &cursor, 0));
    while (!cursor->get(cursor, &key, &value, DB_NEXT)) {
        long element;
        memcpy(&element, key.data, sizeof element);
        report_element(element, value.data, value.size);
    }
    check(cursor->close(cursor));
}
