// Confines the syscalls for priorities to the threads of this run. priorities.h describes the interface.
#include "machine/priorities.h"

#include "base/proc.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/virtual_pids.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_NICE = 19 };

// The constants of ioprio_set for a thread, a group and a user are those of setpriority plus this.
static int offset_of_kinds(struct thread *t) {
    return syscall_number(t) == SYS_ioprio_get || syscall_number(t) == SYS_ioprio_set;
}

static long execute_for(struct thread *t, pid_t tid) {
    long number = syscall_number(t), own_nice = getpriority(PRIO_PROCESS, 0), value = (int) syscall_arg(t, 2);
    if (number == SYS_setpriority && value <= MAX_NICE) value += own_nice;
    uint64_t kind = (uint64_t) PRIO_PROCESS + (uint64_t) offset_of_kinds(t);
    long result = inject_syscall(t, number, (uint64_t[6]){kind, (uint64_t) tid, (uint64_t) value});
    // The syscall returns 20 minus the nice value.
    return number == SYS_getpriority && result > 0 ? result + own_nice : result;
}

static uint32_t real_user(struct thread *t) {
    if (shared->sealed.simulates_accounts) return t->account.user.real;
    char text[512];
    const char *line = read_proc(text, sizeof text, "%d/status", t->tid) ? strstr(text, "\nUid:") : NULL;
    return line ? (uint32_t) strtoul(line + strlen("\nUid:"), NULL, 10) : UINT32_MAX;
}

// The result for several threads is the highest of their priorities.
static long combine(struct thread *t, long so_far, long result) {
    if (so_far == -ESRCH || result < 0) return result;
    bool is_higher = syscall_number(t) == SYS_ioprio_get ? result < so_far : result > so_far;
    return so_far >= 0 && is_higher ? result : so_far;
}

// The kernel would include all processes of a user, and those that share the group of the tracer.
static long execute_for_each(struct thread *t, int kind, int id) {
    pid_t group = id ? to_real_group(id) : getpgid(t->tid);
    uint32_t user = id ? (uint32_t) id : real_user(t);
    long result = -ESRCH;
    FOR_EACH_THREAD (other) {
        if (other->state == EXITED || other->state == EXITING) continue;
        if (kind == PRIO_PGRP ? getpgid(other->tid) == group : real_user(other) == user)
            result = combine(t, result, execute_for(t, other->tid));
    }
    return result;
}

void on_priority(struct thread *t) {
    int kind = (int) syscall_arg(t, 0) - offset_of_kinds(t), id = (int) syscall_arg(t, 1);
    if (kind == PRIO_PROCESS) return_from_syscall(t, execute_for(t, to_real_pid(id)));
    else if (kind == PRIO_PGRP || kind == PRIO_USER) return_from_syscall(t, execute_for_each(t, kind, id));
    else return_from_syscall(t, -EINVAL);
}
