// Remembers which program and which syscall first made the run depend on real time.
#pragma once

#include "core/names.h"
#include "shared/nanos.h"
#include "shared/state.h"

enum { NO_SYSCALL = -1 };

struct cause {
    int vtid;  // This is 0 as long as there has been no cause.
    nanos time;
    long syscall;
    // These names have only printable ASCII characters, without blanks, quotes and backslashes.
    char program[NAME_SIZE], thread_name[NAME_SIZE];
};

// Each belongs to one of the counters of nondeterminism in base/run.h.
extern struct cause cause_of_sleep, cause_of_loop, cause_of_spin, cause_of_connection, cause_of_real_state;

// Does nothing if `cause` is already known.
void note_cause(struct cause *cause, struct thread *t, long syscall);

// Records that the syscall of `t` lets the program learn something about the host that differs between runs.
void note_real_state(struct thread *t);
