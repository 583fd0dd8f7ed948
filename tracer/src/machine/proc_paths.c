// Lets programs find the processes of this run in /proc under their virtual ids, and hides all other processes from
// listings. proc_paths.h describes the interface.
#include "machine/proc_paths.h"

#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/virtual_pids.h"
#include "machine/directories.h"
#include "machine/file_status.h"
#include "machine/hidden_paths.h"
#include "machine/mounts.h"
#include "patch/redirect.h"
#include "shared/replaced_files.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// Reads the path in the argument at `index`. A path that is relative to a directory in /proc or /sys is made absolute.
static void read_path_arg(struct thread *t, int index, char *name, size_t size) {
    char link[48], found[MAX_PATH_LENGTH] = "";
    read_string(t, syscall_arg(t, index), name, size);
    if (!*name || *name == '/') return;
    path_for_tracer(t, index ? (int) syscall_arg(t, 0) : AT_FDCWD, "", link, sizeof link);
    ssize_t length = readlink(link, found, sizeof found - 2);
    if (length < 0) return;
    found[length++] = '/';
    if ((!starts_with(found, "/proc/") && !starts_with(found, "/sys/")) || strlen(name) + length >= size) return;
    memmove(name + length, name, strlen(name) + 1);
    memcpy(name, found, length);
}

// Returns whether the entries of a directory are processes or threads. The path ends with a slash.
static bool is_process_directory(const char *path) {
    return !strcmp(path, "/proc/") || !fnmatch("/proc/*/task/", path, FNM_PATHNAME);
}

// Replaces virtual ids and "self" in a path with real ids. Returns whether there was a virtual id.
static bool translate_path(struct thread *t, const char *name, char *path, size_t size) {
    bool has_vpid = false;
    size_t length = 0;
    path[0] = 0;
    if (!strncmp(name, "/proc/self/", 11)) {
        length = (size_t) snprintf(path, size, "/proc/%d", t->process->pid);
        name += 10;
    } else if (!strncmp(name, "/proc/thread-self/", 18)) {
        length = (size_t) snprintf(path, size, "/proc/%d/task/%d", t->process->pid, t->tid);
        name += 17;
    }
    while (*name && length + 12 < size) {
        char *end;
        int number = isdigit((unsigned char) *name) && name[-1] == '/' ? (int) strtol(name, &end, 10) : 0;
        if (number && (*end == '/' || !*end) && to_visible_pid(number) != number && is_process_directory(path)) {
            length += (size_t) snprintf(path + length, size - length, "%d", to_visible_pid(number));
            name = end;
            has_vpid = true;
        } else {
            path[length++] = *name++;
            path[length] = 0;
        }
    }
    return has_vpid;
}

bool read_real_path(struct thread *t, int index, char *path, size_t size) {
    char name[PATH_MAX];
    read_path_arg(t, index, name, sizeof name);
    if (starts_with(name, "/proc/")) return translate_path(t, name, path, size);
    snprintf(path, size, "%s", name);
    return false;
}

bool follow_link_to_process(struct thread *t, const char *link, char *path, size_t size) {
    char target[MAX_PATH_LENGTH] = "";
    struct stat s;
    // A link of /proc itself, such as /dev/fd/3, may be the tracer's.
    if (lstat(link, &s) || !S_ISLNK(s.st_mode) || s.st_dev == shared->sealed.proc_device) return false;
    if (readlink(link, target, sizeof target - 1) < 0 || fnmatch("/proc/[1-9]*", target, 0)) return false;
    translate_path(t, target, path, size);
    return true;
}

bool replace_path_arg(struct thread *t, int index, const char *path) {
    // A longer path would overwrite the thread's stack.
    enum { MAX_SIZE = 512 };
    if (strlen(path) >= MAX_SIZE) return false;
    write_memory(t, scratch_address(t), path, strlen(path) + 1);
    set_syscall_arg(t, index, scratch_address(t));
    return true;
}

// Stores the target of a link in /proc if that has a process id or an inode number. Returns whether it has.
static bool read_virtual_link(struct thread *t, const char *path, char *text, size_t size) {
    struct stat s;
    if (!strcmp(path, "/proc/self")) return snprintf(text, size, "%d", t->vpid);
    if (!strcmp(path, "/proc/thread-self")) return snprintf(text, size, "%d/task/%d", t->vpid, t->vtid);
    memset(text, 0, size);
    if (!shared->sealed.is_enabled || !starts_with(path, "/proc/") || readlink(path, text, size - 1) < 0) return false;
    if ((!starts_with(text, "socket:[") && !starts_with(text, "pipe:[")) || stat(path, &s)) return false;
    char *number = strchr(text, '[') + 1;
    return snprintf(number, size - (size_t) (number - text), "%lu]", virtual_inode(find_file(s.st_dev, s.st_ino)));
}

void on_path_call(struct thread *t) {
    char path[PATH_MAX], text[48];
    long number = syscall_number(t);
    bool has_only_name = number == SYS_stat || number == SYS_lstat || number == SYS_access || number == SYS_readlink
                         || number == SYS_chdir;
    // The other syscalls take a directory first.
    int index = !has_only_name;
    if (redirect_to_shim(t)) return;
    bool has_vpid = read_real_path(t, index, path, sizeof path);
    if (is_hidden_path(path)) return return_from_syscall(t, -ENOENT);
    import_host_entry(path);
    if ((number == SYS_readlink || number == SYS_readlinkat) && read_virtual_link(t, path, text, sizeof text)) {
        size_t length = strlen(text) < syscall_arg(t, index + 2) ? strlen(text) : syscall_arg(t, index + 2);
        return return_from_syscall(t,
                                   write_memory(t, syscall_arg(t, index + 1), text, length) ? (long) length : -EFAULT);
    }
    if (has_vpid && !replace_path_arg(t, index, path)) return return_from_syscall(t, -ENAMETOOLONG);
    if (shared->sealed.is_enabled && status_arg_index(number) >= 0) return return_file_status(t, index);
    resume_thread(t);
}

// This is the layout for getdents64. With getdents, the name follows d_reclen, and the type is the last byte.
struct linux_dirent64 {
    uint64_t d_ino;
    int64_t d_off;
    uint16_t d_reclen;
    unsigned char d_type;
    char d_name[];
};

// Copies the entries of a directory in /proc with virtual ids as their names, and leaves out other processes and hidden
// files. Returns the size of the copy. `directory` ends with a slash, and `is_old` selects the layout of getdents.
static size_t translate_entries(const char *directory, const char *read, size_t length, char *written, bool is_old) {
    size_t size = 0;
    bool has_processes = is_process_directory(directory);
    for (const struct linux_dirent64 *from; length > 0; length -= from->d_reclen, read += from->d_reclen) {
        from = (const struct linux_dirent64 *) read;
        struct linux_dirent64 *to = (struct linux_dirent64 *) (written + size);
        int pid = has_processes ? atoi(from->d_name) : 0;
        char path[2 * MAX_PATH_LENGTH];
        snprintf(path, sizeof path, "%s%s", directory, from->d_name);
        if (pid ? pid != getpid() && !is_own_pid(pid) : is_hidden_path(path)) continue;
        *to = *from;
        // The kernel numbers the other files anew whenever it has dropped them from its cache.
        if (shared->sealed.is_enabled)
            to->d_ino = has_processes ? inode_of_entry(-1, "", shared->sealed.proc_device, from->d_ino, false) : 1;
        char *name = is_old ? (char *) &to->d_type : to->d_name, number[16];
        snprintf(number, sizeof number, "%d", to_virtual_pid(pid));
        strcpy(name, pid ? number : from->d_name);
        to->d_reclen = (uint16_t) ((name - (char *) to + strlen(name) + 1 + is_old + 7) & ~7UL);
        if (is_old) written[size + to->d_reclen - 1] = (char) from->d_type;
        size += to->d_reclen;
    }
    return size;
}

void on_getdents(struct thread *t) {
    static char read[49152], written[65536];
    char path[48], found[MAX_PATH_LENGTH] = "";
    snprintf(path, sizeof path, "/proc/%d/fd/%d", t->process->pid, (int) syscall_arg(t, 0));
    ssize_t end = readlink(path, found, sizeof found - 2);
    if (end < 0) return resume_thread(t);
    found[end] = '/';
    if (shared->sealed.is_enabled && !starts_with(found, "/proc/")) return list_directory(t);
    if (!shared->sealed.is_enabled && !is_process_directory(found)) return resume_thread(t);
    // An entry with a virtual id may be a third longer than one with a real id.
    uint64_t size = is_process_directory(found) ? syscall_arg(t, 2) / 4 * 3 : syscall_arg(t, 2);
    if (size > sizeof read) size = sizeof read;
    long length;
    size_t kept = 0;
    do {
        length = inject_syscall(t, SYS_getdents64, (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1), size});
        bool is_found = length > 0 && read_memory(t, syscall_arg(t, 1), read, (size_t) length);
        if (is_found)
            kept = translate_entries(found, read, (size_t) length, written, syscall_number(t) != SYS_getdents64);
    } while (length > 0 && !kept);
    return_from_syscall(t, length <= 0                                         ? length
                           : write_memory(t, syscall_arg(t, 1), written, kept) ? (long) kept
                                                                               : -EFAULT);
}
