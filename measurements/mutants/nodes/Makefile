# Builds the nodes in the working directory, which must have their sources.
CFLAGS = -std=gnu11 -O2 -Wall -Wextra -Wno-unused-parameter -D_GNU_SOURCE

sqlite: LDLIBS = -lsqlite3
leveldb: LDLIBS = -lleveldb
rocksdb: LDLIBS = -lrocksdb
lmdb: LDLIBS = -llmdb
berkeleydb: LDLIBS = -ldb
raft: LDFLAGS = -static

sqlite leveldb rocksdb lmdb berkeleydb: %: %.o store.o messages.o
raft: raft.o messages.o
rocksdb.o: leveldb.c store.h messages.h
	$(CC) $(CFLAGS) -DROCKSDB -c -o $@ $<
$(patsubst %.c,%.o,$(wildcard *.c)): store.h messages.h
