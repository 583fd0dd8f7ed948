// Observes the beginning and the end of every syscall. observer.h describes the interface.
#include "core/observer.h"

#include "arch/registers.h"
#include "core/memory.h"
#include "core/threads.h"
#include "core/traps.h"

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

// The observer's filter passes this value to the tracer. The other filter passes 0.
enum { ONLY_OBSERVED = 1 };

// These belong to PTRACE_GET_SYSCALL_INFO, which older C libraries lack.
static const int GET_SYSCALL_INFO = 0x420e;
enum { AT_SYSCALL_EXIT = 2 };

// The kernel's results from ERESTARTSYS to ERESTART_RESTARTBLOCK never reach a program.
enum { FIRST_RESTART_ERROR = 512, LAST_RESTART_ERROR = 516 };

// Holds what the observer knows about the thread in the same slot of the thread table.
static struct observed {
    pid_t tid;
    bool is_in_call;   // Its syscall has begun, and has not ended.
    bool awaits_exit;  // The observer, not the scheduler, has asked for its next syscall-exit-stop.
    uint64_t pc;       // Its syscall returns to this address, unless the tracer restarts it.
} observed[MAX_THREADS];

static struct observer observer;

// Until the first execve has succeeded, the syscalls are those of the tracer's own child.
static bool has_command_started;

void start_observing(struct observer given) {
    observer = given;
    shared->is_observed = true;
}

bool install_observer_filter(void) {
    if (!shared->is_observed) return true;
    struct sock_filter code[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer) + 4),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SHIM_ADDRESS >> 32, 0, 3),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ANSWERED_IN_SHIM, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE | ONLY_OBSERVED),
    };
    struct sock_fprog program = {sizeof code / sizeof *code, code};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

static struct observed *observed_of(struct thread *t) {
    struct observed *o = &observed[thread_index(t)];
    if (o->tid != t->tid) *o = (struct observed){.tid = t->tid};
    return o;
}

static void observe_answer_of_shim(struct thread *t, struct registers *r) {
    struct syscall call;
    if (!read_memory(t, REG_ARG(r, 0), &call, sizeof call)) return;
    long result = (long) call.number;
    call.number = REG_ARG(r, 1);
    observer.on_begin(t, &call);
    observer.on_end(t, result);
}

static void observe_entry(struct thread *t) {
    struct observed *o = observed_of(t);
    struct registers r;
    if (!has_command_started || !t->process || t->state == EXITING || !get_registers(t->tid, &r)) return;
    if (REG_SYSCALL(&r) == TAKE_SIGNALS) return;
    if (REG_SYSCALL(&r) == ANSWERED_IN_SHIM) return observe_answer_of_shim(t, &r);
    struct syscall call = {REG_SYSCALL(&r), {0}};
    for (int i = 0; i < 6; i++) call.args[i] = REG_ARG(&r, i);
    // A call that is entered again after an injected syscall may have real ids and replaced paths as its arguments.
    bool is_entered_again = t->dispatched_pc == REG_PC(&r) && t->dispatched_sp == REG_SP(&r);
    if (!is_entered_again) observer.on_begin(t, &call);
    o->pc = REG_PC(&r);
    o->is_in_call = call.number != SYS_exit && call.number != SYS_exit_group && call.number != SYS_rt_sigreturn;
    if (!o->is_in_call) observer.on_end(t, 0);
}

// The thread that has called execve continues under the id of its thread group leader.
static void observe_exec(struct thread *leader) {
    unsigned long tid = 0;
    ptrace(PTRACE_GETEVENTMSG, leader->tid, 0, &tid);
    struct thread *caller = find_thread((pid_t) tid);
    if (caller && observed_of(caller)->is_in_call) observer.on_end(caller, 0);
    observed_of(leader)->is_in_call = false;
    has_command_started = true;
}

static bool is_at_syscall_exit(struct thread *t) {
    uint8_t kind = 0;
    return ptrace(GET_SYSCALL_INFO, t->tid, sizeof kind, &kind) > 0 && kind == AT_SYSCALL_EXIT;
}

static void observe_exit(struct thread *t, struct observed *o) {
    struct registers r;
    o->is_in_call = false;
    if (!get_registers(t->tid, &r) || REG_PC(&r) != o->pc) return;
    long result = (long) REG_RESULT(&r);
    // With a timeout, a call on a socket fails when the progress check interrupts it. The tracer restarts that call.
    if (result == -EINTR && t->interrupted_turn == shared->turns) return;
    if (result > -FIRST_RESTART_ERROR || result < -LAST_RESTART_ERROR) observer.on_end(t, result);
}

long continue_observed(struct thread *t, int signal) {
    if (t->tid == single_stepped_tid) return ptrace(PTRACE_SINGLESTEP, t->tid, 0, signal);
    if (!shared->is_observed) return ptrace(PTRACE_CONT, t->tid, 0, signal);
    struct observed *o = observed_of(t);
    if (o->is_in_call && is_at_syscall_exit(t)) observe_exit(t, o);
    o->awaits_exit = o->is_in_call;
    return ptrace(o->awaits_exit ? PTRACE_SYSCALL : PTRACE_CONT, t->tid, 0, signal);
}

static bool is_only_observed(struct thread *t) {
    unsigned long value = 0;
    return ptrace(PTRACE_GETEVENTMSG, t->tid, 0, &value) == 0 && value == ONLY_OBSERVED;
}

bool observe_event(struct thread *t, int status) {
    if (!shared->is_observed) return false;
    struct observed *o = observed_of(t);
    bool is_own_stop = o->awaits_exit && WIFSTOPPED(status) && WSTOPSIG(status) == (SIGTRAP | 0x80);
    o->awaits_exit = false;
    if (status >> 16 == PTRACE_EVENT_EXEC) observe_exec(t);
    if (status >> 16 == PTRACE_EVENT_SECCOMP) {
        observe_entry(t);
        is_own_stop = is_only_observed(t) && t->state != IN_KERNEL;
        if (!is_own_stop) t->interrupted_turn = 0;
    }
    if (!is_own_stop) return false;
    // Any stop cancels a pending PTRACE_INTERRUPT, so the request of the progress check has to be repeated.
    if (t == shared->current && t->interrupted_turn == shared->turns) ptrace(PTRACE_INTERRUPT, t->tid, 0, 0);
    continue_observed(t, 0);
    return true;
}
