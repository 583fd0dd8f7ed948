// Lists the paths of the host that a node's programs use. used_files.h describes the interface.
#include "machine/used_files.h"

#include "base/log.h"
#include "base/proc.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "machine/file_status.h"
#include "machine/files.h"
#include "shared/replaced_files.h"

#include <fcntl.h>
#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum use { READ = 'r', LISTED = 'l', LISTED_AGAIN = 'L', WRITTEN = 'w', LEFT_OUT = '?' };

// The latest mirror comes first, because it may lie in an earlier one.
static struct mirror {
    char *source, *target;
    struct mirror *earlier;
} * mirrors;

static int list_fd = -1;

// Only the processes of this file are listed, if it is set.
static const char *listed_program;

void list_used_files_in(const char *path, const char *program) {
    list_fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (list_fd < 0) fail(path);
    listed_program = program;
}

bool has_list_of_used_files(void) { return list_fd >= 0; }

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

// Adds a text to a tree of tsearch(3), and returns whether it is new there.
static bool add_if_new(void **tree, const char *text) {
    if (tfind(text, tree, compare_texts)) return false;
    if (!tsearch(strdup(text), tree, compare_texts)) fail("malloc");
    return true;
}

// Returns whether the entry is new.
static bool add_entry(enum use use, const char *path) {
    static void *listed;
    char entry[3 * PATH_MAX];
    const struct mirror *mirror = mirrors;
    while (mirror && !below(mirror->target, path)) mirror = mirror->earlier;
    snprintf(entry, sizeof entry, "%c%s%s", use, mirror ? mirror->source : "",
             mirror ? below(mirror->target, path) : path);
    if (!add_if_new(&listed, entry)) return false;
    if (write(list_fd, entry, strlen(entry) + 1) < 0) fail("the list of used files");
    return true;
}

// Lists a path as the program has named it. The host lacks the links in a node's /run, so their targets are listed too.
static void add_to_list(enum use use, const char *path) {
    char resolved[PATH_MAX];
    if (below("/proc", path) || below("/sys", path) || below("/dev", path) || starts_with(path, GIVEN_DIRECTORIES))
        return;
    if (add_entry(use, path) && starts_with(path, "/run/") && realpath(path, resolved)) add_entry(use, resolved);
}

static void note_path(struct thread *t, enum use use, int directory, const char *name) {
    char link[48], base[PATH_MAX] = "", path[2 * PATH_MAX];
    path_for_tracer(t, directory, "", link, sizeof link);
    if (*name != '/' && (readlink(link, base, sizeof base - 1) < 0 || *base != '/')) return;
    snprintf(path, sizeof path, "%s%s%s", base, *base && *name ? "/" : "", name);
    add_to_list(use, path);
}

// Python lists a directory once to find its modules, and again only after a change. So a second listing of the same
// entries shows that the program itself looks at them.
static void note_listing(struct thread *t, int fd) {
    static void *listings;
    char text[128];
    struct stat s;
    long position = 0;
    if (read_proc(text, sizeof text, "%d/fdinfo/%d", t->tid, fd)) sscanf(text, "pos: %ld", &position);
    path_for_tracer(t, fd, "", text, sizeof text);
    if (position || stat(text, &s)) return;
    snprintf(text, sizeof text, "%d %lu %lu %lu", t->vpid, (uint64_t) s.st_dev, (uint64_t) s.st_ino,
             to_nanos(s.st_mtim));
    note_path(t, add_if_new(&listings, text) ? LISTED : LISTED_AGAIN, fd, "");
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

static bool is_listed_program(struct thread *t, const char *name) {
    char path[PATH_MAX + 48];
    struct stat wanted, found;
    path_for_tracer(t, AT_FDCWD, name, path, sizeof path);
    // A harness may be started by the same shell as its nodes.
    return t->process != processes && !stat(listed_program, &wanted) && !stat(path, &found)
           && wanted.st_dev == found.st_dev && wanted.st_ino == found.st_ino;
}

void note_executed_file(struct thread *t, uint64_t path, uint64_t first_argument) {
    char name[PATH_MAX], link[32];
    if (list_fd < 0) return;
    read_string(t, path, name, sizeof name);
    t->lists_used_files |= !listed_program || is_listed_program(t, name);
    if (!t->lists_used_files) return;
    note_path(t, READ, AT_FDCWD, name);
    // For a script, this is the interpreter as the first line names it.
    read_string(t, first_argument, name, sizeof name);
    if (*name == '/') add_to_list(READ, name);
    snprintf(link, sizeof link, "/proc/%d/exe", t->tid);
    memset(name, 0, sizeof name);
    if (readlink(link, name, sizeof name - 1) > 0) add_to_list(READ, name);
}

void note_logged_paths(void) {
    struct path_log *log = &shared->path_log;
    if (list_fd < 0) return;
    // The programs can write to the log, so it is not trusted to end with a null byte.
    log->text[PATH_LOG_SIZE - 1] = 0;
    for (size_t at = 0; at < log->length && at < PATH_LOG_SIZE; at += strlen(log->text + at) + 1)
        add_to_list(READ, log->text + at);
    if (log->has_overflowed) add_entry(LEFT_OUT, "");
    log->length = 0;
}

void note_used_file(struct thread *t) {
    char name[PATH_MAX];
    if (!t->lists_used_files) return;
    note_logged_paths();
    long call = syscall_number(t);
    if (call == SYS_getdents || call == SYS_getdents64) return note_listing(t, (int) syscall_arg(t, 0));
    bool opens = call == SYS_open || call == SYS_creat || call == SYS_openat || call == SYS_openat2;
    bool has_directory = call == SYS_openat || call == SYS_openat2 || call == SYS_newfstatat || call == SYS_statx
                         || call == SYS_readlinkat || call == SYS_faccessat || call == SYS_faccessat2;
    bool has_only_name = call == SYS_execve || call == SYS_stat || call == SYS_lstat || call == SYS_access
                         || call == SYS_readlink || call == SYS_chdir;
    if (!opens && !has_directory && !has_only_name) return;
    int directory = has_directory ? (int) syscall_arg(t, 0) : AT_FDCWD;
    read_string(t, syscall_arg(t, has_directory), name, sizeof name);
    bool writes = opens && open_flags(t, has_directory) & O_ACCMODE && is_file_of_host(t, directory, name);
    if (*name) note_path(t, writes ? WRITTEN : READ, directory, name);
}
