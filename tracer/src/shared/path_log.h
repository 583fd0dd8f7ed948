// Holds the paths of the syscalls that the shim has handled, until machine/used_files.c lists them. A ptrace stop for
// each would be slow, and would change when a thread has to yield. Only the holder of the turn may use the log.
#pragma once

#include <stdbool.h>
#include <stdint.h>

enum {
    PATH_LOG_SIZE = 1 << 20,  // The log has room for this many bytes.
    RECENT_PATHS = 512,       // The shim remembers up to this many paths, and does not log them again.
};

struct path_log {
    bool has_overflowed;            // The shim has left a path out.
    uint32_t length;                // This many bytes of `text` are used.
    uint64_t recent[RECENT_PATHS];  // These are hashes of logged paths.
    char text[PATH_LOG_SIZE];       // Each path is absolute, and ends with a null byte.
};
