// Handles the syscalls that take a path, if the path has no special meaning for the tracer.
#include "shim/handlers.h"

#include "shared/replaced_files.h"
#include "shim/entry.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

// Returns whether a path of the program starts with a text. An invalid pointer does not.
static bool has_prefix(const char *path, const char *prefix) {
    for (char c = 0; *prefix; path++, prefix++)
        if (!path || !copy_from_program(&c, path, 1) || c != *prefix) return false;
    return true;
}

// Returns whether the tracer may have to import a missing file from the host. machine/mounts.h describes that.
static bool may_be_imported(const char *path) {
    if (has_prefix(path, "/run/")) return !has_prefix(path, GIVEN_DIRECTORIES);
    return has_prefix(path, "/tmp/") || has_prefix(path, "/var/tmp/") || has_prefix(path, "/var/run/");
}

// Returns whether the tracer has just looked for this path on the host. A thread that polls then stays in the shim.
static bool is_known_missing(const char *path) {
    const char *known = shared->sealed.last_import;
    // The kernel has read the path, so the pointer is valid.
    while (*known && *path == *known) path++, known++;
    return *path == *known;
}

int64_t host_wall_clock(void) {
    struct timespec now = {0};
    raw_syscall(&(struct syscall){SYS_clock_gettime, {CLOCK_REALTIME, (uint64_t) &now}});
    return (int64_t) to_nanos(now);
}

// Virtualizes the result of a successful syscall of the stat family. Returns false if the tracer has to repeat it.
static bool finish_status(const struct syscall *call) {
    void *result = (void *) call->args[status_arg_index((long) call->number)];
    bool is_statx = call->number == SYS_statx;
    if (is_statx && !(((struct statx *) result)->stx_mask & STATX_MTIME)) return false;
    struct file_status status = parse_status(result, is_statx);
    if (shared->sealed.volume_device && status.device == shared->sealed.volume_device) return false;
    const struct known_file *file = find_file(status.device, status.inode);
    if (has_unseen_change(&status, file)) return false;
    virtualize_status(result, is_statx, file);
    virtualize_owner(result, is_statx, file, shared->current);
    return true;
}

bool shim_file_status(struct syscall *call) {
    long result = raw_syscall(call);
    if (!result && !finish_status(call)) return false;
    call->number = result;
    return true;
}

static bool sealed_path_call(struct thread *t, struct syscall *call, const char *path) {
    if (has_prefix(path, "/sys/")) return false;
    long result = raw_syscall(call);
    if (!result && status_arg_index((long) call->number) >= 0 && !finish_status(call)) return false;
    if (result == -ENOENT && may_be_imported(path) && !is_known_missing(path)) return false;
    // A thread that keeps looking for a missing file may be waiting for another thread, so it has to yield eventually.
    if (result == -ENOENT && ++shared->polls >= MAX_POLLS_PER_TURN) shim_yield(t, call);
    call->number = result;
    return true;
}

static bool is_on_kernel_file_system(const struct stat *s) {
    return s->st_dev == shared->sealed.proc_device || s->st_dev == shared->sealed.sys_device;
}

// The tracer has to see such a path, or a file that it hides from open would appear to exist.
static bool is_relative_to_kernel_directory(const struct syscall *call, int index) {
    const char *path = (const char *) call->args[index];
    char first = 0, empty = 0;
    struct stat s;
    if (!path || !copy_from_program(&first, path, 1) || !first || first == '/') return false;
    uint64_t directory = index ? call->args[0] : (uint64_t) AT_FDCWD;
    return !raw_syscall(&(struct syscall){SYS_newfstatat, {directory, (uint64_t) &empty, (uint64_t) &s, AT_EMPTY_PATH}})
           && is_on_kernel_file_system(&s);
}

bool shim_path_call(struct thread *t, struct syscall *call, int index) {
    static const char PROC[] = {'/', 'p', 'r', 'o', 'c'};
    char name[sizeof PROC] = "";
    const char *from = (const char *) call->args[index];
    bool is_in_proc = true;
    log_path(t, call, index);
    for (size_t i = 0; i < sizeof name && is_in_proc; i++) {
        if (from && !copy_from_program(&name[i], from + i, 1)) return false;
        is_in_proc = name[i] == PROC[i];
    }
    // A number may be a process id, relative to an open /proc.
    bool starts_with_number = name[0] >= '0' && name[0] <= '9';
    if (is_in_proc || starts_with_number || is_relative_to_kernel_directory(call, index)) return false;
    return shared->sealed.is_enabled ? sealed_path_call(t, call, from) : execute_polling_call(t, call, -ENOENT);
}

static bool is_special_path(const char *name) {
    bool needs = starts_with(name, "/proc") || starts_with(name, "/dev");
    if (shared->processors) needs |= starts_with(name, "/sys/");
    if (shared->sealed.is_enabled)
        needs |= starts_with(name, "/etc/hostname") || starts_with(name, "/etc/machine-id")
                 || starts_with(name, "/etc/mtab");
    for (int i = 0; i < REPLACED_FILE_COUNT; i++) needs |= starts_with(name, replaced_files[i]);
    for (; *name; name++) needs |= starts_with(name, CPP_LIBRARY) || starts_with(name, DOTNET_LIBRARY);
    return needs;
}

bool shim_open(struct thread *t, struct syscall *call, int index) {
    const char *from = (const char *) call->args[index];
    char name[MAX_PATH_LENGTH];
    struct stat found;
    size_t length = 0;
    if (shared->traces_opens || call->args[index + 1] & (O_ACCMODE | O_CREAT | O_TRUNC)) return false;
    log_path(t, call, index);
    do {
        if (length == sizeof name || !copy_from_program(&name[length], from + length, 1)) return false;
    } while (name[length++]);
    if ((index && *name != '/' && (int) call->args[0] != AT_FDCWD) || is_special_path(name)) return false;
    bool is_there =
        !raw_syscall(&(struct syscall){SYS_newfstatat, {(uint64_t) AT_FDCWD, (uint64_t) name, (uint64_t) &found}});
    if (!is_there && shared->sealed.is_enabled && may_be_imported(name)) return false;
    if (is_there && !S_ISREG(found.st_mode) && !S_ISDIR(found.st_mode)) return false;
    // A link or a relative path may also lead into /proc or /sys, where a missing number may be a virtual id.
    if (is_there && is_on_kernel_file_system(&found)) return false;
    if (!is_there && *name >= '0' && *name <= '9') return false;
    call->number = raw_syscall(call);
    return true;
}
