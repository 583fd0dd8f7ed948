// Asks the host about a file what stat does not tell.
#pragma once

#include <stdint.h>

// Returns the id of the mount through which the tracer has opened a file, or -1.
int mount_id_of(int fd);

// Returns a number that tells an entry of a directory from the earlier files that had its inode, or 0 if the file
// system has none. An empty name means the open file itself.
uint64_t generation_of(int directory, const char *name);

// Returns what a clock of the host shows, in nanoseconds.
int64_t host_time(int clock);

// Returns a real time that is not later than that of any file which is changed from now on.
int64_t host_file_time(void);
