// Handles the ptrace events by which threads and processes are created and exit. lifecycle.h describes the interface.
#include "sched/lifecycle.h"

#include "arch/registers.h"
#include "base/run.h"
#include "core/cpu_usage.h"
#include "core/events.h"
#include "core/memory.h"
#include "core/observer.h"
#include "core/resume.h"
#include "core/signals.h"
#include "core/threads.h"
#include "core/traps.h"
#include "core/virtual_pids.h"
#include "debug/debugger.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "syscalls/futex.h"
#include "syscalls/timers.h"

#include <sched.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// Returns the flags of the clone call in which `parent` has stopped, or 0 for fork and vfork.
static uint64_t clone_flags(struct thread *parent, struct thread *child) {
    struct registers r;
    uint64_t flags = 0;
    if (!get_registers(parent->tid, &r)) return 0;
    if (REG_SYSCALL(&r) == SYS_clone3) read_memory(parent, REG_ARG(&r, 0), &flags, sizeof flags);
    if (REG_SYSCALL(&r) != SYS_clone) return flags;
    flags = REG_ARG(&r, 0);
    // Only musl still passes this flag. It takes the result of gettid from the word that parent_tid points to.
    if (flags & CLONE_DETACHED) write_memory(parent, REG_ARG(&r, 2), &child->vtid, sizeof child->vtid);
    return flags;
}

// Runs the parent to the end of its syscall, and replaces the result with the child's virtual id. Returns false if the
// parent was killed meanwhile.
static bool return_virtual_pid(struct thread *parent, pid_t child) {
    struct registers r;
    int status = run_to_syscall_exit(parent);
    if (!WIFSTOPPED(status)) {
        accept_event(parent->tid, status);
        return false;
    }
    if (get_registers(parent->tid, &r) && (long) REG_RESULT(&r) > 0) {
        REG_RESULT(&r) = (unsigned long) to_virtual_pid(child);
        set_registers(parent->tid, &r);
    }
    return true;
}

void on_clone_event(struct thread *parent, int event) {
    unsigned long tid;
    ptrace(PTRACE_GETEVENTMSG, parent->tid, 0, &tid);
    struct thread *child = find_or_add_thread((pid_t) tid);
    uint64_t flags = clone_flags(parent, child);
    child->account = parent->account;
    child->lists_used_files = parent->lists_used_files;
    if (flags & CLONE_THREAD) {
        join_process(child, parent->process);
        counters.threads++;
    } else {
        join_process(child, add_process((pid_t) tid, parent->process->pid));
        struct process *created = child->process, *old = parent->process;
        // The child's memory is a copy, so it has the same shim and the same patches.
        created->shim_entry = old->shim_entry;
        created->syscall_instruction = old->syscall_instruction;
        created->has_readiness_fd = old->has_readiness_fd;
        created->fault_action = old->fault_action;
        created->next_stub = old->next_stub;
        created->groups = old->groups;
        memcpy(created->output_files, old->output_files, sizeof created->output_files);
        memcpy(created->tried_sites, old->tried_sites, sizeof created->tried_sites);
        created->shares_memory = flags & CLONE_VM || event == PTRACE_EVENT_VFORK;
        created->vfork_parent = event == PTRACE_EVENT_VFORK ? parent->tid : 0;
        if (!created->shares_memory) remove_inherited_traps(old, created);
        // Such a child also shares the parent's private futexes.
        if (flags & CLONE_VM && flags & CLONE_FILES) child->address_space = parent->address_space;
    }
    make_ready(child, RESUME_EXECUTE, 0);
    if (event != PTRACE_EVENT_VFORK) {
        if (return_virtual_pid(parent, (pid_t) tid)) continue_observed(parent, 0);
        return;
    }
    block_thread(parent, WAIT_VFORK, NEVER);
    continue_observed(parent, 0);
}

void on_vfork_done(struct thread *parent) {
    unsigned long tid;
    ptrace(PTRACE_GETEVENTMSG, parent->tid, 0, &tid);
    // The parent may be in its next vfork by the time that this child exits.
    struct thread *child = find_thread((pid_t) tid);
    if (child && child->process) child->process->vfork_parent = 0;
    if (return_virtual_pid(parent, (pid_t) tid)) make_ready(parent, RESUME_EXECUTE, 0);
}

void await_vfork_parent(struct process *child) {
    struct thread *parent = child->vfork_parent ? find_thread(child->vfork_parent) : NULL;
    child->vfork_parent = 0;
    while (parent && parent->state == BLOCKED && parent->reason == WAIT_VFORK)
        accept_event(parent->tid, wait_for_stop(parent));
}

// Delivers SIGCHLD and wakes the waiting threads right now, so that the order does not depend on real time.
static void notify_parent(struct process *parent) {
    notice_process_signals(parent);
    FOR_EACH_THREAD (t)
        if (t->process == parent && t->state == BLOCKED && t->reason == WAIT_CHILD) make_ready(t, RESUME_RESTART, 0);
}

static struct process *find_parent(const struct process *child) {
    for (struct process *p = processes; p < processes + process_count; p++)
        if (p->is_alive && p->pid == child->ppid) return p;
    return NULL;
}

// The kernel has given the children of an exited process to the nearest subreaper, including those that are zombies.
static void notify_ancestors(const struct process *exited) {
    struct process *parent = find_parent(exited), *reaper = parent;
    while (reaper && !reaper->is_subreaper) reaper = find_parent(reaper);
    for (struct process *p = processes; reaper && p < processes + process_count; p++)
        if (p->ppid == exited->pid) p->ppid = reaper->pid;
    if (parent) notify_parent(parent);
    if (reaper && reaper != parent && reaper->is_alive) notify_parent(reaper);
}

void on_exit_event(struct thread *t, int status) {
    struct process *p = t->process;
    bool was_exiting = t->state == EXITING;
    remove_thread(t);
    shared->fd_epoch++;
    if (!p) return;
    if (t->tid == p->pid) {
        account_exit(p, last_event_cpu);
        release_from_debugger(p, status);
        await_vfork_parent(p);
        p->is_alive = false;
        disarm_timers(p);
        close(p->pidfd);
        close(p->mem_fd);
        FOR_EACH_THREAD (other)
            if (other->process == p && other->state != EXITED) remove_thread(other);
        if (p == processes) exit_status = status;
        if (p->reported_status) *p->reported_status = status;
        notify_ancestors(p);
    } else if (WIFSIGNALED(status)) {
        // A fatal signal terminates the whole process.
        return mark_siblings_exiting(t);
    } else if (was_exiting) {
        return;
    }
    wake_changed_futexes();
}
