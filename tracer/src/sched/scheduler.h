// Runs one thread at a time, until it blocks. When all threads are blocked, the clock jumps to the next deadline.
// shared/decision.h has the policy, which shim/next_thread.c also carries out inside the programs.
#pragma once

#include "shared/nanos.h"

#include <stdbool.h>

// Gives up the tracer's turn after the current thread has been resumed, and returns when the tracer has it again.
// Syscalls that stop are handled meanwhile.
void wait_for_turn(void);

// Records that a node has become idle, so that the real time until the next command counts as waiting.
void note_idle(void);

// Moves the clock of an idle node to `time`. Whatever was due earlier happens late.
void set_clock_forward(nanos time);

// Sets how far the wall clock of the idle command is ahead from this time on. A negative offset sets it back.
void set_wall_clock(int64_t offset, nanos time);

// Runs threads until all of them wait for a time after `goal` or for the outside world, or the command has exited.
// Meanwhile the shim may move `shared->goal` by beginning new steps.
void run_until_idle(nanos goal);

// Lets time pass for an idle command until a thread can run again. Returns false if that would be after `horizon`, or
// never.
bool advance_clock(nanos horizon);
