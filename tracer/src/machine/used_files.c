// Lists the paths of the host that a node's programs use. used_files.h describes the interface.
#include "machine/used_files.h"

#include "base/log.h"
#include "base/proc.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "machine/file_status.h"
#include "machine/files.h"
#include "machine/python_imports.h"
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

enum { NONE = -1 };

// Says in which arguments a syscall names the file that it creates, deletes or truncates. A rename has two rows.
static const struct name_change {
    int number, directory_index, path_index;
    bool needs_file;  // It changes nothing if the file is missing.
} name_changes[] = {
    {SYS_mkdir, NONE, 0, false},  {SYS_mkdirat, 0, 1, false},  {SYS_rmdir, NONE, 0, true},
    {SYS_unlink, NONE, 0, true},  {SYS_unlinkat, 0, 1, true},  {SYS_truncate, NONE, 0, true},
    {SYS_link, NONE, 1, false},   {SYS_linkat, 2, 3, false},   {SYS_symlink, NONE, 1, false},
    {SYS_symlinkat, 1, 2, false}, {SYS_rename, NONE, 0, true}, {SYS_rename, NONE, 1, false},
    {SYS_renameat, 0, 1, true},   {SYS_renameat, 2, 3, false}, {SYS_renameat2, 0, 1, true},
    {SYS_renameat2, 2, 3, false},
};

enum { NAME_CHANGE_COUNT = sizeof name_changes / sizeof *name_changes };

// The latest mirror comes first, because it may lie in an earlier one.
static struct mirror {
    char *source, *target;
    struct mirror *earlier;
} * mirrors;

static int list_fd = -1;

// Only the processes of this file are listed, if it is set.
static const char *listed_program;

// Python has listed this directory again, and has opened no file since. It is empty otherwise.
static char relisted[2 * PATH_MAX];

void list_used_files_in(const char *path, const char *program) {
    list_fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (list_fd < 0) fail(path);
    listed_program = program;
}

bool stops_for_used_files(long number) {
    if (list_fd < 0) return false;
    for (int i = 0; i < NAME_CHANGE_COUNT; i++)
        if (name_changes[i].number == number) return true;
    return number == SYS_execve;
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

// Returns whether the file exists, and does not belong to the node alone.
static bool is_on_host(const char *path) {
    int fd = open(path, O_PATH | O_CLOEXEC);
    if (fd < 0) return false;
    bool is_own = is_own_file(fd);
    close(fd);
    return !is_own;
}

// `opened` is null if no file has been opened in time.
static void settle_relisting(const char *opened) {
    if (*relisted) add_entry(opened && ends_import(relisted, opened) ? USE_LISTED_FOR_IMPORTS : USE_LISTED, relisted);
    *relisted = 0;
}

// Lists a path as the program has named it. The host lacks the links in a node's /run, so their targets are listed too.
static void add_to_list(enum use use, const char *path) {
    char resolved[PATH_MAX];
    if (below("/proc", path) || below("/sys", path) || below("/dev", path) || starts_with(path, GIVEN_DIRECTORIES))
        return;
    if (use == USE_READ) settle_relisting(path);
    if (!add_entry(use, path)) return;
    if ((use == USE_READ || use == USE_EXAMINED || use == USE_LOOKED_UP) && is_on_host(path))
        add_entry(USE_FOUND, path);
    if (starts_with(path, "/run/") && realpath(path, resolved)) add_entry(use, resolved);
}

void note_used_directory(const char *path) {
    if (list_fd >= 0 && *path == '/') add_to_list(USE_LOOKED_UP, path);
}

// Returns false if `directory` is no file, such as a socket.
static bool find_absolute_path(struct thread *t, int directory, const char *name, char path[2 * PATH_MAX]) {
    char link[48], base[PATH_MAX] = "";
    path_for_tracer(t, directory, "", link, sizeof link);
    if (*name != '/' && (readlink(link, base, sizeof base - 1) < 0 || *base != '/')) return false;
    snprintf(path, (size_t) 2 * PATH_MAX, "%s%s%s", base, *base && *name ? "/" : "", name);
    return true;
}

static void note_path(struct thread *t, enum use use, int directory, const char *name) {
    char path[2 * PATH_MAX];
    if (find_absolute_path(t, directory, name, path)) add_to_list(use, path);
}

static void note_listing(struct thread *t, int fd) {
    char text[128];
    long position = 0;
    if (read_proc(text, sizeof text, "%d/fdinfo/%d", t->tid, fd)) sscanf(text, "pos: %ld", &position);
    if (position) return;
    settle_relisting(NULL);
    enum lister lister = find_lister(t, fd);
    if (lister == LISTER_UNKNOWN) find_absolute_path(t, fd, "", relisted);
    else note_path(t, lister == LISTER_IMPORTER ? USE_LISTED_FOR_IMPORTS : USE_LISTED, fd, "");
}

// Returns whether the file, or else the directory in which it would be created, is on the host.
static bool would_be_on_host(char *path, bool exists) {
    if (exists) return is_on_host(path);
    size_t length = strlen(path);
    while (length > 1 && path[length - 1] == '/') length--;
    while (length > 1 && path[length - 1] != '/') length--;
    path[length] = 0;
    return is_on_host(path);
}

// A program learns nothing from a file that it opens whether or not it exists, if it cannot read the earlier content.
static enum use use_of_open(struct thread *t, int directory, const char *name, uint64_t flags) {
    char path[PATH_MAX + 48];
    struct stat s;
    if (!(flags & (O_ACCMODE | O_CREAT | O_TRUNC))) return USE_READ;
    path_for_tracer(t, directory, name, path, sizeof path);
    bool exists = !stat(path, &s);
    if ((exists && !S_ISREG(s.st_mode)) || !would_be_on_host(path, exists)) return USE_READ;
    bool is_blind = flags & O_CREAT && !(flags & O_EXCL) && ((flags & O_ACCMODE) == O_WRONLY || flags & O_TRUNC);
    return is_blind ? USE_LOGGED_TO : USE_WRITTEN;
}

static void note_name_change(struct thread *t, const struct name_change *change) {
    char name[PATH_MAX], path[PATH_MAX + 48];
    struct stat s;
    int directory = change->directory_index == NONE ? AT_FDCWD : (int) syscall_arg(t, change->directory_index);
    read_string(t, syscall_arg(t, change->path_index), name, sizeof name);
    path_for_tracer(t, directory, name, path, sizeof path);
    bool exists = !lstat(path, &s), makes_directory = change->number == SYS_mkdir || change->number == SYS_mkdirat;
    shared->path_log.examinations = 0;
    if (!*name || !would_be_on_host(path, exists && !S_ISLNK(s.st_mode))) return;
    if (makes_directory) note_path(t, exists ? USE_LOOKED_UP : USE_MADE, directory, name);
    else note_path(t, exists || !change->needs_file ? USE_WRITTEN : USE_LOOKED_UP, directory, name);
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
    note_path(t, USE_READ, AT_FDCWD, name);
    // For a script, this is the interpreter as the first line names it.
    read_string(t, first_argument, name, sizeof name);
    if (*name == '/') add_to_list(USE_READ, name);
    snprintf(link, sizeof link, "/proc/%d/exe", t->tid);
    memset(name, 0, sizeof name);
    if (readlink(link, name, sizeof name - 1) > 0) add_to_list(USE_READ, name);
}

static void empty_path_log(void) {
    struct path_log *log = &shared->path_log;
    // The programs can write to the log, so it is not trusted to end with a null byte.
    log->text[PATH_LOG_SIZE - 1] = 0;
    for (size_t at = 0; at < log->length && at < PATH_LOG_SIZE; at += strlen(log->text + at) + 1)
        if (log->text[at]) add_to_list((enum use) log->text[at], log->text + at + 1);
    if (log->has_overflowed) add_entry(USE_LEFT_OUT, "");
    log->length = 0;
}

void note_logged_paths(void) {
    if (list_fd < 0) return;
    empty_path_log();
    settle_relisting(NULL);
}

void note_used_file(struct thread *t) {
    char name[PATH_MAX];
    if (!t->lists_used_files) return;
    empty_path_log();
    long call = syscall_number(t);
    if (call == SYS_getdents || call == SYS_getdents64) return note_listing(t, (int) syscall_arg(t, 0));
    for (int i = 0; i < NAME_CHANGE_COUNT; i++)
        if (name_changes[i].number == call) note_name_change(t, &name_changes[i]);
    bool opens = call == SYS_open || call == SYS_creat || call == SYS_openat || call == SYS_openat2;
    bool has_directory = call == SYS_openat || call == SYS_openat2 || call == SYS_newfstatat || call == SYS_statx
                         || call == SYS_readlinkat || call == SYS_faccessat || call == SYS_faccessat2;
    bool has_only_name = call == SYS_execve || call == SYS_stat || call == SYS_lstat || call == SYS_access
                         || call == SYS_readlink || call == SYS_chdir;
    if (!opens && !has_directory && !has_only_name) return;
    int directory = has_directory ? (int) syscall_arg(t, 0) : AT_FDCWD;
    read_string(t, syscall_arg(t, has_directory), name, sizeof name);
    if (!*name) return;
    enum use use = opens ? use_of_open(t, directory, name, open_flags(t, has_directory)) : use_of_call(call);
    note_path(t, use, directory, name);
}
