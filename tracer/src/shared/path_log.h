// Holds the paths of the syscalls that the shim has handled, until machine/used_files.c lists them. A ptrace stop for
// each would be slow, and would change when a thread has to yield. Only the holder of the turn may use the log.
#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <sys/syscall.h>

enum {
    PATH_LOG_SIZE = 1 << 20,  // The log has room for this many bytes.
    RECENT_PATHS = 512,       // The shim remembers up to this many paths, and does not log them again.
};

// Says how a program has used a path. SEALED.md describes each letter.
enum use {
    USE_READ = 'r',
    USE_EXAMINED = 's',
    USE_LOOKED_UP = 'a',
    USE_FOUND = 'f',
    USE_LISTED = 'l',
    USE_LISTED_FOR_IMPORTS = 'i',
    USE_LOGGED_TO = 'o',
    USE_MADE = 'm',
    USE_WRITTEN = 'w',
    USE_LEFT_OUT = '?',
};

struct path_log {
    bool has_overflowed;            // The shim has left a path out.
    uint32_t length;                // This many bytes of `text` are used.
    uint64_t last_path;             // This is the hash of the path that was used last,
    uint32_t examinations;          // which has been examined this many times in a row.
    uint64_t recent[RECENT_PATHS];  // These are hashes of logged entries.
    char text[PATH_LOG_SIZE];       // Each entry has the letter of its use, an absolute path and a null byte.
};

// Returns the use of a syscall that takes a path and changes nothing.
static inline enum use use_of_call(long number) {
    if (number == SYS_open || number == SYS_openat || number == SYS_openat2 || number == SYS_execve) return USE_READ;
    if (number == SYS_stat || number == SYS_lstat || number == SYS_newfstatat || number == SYS_statx)
        return USE_EXAMINED;
    return USE_LOOKED_UP;
}
