// Lists the paths of the host that a node's programs use. used_files.h describes the interface.
#include "machine/used_files.h"

#include "base/log.h"
#include "core/memory.h"
#include "core/resume.h"
#include "machine/file_status.h"
#include "machine/files.h"

#include <fcntl.h>
#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum use { READ = 'r', LISTED = 'l', WRITTEN = 'w' };

// The latest mirror comes first, because it may lie in an earlier one.
static struct mirror {
    char *source, *target;
    struct mirror *earlier;
} * mirrors;

static int list_fd = -1;

void list_used_files_in(const char *path) {
    list_fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (list_fd < 0) fail(path);
    shared->sealed.lists_used_files = true;
}

void note_mirror(const char *source, const char *target) {
    if (list_fd < 0) return;
    struct mirror *mirror = malloc(sizeof *mirror);
    if (!mirror) fail("malloc");
    *mirror = (struct mirror){realpath(source, NULL), strdup(target), mirrors};
    if (!mirror->source || !mirror->target) fail(source);
    mirrors = mirror;
}

static int compare_texts(const void *a, const void *b) { return strcmp(a, b); }

// Returns what follows a directory in a path, or null if the path does not lie in it.
static const char *below(const char *directory, const char *path) {
    const char *rest = starts_with(path, directory) ? path + strlen(directory) : NULL;
    return rest && (!*rest || *rest == '/') ? rest : NULL;
}

static void add_to_list(enum use use, const char *path) {
    static void *listed;
    char entry[3 * PATH_MAX];
    const struct mirror *mirror = mirrors;
    while (mirror && !below(mirror->target, path)) mirror = mirror->earlier;
    snprintf(entry, sizeof entry, "%c%s%s", use, mirror ? mirror->source : "",
             mirror ? below(mirror->target, path) : path);
    if (tfind(entry, &listed, compare_texts)) return;
    if (!tsearch(strdup(entry), &listed, compare_texts) || write(list_fd, entry, strlen(entry) + 1) < 0)
        fail("the list of used files");
}

// Lists the path as the program has named it, since a link in it may change, and also the file to which it leads.
static void note_path(struct thread *t, enum use use, int directory, const char *name) {
    char link[48], base[PATH_MAX] = "", path[2 * PATH_MAX], resolved[PATH_MAX];
    path_for_tracer(t, directory, "", link, sizeof link);
    if (*name != '/' && (readlink(link, base, sizeof base - 1) < 0 || *base != '/')) return;
    snprintf(path, sizeof path, "%s%s%s", base, *base && *name ? "/" : "", name);
    if (starts_with(path, "/proc/") || starts_with(path, "/dev/")) return;
    add_to_list(use, path);
    if (realpath(path, resolved)) add_to_list(use, resolved);
}

// Returns whether opening this name for writing would change a regular file of the host.
static bool is_file_of_host(struct thread *t, int directory, const char *name) {
    char path[PATH_MAX + 48];
    struct stat s;
    path_for_tracer(t, directory, name, path, sizeof path);
    if (stat(path, &s)) *strrchr(path, '/') = 0;
    else if (!S_ISREG(s.st_mode)) return false;
    int fd = open(path, O_PATH | O_CLOEXEC);
    bool is_of_host = fd >= 0 && !is_own_file(fd);
    if (fd >= 0) close(fd);
    return is_of_host;
}

// The kernel opens a program and its interpreter without a syscall of the process.
static void note_executable(struct thread *t) {
    char link[32], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/%d/exe", t->tid);
    if (readlink(link, path, sizeof path - 1) > 0) add_to_list(READ, path);
}

void note_used_file(struct thread *t) {
    char name[PATH_MAX];
    if (list_fd < 0) return;
    long call = syscall_number(t);
    if (call == SYS_getdents || call == SYS_getdents64) return note_path(t, LISTED, (int) syscall_arg(t, 0), "");
    bool opens = call == SYS_open || call == SYS_creat || call == SYS_openat || call == SYS_openat2;
    bool has_directory = call == SYS_openat || call == SYS_openat2 || call == SYS_newfstatat || call == SYS_statx
                         || call == SYS_readlinkat || call == SYS_faccessat || call == SYS_faccessat2;
    bool has_only_name = call == SYS_execve || call == SYS_stat || call == SYS_lstat || call == SYS_access
                         || call == SYS_readlink || call == SYS_chdir;
    if (!opens && !has_directory && !has_only_name) return;
    int directory = has_directory ? (int) syscall_arg(t, 0) : AT_FDCWD;
    note_executable(t);
    read_string(t, syscall_arg(t, has_directory), name, sizeof name);
    bool writes = opens && open_flags(t, has_directory) & O_ACCMODE && is_file_of_host(t, directory, name);
    if (*name) note_path(t, writes ? WRITTEN : READ, directory, name);
}
