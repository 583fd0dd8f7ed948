// Decides before which writes of its output a thread loses the processor. syscalls/descheduling.h says why.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>

// A thread is descheduled before one in this many writes.
enum { WRITES_PER_DESCHEDULING = 32 };

// Returns until when a thread has to wait before it writes this many bytes, which is mostly not at all. The wait
// outlasts the step, so that a node can get more input meanwhile.
//
// The draw has no state, because real time decides how often a write to a full pipe is restarted. It follows from the
// step's goal, which depends on the seed, but not on the microseconds that the timestamp of a log line takes.
static inline nanos draw_end_of_descheduling(uint64_t length) {
    nanos goal = shared->goal == NEVER ? shared->now + LOOKAHEAD : shared->goal;
    uint64_t hash = (goal + (length << 40)) * 0xbf58476d1ce4e5b9ULL;
    hash = (hash ^ hash >> 31) * 0x94d049bb133111ebULL;
    return (hash >> 40) % WRITES_PER_DESCHEDULING ? 0 : goal + 1 + (hash >> 8) % MILLISECOND;
}
