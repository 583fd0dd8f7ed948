// Runs the timers of setitimer, timerfd and timer_create in virtual time. The kernel's timers stay disarmed, and are
// only fired when the virtual deadline has come.
#pragma once

#include "core/threads.h"
#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>

// Handles timerfd_gettime and timer_gettime, and resumes the thread.
void on_get_timer(struct thread *t);

// Handles timerfd_settime, timer_settime, setitimer, getitimer and alarm, and resumes the thread.
void on_timer(struct thread *t);

// Returns when the next timer expires, or NEVER.
nanos next_timer_deadline(void);

// Returns when the next timer expires or the next blocked thread times out, or NEVER.
nanos next_deadline(void);

// Call this when the wall clock is set ahead by `step` nanoseconds, or back. As clock_settime(2) says, timers and waits
// with an absolute time of that clock then end earlier or later, and those with a duration are not affected.
void move_wall_clock_deadlines(int64_t step);

// Fires one timer that is due, and returns whether there was one.
bool expire_timer(void);

// Disarms the timers of a process that has exited, because another process may get its slot.
void disarm_timers(struct process *process);
