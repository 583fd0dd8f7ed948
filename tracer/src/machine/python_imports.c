// Recognizes Python's importer by its syscalls. python_imports.h describes the interface.
#include "machine/python_imports.h"

#include "base/log.h"
#include "core/names.h"
#include "machine/file_status.h"
#include "shared/replaced_files.h"

#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

// Before its first listing, the importer asks whether the directory is a zip file, whether it is a directory, and when
// it has changed. It repeats the last question for each import, and lists the directory again only after a change.
enum { EXAMINATIONS_AT_FIRST = 3, EXAMINATIONS_LATER = 1 };

struct listing {
    pid_t pid;
    dev_t device;
    ino_t inode;
    nanos mtime;
};

static int compare_listings(const void *first, const void *second) {
    const struct listing *a = first, *b = second;
    if (a->pid != b->pid) return a->pid < b->pid ? -1 : 1;
    if (a->device != b->device) return a->device < b->device ? -1 : 1;
    return a->inode < b->inode ? -1 : a->inode > b->inode;
}

static bool is_python(struct thread *t) {
    char program[NAME_SIZE];
    read_program_name(t, program);
    return starts_with(program, "python") || starts_with(program, "pypy");
}

enum lister find_lister(struct thread *t, int fd) {
    static void *listings;
    char link[48];
    struct stat s;
    uint32_t examinations = shared->path_log.examinations;
    shared->path_log.examinations = 0;
    path_for_tracer(t, fd, "", link, sizeof link);
    if (!is_python(t) || stat(link, &s)) return LISTER_PROGRAM;
    struct listing now = {t->vpid, s.st_dev, s.st_ino, to_nanos(s.st_mtim)};
    struct listing **earlier = tfind(&now, &listings, compare_listings);
    if (earlier) {
        bool has_changed = (*earlier)->mtime != now.mtime;
        (*earlier)->mtime = now.mtime;
        return has_changed && examinations == EXAMINATIONS_LATER ? LISTER_UNKNOWN : LISTER_PROGRAM;
    }
    struct listing *first = malloc(sizeof *first);
    if (!first) fail("malloc");
    *first = now;
    if (!tsearch(first, &listings, compare_listings)) fail("malloc");
    return examinations == EXAMINATIONS_AT_FIRST ? LISTER_IMPORTER : LISTER_PROGRAM;
}

// A package is searched only for its own modules. Any other directory is searched for each import, so the importer
// would have added a listing to one of the program.
bool ends_import(const char *directory, const char *file) {
    char marker[2 * PATH_MAX + 16];
    snprintf(marker, sizeof marker, "%s/__init__.py", directory);
    bool is_module = strstr(file, "/__pycache__/") || strstr(file, ".cpython-");
    return is_module && (access(marker, F_OK) || starts_with(file, directory));
}
