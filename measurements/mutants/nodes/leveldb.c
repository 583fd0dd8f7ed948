// The store on LevelDB, or on RocksDB, which has the same functions with another prefix.
#include "store.h"

#include <string.h>

#ifdef ROCKSDB
#include <rocksdb/c.h>
#define DB(name) rocksdb_##name
#else
#include <leveldb/c.h>
#define DB(name) leveldb_##name
#endif

static DB(t) * database;
static DB(writeoptions_t) * write_options;
static DB(readoptions_t) * read_options;
static char *error;

void open_store(bool is_new, const char *setting) {
    DB(options_t) *options = DB(options_create)();
    DB(options_set_create_if_missing)(options, is_new);
#ifdef ROCKSDB
    // Each start would otherwise create 16 threads.
    rocksdb_options_set_max_file_opening_threads(options, 1);
#endif
    read_options = DB(readoptions_create)();
    write_options = DB(writeoptions_create)();
    DB(writeoptions_set_sync)(write_options, true);
    database = DB(open)(options, "data", &error);
    if (error) die(error);
}

void add_element(long element) {
    DB(put)(database, write_options, (char *) &element, sizeof element, padding, sizeof padding, &error);
    if (error) die(error);
}

void maintain_store(void) { DB(compact_range)(database, NULL, 0, NULL, 0); }

void read_elements(void) {
    DB(iterator_t) *iterator = DB(create_iterator)(database, read_options);
    for (DB(iter_seek_to_first)(iterator); DB(iter_valid)(iterator); DB(iter_next)(iterator)) {
        size_t size;
        long element;
        memcpy(&element, DB(iter_key)(iterator, &size), sizeof element);
        const char *value = DB(iter_value)(iterator, &size);
        report_element(element, value, size);
    }
    DB(iter_destroy)(iterator);
}
