// Gives the tracer's files to programs that run as another user. Other programs open them as /proc/TRACER/fd/N, which
// Linux allows only with the tracer's user, group and capabilities.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Returns whether `t` has another user, another group or other capabilities than the tracer.
bool has_other_credentials(struct thread *t);

// If `path` is a file that the tracer has created in memory and `t` may not open it, completes the thread's open with
// that file and returns true.
bool open_for_other_user(struct thread *t, const char *path, int flags);
