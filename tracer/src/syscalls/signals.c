// Handles the syscalls that wait for signals.
#include "syscalls/handlers.h"

#include "core/memory.h"
#include "core/resume.h"
#include "core/signals.h"
#include "core/threads.h"
#include "patch/redirect.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"

#include <errno.h>
#include <signal.h>
#include <sys/syscall.h>
#include <time.h>

static void suspend(struct thread *t) {
    uint64_t mask;
    bool has_mask = syscall_number(t) == SYS_rt_sigsuspend && read_memory(t, syscall_arg(t, 0), &mask, sizeof mask);
    // After an injected syscall, the handler would run before this syscall begins, which would then block forever.
    if (has_deliverable_signal(t, has_mask ? &mask : NULL))
        t->is_after_syscall ? return_from_syscall(t, -EINTR) : resume_thread(t);
    else block_thread(t, WAIT_SIGNAL, NEVER);
}

void on_wait_for_signal(struct thread *t) {
    if (redirect_to_shim(t)) return;
    if (syscall_number(t) != SYS_rt_sigtimedwait) return suspend(t);
    struct timespec time;
    nanos deadline = syscall_arg(t, 2) && read_memory(t, syscall_arg(t, 2), &time, sizeof time)
                         ? shared->now + to_nanos(time)
                         : NEVER;
    write_memory(t, scratch_address(t), &(struct timespec){0}, sizeof time);
    long signal =
        inject_syscall(t, SYS_rt_sigtimedwait,
                       (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1), scratch_address(t), syscall_arg(t, 3)});
    if (signal < 0) return block_thread(t, WAIT_SIGNAL, deadline);
    siginfo_t info;
    if (syscall_arg(t, 1) && read_memory(t, syscall_arg(t, 1), &info, sizeof info)) {
        virtualize_siginfo(&info);
        write_memory(t, syscall_arg(t, 1), &info, sizeof info);
    }
    return_from_syscall(t, signal);
}
