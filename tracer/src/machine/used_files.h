// Lists the paths of the host that a node's programs use, so that the controller can tell later whether any of its
// inputs has changed. SEALED.md describes the list.
#pragma once

#include "shared/state.h"

// Appends the list to this file. Call it before the tracer enters any namespace.
void list_used_files_in(const char *path);

// Declares that the directory `source` has also been mounted at `target`.
void note_mirror(const char *source, const char *target);

// Looks at any syscall before its handler does, and lists the path that it uses.
void note_used_file(struct thread *t);
