// Chooses the shim's handler for a syscall. The shim runs inside each traced process, in place of most syscalls that
// may block, because a ptrace stop takes several times as long. patch/ redirects the syscalls here.
//
// The shim has no C library and no writable data, and must not use floating-point or vector registers.
#include "shim/entry.h"

#include "shared/clock.h"
#include "shim/handlers.h"

#include <sys/syscall.h>
#include <sys/sysinfo.h>

// A JVM calls sysinfo in each iteration of its compiler threads.
static bool shim_sysinfo(struct syscall *call) {
    call->number = raw_syscall(call);
    if (!call->number) virtualize_sysinfo((struct sysinfo *) call->args[0]);
    return true;
}

// The kernel checks the pointers. machine/processor.h says why the results are 0.
static bool shim_getcpu(struct syscall *call) {
    call->number = raw_syscall(call);
    for (int i = 0; i < 2 && !call->number && shared->processors; i++)
        if (call->args[i]) *(unsigned *) call->args[i] = 0;
    return true;
}

static bool call_handler(struct thread *t, struct syscall *call) {
    switch (call->number) {
    case SYS_futex: return shim_futex(t, call);
    case SYS_accept4:
    case SYS_recvfrom:
    case SYS_read: return shim_read(t, call);
    case SYS_write: return shim_write(call);
    case SYS_ppoll: return shim_ppoll(t, call);
    case SYS_select:
    case SYS_pselect6: return shim_select(t, call);
    case SYS_poll:
    case SYS_epoll_wait:
    case SYS_epoll_pwait: return shim_poll(t, call);
    case SYS_sched_yield: return shim_yield(t, call);
    case SYS_sysinfo: return shim_sysinfo(call);
    case SYS_getcpu: return shim_getcpu(call);
    case SYS_getpid:
    case SYS_gettid: call->number = call->number == SYS_getpid ? t->vpid : t->vtid; return true;
    case SYS_nanosleep:
    case SYS_clock_nanosleep: return shim_sleep(t, call);
    case SYS_timerfd_settime: return shim_set_timerfd(t, call);
    case SYS_open:
    case SYS_openat: return shim_open(t, call, call->number == SYS_openat);
    case SYS_stat:
    case SYS_lstat:
    case SYS_access:
    case SYS_readlink: return shim_path_call(t, call, 0);
    case SYS_fstat: return shared->sealed.is_enabled && shim_file_status(call);
    case SYS_newfstatat:
    case SYS_statx:
    case SYS_readlinkat:
    case SYS_faccessat:
    case SYS_faccessat2: return shim_path_call(t, call, 1);
    default: return false;
    }
}

// Only the current thread can get here. If there is none, this function faults, and the tracer ends the run.
__attribute__((used)) bool shim_dispatch(struct syscall *call) {
    struct thread *t = shared->current;
    bool is_from_vdso = is_shim_address(((struct entry_frame *) call)->return_address);
    if (t->deferred_signals) return false;
    // The tracer makes a thread pause that has made too many syscalls.
    if (!is_from_vdso && ++shared->calls > MAX_TURN_CALLS) return false;
    uint64_t number = call->number;
    bool is_handled = call_handler(t, call);
    if (shared->is_observed && is_handled && !t->deferred_signals)
        raw_syscall(&(struct syscall){ANSWERED_IN_SHIM, {(uint64_t) call, number}});
    if (is_from_vdso) {
        // The vDSO does not repeat its yield, and asks for any signals itself.
        t->resumption = RESUME_EXECUTE;
    } else if (is_handled && t->deferred_signals) {
        // Signals have arrived meanwhile. The thread stops at its syscall instruction, and gets the result there.
        t->resumption = RESUME_RETURN;
        t->result = (long) call->number;
        call->number = number;
        return false;
    }
    return is_handled;
}
