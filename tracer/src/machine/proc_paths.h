// Lets programs find the processes of this run in /proc under their virtual ids, and hides all other processes from
// listings.
#pragma once

#include "shared/state.h"

#include <stdbool.h>
#include <stddef.h>

// Reads the path in the thread's argument at `index`. A path in /proc gets the kernel's ids in place of virtual ids and
// of "self", and the id of a process outside the run becomes one that does not exist. Returns whether an id has
// changed.
bool read_real_path(struct thread *t, int index, char *path, size_t size);

// If `link` is a symbolic link into the directory of a process in /proc, stores its target with the kernel's ids, and
// returns true. Images link their log files to /proc/1/fd/1, which the kernel would take for the host's process 1.
bool follow_link_to_process(struct thread *t, const char *link, char *path, size_t size);

// Makes a copy of `path` the thread's argument at `index`. Returns false if it is too long for that.
bool replace_path_arg(struct thread *t, int index, const char *path);

// Handles stat, access, readlink, their variants, and chdir, and resumes the thread.
void on_path_call(struct thread *t);

// Handles getdents and getdents64, and resumes the thread.
void on_getdents(struct thread *t);
