// Lists the paths of the host that a node's programs use, so that the controller can tell later whether any of its
// inputs has changed. Listing does not change the run. SEALED.md describes the list.
#pragma once

#include "shared/state.h"

// Appends the list to this file. Unless `program` is null, only the processes that the command starts from that file
// count, with their descendants. Call it before the tracer enters any namespace.
void list_used_files_in(const char *path, const char *program);

// Returns whether the list needs a stop at this syscall, which may have none otherwise.
bool stops_for_used_files(long number);

// Lists a directory that programs will see under another name, which lacks the links in this one.
void note_used_directory(const char *path);

// Declares that the directory `source` has also been mounted at `target`.
void note_mirror(const char *source, const char *target);

// Lists the files that the kernel has opened for an execve. The arguments are the addresses of the path that the call
// has named, and of argv[0].
void note_executed_file(struct thread *t, uint64_t path, uint64_t first_argument);

// Looks at any syscall before its handler does, and lists the path that it uses.
void note_used_file(struct thread *t);

// Completes the list with the paths that the shim has logged. The tracer must have the turn.
void note_logged_paths(void);
