// Gives the files of the volumes that several nodes share the same inode numbers and times in all of these nodes.
// Their tracers keep both in one table, which needs no lock, because the controller runs one such node at a time.
#pragma once

#include "shared/sealed.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

// Describes a file of a shared volume.
struct shared_file {
    struct known_file known;
    pid_t lock_waiter;  // The id of a tracer whose node waits for a lock of this file, or 0.
};

// Maps the table in this file, which the first tracer of a test creates.
void use_shared_table(const char *path);

// Returns whether use_shared_table has been called.
bool shares_volumes(void);

// Returns the real time at which the table was created. A file with a later time has changed during the test.
int64_t start_of_sharing(void);

// Declares that the mount at this path shows a shared volume. All of them must be on one file system.
void add_shared_mount(const char *path);

// Returns whether the tracer's file descriptor, which may be -1, was opened through such a mount.
bool is_shared_file(int fd);

// Returns the entry of such a file, and adds it if the file is new. Returns null for any other file.
struct shared_file *find_shared_file(int fd);
