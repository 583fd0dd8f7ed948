// Handles the opens that create or truncate a file. disk.h and open_calls.h describe the interface.
#include "disk/open_calls.h"

#include "core/memory.h"
#include "disk/contents.h"
#include "disk/disk.h"
#include "disk/files.h"
#include "disk/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

// Linux follows at most this many symbolic links in one path.
enum { MAX_LINKS = 40 };

// The last open has created this entry, if it is on the disk and exists by now.
static struct entry created;

// The last open has truncated this file, if there is one and it is empty by now.
static struct open_file truncated;
static struct old_bytes truncated_bytes;

static void note_creation(void) {
    struct stat s;
    created.is_on_disk = false;
    if (fstatat(root_fd, created.path, &s, AT_SYMLINK_NOFOLLOW) || !S_ISREG(s.st_mode)) return;
    struct file *file = add_disk_file(&s, created.path);
    struct operation creation = {
        .kind = OPERATION_CREATE, .file = file, .path = created.path, .directory = created.directory};
    file->resized_at = add_operation(creation)->number;
}

static void note_emptying(void) {
    struct stat s;
    if (!fstat(truncated.fd, &s) && !s.st_size) note_truncation(truncated.file, truncated_bytes, 0);
    else free_old_bytes(truncated_bytes);
    truncated.file = NULL;
    close_file(&truncated);
}

void note_last_open(void) {
    if (created.is_on_disk) note_creation();
    if (truncated.file) note_emptying();
}

// Finds the missing entry that an open would create. If the name is a dangling symbolic link, that is its target.
static void expect_creation(struct thread *t, int dirfd, char *name) {
    char path[PATH_MAX], target[PATH_MAX];
    for (int links = 0; links < MAX_LINKS && resolve_name(t, dirfd, name, path); links++) {
        ssize_t length = readlink(path, target, sizeof target - 1);
        if (length < 0 && errno == ENOENT) resolve_entry(t, dirfd, name, &created);
        if (length < 0) return;
        target[length] = 0;
        // A relative target takes the place of the last component.
        char *slash = *target == '/' ? NULL : strrchr(name, '/'), *last = slash ? slash + 1 : name;
        if (last - name + length >= PATH_MAX) return;
        memcpy(last, target, (size_t) length + 1);
    }
}

void before_open(struct thread *t, int dirfd, uint64_t name_address, uint64_t flags) {
    char name[PATH_MAX];
    struct open_file opened;
    if (!disk || !(flags & (O_CREAT | O_TRUNC)) || flags & (O_PATH | O_DIRECTORY)) return;
    note_last_open();
    read_string(t, name_address, name, sizeof name);
    bool is_exclusive = flags & O_CREAT && flags & O_EXCL;
    bool is_file =
        examine_fd(open_for_program(t, dirfd, name, is_exclusive ? O_NOFOLLOW : flags & O_NOFOLLOW), &opened);
    if (is_file && flags & O_TRUNC && !is_exclusive) {
        truncated_bytes = save_before_truncation(&opened, 0);
        truncated = opened;
        return;
    }
    if (opened.fd < 0 && flags & O_CREAT) expect_creation(t, dirfd, name);
    close_file(&opened);
}
