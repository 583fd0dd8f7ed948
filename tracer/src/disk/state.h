// Defines what the tracer knows about a node's disk. The real files always have the latest content, as a page cache
// would. These structures say how the durable content differs, and all of them are in the heap of heap.h.
#pragma once

#include "disk/page_set.h"
#include "shared/nanos.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

// The kernel writes pages, and the device writes each sector atomically. Neither size depends on the host.
enum { PAGE_BYTES = 4096, SECTOR_BYTES = 512 };

// No file of ext4 is larger than this.
#define MAX_FILE_SIZE ((off_t) 1 << 44)

// The tracer keeps about this many bytes of replaced data. Beyond that, changes become durable early.
#define MAX_SAVED_BYTES ((off_t) 256 << 20)

// ext4 commits its journal at least this often.
#define COMMIT_INTERVAL (5 * SECOND)

// Changes and operations are numbered together, from 1, in the order in which they happen.
typedef uint64_t sequence;

#define ALL_PAGES ((struct page_range){0, MAX_FILE_SIZE / PAGE_BYTES})

// Returns the pages that have at least one of the bytes from `from` up to `to`.
static inline struct page_range pages_of(off_t from, off_t to) {
    return (struct page_range){from / PAGE_BYTES, (to + PAGE_BYTES - 1) / PAGE_BYTES};
}

// Returns the pages that lie entirely within those bytes.
static inline struct page_range pages_within(off_t from, off_t to) {
    return (struct page_range){(from + PAGE_BYTES - 1) / PAGE_BYTES, to / PAGE_BYTES};
}

// Describes a change to one page that is not yet durable. The changes of one syscall have the same number.
struct change {
    struct change *next;
    sequence number;
    nanos time;
    off_t from, to;  // These bytes of the file have changed.
    enum change_kind {
        CHANGE_WRITE,    // A syscall has written them.
        CHANGE_STORE,    // The program has stored them through a mapping, at or after `time`.
        CHANGE_ERASURE,  // The OPERATION_RESIZE with the same number has cut them off or zeroed them.
    } kind;
    bool is_fresh;    // The page had never been written, so only a commit of the journal makes it readable.
    bool has_failed;  // A sync has failed to write the page, and Linux does not try again.
    int saved;        // `old` has the first bytes that were replaced. The others were zeros or past the end.
    char old[];
};

// Holds a copy of a file's content. The pages are sorted, and those that are missing are zeros.
struct snapshot {
    struct snapshot_page {
        off_t number;
        char *bytes;
    } * pages;
    size_t count;
};

// Says who owns a file, directory or symbolic link, and which type and permissions it has.
struct attributes {
    mode_t mode;
    uid_t uid;
    gid_t gid;
};

// Describes a regular file, which may have any number of names.
struct file {
    struct file *next_in_bucket, *next_active;
    int references;  // The table, the active list, operations and running syncs each count once.
    dev_t device;
    ino_t inode;
    char *path;                 // It was last seen under this name, relative to the root of the disk.
    off_t size, durable_size;   // It has the first size now, and keeps the second if all unsynced changes are lost.
    struct page_set allocated;  // These pages occupy space on the disk.
    struct page_set written;    // These pages are neither holes nor only reserved by fallocate.
    struct change *changes, *last_change;
    sequence changed_at;         // ext4's fsync commits the journal unless this number is committed already.
    sequence resized_at;         // This number decides the same for fdatasync.
    sequence syncing_until;      // A running sync covers the changes up to this number
    struct page_range syncing;   // in these pages.
    sequence overtaken_until;    // The sync of another file may have committed the sizes of appends up to this number.
    sequence first_lost_resize;  // This is set only during a power failure.
    bool is_active;              // It is in the active list.
    bool has_failures;           // Some of its changes may have failed.
    bool was_emptied;            // It was truncated to 0, and ext4 has not flushed its new content yet.
    bool is_mapped;              // It has had a shared, writable mapping in this life of the node.
    bool is_unnamed;             // It is one of unnamed_files.h,
    sequence unnamed_since;      // and had no name at this number.
    bool is_removed;             // It has lost its last name, and is no longer in the table.
    struct snapshot snapshot;    // A mapped file had this content at its last scan, and a removed one at its removal.
    nanos scanned_at;            // All stores through mappings before this time are among `changes`.
    struct timespec mtime;       // A removed file had this time of modification.
};

// Describes what a name referred to before an operation removed it.
struct removal {
    struct attributes attributes;  // The mode is 0 if nothing was removed.
    struct file *file;             // This is set for a regular file,
    char *target;                  // and this for a symbolic link.
    off_t saved_bytes;             // The snapshot of the file needs this much memory.
};

// Describes a change of names or sizes that is not yet durable.
struct operation {
    struct operation *previous, *next;
    sequence number;
    nanos time;
    enum operation_kind {
        OPERATION_CREATE,    // `path` is a new file or symbolic link.
        OPERATION_MKDIR,     // `path` is a new directory.
        OPERATION_LINK,      // `path` is a further name of a file.
        OPERATION_REMOVE,    // `path` is gone.
        OPERATION_RENAME,    // `path` has become `new_path`, which may have existed.
        OPERATION_EXCHANGE,  // `path` and `new_path` have been swapped.
        OPERATION_RESIZE,    // `file` has got `size`, and has lost the bytes from `from` up to `to`.
        OPERATION_FLUSH,     // ext4 writes the earlier changes to those bytes before it commits this operation.
    } kind;
    struct file *file;  // This is null unless the operation concerns a regular file.
    char *path, *new_path;
    ino_t directory, new_directory;  // These directories contain the two paths.
    struct removal removal;
    off_t size, from, to;
    bool is_chosen;  // This is set only while the journal selects operations.
};

enum { FILE_TABLE_BUCKETS = 1021 };

// This is the root object of the heap.
struct disk {
    sequence last_number;
    sequence committed;       // All operations up to this number are durable.
    sequence flushed_at;      // This is the number of the latest OPERATION_FLUSH.
    sequence syncing_until;   // A running sync commits operations up to this number.
    ino_t syncing_directory;  // With POSIX, that sync covers only this directory, unless it is 0.
    struct operation *first_operation, *last_operation;
    int operation_count;
    off_t saved_bytes;          // The changes and the removed files need this much memory.
    struct file *active_files;  // This list has at least the files that are mapped or not entirely durable.
    struct file *buckets[FILE_TABLE_BUCKETS];
};

// This is null if the disk is not simulated.
extern struct disk *disk;

// This is true if the disk promises only what POSIX does, and false if it behaves as ext4.
extern bool is_posix;
