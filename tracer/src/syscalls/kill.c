// Handles the syscalls that send signals. The kernel only ever gets the id of a single process or thread of this run,
// so the tracer itself finds the receivers of a signal to a process group or to all processes.
#include "syscalls/handlers.h"

#include "core/events.h"
#include "core/resume.h"
#include "core/signals.h"
#include "core/threads.h"
#include "core/virtual_pids.h"
#include "core/watchdog.h"
#include "machine/pids.h"
#include "shared/run_queue.h"

#include <errno.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_SIGNAL = 64, ALL_PROCESSES = -1 };

// This flag of pidfd_send_signal is missing in older headers.
enum { PIDFD_TO_GROUP = 4 };

// Describes a syscall that sends a signal to one receiver.
struct sending {
    long number;
    uint64_t args[6];
    pid_t receiver;  // The kernel's id of the process or thread, or 0 or less if that is unknown.
    int signal;
    bool is_to_thread;
};

// Emulates SIGSTOP and SIGCONT by withholding turns. The kernel never sees the SIGSTOP, because resuming a thread with
// ptrace would end the stop.
static void pause_process(struct process *p, bool is_paused) {
    FOR_EACH_THREAD (t)
        if (t->state != EXITED && t->process == p) t->is_paused = is_paused;
    shared->fd_epoch++;
}

// Makes `t` send the signal, and waits until the receiver has noticed it. Returns the result of the syscall.
static long send_signal(struct thread *t, const struct sending *sending) {
    struct thread *receiver = sending->receiver > 0 ? find_thread(sending->receiver) : NULL;
    struct process *p = receiver ? receiver->process : NULL;
    int signal = sending->signal;
    if (p && (signal == SIGSTOP || signal == SIGCONT)) pause_process(p, signal == SIGSTOP);
    if (p && signal == SIGSTOP) return 0;
    long result = inject_syscall(t, sending->number, sending->args);
    if (!p || !signal) return result;
    // A sender that has killed itself has no result.
    bool is_killed = signal == SIGKILL && p->pid == sending->receiver && (!result || p == t->process);
    while (is_killed && p->is_alive) {
        watch_thread(p->pid);
        handle_event(0);
    }
    watch_thread(0);
    if (p->is_alive) notice_signals(p, sending->is_to_thread ? sending->receiver : 0);
    return result;
}

// Linux protects process 1 from the signals for which it is not prepared.
static bool is_ignored_by_init(pid_t init, int signal) {
    struct thread *leader = find_thread(init);
    return leader && signal && signal != SIGCONT && !is_caught_or_blocked(leader, signal);
}

static long send_to_process(struct thread *t, pid_t pid, int signal) {
    if (to_virtual_pid(pid) == INIT_PID && is_ignored_by_init(pid, signal)) return 0;
    return send_signal(t, &(struct sending){SYS_kill, {(uint64_t) pid, (uint64_t) signal}, pid, signal, false});
}

static bool is_receiver(struct thread *t, struct process *p, pid_t group) {
    if (!p->is_alive) return false;
    if (group != ALL_PROCESSES) return getpgid(p->pid) == group;
    return p != t->process && p != processes && p->pid != to_real_pid(INIT_PID);
}

// `group` is the kernel's id of a process group, or ALL_PROCESSES. The sender comes last, because it may not survive.
static long send_to_group(struct thread *t, pid_t group, int signal) {
    bool has_zombie_leader =
        group != ALL_PROCESSES && !find_thread(group) && is_own_pid(group) && getpgid(group) == group;
    long result = has_zombie_leader ? 0 : -ESRCH;
    for (int i = 0; i <= process_count && t->state != EXITED; i++) {
        struct process *p = i < process_count ? &processes[i] : t->process;
        if ((i < process_count && p == t->process) || !is_receiver(t, p, group)) continue;
        long error = send_to_process(t, p->pid, signal);
        if (result) result = error;
    }
    return result;
}

static long send_through_pidfd(struct thread *t, struct sending *sending) {
    pid_t pid = sending->receiver = pid_of_pidfd(t, (int) sending->args[0]);
    if (pid == getpid()) return 0;
    if (pid > 0 && !is_own_pid(pid)) return -ESRCH;
    if (pid > 0 && sending->args[3] == PIDFD_TO_GROUP) return send_to_group(t, pid, sending->signal);
    return send_signal(t, sending);
}

static long execute_kill(struct thread *t) {
    long number = syscall_number(t);
    int index = number == SYS_tgkill || number == SYS_rt_tgsigqueueinfo, id = (int) syscall_arg(t, index);
    struct sending sending = {number, .signal = (int) syscall_arg(t, index + 1),
                              .is_to_thread = index || number == SYS_tkill};
    for (int i = 0; i < 6; i++) sending.args[i] = syscall_arg(t, i);
    if (sending.signal < 0 || sending.signal > MAX_SIGNAL) return -EINVAL;
    if (number == SYS_pidfd_send_signal) return send_through_pidfd(t, &sending);
    if (number == SYS_kill && id <= 0) {
        pid_t group = id == ALL_PROCESSES ? id : id ? to_real_group(negate_id(id)) : getpgid(t->process->pid);
        return group > 0 || id == ALL_PROCESSES ? send_to_group(t, group, sending.signal) : -ESRCH;
    }
    // Programs check whether their parent is alive, so the tracer exists for them, and ignores all signals.
    if (to_visible_pid(id) == getpid()) return 0;
    for (int i = 0; i <= index; i++) sending.args[i] = (uint64_t) to_real_pid((int) sending.args[i]);
    sending.receiver = (pid_t) sending.args[index];
    if (id == INIT_PID && is_ignored_by_init(sending.receiver, sending.signal)) return 0;
    return send_signal(t, &sending);
}

void on_kill(struct thread *t) {
    long result = execute_kill(t);
    if (t->is_paused && t->state != EXITED) make_ready(t, RESUME_RETURN, result);
    else return_from_syscall(t, result);
}
