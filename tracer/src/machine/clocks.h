// Handles the syscalls that read or set a clock, or report CPU time. Most programs read clocks through the vDSO
// instead. Each on_ function resumes the thread.
#pragma once

#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>

// Handles clock_gettime.
void on_clock_gettime(struct thread *t);

// Handles clock_getres.
void on_clock_getres(struct thread *t);

// Handles gettimeofday.
void on_gettimeofday(struct thread *t);

// Handles time.
void on_time(struct thread *t);

// Handles times, which counts hundredths of a second.
void on_times(struct thread *t);

// Handles sysinfo.
void on_sysinfo(struct thread *t);

// Refuses clock_settime and settimeofday, because programs cannot set the virtual clock.
void on_set_clock(struct thread *t);

// Handles adjtimex and clock_adjtime, which may only read.
void on_adjtimex(struct thread *t);

// Replaces the times and the counts that depend on real time in the struct rusage at `address`, which may be 0.
// Children appear to have used no CPU time.
void virtualize_rusage(struct thread *t, uint64_t address, bool is_own);

// Handles getrusage.
void on_getrusage(struct thread *t);
