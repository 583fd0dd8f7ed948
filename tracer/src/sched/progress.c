// Detects that the current thread makes no progress, because it sleeps in a syscall that is not emulated, or computes
// while no time passes. progress.h describes the interface.
#include "sched/progress.h"

#include "base/proc.h"
#include "base/run.h"
#include "core/bugs.h"
#include "core/cpu_usage.h"
#include "core/events.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/watchdog.h"
#include "races/preemption.h"
#include "sched/busy_wait.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "shared/state.h"
#include "syscalls/futex.h"
#include "syscalls/timers.h"
#include "syscalls/transfers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

// These are numbers of ticks.
enum { TICKS_ASLEEP = 12, TICKS_STOPPED = 2000, TICKS_BETWEEN_CHECKS = 200 };

// A preempted thread gets this much CPU time in each of its turns.
#define SLICE (3 * MILLISECOND)

// The tracer first looks for a cycle when a thread has computed for this long. It then spends one single step on each
// CPU_PER_STEP of the computation, which costs a few percent.
#define FIRST_PROBE (50 * MILLISECOND)
#define CPU_PER_STEP (MILLISECOND / 2)

bool node_has_written;
bool (*drain_node_output)(void);

// The command may use this much CPU time without virtual time passing, before a thread is preempted.
static nanos spin_limit;

// A node that has not written anything may still be starting.
static nanos max_computation(void) {
    if (max_computation_seconds) return max_computation_seconds * SECOND;
    return (!is_controlled ? 20 : node_has_written ? 2 : 10) * SECOND;
}

// Returns whether a signal has terminated the thread. The last field of the file is its wait status.
static bool was_killed(struct thread *t) {
    char text[1024];
    char *last = read_proc(text, sizeof text, "%d/task/%d/stat", t->process->pid, t->tid) ? strrchr(text, ' ') : NULL;
    return last && atoi(last) & 0x7f;
}

static uint64_t cpu_time(struct thread *t) {
    char text[128];
    uint64_t time = 0;
    if (read_proc(text, sizeof text, "%d/task/%d/schedstat", t->process->pid, t->tid)) sscanf(text, "%lu", &time);
    return time;
}

// Returns whether the thread is in write or writev. It also records the first argument of any syscall that the thread
// is in.
static bool is_writing(struct thread *t) {
    char text[256];
    int call = -1;
    if (read_proc(text, sizeof text, "%d/task/%d/syscall", t->process->pid, t->tid))
        sscanf(text, "%d %lx", &call, &t->sleeping_arg);
    // A thread in a ptrace stop waits for the tracer, not for room in a pipe.
    return (call == SYS_write || call == SYS_writev) && state_in_kernel(t) != 't';
}

// A thread may busy-wait for another one without syscalls. Computing takes no virtual time, so the other thread would
// never run. Such a loop cannot be told from a long computation, so the first verdict takes long. Later ones are quick,
// until a new process starts, or a busy-wait is resolved without preemption.
static bool is_spinning(void) {
    enum { TICKS = 40 };
    static int ticks;
    static nanos seen;
    static uint64_t cpu_seen, processes_seen, pauses_seen;
    if (!spin_limit || spin_limit > max_computation()) spin_limit = max_computation();
    if (++ticks < TICKS) return false;
    ticks = 0;
    uint64_t cpu = 0;
    static bool had_written;
    // The stops for a debugger cost CPU time too.
    uint64_t pauses = counters.busy_waits + counters.debugger_stops;
    bool has_started = counters.processes != processes_seen || had_written != node_has_written || pauses != pauses_seen;
    pauses_seen = pauses;
    had_written = node_has_written;
    FOR_EACH_THREAD (t) cpu += t->state == EXITED ? 0 : cpu_time(t);
    cpu = cpu > cpu_of_single_steps ? cpu - cpu_of_single_steps : 0;
    bool is_over_limit = shared->now < seen + SECOND / 10 && !has_started && cpu > cpu_seen + spin_limit
                         && (is_controlled || find_first_threads().ready || next_deadline() != NEVER);
    if (has_started) spin_limit = max_computation();
    if (is_over_limit) spin_limit = SECOND / 10;
    if (is_over_limit || has_started || shared->now >= seen + SECOND / 10) {
        seen = shared->now;
        cpu_seen = cpu;
        processes_seen = counters.processes;
    }
    return is_over_limit;
}

// Correct lock-free code, such as a channel of Tokio, spins until a preempted thread has finished its update. That
// would never end, because the hold lasts for virtual time. So a thread that computes beside a held one gets little
// patience, and even less once the node is known to spin. `cpu` is the CPU time of the current thread.
static bool spins_for_held_thread(const struct thread *t, uint64_t cpu) {
    static uint64_t turn, stops, start, steps_at_start;
    if (turn != shared->turns || stops != counters.debugger_stops) {
        turn = shared->turns;
        stops = counters.debugger_stops;
        start = cpu;
        steps_at_start = cpu_of_single_steps;
    }
    nanos patience = counters.spins_for_held_threads ? FIRST_PROBE : SECOND;
    return cpu > start + (cpu_of_single_steps - steps_at_start) + patience && end_of_sibling_hold(t);
}

// Holds the CPU time of a thread in clock ticks, which the kernel attributes by sampling.
struct cpu_ticks {
    uint64_t user, system;
};

static struct cpu_ticks read_cpu_ticks(struct thread *t) {
    char text[1024];
    struct cpu_ticks ticks = {0};
    char *fields = read_proc(text, sizeof text, "%d/task/%d/stat", t->process->pid, t->tid) ? strrchr(text, ')') : NULL;
    if (fields) sscanf(fields, ") %*c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lu %lu", &ticks.user, &ticks.system);
    return ticks;
}

// An interrupt would cut a long syscall short, such as sendfile or a read of /dev/zero, at a point that depends on real
// time. So a probe waits until the thread has spent a good part of its time outside the kernel since the sample
// `*since`.
static bool has_run_own_code(struct thread *t, struct cpu_ticks *since) {
    enum { MIN_USER_TICKS = 2, MAX_SYSTEM_TICKS = 16 };
    struct cpu_ticks now = read_cpu_ticks(t);
    if (now.system > since->system + MAX_SYSTEM_TICKS) *since = now;
    return now.user >= since->user + MIN_USER_TICKS;
}

// Returns the number of instructions in which the tracer should look for a cycle now, or 0. `cpu` is the CPU time of
// the current thread. The intervals double while the thread neither makes an intercepted syscall nor reads a clock.
static int probe_length_due(struct thread *t, uint64_t cpu) {
    static uint64_t turn, stops, start, next_probe;
    static nanos time;
    static int calls;
    static bool is_sampled;
    static struct cpu_ticks sample;
    if (turn != shared->turns || time != shared->now || calls != shared->calls || stops != counters.debugger_stops) {
        stops = counters.debugger_stops;
        turn = shared->turns;
        time = shared->now;
        calls = shared->calls;
        start = cpu;
        next_probe = t->parked_in_a_row ? MILLISECOND : FIRST_PROBE;
        is_sampled = false;
    }
    if (t->is_sliced || cpu < start + next_probe) return 0;
    // A thread that was parked a moment ago is most likely still in its loop.
    if (cpu >= start + FIRST_PROBE) {
        if (!is_sampled) sample = read_cpu_ticks(t);
        is_sampled = true;
        if (!has_run_own_code(t, &sample)) return 0;
    }
    is_sampled = false;
    next_probe = 2 * (cpu - start);
    uint64_t length = t->cycle_length + (cpu - start) / CPU_PER_STEP;
    return length < MAX_CYCLE_LENGTH ? (int) length : MAX_CYCLE_LENGTH;
}

// Ends the run if a thread has computed since the last check without having had a turn.
static void check_waiting_threads(void) {
    static struct {
        pid_t id;
        bool was_current;
        uint64_t turn, cpu;
    } seen[MAX_THREADS];
    FOR_EACH_THREAD (t) {
        bool waits = t->process && (t->state == READY || t->state == BLOCKED);
        typeof(*seen) *last = &seen[thread_index(t)],
                      sample = {t->tid, t == shared->current, t->turn, waits ? cpu_time(t) : 0};
        bool had_no_turn = waits && last->cpu && last->id == t->tid && last->turn == t->turn && !last->was_current
                           && t != shared->current;
        if (had_no_turn && sample.cpu > last->cpu + SECOND / 2 && state_in_kernel(t) == 'R')
            fail_with_bug(t, "computed without a turn");
        *last = sample;
    }
}

// A thread group leader stays a zombie until the other threads have exited, and only then does the kernel report its
// exit.
static bool is_leader_with_siblings(struct thread *t) {
    FOR_EACH_THREAD (other)
        if (other->process == t->process && other != t && other->state != EXITED && other->state != EXITING)
            return t->tid == t->process->pid;
    return false;
}

// Ends the turn of a dead thread whose exit the kernel does not report yet. Returns false if the report is on its way.
static bool take_turn_from_zombie(struct thread *t) {
    if (was_killed(t)) {
        mark_siblings_exiting(t);
        remove_thread(t);
        t->state = EXITING;
        return true;
    }
    if (!is_leader_with_siblings(t)) return false;
    block_thread(t, WAIT_ZOMBIE, NEVER);
    wake_changed_futexes();
    return true;
}

// A node whose output fills a pipe goes on once there is room. It must sleep in its write, because a drain at any other
// moment would let real time decide how the output is divided into events. A pipe can be full with far fewer bytes than
// its size, so only a thread that has not run since the last drain is known to wait for something else.
static bool may_continue_after_drain(struct thread *t) {
    static uint64_t cpu_at_drain;
    if (sleeps_in_send(t)) return false;
    uint64_t cpu = cpu_time(t);
    bool has_run = cpu != cpu_at_drain;
    cpu_at_drain = cpu;
    return drain_node_output() || has_run;
}

void check_progress(void) {
    static struct thread *last;
    static uint64_t last_turn, last_stops, last_cpu;
    static int asleep;
    static pid_t parent;
    if (!parent) parent = getppid();
    // If the controller has died, there is no reader for what the node does.
    if (is_controlled && getppid() != parent) exit(0);
    static int ticks;
    if (++ticks % TICKS_BETWEEN_CHECKS == 0) check_waiting_threads();
    // The shim may change the current thread at any moment.
    struct thread *t = shared->current;
    if (!t || !t->process) return;
    if (has_postponed_exit(t)) {
        shared->current = NULL;
        return;
    }
    if (t != last || shared->turns != last_turn || counters.debugger_stops != last_stops) {
        last_stops = counters.debugger_stops;
        last = t;
        last_turn = shared->turns;
        last_cpu = t->is_sliced ? cpu_time(t) : 0;
        asleep = 0;
        return;
    }
    uint64_t cpu = cpu_time(t);
    char state = state_in_kernel(t);
    bool sleeps_in_write = state == 'S' && is_writing(t);
    if (sleeps_in_write && is_controlled && may_continue_after_drain(t)) return;
    if (state == 'Z' && take_turn_from_zombie(t)) return;
    if (state == 't' && !handle_event(WNOHANG) && ++asleep >= TICKS_STOPPED)
        fail_with_bug(t, "stopped, and never went on");
    // The thread that handed over the turn may have been killed before it could wake this one.
    bool missed_wake_up =
        state == 'S' && asleep >= TICKS_ASLEEP && t->waits_in_shim && t == shared->current && !shared->table_owner;
    if (missed_wake_up) return wake_in_shim(t);
    if (asleep >= TICKS_STOPPED) fail_with_bug(t, "slept, and never went on");
    bool sleeps = state == 'S' && (sleeps_in_send(t) || ++asleep >= TICKS_ASLEEP || sleeps_in_write);
    bool spins = state == 'R'
                 && ((t->is_sliced && spin_limit < max_computation() && cpu - last_cpu > SLICE)
                     || spins_for_held_thread(t, cpu) || is_spinning());
    int probe_length = state == 'R' ? probe_length_due(t, cpu) : 0;
    // Preemption makes the run irreproducible, so the longest search comes before it.
    if (spins && !t->is_sliced) probe_length = MAX_CYCLE_LENGTH;
    if (!sleeps && !spins && !probe_length) return;
    // At the resulting stop, stops.c finds out what the thread was doing.
    t->is_spinning = spins;
    t->probe_length = probe_length;
    t->interrupted_turn = last_turn;
    ptrace(PTRACE_INTERRUPT, t->tid, 0, 0);
}
