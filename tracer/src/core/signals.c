// Delivers signals at deterministic points. signals.h describes the interface.
#include "core/signals.h"

#include "base/proc.h"
#include "base/run.h"
#include "core/causes.h"
#include "core/events.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/virtual_pids.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define SIGNAL_BIT(signal) (1UL << ((signal) -1))

// Holds the state letter and the signal masks from /proc/PID/status. `shared_pending` is for the whole process.
struct status {
    char state;
    uint64_t pending, shared_pending, blocked, ignored, caught;
};

// This has the siginfo of the last deferred signal of each thread.
static siginfo_t deferred_info[MAX_THREADS];

// The address after the syscall TAKE_SIGNALS, which is the same in all processes. It is 0 until a thread gets there.
static uint64_t signal_point;

static struct status read_status(struct thread *t) {
    struct status status = {0};
    char text[4096], *state, *signals;
    if (!read_proc(text, sizeof text, "%d/task/%d/status", t->process->pid, t->tid)) return status;
    if ((state = strstr(text, "State:"))) sscanf(state, "State: %c", &status.state);
    if ((signals = strstr(text, "SigPnd:")))
        sscanf(signals, "SigPnd: %lx ShdPnd: %lx SigBlk: %lx SigIgn: %lx SigCgt: %lx", &status.pending,
               &status.shared_pending, &status.blocked, &status.ignored, &status.caught);
    return status;
}

bool is_caught(struct thread *t, int signal) { return read_status(t).caught & SIGNAL_BIT(signal); }

bool is_caught_or_blocked(struct thread *t, int signal) {
    struct status status = read_status(t);
    return (status.caught | status.blocked) & SIGNAL_BIT(signal);
}

// Returns those of the signals that run a handler or terminate the process. The others interrupt nothing.
static uint64_t effective(const struct status *s, uint64_t signals) {
    static const uint64_t IGNORED_BY_DEFAULT =
        SIGNAL_BIT(SIGCHLD) | SIGNAL_BIT(SIGCONT) | SIGNAL_BIT(SIGURG) | SIGNAL_BIT(SIGWINCH);
    return signals & ~s->ignored & (s->caught | ~IGNORED_BY_DEFAULT);
}

bool has_deliverable_signal(struct thread *t, uint64_t *mask) {
    struct status status = read_status(t);
    return effective(&status, (status.pending | status.shared_pending) & ~(mask ? *mask : status.blocked));
}

bool has_pending_signal(struct thread *t) {
    // Opening the file costs more than reading it, so it stays open.
    enum { SLOTS = 64 };
    static struct {
        pid_t tid;
        int fd;
    } files[SLOTS];
    char text[4096];
    typeof(*files) *file = &files[thread_index(t) % SLOTS];
    if (file->tid != t->tid) {
        if (file->tid) close(file->fd);
        snprintf(text, sizeof text, "/proc/%d/task/%d/status", t->process->pid, t->tid);
        *file = (typeof(*files)){t->tid, open(text, O_RDONLY | O_CLOEXEC)};
    }
    ssize_t length = pread(file->fd, text, sizeof text - 1, 0);
    text[length > 0 ? length : 0] = 0;
    return !strstr(text, "SigPnd:\t0000000000000000\nShdPnd:\t0000000000000000\n");
}

// The kernel wakes a thread in the shim for a signal at any moment. This waits until that has happened, so that the
// order of events does not depend on real time.
static void await_signals(struct thread *t) {
    enum { MAX_CHECKS = 20000, ASLEEP = 3 };
    for (int checks = 0, asleep = 0;
         t->process->is_alive && t->state != EXITED && t->waits_in_shim && !t->deferred_signals; checks++) {
        if (checks == MAX_CHECKS) {
            // The signal will take effect at a moment that depends on real time.
            counters.slept_in_kernel++;
            return note_cause(&cause_of_sleep, t, NO_SYSCALL);
        }
        struct status status = read_status(t);
        // A signal for the whole process may be meant for another thread.
        bool has_shared_pending = status.shared_pending & ~status.blocked;
        if (status.state == 'S' && !(status.pending & ~status.blocked) && (!has_shared_pending || ++asleep == ASLEEP))
            break;
        // The thread may be on its way back to sleep, in which case there is no event.
        if (!handle_event(WNOHANG)) usleep(50);
    }
}

void defer_signal(struct thread *t, int signal) {
    ptrace(PTRACE_GETSIGINFO, t->tid, 0, &deferred_info[thread_index(t)]);
    t->deferred_signals |= SIGNAL_BIT(signal);
    shared->needs_tracer = 1;
}

void resend_deferred_signals(struct thread *t) {
    for (int signal = 1; t->deferred_signals; t->deferred_signals >>= 1, signal++)
        if (t->deferred_signals & 1) syscall(SYS_tgkill, t->process->pid, t->tid, signal);
}

void deliver_signals_in_vdso(struct thread *t) {
    if (is_shim_address(REG_PC(&t->registers))) signal_point = REG_PC(&t->registers);
    return_from_syscall(t, -ENOSYS);
}

bool is_signal_point(uint64_t address) { return address == signal_point; }

void virtualize_siginfo(siginfo_t *info) {
    bool has_sender =
        info->si_code == SI_USER || info->si_code == SI_QUEUE || info->si_code == SI_TKILL || info->si_signo == SIGCHLD;
    bool is_ours = has_sender && info->si_pid == getpid();
    if (is_ours) info->si_code = SI_KERNEL;
    if (has_sender) info->si_pid = is_ours ? 0 : to_virtual_pid(info->si_pid);
    if (info->si_signo == SIGCHLD && info->si_code > 0) info->si_utime = info->si_stime = 0;
}

void fix_siginfo(struct thread *t, int signal) {
    siginfo_t *origin = &deferred_info[thread_index(t)], info;
    if (origin->si_signo == signal) info = *origin;
    else if (ptrace(PTRACE_GETSIGINFO, t->tid, 0, &info)) return;
    if (origin->si_signo == signal) origin->si_signo = 0;
    virtualize_siginfo(&info);
    ptrace(PTRACE_SETSIGINFO, t->tid, 0, &info);
}

// Stores the `rem` result of an interrupted nanosleep.
static void write_remaining_time(struct thread *t) {
    bool has_clock = syscall_number(t) == SYS_clock_nanosleep;
    uint64_t at = syscall_arg(t, has_clock ? 3 : 1);
    struct timespec rest = to_timespec(t->deadline > shared->now ? t->deadline - shared->now : 0);
    if (at && !(has_clock && syscall_arg(t, 1) & TIMER_ABSTIME)) write_memory(t, at, &rest, sizeof rest);
}

void interrupt_wait(struct thread *t) {
    // These error codes are internal to the kernel, and ask it to restart a syscall.
    enum { ERESTARTSYS = 512, ERESTARTNOHAND = 514 };
    nanos deadline = t->deadline;
    long call = syscall_number(t);
    bool waits_for_file =
        t->reason == WAIT_RETRY && (call == SYS_flock || call == SYS_fcntl || call == SYS_open || call == SYS_openat);
    bool follows_handler =
        deadline == NEVER
        && (t->reason == WAIT_FUTEX || t->reason == WAIT_READ || t->reason == WAIT_CHILD || waits_for_file);
    switch (t->reason) {
    case WAIT_DISK:
    case WAIT_VFORK:
    case WAIT_PREEMPTED:
    case WAIT_ZOMBIE: return;
    case WAIT_WRITE:  // The thread is already in its syscall.
    case WAIT_PARKED: return make_ready(t, RESUME_EXECUTE, 0);
    case WAIT_DESCHEDULED:
    case WAIT_PAUSE: return make_ready(t, RESUME_RESTART, 0);
    case WAIT_YIELD: return make_ready(t, RESUME_RETURN, 0);
    case WAIT_SLEEP: write_remaining_time(t); break;
    default: break;
    }
    if (t->reason != WAIT_SIGNAL || t->deferred_signals)
        make_ready(t, RESUME_INTERRUPT, follows_handler ? -ERESTARTSYS : -ERESTARTNOHAND);
    else
        make_ready(t, syscall_number(t) == SYS_rt_sigtimedwait ? RESUME_RESTART : RESUME_DISPATCH,
                   0);  // The syscall finds the signal.
    if (deadline != NEVER) t->restart_deadline = deadline;
}

void notice_signals(struct process *p, pid_t only) {
    uint64_t taken = 0;
    FOR_EACH_THREAD (t)
        if (t->process == p && (!only || t->tid == only)) await_signals(t);
    FOR_EACH_THREAD (t) {
        if (t->process != p || t->state != BLOCKED || t->waits_in_shim || (only && t->tid != only)) continue;
        struct status status = read_status(t);
        uint64_t shared_pending = effective(&status, status.shared_pending & ~status.blocked & ~taken);
        taken |= shared_pending;
        // rt_sigtimedwait waits for signals that are blocked.
        bool is_awaited = t->reason == WAIT_SIGNAL && (status.pending | status.shared_pending);
        if (shared_pending || is_awaited || effective(&status, status.pending & ~status.blocked)) interrupt_wait(t);
    }
    handle_deferred_work();
}

void notice_process_signals(struct process *p) { notice_signals(p, 0); }
