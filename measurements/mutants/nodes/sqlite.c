// The store on SQLite. Its setting is the journal mode.
#include "store.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static sqlite3 *database;
static bool has_wal;

static int on_row(void *context, int count, char **values, char **names) {
    if (count == 2 && values[0] && values[1]) report_element(atol(values[0]), values[1], strlen(values[1]));
    return 0;
}

static void execute(const char *statement) {
    if (sqlite3_exec(database, statement, on_row, NULL, NULL)) die(sqlite3_errmsg(database));
}

void open_store(bool is_new, const char *setting) {
    char pragmas[128];
    has_wal = !strcmp(setting, "wal");
    if (sqlite3_open("data", &database)) die(sqlite3_errmsg(database));
    snprintf(pragmas, sizeof pragmas, "PRAGMA synchronous=EXTRA; PRAGMA journal_mode=%s", setting);
    execute(pragmas);
    if (is_new) execute("CREATE TABLE elements (element INTEGER PRIMARY KEY, padding)");
}

void add_element(long element) {
    char statement[sizeof padding + 80];
    sprintf(statement, "REPLACE INTO elements VALUES (%ld, '%.*s')", element, (int) sizeof padding, padding);
    execute(statement);
}

void maintain_store(void) { execute(has_wal ? "PRAGMA wal_checkpoint" : "VACUUM"); }

void read_elements(void) { execute("SELECT element, padding FROM elements"); }
