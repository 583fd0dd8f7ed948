// Creates the memory that the tracer shares with the shims.
#pragma once

#include "shared/nanos.h"

#include <stdint.h>

// Traced processes map the shared memory from this file descriptor of the tracer.
extern int shared_memory_fd;

// Maps the shared memory, and sets the clock to shortly after `start`. Call it before anything uses `shared`.
// `date` is what the wall clock shows at virtual time 0.
void create_shared_memory(uint64_t seed_of_clock, nanos start, nanos date);
