// Undoes lost changes of names on the real directories. power_failure.h describes the interface.
#include "disk/power_failure.h"

#include "base/log.h"
#include "disk/files.h"
#include "disk/snapshots.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

// A path may be missing because the tracer does not see all changes, such as those by other programs.
static void check(int result, const char *path) {
    char message[200];
    if (result >= 0 || errno == ENOENT) return;
    int error = errno;
    snprintf(message, sizeof message, "cannot undo a change of %.150s after a power failure", path);
    errno = error;
    fail(message);
}

// Removes an entry, and everything below it.
// NOLINTNEXTLINE(misc-no-recursion): the depth is that of the directories.
static void remove_tree(int parent, const char *name) {
    struct stat s;
    if (fstatat(parent, name, &s, AT_SYMLINK_NOFOLLOW)) return;
    struct file *file = S_ISREG(s.st_mode) && s.st_nlink == 1 ? look_up_file(&s) : NULL;
    if (file) forget_file(file);
    if (S_ISDIR(s.st_mode)) {
        if ((s.st_mode & 0700) != 0700) check(fchmodat(parent, name, 0700, 0), name);
        DIR *directory = fdopendir(openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (!directory) return check(-1, name);
        for (const struct dirent *entry; (entry = readdir(directory));)
            if (strcmp(entry->d_name, ".") && strcmp(entry->d_name, "..")) remove_tree(dirfd(directory), entry->d_name);
        closedir(directory);
    }
    check(unlinkat(parent, name, S_ISDIR(s.st_mode) ? AT_REMOVEDIR : 0), name);
}

static void recreate_file(struct file *file, const char *path) {
    struct stat s;
    int fd = openat(root_fd, path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) return check(-1, path);
    if (!write_snapshot(file, fd) || fstat(fd, &s)) fail("cannot bring back a removed file after a power failure");
    futimens(fd, (struct timespec[]){file->mtime, file->mtime});
    close(fd);
    drop_snapshot(file);
    readmit_file(file, &s);
    set_path(file, path);
}

static void undo_removal(const struct removal *removal, const char *path) {
    const struct attributes *attributes = &removal->attributes;
    struct file *file = removal->file;
    if (!attributes->mode) return;
    remove_tree(root_fd, path);
    if (file && !file->is_removed) {
        if (locate_file(file)) check(linkat(root_fd, file->path, root_fd, path, 0), path);
        return;
    }
    if (file) recreate_file(file, path);
    else if (removal->target) check(symlinkat(removal->target, root_fd, path), path);
    else check(mkdirat(root_fd, path, 0700), path);
    // This fails only if the tracer has no other users, and then the owner is right already.
    if (fchownat(root_fd, path, attributes->uid, attributes->gid, AT_SYMLINK_NOFOLLOW)) errno = 0;
    if (!removal->target) check(fchmodat(root_fd, path, attributes->mode & 07777, 0), path);
}

void undo_operation(const struct operation *operation) {
    const char *path = operation->path, *new_path = operation->new_path;
    note_changed_names();
    if (operation->kind == OPERATION_REMOVE) {
        undo_removal(&operation->removal, path);
    } else if (operation->kind == OPERATION_EXCHANGE) {
        check(renameat2(root_fd, new_path, root_fd, path, RENAME_EXCHANGE), path);
    } else if (operation->kind == OPERATION_RENAME) {
        check(renameat(root_fd, new_path, root_fd, path), path);
        if (operation->file) set_path(operation->file, path);
        undo_removal(&operation->removal, new_path);
    } else {
        remove_tree(root_fd, path);
    }
    note_changed_names();
}
