// Decides which thread runs next, and moves threads between their states. This code is compiled into both the tracer
// and the shim, so that both make the same decisions. It needs no lock, but the caller must own the tables, as
// DESIGN.md describes.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <poll.h>
#include <stdbool.h>
#include <stdint.h>

// Holds the first thread of each queue, or null if that queue is empty.
struct first_threads {
    // The READY thread that has waited longest, or any one during a preemption. Threads that seem to busy-wait go last.
    struct thread *ready;
    struct thread *to_time_out;  // The BLOCKED thread with the earliest deadline.
    struct thread *exiting;
};

// Makes one pass over the thread table, which has hundreds of entries in a test on Maelstrom.
struct first_threads find_first_threads(void);

// Makes the threads due that have yielded or wait to retry a syscall. Call it when their condition may have changed.
void wake_retrying_threads(void);

// Makes `t` the current thread. No other thread may have the turn, and the caller must then resume or wake `t`.
void begin_turn(struct thread *t);

// Puts `t` at the end of the run queue, and records how it continues. If `t` has the turn, the turn ends.
void make_ready(struct thread *t, enum resumption resumption, long result);

// Blocks `t` until it is made ready or the deadline comes. A restarted syscall keeps its earlier deadline. If `t` has
// the turn, the turn ends.
void block_thread(struct thread *t, enum wait_reason reason, nanos deadline);

// Blocks `t` briefly, so that other threads run first. The delay grows with each yield in a row, up to 8 ms, because
// the thread may be polling for something that takes time.
void yield_thread(struct thread *t);

// Returns whether the syscall takes an array of struct pollfd. On arm64, C libraries implement poll with ppoll.
bool is_poll(long call);

// Makes a thread ready whose deadline has come, or whose poll in the shim has a result. Returns false, and changes
// nothing, if only the tracer can end this kind of wait.
bool end_wait(struct thread *t);

// Returns whether `t` could continue if one of its file descriptors became ready.
static inline bool waits_for_fd(struct thread *t) {
    return t->state == BLOCKED && !t->is_paused
           && (t->reason == WAIT_READ || t->reason == WAIT_POLL || t->reason == WAIT_WRITE
               || t->reason == WAIT_WRITABLE);
}

// Chooses the thread to wake after a poll, or returns null. `waiting[i]` waits for `polled[i]`. The thread that has
// waited longest wins, but a read that only found a hangup goes last. `before` is the highest `order` that the caller
// has included, or NEVER if it has included all threads.
struct thread *first_polled(struct thread **waiting, const struct pollfd *polled, int count, uint64_t before);
