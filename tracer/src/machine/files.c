// Lets a program open substitutes for the files that would differ between runs or machines. files.h describes the
// interface.
#include "machine/files.h"

#include "base/run.h"
#include "core/memory.h"
#include "core/other_users.h"
#include "core/resume.h"
#include "disk/disk.h"
#include "machine/hidden_paths.h"
#include "machine/host_access.h"
#include "machine/identity.h"
#include "machine/mounts.h"
#include "machine/proc_files.h"
#include "machine/proc_paths.h"
#include "machine/randomness.h"
#include "machine/written_files.h"
#include "patch/executables.h"
#include "patch/redirect.h"
#include "shared/replaced_files.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/syscall.h>

const char *hosts_path = "/etc/hosts";

static const char *hosts_file(struct thread *t) { return hosts_path; }

static const char *missing_file(struct thread *t) { return "/proc/none"; }

// These functions return the substitutes for `replaced_files`, in the same order.
static const char *(*const replacements[REPLACED_FILE_COUNT])(struct thread *) = {
    random_file, random_file, uuid_file, hosts_file, missing_file, missing_file};

void on_execve(struct thread *t) {
    char name[MAX_PATH_LENGTH];
    read_string(t, syscall_arg(t, 0), name, sizeof name);
    import_host_entry(name);
    resume_thread(t);
}

// A file that a program creates directly in /tmp is its own, even if the host has one of that name.
static bool creates_in_tmp(const char *name, uint64_t flags) {
    return flags & O_CREAT && starts_with(name, "/tmp/") && !strchr(name + strlen("/tmp/"), '/');
}

uint64_t open_flags(struct thread *t, int path_index) {
    uint64_t flags = syscall_arg(t, path_index + 1);
    if (syscall_number(t) == SYS_creat) return O_WRONLY | O_CREAT | O_TRUNC;
    // The flags are the first member of struct open_how.
    return syscall_number(t) != SYS_openat2 || read_memory(t, flags, &flags, sizeof flags) ? flags : 0;
}

// Returns the path of the substitute for a file, or null if it needs none. The result is valid until the next call.
static const char *find_substitute(struct thread *t, const char *path) {
    const char *substitute = sealed_substitute(path);
    if (substitute) return substitute;
    for (int i = 0; i < REPLACED_FILE_COUNT; i++) {
        size_t length = strlen(replaced_files[i]);
        // An entry that ends with an underscore is a prefix.
        if (starts_with(path, replaced_files[i]) && (!path[length] || path[length - 1] == '_'))
            return replacements[i](t);
    }
    return starts_with(path, "/proc/") ? rewrite_proc_file(path) : NULL;
}

static void open_instead(struct thread *t, int index, uint64_t flags, const char *path) {
    // The rules of openat2 for resolving a path would not allow that of a substitute. Programs fall back to openat.
    if (syscall_number(t) == SYS_openat2) return return_from_syscall(t, -ENOSYS);
    if (open_for_other_user(t, path, (int) flags)) return;
    if (replace_path_arg(t, index, path)) resume_thread(t);
    else return_from_syscall(t, -ENAMETOOLONG);
}

void on_open(struct thread *t) {
    int index = syscall_number(t) == SYS_openat || syscall_number(t) == SYS_openat2;
    char name[MAX_PATH_LENGTH];
    struct open_target target;
    if (redirect_to_shim(t)) return;
    uint64_t flags = open_flags(t, index);
    read_string(t, syscall_arg(t, index), name, sizeof name);
    if (!creates_in_tmp(name, flags)) import_host_entry(name);
    inspect_last_library(t, name);
    counters.written_files += (flags & O_ACCMODE) != O_RDONLY && strcmp(name, "/dev/null");
    find_open_target(t, index, flags, &target);
    if (target.error || is_hidden_path(target.path))
        return return_from_syscall(t, target.error ? -target.error : -ENOENT);
    bool changes_hosts = has_own_hosts_file && flags & O_ACCMODE && !strcmp(target.path, "/etc/hosts");
    const char *path = changes_hosts ? NULL : find_substitute(t, target.path);
    if (!path && flags & (O_ACCMODE | O_TRUNC) && is_host_setting(target.path)) return return_from_syscall(t, -EROFS);
    before_open(t, index ? (int) syscall_arg(t, 0) : AT_FDCWD, syscall_arg(t, index), flags);
    if (path || target.has_virtual_id) return open_instead(t, index, flags, path ? path : target.path);
    if (!shared->sealed.is_enabled || !(flags & O_ACCMODE) || !open_watched_file(t, index, name)) resume_thread(t);
}
