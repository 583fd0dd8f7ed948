// Receives the events that ptrace reports, and decides when the tracer may handle them. events.h describes the
// interface.
#include "core/events.h"

#include "arch/registers.h"
#include "base/log.h"
#include "core/cpu_usage.h"
#include "core/observer.h"
#include "core/signals.h"
#include "core/threads.h"
#include "core/watchdog.h"
#include "shared/invariants.h"

#include <errno.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { MAX_POSTPONED = 2 * MAX_THREADS };

struct event {
    pid_t tid;  // This is 0 once wait_for_stop has taken the event.
    int status;
    nanos cpu;
};

bool tracer_has_turn = true;
nanos last_event_cpu;

static void (*event_handler)(struct thread *t, int status);
static volatile sig_atomic_t has_event;
static struct event postponed[MAX_POSTPONED];
static int first_postponed, postponed_count;

// The kernel sends SIGCHLD whenever ptrace has something to report.
static void on_sigchld(int signal) {
    has_event = 1;
    shared->doorbell = 1;
}

void start_receiving_events(void (*handler)(struct thread *t, int status)) {
    event_handler = handler;
    // Without SA_RESTART, a write to a controller that reads slowly would fail, and stdio would discard its buffer. A
    // wait for the doorbell still ends, because the handler rings it.
    sigaction(SIGCHLD, &(struct sigaction){.sa_handler = on_sigchld, .sa_flags = SA_RESTART}, NULL);
}

void set_sigchld_blocked(bool is_blocked) {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGCHLD);
    sigprocmask(is_blocked ? SIG_BLOCK : SIG_UNBLOCK, &signals, NULL);
}

bool program_has_turn(void) {
    // A whole hand-over can finish between the two loads in the middle. The turn counter reveals that.
    uint64_t turns = __atomic_load_n(&shared->turns, __ATOMIC_ACQUIRE);
    return __atomic_load_n(&shared->current, __ATOMIC_ACQUIRE)
           || __atomic_load_n(&shared->table_owner, __ATOMIC_ACQUIRE)
           || __atomic_load_n(&shared->turns, __ATOMIC_ACQUIRE) != turns;
}

void assert_tracer_has_turn(void) { assert_invariant(TRACER_HAS_TURN, tracer_has_turn && !shared->table_owner); }

void wait_for_doorbell(void) {
    syscall(SYS_futex, &shared->doorbell, FUTEX_WAIT, 0, &(struct timespec){0, TICK});
    // The doorbell is reset before the caller looks for the cause, so that no ring is lost.
    __atomic_exchange_n(&shared->doorbell, 0, __ATOMIC_SEQ_CST);
    uint32_t broken = __atomic_load_n(&shared->broken_invariant, __ATOMIC_ACQUIRE);
    if (broken) invariant_broken(broken);
}

// Waits for an event of any thread, as wait4 does.
static pid_t next_event(int *status, int options) {
    struct rusage usage;
    pid_t tid = wait4(-1, status, __WALL | options, &usage);
    struct timeval user = usage.ru_utime, system = usage.ru_stime;
    if (tid > 0) last_event_cpu = (user.tv_sec + system.tv_sec) * SECOND + (user.tv_usec + system.tv_usec) * 1000;
    struct thread *t = tid > 0 && WIFSTOPPED(*status) ? find_thread(tid) : NULL;
    if (t && t->process) account_stop(t->process, last_event_cpu);
    return tid;
}

bool is_stopped_in_shim(struct thread *t) {
    struct registers r;
    return get_registers(t->tid, &r) && is_shim_address(REG_PC(&r)) && !is_signal_point(REG_PC(&r));
}

bool owns_tables(struct thread *t) { return shared->table_owner == (uint32_t) thread_index(t) + 1; }

// Returns whether handling this event may change the tables.
static bool changes_tables(struct thread *t, int status) {
    if (!WIFSTOPPED(status)) return true;
    switch (status >> 16) {
    case 0: return WSTOPSIG(status) == (SIGTRAP | 0x80) ? t->is_in_syscall : !is_stopped_in_shim(t);
    case PTRACE_EVENT_STOP:
    case PTRACE_EVENT_SECCOMP: return false;
    default: return true;
    }
}

static void postpone(pid_t tid, int status) {
    if (postponed_count == MAX_POSTPONED) fail("too many events");
    postponed[postponed_count++] = (struct event){tid, status, last_event_cpu};
    shared->needs_tracer = 1;
}

bool has_postponed_exit(struct thread *t) {
    for (struct event *event = postponed + first_postponed; event < postponed + postponed_count; event++)
        if (event->tid == t->tid && !WIFSTOPPED(event->status)) return true;
    return false;
}

// Keeps an event that has arrived while the tracer waits for another thread. The first stop of a new thread races with
// the end of its parent's clone. Postponing it would let real time decide whether the tracer schedules next.
static void set_aside(pid_t tid, int status) {
    struct thread *t = find_or_add_thread(tid);
    if (observe_event(t, status)) return;
    if (status >> 16 == PTRACE_EVENT_STOP && !t->has_stopped) t->has_stopped = true;
    else postpone(tid, status);
}

int wait_for_stop(struct thread *t) {
    int status = 0;
    for (struct event *event = postponed + first_postponed; event < postponed + postponed_count; event++)
        if (event->tid == t->tid) {
            event->tid = 0;
            last_event_cpu = event->cpu;
            return event->status;
        }
    watch_thread(t->tid);
    pid_t tid;
    while ((tid = next_event(&status, 0)) != t->tid && (tid > 0 || errno == EINTR))
        if (tid > 0) set_aside(tid, status);
    watch_thread(0);
    return tid > 0 ? status : 0;
}

// Handles the postponed events, and returns whether there were any.
static bool handle_postponed(void) {
    bool had_turn = tracer_has_turn, had_any = first_postponed < postponed_count;
    tracer_has_turn = true;
    assert_tracer_has_turn();
    while (first_postponed < postponed_count) {
        struct event event = postponed[first_postponed++];
        struct thread *t = event.tid ? find_thread(event.tid) : NULL;
        last_event_cpu = event.cpu;
        if (t) event_handler(t, event.status);
    }
    first_postponed = postponed_count = 0;
    tracer_has_turn = had_turn;
    return had_any;
}

bool handle_deferred_work(void) {
    bool had_turn = tracer_has_turn;
    if (!shared->needs_tracer) return false;
    shared->needs_tracer = 0;
    tracer_has_turn = true;
    handle_postponed();
    FOR_EACH_THREAD (t)
        if (t->deferred_signals && t->state == BLOCKED) interrupt_wait(t);
    tracer_has_turn = had_turn;
    return true;
}

// A thread that calls execve continues under the id of its thread group leader.
static bool is_event_of_current(struct thread *t, int status) {
    unsigned long tid = 0;
    if (status >> 16 == PTRACE_EVENT_EXEC) ptrace(PTRACE_GETEVENTMSG, t->tid, 0, &tid);
    return shared->current && !shared->table_owner && (t == shared->current || (pid_t) tid == shared->current->tid);
}

void accept_event(pid_t tid, int status) {
    struct thread *t = find_or_add_thread(tid);
    if (observe_event(t, status)) return;
    // The thread may have been killed while it owned the tables.
    if (!WIFSTOPPED(status) && owns_tables(t)) shared->table_owner = 0;
    if (tracer_has_turn) return event_handler(t, status);
    if (is_event_of_current(t, status)) {
        // The current thread has stopped, so the tracer has the turn until it resumes that thread.
        handle_deferred_work();
        tracer_has_turn = true;
        event_handler(t, status);
        tracer_has_turn = false;
    } else if (!changes_tables(t, status)) {
        event_handler(t, status);
    } else {
        postpone(tid, status);
    }
}

bool handle_event(int options) {
    int status;
    if (tracer_has_turn && handle_postponed()) return true;
    pid_t tid = next_event(&status, options);
    if (tid > 0) accept_event(tid, status);
    return tid > 0;
}

bool handle_events(void) {
    if (!has_event) return false;
    has_event = 0;
    while (handle_event(WNOHANG)) {}
    return true;
}
