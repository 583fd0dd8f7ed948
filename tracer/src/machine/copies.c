// Copies files and directories of the host for a node. copies.h describes the interface.
#include "machine/copies.h"

#include "base/log.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

enum { MAX_ENTRIES = 10000, MAX_BYTES = 256 << 20, BLOCK_SIZE = 512, MAX_OPEN_DIRECTORIES = 16 };

// Holes stay holes, because servers leave large sparse files.
static bool copy_content(int source, int copy, off_t size) {
    for (off_t at = 0; (at = lseek(source, at, SEEK_DATA)) >= 0;) {
        off_t end = lseek(source, at, SEEK_HOLE);
        if (end < 0 || lseek(copy, at, SEEK_SET) < 0) return false;
        ssize_t length = sendfile(copy, source, &at, (size_t) (end - at));
        if (length <= 0) return !length;
    }
    return errno == ENXIO && !ftruncate(copy, size);
}

void copy_file(const char *from, const char *to, const struct stat *s) {
    int source = open(from, O_RDONLY | O_CLOEXEC);
    if (source < 0) return;
    int copy = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, s->st_mode & 0777);
    if (copy < 0 || !copy_content(source, copy, s->st_size)) fail(to);
    close(copy);
    close(source);
}

static long counted_entries, counted_bytes;

static int count_entry(const char *path, const struct stat *s, int type, struct FTW *place) {
    if (type == FTW_F) counted_bytes += s->st_blocks * BLOCK_SIZE;
    return ++counted_entries > MAX_ENTRIES || counted_bytes > MAX_BYTES;
}

bool is_small_directory(const char *path) {
    char inside[PATH_MAX + 2];
    // The path itself may be a link.
    snprintf(inside, sizeof inside, "%s/.", path);
    counted_entries = counted_bytes = 0;
    return !nftw(inside, count_entry, MAX_OPEN_DIRECTORIES, FTW_PHYS);
}

static void copy_link(const char *from, const char *to) {
    char target[PATH_MAX] = "";
    if (readlink(from, target, sizeof target - 1) >= 0 && symlink(target, to)) fail(to);
}

// Python and the JVM validate their caches with the times.
static void copy_attributes(const char *to, const struct stat *s) {
    if (lchown(to, s->st_uid, s->st_gid)) log_line("%s keeps the tracer's owner: %s", to, strerror(errno));
    if (!S_ISLNK(s->st_mode)) chmod(to, s->st_mode & 01777);
    utimensat(AT_FDCWD, to, (struct timespec[]){s->st_mtim, s->st_mtim}, AT_SYMLINK_NOFOLLOW);
}

// `top` is the top of the copy, which may itself lie in the original.
// NOLINTNEXTLINE(misc-no-recursion): the length of a path limits the depth.
static void copy_entries(const char *from, const char *to, const struct stat *top) {
    DIR *entries = opendir(from);
    if (!entries) return;
    for (struct dirent *entry; (entry = readdir(entries));) {
        char source[PATH_MAX], copy[PATH_MAX];
        struct stat s;
        if (!strcmp(entry->d_name, ".") || !strcmp(entry->d_name, "..")) continue;
        if (snprintf(source, sizeof source, "%s/%s", from, entry->d_name) >= PATH_MAX) continue;
        if (snprintf(copy, sizeof copy, "%s/%s", to, entry->d_name) >= PATH_MAX) continue;
        if (lstat(source, &s) || (s.st_dev == top->st_dev && s.st_ino == top->st_ino)) continue;
        if (S_ISDIR(s.st_mode)) {
            if (mkdir(copy, 0700)) fail(copy);
            copy_entries(source, copy, top);
        }
        if (S_ISREG(s.st_mode)) copy_file(source, copy, &s);
        if (S_ISLNK(s.st_mode)) copy_link(source, copy);
        copy_attributes(copy, &s);
    }
    closedir(entries);
}

void copy_directory(const char *from, const char *to) {
    struct stat original, top;
    if (stat(from, &original)) return;
    if (mkdir(to, 0700) || stat(to, &top)) fail(to);
    copy_entries(from, to, &top);
    copy_attributes(to, &original);
}
