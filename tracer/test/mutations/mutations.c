// Plants one bug in the traced program, for measurements/measure mutants. DISK.md describes the interface. This file is
// no part of the tracer that users get: the script beside it links it into a second program, with the linker's option
// --wrap.
#include "base/log.h"
#include "core/memory.h"
#include "core/resume.h"
#include "disk/disk.h"
#include "disk/durations.h"
#include "disk/files.h"
#include "disk/journal.h"
#include "disk/open_files.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_CALL = 100, MAX_SITE = 4 * MAX_CALL };

// Describes a call that concerns the disk. Deletions and truncations only tell the sites of the other calls apart.
struct call {
    enum { SYNC, RENAME, DELETE, TRUNCATE } kind;
    char path[PATH_MAX];  // This is relative to the root. Of a rename, it is the new name.
    char text[MAX_CALL];  // This has the kind and the pattern of the path, as in "sync:N.log".
};

static char mutation[MAX_SITE];
static int sites_fd;
static char last_call[MAX_CALL] = "start", call_before_last[MAX_CALL] = "start";

static int open_beside_tracer(const char *name, int flags) {
    char path[PATH_MAX + NAME_MAX] = "";
    if (readlink("/proc/self/exe", path, PATH_MAX - 1) < 0) fail("cannot find the mutating tracer");
    strcpy(strrchr(path, '/') + 1, name);
    return open(path, flags | O_CLOEXEC);
}

// The mutation is in a file and not in the test's plan, so that one plan can run with and without it.
__attribute__((constructor)) static void read_mutation(void) {
    int fd = open_beside_tracer("mutation", O_RDONLY);
    if (fd < 0 || read(fd, mutation, sizeof mutation - 1) < 0) fail("cannot read the file mutation beside the tracer");
    close(fd);
    mutation[strcspn(mutation, "\n")] = 0;
    setenv("MUTATION", mutation, 1);
    sites_fd = open_beside_tracer("sites", O_WRONLY | O_APPEND);
}

static bool find_descriptor(struct thread *t, struct call *call) {
    char link[48], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/%d/fd/%d", t->tid, (int) syscall_arg(t, 0));
    if (readlink(link, path, sizeof path - 1) < 0) return false;
    resolve_alias(path);
    const char *relative = path_on_disk(path);
    if (relative) strcpy(call->path, *relative ? relative : ".");
    return relative;
}

// With `has_directory`, the argument before the name is the directory in which the name is looked up.
static bool find_name(struct thread *t, int index, bool has_directory, struct call *call) {
    char name[PATH_MAX];
    struct entry entry;
    read_string(t, syscall_arg(t, index), name, sizeof name);
    resolve_entry(t, has_directory ? (int) syscall_arg(t, index - 1) : AT_FDCWD, name, &entry);
    if (entry.is_on_disk) strcpy(call->path, entry.path);
    return entry.is_on_disk;
}

static bool exists(const struct call *call) { return !faccessat(root_fd, call->path, F_OK, 0); }

static bool decode_call(struct thread *t, struct call *call) {
    long number = syscall_number(t);
    if (number == SYS_fsync || number == SYS_fdatasync || number == SYS_ftruncate) {
        call->kind = number == SYS_ftruncate ? TRUNCATE : SYNC;
        return find_descriptor(t, call);
    }
    if (number == SYS_unlink || number == SYS_unlinkat) {
        call->kind = DELETE;
        return find_name(t, number == SYS_unlink ? 0 : 1, number != SYS_unlink, call) && exists(call);
    }
    call->kind = RENAME;
    if (number == SYS_rename) return find_name(t, 1, false, call);
    // With flags, a rename replaces nothing.
    return (number == SYS_renameat || (number == SYS_renameat2 && !syscall_arg(t, 4))) && find_name(t, 3, true, call);
}

// Returns false if the thread's syscall is of no interest. Each number in the file's name becomes an N.
static bool describe_call(struct thread *t, struct call *call) {
    static const char *const kinds[] = {"sync", "rename", "delete", "truncate"};
    if (root_fd < 0 || !decode_call(t, call)) return false;
    int length = sprintf(call->text, "%s:", kinds[call->kind]);
    for (const char *c = basename(call->path); *c && length < MAX_CALL - 1; c++) {
        if (!isdigit(*c)) call->text[length++] = isgraph(*c) ? *c : '?';
        else if (!isdigit(c[1])) call->text[length++] = 'N';
    }
    call->text[length] = 0;
    return true;
}

// Returns false if the call cannot be mutated.
static bool describe_site(const struct call *call, char *site) {
    snprintf(site, MAX_SITE, "%s after %s %s", call->text, call_before_last, last_call);
    return call->kind == SYNC || (call->kind == RENAME && exists(call));
}

static void remember(const struct call *call) {
    // How many old files a program deletes in a row says nothing about the place in its code.
    if (call->kind == DELETE && !strcmp(call->text, last_call)) return;
    strcpy(call_before_last, last_call);
    strcpy(last_call, call->text);
}

// The deletion is durable at once, with all operations before it. A real disk may do that at any time.
static void delete_target(const struct call *rename) {
    struct stat status;
    if (fstatat(root_fd, rename->path, &status, AT_SYMLINK_NOFOLLOW) || !S_ISREG(status.st_mode)) return;
    if (is_disk_simulated()) {
        commit_journal(disk->last_number);
        struct file *file = look_up_file(&status);
        if (file && status.st_nlink == 1) forget_file(file);
    }
    if (unlinkat(root_fd, rename->path, 0)) fail("cannot delete the target of a mutated rename");
    note_changed_names();
}

bool __real_wait_before_disk_call(struct thread *t);
bool __real_hold_before_change(struct thread *t);

// This is the first step of a syscall. An omitted sync thus takes no time, and the nemesis never hears of it, just as
// if the program lacked that line.
bool __wrap_wait_before_disk_call(struct thread *t) {
    struct call call;
    char site[MAX_SITE];
    bool is_mutated = describe_call(t, &call) && describe_site(&call, site) && !strcmp(site, mutation);
    if (is_mutated && call.kind == RENAME) delete_target(&call);
    // The sync may have begun to wait before another thread's call made its site match.
    if (!is_mutated || call.kind == RENAME || waits_before_call(t)) return __real_wait_before_disk_call(t);
    remember(&call);
    return_from_syscall(t, 0);
    return true;
}

// A syscall that waits is dispatched several times, but passes this step only once.
bool __wrap_hold_before_change(struct thread *t) {
    struct call call;
    char site[MAX_SITE];
    if (__real_hold_before_change(t)) return true;
    if (!describe_call(t, &call)) return false;
    if (sites_fd >= 0 && describe_site(&call, site)) dprintf(sites_fd, "%lu %s\n", shared->now, site);
    remember(&call);
    return false;
}
