// Finds the next thread to run without the tracer's help. It carries out what shared/decision.h decides, and gives
// up whenever it lacks the means.
#pragma once

#include "shared/state.h"

#include <poll.h>
#include <stdint.h>

// The shim polls at most this many file descriptors at once, because its stack is small.
enum { MAX_POLLED = 64 };

// Fills in `revents` without blocking.
void poll_now(struct pollfd *polled, int count);

// Returns the READY thread that runs next, and advances the clock if all threads wait. Returns null if the tracer has
// to decide. The caller must own the tables, and passes its own `address_space`.
struct thread *find_next_thread(uint64_t address_space);
