// Confines the syscalls for the priorities of the processor and of the disk to the threads of this run.
#pragma once

#include "shared/state.h"

// Handles getpriority, setpriority, ioprio_get and ioprio_set, and resumes the thread. Nice values count from that of
// the tracer, so a run starts at 0 even under nice(1).
void on_priority(struct thread *t);
