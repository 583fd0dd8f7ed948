// Decides what happens after each kind of ptrace stop. stops.h describes the interface.
#include "sched/stops.h"

#include "arch/registers.h"
#include "base/log.h"
#include "base/run.h"
#include "core/bugs.h"
#include "core/causes.h"
#include "core/events.h"
#include "core/observer.h"
#include "core/resume.h"
#include "core/signals.h"
#include "core/threads.h"
#include "debug/debugger.h"
#include "patch/fault_handler.h"
#include "patch/instructions.h"
#include "races/follow.h"
#include "races/preemption.h"
#include "sched/busy_wait.h"
#include "sched/crashes.h"
#include "sched/exec.h"
#include "sched/lifecycle.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "syscalls/table.h"
#include "syscalls/transfers.h"

#include <signal.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

// A preempted thread waits at least this long for its next slice. The wait grows for MAX_SLICES slices.
static const nanos BETWEEN_SLICES = 5 * MILLISECOND;
enum { MAX_SLICES = 200 };

// A thread pauses for this long after MAX_TURN_CALLS syscalls, which is about what they take on a real machine.
static const nanos PAUSE_AFTER_CALLS = 10 * MILLISECOND;

// Continues a thread as it is. A thread that is IN_KERNEL has no turn, so it must stop again at the end of its syscall.
static void continue_thread(struct thread *t, int signal) {
    if (t->state == IN_KERNEL) ptrace(PTRACE_SYSCALL, t->tid, 0, signal);
    else continue_observed(t, signal);
}

static void read_registers(struct thread *t) { get_registers(t->tid, &t->registers); }

// Counts a syscall that has stopped, and returns whether the thread must pause first, because it may be polling for
// what another thread does. Writes do not count, because a write to a full pipe restarts depending on real time.
static bool has_made_too_many_calls(struct thread *t) {
    // A run must be the same whether or not the changes of files are watched.
    if (stops_only_to_be_watched(syscall_number(t))) return false;
    // Neither may it matter whether the C library uses clone3 or clone, which does not stop.
    if (syscall_number(t) == SYS_clone3) return false;
    bool is_write = syscall_number(t) == SYS_write || syscall_number(t) == SYS_writev;
    bool is_under_way = t->deferred_signals || t->restart_deadline || t->dispatched_pc == REG_PC(&t->registers);
    return !is_write && !is_under_way && (shared->calls += POLLS_PER_STOP) > MAX_TURN_CALLS;
}

static void on_seccomp_stop(struct thread *t) {
    if (t->state == EXITING || t->state == IN_KERNEL) return continue_thread(t, 0);
    if (t != shared->current) fail_with_bug(t, "made a syscall without a turn");
    read_registers(t);
    if (syscall_number(t) == TAKE_SIGNALS) return deliver_signals_in_vdso(t);
    if (!has_made_too_many_calls(t)) return dispatch_syscall(t);
    counters.busy_waits++;
    block_thread(t, WAIT_PAUSE, shared->now + PAUSE_AFTER_CALLS);
}

// Returns whether the thread caused this signal itself, by a bad memory access.
static bool is_fault(struct thread *t, int signal) {
    siginfo_t info;
    return (signal == SIGSEGV || signal == SIGBUS) && ptrace(PTRACE_GETSIGINFO, t->tid, 0, &info) == 0
           && info.si_code > 0;
}

// Returns whether the thread has faulted on the cycle counter, and if so, emulates the read. Such a read takes more
// virtual time than that of a clock, so that a loop which waits for the counter needs fewer stops. The C library's
// reads at startup take no time, so that a program starts at the same time where the counter cannot be hidden.
static bool handle_counter_read(struct thread *t) {
    static const nanos COUNTER_READ = 10000;
    enum { READS_AT_START = 16 };
    nanos before = shared->now;
    if (t != shared->current || !emulate_counter_read(t)) return false;
    bool is_start = t->process->counter_reads < READS_AT_START && ++t->process->counter_reads;
    if (shared->now > before) shared->now = before + (is_start ? 0 : COUNTER_READ);
    read_registers(t);
    restore_fault_action(t);
    if (t->state == EXITED) return true;
    // A thread that keeps reading the counter may be waiting for another thread.
    if (shared->now > shared->yield_after) block_thread(t, WAIT_PREEMPTED, shared->now);
    else continue_thread(t, 0);
    return true;
}

// Handles a signal-delivery-stop. No signal handler may run on the shim's stack, so a thread in the shim gets its
// signal later, when it leaves the shim.
static void on_signal(struct thread *t, int signal) {
    if (signal == SIGTRAP && (handle_debugger_trap(t) || handle_breakpoint(t))) return;
    if (signal == SIGTRAP && emulate_random_instruction(t)) return continue_thread(t, 0);
    if (signal == SIGSEGV && handle_counter_read(t)) return;
    log_line("signal %d for thread %d", signal, t->tid);
    stop_at_crash(t, signal);
    bool is_in_shim = is_stopped_in_shim(t), has_fault = is_fault(t, signal);
    bool may_run = t == shared->current || t->state == EXITING
                   || (is_in_shim ? !has_fault || owns_tables(t) : t->state == IN_KERNEL);
    if (!may_run) fail_with_bug(t, "ran without a turn");
    if (is_in_shim && has_fault && skip_faulting_copy(t)) return continue_thread(t, 0);
    if (!is_in_shim && is_controlled) note_crash(t, signal);
    if (!is_in_shim) fix_siginfo(t, signal);
    if (signal == SIGSEGV && (has_fault || !is_in_shim)) note_fault_delivery(t);
    bool needs_care = is_in_shim || t->state == IN_KERNEL || t->restart_deadline;
    if (has_fault || !needs_care || !is_caught(t, signal)) return continue_thread(t, signal);
    if (is_in_shim) {
        defer_signal(t, signal);
        continue_thread(t, 0);
    } else if (t->state == IN_KERNEL) {
        // The handler runs when the thread's turn comes.
        t->stop_signal = signal;
        make_ready(t, RESUME_EXECUTE, 0);
    } else {
        // The handler ends the interrupted syscall, so its deadline no longer applies.
        t->restart_deadline = 0;
        continue_thread(t, signal);
    }
}

// Takes the turn from a thread that sleeps in a syscall which is not emulated, such as a read from a slow disk. The
// thread stops again when the syscall restarts, and at its end.
static void leave_in_kernel(struct thread *t) {
    log_line("thread %d sleeps in syscall %ld", t->tid, syscall_number(t));
    counters.slept_in_kernel++;
    note_cause(&cause_of_sleep, t, syscall_number(t));
    t->state = IN_KERNEL;
    t->is_in_syscall = false;
    shared->current = NULL;
    continue_thread(t, 0);
}

// Handles the syscall-enter-stop and the syscall-exit-stop of a thread that is IN_KERNEL.
static void on_syscall_stop(struct thread *t) {
    if (t->is_in_syscall) return make_ready(t, RESUME_EXECUTE, 0);
    t->is_in_syscall = true;
    continue_thread(t, 0);
}

// Lets other threads run, and gives this one a short time slice at growing intervals. If the thread is computing rather
// than busy-waiting, the run now depends on where it was interrupted.
static void preempt(struct thread *t) {
    if (!t->is_sliced) {
        log_line("thread %d computes while no time passes", t->tid);
        if (!counters.interrupted_loops++) counters.interrupted_at = shared->now;
        note_cause(&cause_of_loop, t, NO_SYSCALL);
    }
    t->slices = !t->is_sliced ? 0 : t->slices < MAX_SLICES ? t->slices + 1 : MAX_SLICES;
    t->is_after_syscall = false;
    block_thread(t, WAIT_PREEMPTED, shared->now + BETWEEN_SLICES + t->slices * BETWEEN_SLICES / 10);
    t->is_sliced = true;
}

// Lets a thread that spins for a held one wait until that has run. The run now depends on where it was interrupted.
static void wait_for_held_thread(struct thread *t, nanos end_of_hold) {
    log_line("thread %d spins while another one is held", t->tid);
    counters.spins_for_held_threads++;
    note_cause(&cause_of_spin, t, NO_SYSCALL);
    t->is_after_syscall = false;
    block_thread(t, WAIT_PREEMPTED, (end_of_hold > shared->now ? end_of_hold : shared->now) + 1);
}

// Handles a thread that was interrupted while it computed or busy-waited, outside a syscall.
static void on_long_computation(struct thread *t) {
    if (t->probe_length && park_if_busy_waiting(t, t->probe_length) != PROBE_NO_CYCLE) return;
    if (!t->is_spinning || is_stopped_in_shim(t)) return continue_thread(t, 0);
    nanos end_of_hold = end_of_sibling_hold(t);
    if (end_of_hold) wait_for_held_thread(t, end_of_hold);
    else preempt(t);
}

// Handles the stop after progress.c has interrupted a thread that made no progress.
static void on_interrupt(struct thread *t) {
    // The request has been served, so core/observer.c must not repeat it.
    t->interrupted_turn = 0;
    if (is_stopped_in_shim(t)) return continue_thread(t, 0);
    bool had_signals = t->deferred_signals;
    resend_deferred_signals(t);
    read_registers(t);
    bool was_in_syscall = restart_interrupted_syscall(t->tid, &t->registers, t->sleeping_arg);
    if (take_over_send(t, was_in_syscall)) return;
    bool was_running = t->is_spinning || t->probe_length;
    // The thread was asleep, but its syscall has ended by now.
    if (!was_in_syscall && !was_running && !had_signals) {
        counters.slept_in_kernel++;
        note_cause(&cause_of_sleep, t, syscall_number(t));
    }
    // If a spinning thread was in a syscall, that call had only just begun.
    if (!was_in_syscall && was_running) on_long_computation(t);
    else if (!was_in_syscall || was_running) continue_thread(t, 0);
    else if (syscall_number(t) == SYS_write || syscall_number(t) == SYS_writev) block_thread(t, WAIT_WRITE, NEVER);
    else leave_in_kernel(t);
}

void on_ptrace_event(struct thread *t, int status) {
    // The event may matter to the controller, so the shim must not begin further steps.
    shared->steps_end = 0;
    if (!WIFSTOPPED(status)) return on_exit_event(t, status);
    int signal = WSTOPSIG(status);
    if (signal == (SIGTRAP | 0x80)) return on_syscall_stop(t);
    switch (status >> 16) {
    case PTRACE_EVENT_SECCOMP: return on_seccomp_stop(t);
    case PTRACE_EVENT_CLONE:
    case PTRACE_EVENT_FORK:
    case PTRACE_EVENT_VFORK: return on_clone_event(t, status >> 16);
    case PTRACE_EVENT_VFORK_DONE: return on_vfork_done(t);
    case PTRACE_EVENT_EXEC: return on_exec_event(t);
    case PTRACE_EVENT_STOP:
        if (!t->has_stopped) t->has_stopped = true;
        else if (t == shared->current && signal == SIGTRAP && t->interrupted_turn == shared->turns) on_interrupt(t);
        else continue_thread(t, 0);
        return;
    default: return on_signal(t, signal);
    }
}
