// Keeps the files open that have no name. unnamed_files.h describes the interface.
#include "disk/unnamed_files.h"

#include "disk/files.h"
#include "disk/journal.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

// The tracer does not see when a node closes a file, and the host cannot free the file's space while it is listed here.
// So the list is short, and the oldest file makes room. If the node uses that one again, its content counts as durable.
enum { MAX_UNNAMED_FILES = 32 };

static struct unnamed_file {
    struct file *file;
    int fd;
} unnamed[MAX_UNNAMED_FILES];
static int unnamed_count;

static void take_out(int index) {
    struct unnamed_file taken = unnamed[index];
    memmove(&unnamed[index], &unnamed[index + 1], (size_t) (--unnamed_count - index) * sizeof *unnamed);
    close(taken.fd);
    taken.file->is_unnamed = false;
}

struct file *add_unnamed_file(int fd, const struct stat *s, const char *path) {
    if (unnamed_count == MAX_UNNAMED_FILES) {
        struct file *oldest = unnamed[0].file;
        // From now on, an msync of this file goes unnoticed.
        commit_removals(oldest->unnamed_since);
        take_out(0);
        forget_file(oldest);
    }
    struct file *file = add_disk_file(s, path);
    file->is_unnamed = true;
    file->unnamed_since = disk->last_number;
    unnamed[unnamed_count++] = (struct unnamed_file){file, fcntl(fd, F_DUPFD_CLOEXEC, 0)};
    return file;
}

void note_named_file(struct file *file) {
    for (int i = 0; i < unnamed_count && file->is_unnamed; i++)
        if (unnamed[i].file == file) take_out(i);
}

int open_disk_file(struct file *file) {
    for (int i = 0; i < unnamed_count && file->is_unnamed; i++)
        if (unnamed[i].file == file) return fcntl(unnamed[i].fd, F_DUPFD_CLOEXEC, 0);
    return locate_file(file) ? openat(root_fd, file->path, O_PATH | O_CLOEXEC) : -1;
}

void forget_unnamed_files(void) {
    for (int bucket = 0; bucket < FILE_TABLE_BUCKETS; bucket++) {
        for (struct file *file = disk->buckets[bucket], *next; file; file = next) {
            next = file->next_in_bucket;
            if (file->is_unnamed) forget_file(file);
        }
    }
}
