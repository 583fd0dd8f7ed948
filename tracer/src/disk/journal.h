// Keeps the changes of names and sizes until they are durable. ext4 commits them in order, and POSIX allows any order.
#pragma once

#include "disk/state.h"

#include <stdbool.h>

// Appends a copy of an operation, with copies of its strings, and returns it. It gets its number and time here.
struct operation *add_operation(struct operation operation);

// Lets ext4 write the present changes to these bytes of a file before it commits any later operation.
void order_before_journal(struct file *file, off_t from, off_t to);

// Does that for the files that were truncated to 0 and written again, except for `unless`. ext4 flushes such a file
// when it is closed. The tracer does not see that, so it assumes that the file is closed once the node turns to
// another.
void order_rewritten_files(const struct file *unless);

// Makes an operation durable, and frees it.
void commit_operation(struct operation *operation);

// Frees an operation that a power failure has undone.
void discard_operation(struct operation *operation);

// Makes all operations durable, up to this number.
void commit_journal(sequence until);

// Makes the journal durable as far as it has removed regular files, up to this number. A file without a name may be one
// of those, and must not come back without the data that was synced after its removal.
void commit_removals(sequence until);

// Makes the sizes of a file durable, up to this number, and no other operations.
void commit_sizes(const struct file *file, sequence until);

// Makes the entries of a directory durable, up to this number, with only those other operations that they depend on.
void commit_directory(ino_t directory, sequence until);

// Returns whether a file has been resized in a way that is not durable.
bool has_unsynced_sizes(const struct file *file);

// Returns whether a directory has entries that are not durable.
bool has_unsynced_entries(ino_t directory);

// Returns whether the later operation makes no sense without the earlier one.
bool depends_on(const struct operation *later, const struct operation *earlier);

// Returns whether an operation changes names.
bool is_about_names(const struct operation *operation);

// Makes the journal and the present content of a file durable, because it has changed in a way that the tracer cannot
// undo. A real disk may do this at any time.
void settle_file(struct file *file, off_t size);
