// Watches the files that a sealed machine has opened for writing. written_files.h describes the interface.
#include "machine/written_files.h"

#include "core/resume.h"
#include "machine/file_status.h"
#include "machine/shared_files.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

// Each file costs a syscall in each tick. Beyond this number, the one that has been unchanged for longest is dropped.
enum { MAX_WATCHED = 64 };

// The file that was opened or changed last is at the end.
static struct watched_file {
    int fd;
    dev_t device;
    ino_t inode;
    bool is_shared;
} watched[MAX_WATCHED];
static int watched_count;

static struct watched_file take_out(int index) {
    struct watched_file file = watched[index];
    memmove(&watched[index], &watched[index + 1], (size_t) (--watched_count - index) * sizeof *watched);
    return file;
}

// Takes ownership of a file descriptor, which may be -1.
static void watch(int fd) {
    struct stat s;
    if (fd < 0 || fstat(fd, &s)) return;
    for (int i = 0; i < watched_count; i++)
        if (watched[i].device == s.st_dev && watched[i].inode == s.st_ino) close(take_out(i).fd);
    if (watched_count == MAX_WATCHED) {
        record_if_changed(watched[0].fd);
        close(take_out(0).fd);
    }
    watched[watched_count++] = (struct watched_file){fd, s.st_dev, s.st_ino, is_shared_file(fd)};
    shared->sealed.watches_files = true;
}

// A new file changes its directory.
static void record_parent(char *path) {
    *strrchr(path, '/') = 0;
    int directory = open(path, O_PATH | O_CLOEXEC);
    if (directory < 0) return;
    record_if_changed(directory);
    close(directory);
}

bool open_watched_file(struct thread *t, int path_index, const char *name) {
    char path[PATH_MAX], link[48];
    struct stat s;
    // These paths may mean other files to the tracer than to the program, and a truncated one may be anything.
    bool is_special = starts_with(name, "/proc/") || (starts_with(name, "/dev/") && !starts_with(name, "/dev/shm/"));
    if (is_special || strlen(name) >= MAX_PATH_LENGTH - 1) return false;
    path_for_tracer(t, path_index ? (int) syscall_arg(t, 0) : AT_FDCWD, name, path, sizeof path);
    bool is_new = lstat(path, &s);
    if (!is_new && !S_ISREG(s.st_mode)) return false;
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    long fd = inject_syscall(t, syscall_number(t), args);
    if (fd >= 0) {
        snprintf(link, sizeof link, "/proc/%d/fd/%ld", t->tid, fd);
        watch(open(link, O_PATH | O_CLOEXEC));
        if (is_new) record_parent(path);
    }
    return_from_syscall(t, fd);
    return true;
}

// Other nodes may look at a shared file after each step, so this check is frequent. Most files still have the virtual
// time of their last change, and need not be looked up.
static enum file_change record_if_shared(const struct watched_file *file) {
    struct stat s;
    if (!file->is_shared) return FILE_UNCHANGED;
    bool is_recorded = !fstat(file->fd, &s) && s.st_nlink && !is_time_of_real_write((int64_t) to_nanos(s.st_mtim));
    return is_recorded ? FILE_UNCHANGED : record_if_changed(file->fd);
}

static void record_changes(bool only_shared) {
    for (int i = 0, left = watched_count; left > 0; left--) {
        enum file_change change = only_shared ? record_if_shared(&watched[i]) : record_if_changed(watched[i].fd);
        if (change == FILE_UNCHANGED) {
            i++;
            continue;
        }
        struct watched_file file = take_out(i);
        if (change == FILE_DELETED) close(file.fd);
        else watched[watched_count++] = file;
    }
    shared->sealed.watches_files = watched_count;
}

void before_clock_jump(nanos to) {
    if (must_record_changes(to)) record_changes(false);
}

void record_all_writes(void) { record_changes(false); }

void record_shared_writes(void) { record_changes(true); }
