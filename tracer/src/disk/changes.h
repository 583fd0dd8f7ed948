// Keeps the changes to the content of a file until they are durable, with the bytes that they have replaced.
#pragma once

#include "disk/state.h"

#include <stdbool.h>

// Adds a copy of a change to one page. The first `change->saved` bytes of `old` are what it has replaced.
void add_change(struct file *file, const struct change *change, const char *old);

// Frees the change that follows `previous`, or the first one if that is null.
void drop_change(struct file *file, struct change *previous);

// Holds the bytes that a syscall may replace, as changes that are not yet part of the model.
struct old_bytes {
    struct change *first, *last;
    bool is_incomplete;  // The old content was too large, or could not be read.
};

// Saves these bytes before a syscall writes or erases them. `fd` is any file descriptor of the tracer for the file.
struct old_bytes save_old_bytes(const struct file *file, int fd, enum change_kind kind, off_t from, off_t to);

// Adds the changes of a syscall that has replaced the saved bytes before `end`, and frees all saved bytes.
void add_old_bytes(struct file *file, struct old_bytes old, sequence number, off_t end);

// Frees the saved bytes of a syscall that has changed nothing.
void free_old_bytes(struct old_bytes old);

// Returns whether a change lies in these pages, and has a number up to `until`.
bool is_covered(const struct change *change, struct page_range pages, sequence until);

// Makes the changes to these pages durable, up to this number, unless they have failed. The file's operations up to
// that number must have been committed.
void write_back(struct file *file, struct page_range pages, sequence until);

// Marks the same changes as failed, except on pages that have been written again since.
void fail_to_write_back(struct file *file, struct page_range pages, sequence until);

// Makes an OPERATION_RESIZE durable. Earlier changes can no longer bring back the bytes that it has erased.
void commit_resize(const struct operation *resize);
