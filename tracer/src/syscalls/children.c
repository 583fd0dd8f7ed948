// Handles the syscalls with which a process exits or waits for a child. Each wait is tried with WNOHANG, and the thread
// is blocked if no child has changed its state.
#include "syscalls/handlers.h"

#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/virtual_pids.h"
#include "machine/clocks.h"
#include "machine/pids.h"
#include "patch/redirect.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"

#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>

void on_exit_group(struct thread *t) {
    mark_siblings_exiting(t);
    resume_thread(t);
}

// For wait4, an id below -1 names a process group. For waitid, the first argument says what the second one is.
static void translate_child(bool is_wait4, uint64_t args[6]) {
    int id = (int) args[!is_wait4];
    if (is_wait4) args[0] = (uint64_t) (id < -1 ? -to_former_pid(negate_id(id)) : to_former_pid(id));
    else if ((int) args[0] == P_PID || (int) args[0] == P_PGID) args[1] = (uint64_t) to_former_pid(id);
}

void on_wait_for_child(struct thread *t) {
    if (redirect_to_shim(t) || emulate_wait_for_tracee(t)) return;
    bool is_wait4 = syscall_number(t) == SYS_wait4;
    int options = is_wait4 ? 2 : 3;
    uint64_t args[6], at = scratch_address(t);
    union {
        siginfo_t info;
        char bytes[128];
    } found = {0};
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    translate_child(is_wait4, args);
    args[options] |= WNOHANG;
    if (!is_wait4) {
        args[2] = at;
        write_memory(t, at, &found, sizeof found);
    }
    long result = inject_syscall(t, syscall_number(t), args);
    if (!is_wait4) read_memory(t, at, &found, sizeof found);
    pid_t child = result < 0 ? 0 : is_wait4 ? (pid_t) result : found.info.si_pid;
    bool has_none = !result && !child;
    if (has_none && !(syscall_arg(t, options) & WNOHANG)) return block_thread(t, WAIT_CHILD, NEVER);
    if (child) virtualize_rusage(t, args[is_wait4 ? 3 : 4], false);
    int vpid = to_virtual_pid(child);
    if (is_wait4 && child) result = vpid;
    found.info.si_pid = vpid;
    found.info.si_utime = found.info.si_stime = 0;
    if (!is_wait4 && !result && syscall_arg(t, 2)) write_memory(t, syscall_arg(t, 2), &found, sizeof found);
    // A thread that keeps polling may be waiting for another thread.
    if (has_none && (shared->polls += POLLS_PER_STOP) >= MAX_POLLS_PER_TURN) yield_thread(t);
    else return_from_syscall(t, result);
}
