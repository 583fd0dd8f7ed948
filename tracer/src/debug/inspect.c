// Reports the threads of the node. inspect.h describes the interface.
#include "debug/inspect.h"

#include "arch/inspection.h"
#include "base/proc.h"
#include "core/breakpoints.h"
#include "core/observer.h"
#include "core/resume.h"
#include "core/threads.h"
#include "patch/instructions.h"
#include "protocol/debug_lines.h"
#include "record/signatures.h"
#include "shared/state.h"

#include <elf.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

static const char *name_state(const struct thread *t) {
    static const char *const reasons[] = {
        [WAIT_NONE] = "ready",      [WAIT_FUTEX] = "futex",    [WAIT_SLEEP] = "sleep",
        [WAIT_DISK] = "disk",       [WAIT_YIELD] = "ready",    [WAIT_POLL] = "poll",
        [WAIT_READ] = "read",       [WAIT_WRITE] = "write",    [WAIT_CHILD] = "child",
        [WAIT_SIGNAL] = "signal",   [WAIT_VFORK] = "child",    [WAIT_PREEMPTED] = "preempted",
        [WAIT_PARKED] = "spinning", [WAIT_PAUSE] = "ready",    [WAIT_ZOMBIE] = "ready",
        [WAIT_RETRY] = "retry",     [WAIT_WRITABLE] = "write", [WAIT_DESCHEDULED] = "ready"};
    if (t->state == BLOCKED) return reasons[t->reason];
    return t->state == RUNNING ? "running" : t->state == IN_KERNEL ? "kernel" : "ready";
}

static bool is_in_syscall(const struct thread *t) {
    return t->state == IN_KERNEL || (t->state == BLOCKED && t->reason != WAIT_PREEMPTED && t->reason != WAIT_PARKED);
}

// ptrace cannot read a thread that sleeps in the kernel. The last two fields of this file are its pointers.
static void read_sleeping_thread(struct thread *t, struct registers *r) {
    char text[256];
    *r = t->registers;
    char *last =
        read_proc(text, sizeof text, "%d/task/%d/syscall", t->process->pid, t->tid) ? strrchr(text, ' ') : NULL;
    char *pointers = last ? memrchr(text, ' ', last - text) : NULL;
    if (pointers) sscanf(pointers, "%llx %llx", &REG_SP(r), &REG_PC(r));
}

static void inspect_thread(struct thread *t) {
    struct registers r;
    float_registers floating = {0};
    bool is_in_shim = t->waits_in_shim;
    if (is_in_shim && !stop_in_shim(t)) return;
    if (!get_registers(t->tid, &r)) read_sleeping_thread(t, &r);
    // The shim uses neither the floating-point registers nor the thread pointer.
    ptrace(PTRACE_GETREGSET, t->tid, NT_PRFPREG, &(struct iovec){&floating, sizeof floating});
    uint64_t thread_pointer = get_thread_pointer(t->tid, &r);
    if (is_in_shim) {
        continue_observed(t, 0);
        restore_from_shim_stack(&r, shared->shim_stacks[thread_index(t)] + SHIM_STACK_SIZE);
    } else if (t->is_after_syscall) {
        // The thread has the registers of a syscall that the tracer has injected.
        r = t->registers;
    }
    unwind_stub(t, &r);
    emit_thread_view(
        &(struct thread_view){.pid = t->process->pid,
                              .tid = t->tid,
                              .vpid = t->vpid,
                              .vtid = t->vtid,
                              .state = name_state(t),
                              .syscall = is_in_syscall(t) ? syscall_name(syscall_number(t)) : "-",
                              .deadline = t->state == BLOCKED && t->deadline != NEVER ? (int64_t) t->deadline : -1,
                              .thread_pointer = thread_pointer,
                              .general = &r.all,
                              .general_size = sizeof r.all,
                              .floating = &floating,
                              .floating_size = sizeof floating});
}

void inspect_threads(void) {
    FOR_EACH_THREAD (t) {
        bool has_ended = t->state == EXITED || t->state == EXITING || (t->state == BLOCKED && t->reason == WAIT_ZOMBIE);
        if (!has_ended && t->process) inspect_thread(t);
    }
    emit_inspected();
}
