// Keeps copies of files. Stores through a mapping make no syscall, so the tracer finds them by comparing a mapped file
// with its copy. The copy of a removed file is what a power failure can bring back.
#pragma once

#include "disk/state.h"

#include <stdbool.h>

// Updates these pages of the copy. `fd` is any file descriptor of the tracer for the file. Returns false if the file
// cannot be read.
bool update_snapshot(struct file *file, int fd, struct page_range pages);

// Does the same, and adds the differences to the file's changes. Does nothing unless the file is mapped. `fd` may be
// -1.
void scan_for_stores(struct file *file, int fd, struct page_range pages);

// Zeroes these bytes of the copy, because a syscall erases them in the file.
void erase_in_snapshot(struct file *file, off_t from, off_t to);

// Writes the copy to an empty file. Returns false if that fails.
bool write_snapshot(const struct file *file, int fd);

// Frees the copy.
void drop_snapshot(struct file *file);
