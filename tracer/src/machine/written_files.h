// Watches the files that a sealed machine has opened for writing, so that a change gets the virtual time at which it
// happened, and not the time at which a program first looks at the file.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>

// Executes an open for writing, watches the file, and resumes the thread. Returns false and does nothing unless the
// file is regular or new, because opening anything else may block.
bool open_watched_file(struct thread *t, int path_index, const char *name);

// Records the changes so far, if the clock is about to jump into another tick of the file clock.
void before_clock_jump(nanos to);

// Records the changes so far to all files.
void record_all_writes(void);

// Records the changes so far to the files of shared volumes.
void record_shared_writes(void);
