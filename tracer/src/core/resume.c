// Resumes a thread from the syscall before which it waits, and makes it execute other syscalls for the tracer. resume.h
// describes the interface.
#include "core/resume.h"

#include "base/log.h"
#include "core/bugs.h"
#include "core/events.h"
#include "core/observer.h"
#include "core/signals.h"
#include "core/threads.h"
#include "core/watchdog.h"
#include "shared/invariants.h"

#include <errno.h>
#include <linux/futex.h>
#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

uint64_t syscall_arg(struct thread *t, int index) { return REG_ARG(&t->registers, index); }

static void write_registers(struct thread *t, struct registers *r) {
    if (!set_registers(t->tid, r) && errno != ESRCH) fail("PTRACE_SETREGS");
}

void set_syscall_arg(struct thread *t, int index, uint64_t value) {
    REG_ARG(&t->registers, index) = value;
    if (!t->is_after_syscall && !t->waits_in_shim) write_registers(t, &t->registers);
}

void wake_in_shim(struct thread *t) {
    __atomic_store_n(&t->waits_in_shim, 0, __ATOMIC_SEQ_CST);
    syscall(SYS_futex, &t->waits_in_shim, FUTEX_WAKE, 1);
}

// Runs `t` to the next syscall-enter-stop, seccomp stop or syscall-exit-stop, and defers the signals that arrive
// meanwhile. Returns false if the thread has died.
static bool run_to_syscall_stop(struct thread *t, bool *is_filter) {
    for (;;) {
        if (ptrace(PTRACE_SYSCALL, t->tid, 0, 0) < 0) return false;
        int status = wait_for_stop(t);
        if (!WIFSTOPPED(status)) {
            accept_event(t->tid, status);
            return false;
        }
        int signal = WSTOPSIG(status);
        // This stop is left over from a PTRACE_INTERRUPT of the progress check.
        if (status >> 16 == PTRACE_EVENT_STOP) continue;
        *is_filter = status >> 16 == PTRACE_EVENT_SECCOMP;
        if ((signal & ~0x80) == SIGTRAP) return true;
        if (signal == SIGSEGV || signal == SIGBUS || signal == SIGILL)
            fail_with_bug(t, "faulted in a syscall of the tracer");
        defer_signal(t, signal);
    }
}

// Skips the syscall, and makes it end with `t->result`. From that result and from the signal's handler, the kernel
// decides whether to restart the syscall.
static void interrupt_syscall(struct thread *t, struct registers *r) {
    if (!t->is_after_syscall) {
        REG_SYSCALL(r) = -1;
        write_registers(t, r);
        if (!run_to_syscall_stop(t, &(bool){false})) return;
    }
    REG_SYSCALL(r) = syscall_number(t);
    REG_RESULT(r) = t->result;
    write_registers(t, r);
}

void resume_thread(struct thread *t) {
    assert_invariant(ONE_RUNNER, !shared->current || shared->current == t);
    if (t->waits_in_shim) return wake_in_shim(t);
    // The thread may have died in an injected syscall.
    if (t->state == EXITED) return;
    struct registers r = t->registers;
    bool executes_again = t->resumption == RESUME_RESTART || (t->resumption == RESUME_EXECUTE && t->is_after_syscall);
    if (t->resumption == RESUME_RETURN) {
        REG_SYSCALL(&r) = -1;
        REG_RESULT(&r) = t->result;
        write_registers(t, &r);
    } else if (t->resumption == RESUME_INTERRUPT) {
        interrupt_syscall(t, &r);
    } else if (executes_again) {
        prepare_syscall(&r, REG_PC(&r) - SYSCALL_SIZE, syscall_number(t));
        write_registers(t, &r);
        if (t->resumption == RESUME_EXECUTE) {
            t->dispatched_pc = REG_PC(&t->registers);
            t->dispatched_sp = REG_SP(&t->registers);
        }
    }
    t->resumption = RESUME_EXECUTE;
    t->is_after_syscall = false;
    resend_deferred_signals(t);
    int signal = t->stop_signal;
    t->stop_signal = 0;
    if (t->state == EXITED || continue_observed(t, signal) == 0) return;
    if (errno != ESRCH) fail("PTRACE_CONT");
    t->state = EXITING;
    if (t == shared->current) shared->current = NULL;
}

void return_from_syscall(struct thread *t, long result) {
    t->resumption = RESUME_RETURN;
    t->result = result;
    resume_thread(t);
}

// Runs the syscall that `t` is about to enter, and returns its result.
static long run_syscall(struct thread *t) {
    struct registers r;
    bool is_filter;
    do {
        if (!run_to_syscall_stop(t, &is_filter) || !get_registers(t->tid, &r)) return -ESRCH;
    } while (is_filter || is_syscall_entry(&r));
    return (long) REG_RESULT(&r);
}

static void load_args(struct registers *r, const uint64_t args[6]) {
    for (int i = 0; i < 6; i++) REG_ARG(r, i) = args[i];
}

static long inject_in_shim(struct thread *t, long number, const uint64_t args[6]) {
    enum resumption resumption = t->resumption;
    long result = t->result;
    assert_invariant(ONE_INJECTION, !shared->injection_done);
    t->injected.number = number;
    memcpy(t->injected.args, args, sizeof t->injected.args);
    t->resumption = RESUME_INJECT;
    watch_thread(t->tid);
    wake_in_shim(t);
    while (__atomic_load_n(&shared->injection_done, __ATOMIC_ACQUIRE) != t && t->state != EXITED)
        if (!handle_events()) wait_for_doorbell();
    watch_thread(0);
    shared->injection_done = NULL;
    long injected_result = t->result;
    t->resumption = resumption;
    t->result = result;
    return injected_result;
}

long inject_syscall(struct thread *t, long number, const uint64_t args[6]) {
    assert_tracer_has_turn();
    if (t->waits_in_shim) return inject_in_shim(t, number, args);
    struct registers r = t->registers;
    load_args(&r, args);
    // The program's own syscall instruction may have been patched by now.
    uint64_t instruction =
        t->process->syscall_instruction ? t->process->syscall_instruction : REG_PC(&r) - SYSCALL_SIZE;
    if (t->is_after_syscall) prepare_syscall(&r, instruction, number);
    else REG_SYSCALL(&r) = number;
    write_registers(t, &r);
    t->is_after_syscall = true;
    return run_syscall(t);
}

long execute_syscall(struct thread *t) {
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    return inject_syscall(t, syscall_number(t), args);
}

long inject_syscall_at(struct thread *t, uint64_t instruction, long number, const uint64_t args[6]) {
    assert_tracer_has_turn();
    struct registers r = t->registers;
    load_args(&r, args);
    prepare_syscall(&r, instruction, number);
    write_registers(t, &r);
    long result = run_syscall(t);
    write_registers(t, &t->registers);
    return result;
}

int run_to_syscall_exit(struct thread *t) {
    int status;
    do {
        ptrace(PTRACE_SYSCALL, t->tid, 0, 0);
        status = wait_for_stop(t);
    } while (status >> 16 == PTRACE_EVENT_STOP);
    return status;
}
