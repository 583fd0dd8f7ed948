// Finds the file on the disk that a file descriptor or a path of a program refers to.
#pragma once

#include "disk/state.h"
#include "protocol/disk_lines.h"
#include "shared/state.h"

#include <limits.h>
#include <stdbool.h>
#include <sys/stat.h>

// Describes something that the tracer has opened on behalf of a program.
struct open_file {
    int fd;               // This is the tracer's file descriptor, or -1.
    struct stat status;   // This is zeroed if `fd` is -1.
    struct file *file;    // This is null unless it is a regular file on the disk.
    char path[PATH_MAX];  // This is the canonical path of a regular file or a directory.
};

// Fills in an open file from one of the tracer's file descriptors, which may be -1. Returns whether it is a regular
// file on the disk. In either case, the caller must call close_file.
bool examine_fd(int fd, struct open_file *opened);

// Does the same for a file descriptor of a program.
bool examine_descriptor(struct thread *t, int fd, struct open_file *opened);

// Returns whether a file descriptor was opened with O_PATH, so that Linux neither writes nor syncs through it.
bool is_path_only(const struct open_file *opened);

// Closes the tracer's file descriptor.
void close_file(struct open_file *opened);

// Opens a path of a program with O_PATH and these further flags. Returns -1 if that fails.
int open_for_program(struct thread *t, int dirfd, const char *name, int flags);

// Stores the absolute path of a directory entry, which need not exist, in a buffer of PATH_MAX bytes. Returns the inode
// number of the entry's directory, or 0 if there is no such directory.
ino_t resolve_name(struct thread *t, int dirfd, const char *name, char *path);

// Describes a directory entry that a syscall names. The entry need not exist.
struct entry {
    bool is_on_disk;
    char path[PATH_MAX];  // This is relative to the root.
    ino_t directory;
};

// Finds the entry for a path of a program.
void resolve_entry(struct thread *t, int dirfd, const char *name, struct entry *entry);

// Returns whether an absolute path lies in /proc, /sys or /dev, where no data outlives the node.
bool is_kernel_path(const char *path);

// Tells the controller if the node has used a regular file that is not on the disk.
void report_if_elsewhere(const struct open_file *opened, enum file_use use);

// Calls a function, which may be null, for each file descriptor that the node has for this inode. Returns their number.
int visit_descriptors(dev_t device, ino_t inode, void (*visit)(pid_t pid, int fd, void *context), void *context);
