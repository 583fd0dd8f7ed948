// Keeps the pipes and epoll instances open for which threads wait, where the tracer may not copy file descriptors, as
// in Docker. Otherwise each poll would have to open a pipe again, or to run the thread that waits in epoll, which
// would take most of the time of a command with many processes.
//
// A file is kept only until the thread's next turn or its exit. A real wait holds its file for just as long, so writers
// notice no difference. As in a real wait, the thread does not wake if another one closes the file descriptor.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Keeps the file that the blocked thread reads as `fd`, if that is a pipe.
void keep_pipe(struct thread *t, int fd);

// Call this for each poll of a thread that waits for the epoll instance `fd`. It keeps the instance once the wait has
// proved to be long.
void keep_epoll_instance(struct thread *t, int fd);

// Returns whether a file is kept for the thread.
bool has_kept_file(const struct thread *t);

// Returns a copy of the thread's kept file, which the caller must close, or -1.
int copy_kept_file(const struct thread *t);

// Closes the file that is kept for the thread, if there is one.
void release_kept_file(const struct thread *t);

// Stores the `revents` of each kept file that is ready, at the index of its thread.
void poll_kept_files(short found[MAX_THREADS]);
