// Lets nodes work together through a shared volume. The kernel's own locks, FIFOs, sockets and inotify connect their
// processes, but a thread that waits for one of them is held by its tracer, which runs only on the controller's
// command. So each step reports whether the node has acted and whether it waits, and the controller gives the waiting
// nodes a step after each action. IMAGES.md describes the events.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Returns whether the node shares any volume.
bool has_shared_volumes(void);

// Returns whether a syscall has to stop because the node shares volumes.
bool is_volume_call(long number);

// Looks at any syscall before its handler does. Returns true if it has handled the call, which it does for an open of a
// shared FIFO that may block.
bool intercept_volume_call(struct thread *t);

// Is called before a blocking flock or fcntl. If another node waits for a lock of the same file, this holds the thread
// until that node has had a step, and returns true. Otherwise a node that locks in a loop would starve the others.
bool yield_to_lock_waiter(struct thread *t);

// Notes whether the thread has to wait after an attempt at such a call.
void note_lock_attempt(struct thread *t, bool has_to_wait);

// Notes that the current turn has only repeated a syscall that still blocks, so it has done nothing for other nodes.
void note_futile_turn(void);

// Makes the threads look again at what they wait for, because other nodes may have run since the last step.
void begin_volume_step(void);

// Gives the changes of this step their virtual time. Returns whether a thread has done anything in it.
bool end_volume_step(void);

// Returns whether another node could end the wait of a thread.
bool awaits_other_nodes(void);

// Closes what the tracer holds open for threads that no longer wait. Call it once the node has been killed.
void leave_shared_volumes(void);
