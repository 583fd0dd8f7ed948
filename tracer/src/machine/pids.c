// Handles the syscalls that take or return process ids, and translates between virtual and real ids. pids.h describes
// the interface.
#include "machine/pids.h"

#include "base/proc.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/virtual_pids.h"
#include "patch/redirect.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/capability.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

void on_getpid(struct thread *t) {
    if (redirect_to_shim(t)) return;
    if (syscall_number(t) == SYS_getppid)
        return_from_syscall(t, t->vpid == INIT_PID ? 0 : to_virtual_pid(t->process->ppid));
    else return_from_syscall(t, syscall_number(t) == SYS_getpid ? t->vpid : t->vtid);
}

void on_set_subreaper(struct thread *t) {
    t->process->is_subreaper = syscall_arg(t, 1);
    if (runs_supervisor(t->process->pid)) {
        assign_init_pid(t->process->pid);
        t->vpid = t->vtid = INIT_PID;
    }
    resume_thread(t);
}

int negate_id(int id) { return id == INT_MIN ? UNUSED_PID : -id; }

static void translate_arg(struct thread *t, int index, pid_t (*translate)(int)) {
    int id = (int) syscall_arg(t, index);
    pid_t pid = translate(id);
    if (pid != id) set_syscall_arg(t, index, (uint64_t) pid);
}

void on_pid_args(struct thread *t) {
    // The handlers of the syscalls that take a pidfd keep a program from doing more than wait for the tracer.
    translate_arg(t, 0, syscall_number(t) == SYS_pidfd_open ? to_visible_pid : to_real_pid);
    if (syscall_number(t) == SYS_kcmp) translate_arg(t, 1, to_real_pid);
    if (syscall_number(t) == SYS_setpgid) translate_arg(t, 1, to_real_group);
    resume_thread(t);
}

void on_getpgid(struct thread *t) {
    pid_t pid = to_visible_pid((int) syscall_arg(t, 0));
    return_from_syscall(t, to_virtual_pid((pid_t) inject_syscall(t, syscall_number(t), (uint64_t[6]){(uint64_t) pid})));
}

pid_t pid_of_pidfd(struct thread *t, int fd) {
    char text[1024] = "", link[48];
    pid_t pid = 0;
    snprintf(link, sizeof link, "/proc/%d/fd/%d", t->tid, fd);
    if (readlink(link, text, sizeof text - 1) > 0 && sscanf(text, "/proc/%d", &pid) == 1) return pid;
    const char *line = read_proc(text, sizeof text, "%d/fdinfo/%d", t->tid, fd) ? strstr(text, "\nPid:") : NULL;
    return line ? atoi(line + strlen("\nPid:")) : 0;
}

void on_pidfd_call(struct thread *t) {
    pid_t pid = pid_of_pidfd(t, (int) syscall_arg(t, 0));
    if (pid > 0 && !is_own_pid(pid)) return_from_syscall(t, -EPERM);
    else resume_thread(t);
}

// As the owner of a file descriptor, a negative id names a process group.
static pid_t to_real_owner(int id) { return id < 0 ? -to_real_group(negate_id(id)) : to_real_pid(id); }

static int to_virtual_owner(pid_t pid) { return pid < 0 ? -to_virtual_pid(-pid) : to_virtual_pid(pid); }

// Executes a syscall that writes an id at `offset` into the struct to which its argument at `index` points.
static void return_pid_in_memory(struct thread *t, int index, size_t offset) {
    uint64_t args[6], at = syscall_arg(t, index) + offset;
    int id;
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    long result = inject_syscall(t, syscall_number(t), args);
    if (result >= 0 && read_memory(t, at, &id, sizeof id)) write_memory(t, at, &(int){to_virtual_owner(id)}, sizeof id);
    return_from_syscall(t, result);
}

// Resumes the thread with a copy of `value` in place of what its argument at `index` points to.
static void resume_with_copy(struct thread *t, int index, const void *value, size_t size) {
    if (!write_memory(t, scratch_address(t), value, size)) return return_from_syscall(t, -EFAULT);
    set_syscall_arg(t, index, scratch_address(t));
    resume_thread(t);
}

static void set_owner(struct thread *t) {
    struct f_owner_ex owner;
    if (!read_memory(t, syscall_arg(t, 2), &owner, sizeof owner)) return return_from_syscall(t, -EFAULT);
    owner.pid = owner.type == F_OWNER_PGRP ? to_real_group(owner.pid) : to_real_pid(owner.pid);
    resume_with_copy(t, 2, &owner, sizeof owner);
}

// The result of F_GETOWN for a process group could not be told from an error.
static long get_owner(struct thread *t) {
    struct f_owner_ex owner;
    long error = inject_syscall(t, SYS_fcntl, (uint64_t[6]){syscall_arg(t, 0), F_GETOWN_EX, scratch_address(t)});
    if (error || !read_memory(t, scratch_address(t), &owner, sizeof owner)) return error;
    return to_virtual_owner(owner.type == F_OWNER_PGRP ? -owner.pid : owner.pid);
}

void on_fcntl_owner(struct thread *t) {
    switch ((int) syscall_arg(t, 1)) {
    case F_SETOWN: translate_arg(t, 2, to_real_owner); return resume_thread(t);
    case F_GETOWN: return return_from_syscall(t, get_owner(t));
    case F_SETOWN_EX: return set_owner(t);
    case F_GETOWN_EX: return return_pid_in_memory(t, 2, offsetof(struct f_owner_ex, pid));
    default: return return_pid_in_memory(t, 2, offsetof(struct flock, l_pid));
    }
}

void on_get_owner_ioctl(struct thread *t) { return_pid_in_memory(t, 2, 0); }

void on_set_owner_ioctl(struct thread *t) {
    int id;
    if (!read_memory(t, syscall_arg(t, 2), &id, sizeof id)) return return_from_syscall(t, -EFAULT);
    pid_t pid = (unsigned) syscall_arg(t, 1) == TIOCSPGRP ? to_real_group(id) : to_real_owner(id);
    resume_with_copy(t, 2, &pid, sizeof pid);
}

void on_peercred(struct thread *t) { return_pid_in_memory(t, 3, 0); }

bool is_foreign_cpu_clock(int clock) {
    // The lowest three bits of a negative id give the kind of the clock, and the others the complement of a process id.
    return clock < 0 && to_real_pid(~(clock >> 3)) == UNUSED_PID;
}

void on_timer_create(struct thread *t) {
    int clock = (int) syscall_arg(t, 0);
    struct sigevent event;
    if (is_foreign_cpu_clock(clock)) return return_from_syscall(t, -EINVAL);
    // syscalls/timers.c cannot fire a timer on the CPU clock of another thread. With a virtual id, the call fails, and
    // profilers fall back to setitimer.
    bool counts_cpu = clock < 0 || clock == CLOCK_THREAD_CPUTIME_ID;
    if (counts_cpu || !read_memory(t, syscall_arg(t, 1), &event, sizeof event) || event.sigev_notify != SIGEV_THREAD_ID)
        return resume_thread(t);
    event._sigev_un._tid = to_real_pid(event._sigev_un._tid);
    resume_with_copy(t, 1, &event, sizeof event);
}

// A program of root gets the whole bounding set. If that is more than its caller has kept, Linux turns the
// randomization of addresses on again, although no_new_privs withholds the capabilities.
static void shrink_bounding_set(struct thread *t) {
    struct __user_cap_data_struct wanted;
    if (geteuid() || !read_memory(t, syscall_arg(t, 1), &wanted, sizeof wanted)) return;
    uint32_t kept = wanted.permitted | wanted.inheritable;
    for (unsigned capability = 0; capability < 32; capability++)
        if (!(kept >> capability & 1)) inject_syscall(t, SYS_prctl, (uint64_t[6]){PR_CAPBSET_DROP, capability});
}

void on_capabilities(struct thread *t) {
    uint64_t header = syscall_arg(t, 0), at = header + offsetof(struct __user_cap_header_struct, pid);
    int vpid;
    if (!read_memory(t, at, &vpid, sizeof vpid)) return resume_thread(t);
    if (syscall_number(t) == SYS_capset) shrink_bounding_set(t);
    // The header cannot be copied, because the kernel may write the version that it prefers into it.
    write_memory(t, at, &(int){to_real_pid(vpid)}, sizeof vpid);
    long result = inject_syscall(t, syscall_number(t), (uint64_t[6]){header, syscall_arg(t, 1)});
    write_memory(t, at, &vpid, sizeof vpid);
    return_from_syscall(t, result);
}

void on_set_tid_address(struct thread *t) {
    t->tid_address = syscall_arg(t, 0);
    inject_syscall(t, syscall_number(t), (uint64_t[6]){t->tid_address});
    return_from_syscall(t, t->vtid);
}

void on_set_robust_list(struct thread *t) {
    // This is the distance between the two fields in the GNU C library's struct pthread.
    enum { TID_TO_ROBUST_LIST = 16 };
    if (syscall_arg(t, 0) == t->tid_address + TID_TO_ROBUST_LIST)
        write_memory(t, t->tid_address, &t->tid, sizeof t->tid);
    resume_thread(t);
}
