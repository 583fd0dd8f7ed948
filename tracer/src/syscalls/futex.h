// Handles the futex calls that the shim does not handle, above all those on futexes that processes share.
// shared/futex_queue.c decides who waits and who is woken.
#pragma once

#include "shared/state.h"

// Handles futex, and resumes or blocks the thread.
void on_futex(struct thread *t);

// Wakes the threads whose futex word has changed. Call it after a thread has exited: the kernel then clears that
// thread's id in memory, but cannot wake waiters that it does not know.
void wake_changed_futexes(void);

// Does the same for one thread.
void wake_if_futex_changed(struct thread *t);

// Returns whether the thread waits for a futex in a shared mapping.
bool waits_for_shared_futex(const struct thread *t);
