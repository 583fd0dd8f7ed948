// Adds the paths that a program uses to the log of shared/path_log.h.
#include "shim/handlers.h"

#include "shim/entry.h"

#include <fcntl.h>
#include <linux/limits.h>
#include <sys/syscall.h>

// Stores the path of a file descriptor, or that of the working directory. Returns its length, or 0 if it has none.
static long read_directory(int fd, char *path) {
    if (fd == AT_FDCWD) {
        long size = raw_syscall(&(struct syscall){SYS_getcwd, {(uint64_t) path, PATH_MAX}});
        return size > 0 ? size - 1 : 0;
    }
    static const char PREFIX[] = "/proc/thread-self/fd/";
    char link[sizeof PREFIX + 10], *start = link + sizeof link - 1;
    *start = 0;
    for (unsigned rest = (unsigned) fd; rest || !*start; rest /= 10) *--start = (char) ('0' + rest % 10);
    for (size_t i = sizeof PREFIX - 1; i > 0; i--) *--start = PREFIX[i - 1];
    long length = raw_syscall(
        &(struct syscall){SYS_readlinkat, {(uint64_t) AT_FDCWD, (uint64_t) start, (uint64_t) path, PATH_MAX}});
    return length > 0 ? length : 0;
}

// This is FNV-1a.
static uint64_t hash_path(const char *path) {
    uint64_t hash = 0xcbf29ce484222325;
    for (; *path; path++) hash = (hash ^ (unsigned char) *path) * 0x100000001b3;
    return hash;
}

void log_path(struct thread *t, const struct syscall *call, int index) {
    struct path_log *log = &shared->path_log;
    const char *name = (const char *) call->args[index];
    char first = 0;
    if (!t->lists_used_files || !name || !copy_from_program(&first, name, 1) || !first) return;
    if (log->length > PATH_LOG_SIZE - 2 * PATH_MAX - 2) {
        log->has_overflowed = true;
        return;
    }
    char *entry = log->text + log->length, *path = entry + 1, *end = path;
    if (first != '/') {
        end += read_directory(index ? (int) call->args[0] : AT_FDCWD, path);
        if (end == path || *path != '/') return;
        *end++ = '/';
    }
    // The syscall fails for a longer name, and for one at an invalid address.
    for (int i = 0; i == 0 || end[-1]; i++)
        if (i == PATH_MAX || !copy_from_program(end++, name + i, 1)) return;
    *entry = (char) use_of_call((long) call->number);
    uint64_t hash = hash_path(path);
    log->examinations = (hash == log->last_path ? log->examinations : 0) + (*entry == USE_EXAMINED);
    log->last_path = hash;
    hash += (unsigned char) *entry;
    uint64_t *recent = &log->recent[hash % RECENT_PATHS];
    if (*recent == hash) return;
    *recent = hash;
    log->length = (uint32_t) (end - log->text);
}
