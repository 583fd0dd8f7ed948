// Keeps the files open that a node uses although they have no name: those from O_TMPFILE, and deleted ones. The tracer
// could not read them otherwise, and the host could give their inode numbers to other files.
#pragma once

#include "disk/state.h"

#include <stdbool.h>
#include <sys/stat.h>

// Adds such a file to the table. `fd` is any file descriptor of the tracer for it.
struct file *add_unnamed_file(int fd, const struct stat *s, const char *path);

// Notes that a file has a name now. Does nothing unless it was unnamed.
void note_named_file(struct file *file);

// Returns a new file descriptor, opened with O_PATH, for a file with or without a name. Returns -1 if there is none.
int open_disk_file(struct file *file);

// Takes the unnamed files of earlier lives out of the table.
void forget_unnamed_files(void);
