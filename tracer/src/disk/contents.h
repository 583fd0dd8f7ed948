// Applies the model to the syscalls that change the content or the size of a file. Before such a syscall, the tracer
// only saves the bytes that it may replace. The model changes afterwards, so a syscall that Linux refuses leaves no
// trace.
#pragma once

#include "disk/changes.h"
#include "disk/open_files.h"

// Returns how many of these bytes the faults of the disk let the program write, or a negative errno. The length must be
// positive.
off_t permitted_length(const struct file *file, off_t offset, off_t length);

// Saves what a write of these bytes would replace.
struct old_bytes save_before_write(const struct open_file *opened, off_t offset, off_t length);

// Notes that the kernel has written this many bytes, which may be none, and frees `old`.
void note_write(struct file *file, struct old_bytes old, off_t offset, off_t length);

// Saves the bytes from `from` up to `to`, which a syscall would cut off or zero.
struct old_bytes save_before_erasure(const struct open_file *opened, off_t from, off_t to);

// Notes that the file has got this size, and has lost the bytes from `from` up to `to`, which may be none. This frees
// `old`, and the caller frees the space on the disk.
void note_resize(struct file *file, struct old_bytes old, off_t size, off_t from, off_t to);

// Saves what a truncation to this size would cut off.
struct old_bytes save_before_truncation(const struct open_file *opened, off_t size);

// Notes that the file has been truncated or extended to this size, and frees `old`.
void note_truncation(struct file *file, struct old_bytes old, off_t size);
