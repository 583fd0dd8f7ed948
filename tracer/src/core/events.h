// Receives the events that ptrace reports, and decides when the tracer may handle them. While a program has the turn,
// its shim may change the tables at any moment, so an event that changes them too is postponed. This is the tracer's
// half of the hand-over that DESIGN.md describes.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>
#include <sys/types.h>

// This is true while no program runs, so that the tracer may change the tables. Only sched/scheduler.c and this module
// may set it.
extern bool tracer_has_turn;

// This is the CPU time of the process whose exit is being handled.
extern nanos last_event_cpu;

// While a program runs, the tracer checks its progress at this interval of real time.
#define TICK (5 * MILLISECOND)

// Sets the function that handles an event of a thread, given its wait status. Call it before the command starts. Events
// also arrive while lower layers wait for a thread, so this callback is how they reach sched/stops.c.
void start_receiving_events(void (*handler)(struct thread *t, int status));

// Returns whether a thread has the turn or is handing it over. Once this is false, it stays false until the tracer
// resumes a thread.
bool program_has_turn(void);

// Asserts that the tracer has the turn, and that no shim is changing the tables.
void assert_tracer_has_turn(void);

// Sleeps until a shim rings the doorbell, ptrace has an event, or a tick has passed. The caller must then check all
// conditions that it waits for.
void wait_for_doorbell(void);

// Returns whether a thread in a ptrace stop was executing the shim.
bool is_stopped_in_shim(struct thread *t);

// Returns whether `t` is changing the tables in the shim.
bool owns_tables(struct thread *t);

// Returns whether the exit of `t` has been reported but postponed. That happens if `t` was killed together with the
// thread that was handing it the turn.
bool has_postponed_exit(struct thread *t);

// Waits for the next event of `t`, which must be about to stop or exit, and returns the wait status without handling
// it. Events of other threads are collected and postponed, because the kernel reports the exit of a thread group leader
// only after those of the other threads.
int wait_for_stop(struct thread *t);

// Handles the postponed events, and interrupts blocked threads that have deferred signals. No program may be running.
// Returns whether there was any such work.
bool handle_deferred_work(void);

// Handles an event that wait4 has reported, or postpones it until the tracer has the turn.
void accept_event(pid_t tid, int status);

// Accepts one event, or handles the postponed ones. `options` is 0 to wait for an event, or WNOHANG. Returns whether
// there was any.
bool handle_event(int options);

// Blocking SIGCHLD saves a signal at each of many stops in a row. Meanwhile, only wait_for_stop notices events.
void set_sigchld_blocked(bool is_blocked);

// Accepts all pending events without blocking. Returns whether SIGCHLD had announced any.
bool handle_events(void);
