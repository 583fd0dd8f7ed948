// Decides what happens next when no thread has the turn. The tracer and the shim only carry this decision out. Real
// time can decide which of the two does so, so a rule that only one of them knew would make runs differ.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>

// The first action that applies is chosen.
enum action {
    AWAIT_EXIT,  // The kernel is terminating `thread`, which must take no virtual time.
    END_STEP,    // A thread is ready, but clock reads have carried the node far past its goal.
    RUN_THREAD,  // `thread` gets the turn.
    FIRE_TIMER,  // A timer is due.
    POLL_FDS,    // One thread is woken if its file descriptors are ready, and its `order` is at most `max_order`.
    TIME_OUT,    // The deadline of `thread` has come.
    JUMP_CLOCK,  // All threads wait, and `time` belongs to the current step.
    GO_IDLE,     // All threads wait, and `time` belongs to a later step, or is NEVER.
};

struct decision {
    enum action action;
    struct thread *thread;
    uint64_t max_order;  // This is NEVER if all threads are polled.
    nanos time;          // This is the next deadline of a thread or a timer, from POLL_FDS on.
};

// Returns the next action, and changes nothing. `has_polled` says that the last action was POLL_FDS and woke no thread.
struct decision decide_next(bool has_polled);
