// Keeps the tables of the traced threads and processes. threads.h describes the interface.
#include "core/threads.h"

#include "base/capabilities.h"
#include "base/log.h"
#include "base/proc.h"
#include "base/run.h"
#include "core/kept_files.h"
#include "core/virtual_pids.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

struct process processes[MAX_PROCESSES];
int process_count;
int exit_status = -1;

struct thread *find_thread(pid_t tid) {
    FOR_EACH_THREAD (t)
        if (t->tid == tid && t->state != EXITED) return t;
    return NULL;
}

struct thread *find_or_add_thread(pid_t tid) {
    struct thread *known = find_thread(tid), *unused = NULL;
    if (known) return known;
    FOR_EACH_THREAD (t)
        if (!unused && t->state == EXITED) unused = t;
    if (!unused) {
        if (shared->thread_count == MAX_THREADS) fail("more than 4096 threads");
        unused = &shared->threads[shared->thread_count++];
    }
    *unused = (struct thread){.tid = tid, .vtid = assign_vpid(tid), .state = IN_KERNEL, .deadline = NEVER};
    return unused;
}

void join_process(struct thread *t, struct process *p) {
    t->process = p;
    t->is_go = p->is_go;
    t->vpid = to_virtual_pid(p->pid);
    t->address_space = (uint64_t) (p - processes + 1) << 48;
}

void open_memory(struct process *p) {
    char path[32];
    if (p->mem_fd >= 0) close(p->mem_fd);
    snprintf(path, sizeof path, "/proc/%d/mem", p->pid);
    p->mem_fd = open(path, O_RDWR | O_CLOEXEC);
    // Until its execve, a child of the tracer also has the reserved capability, and only an equal may open its memory.
    if (p->mem_fd < 0 && errno == EACCES) {
        use_reserved_capability(true);
        p->mem_fd = open(path, O_RDWR | O_CLOEXEC);
        use_reserved_capability(false);
    }
    // The process may have been killed meanwhile.
    if (p->mem_fd < 0 && errno != ESRCH && errno != ENOENT) fail(path);
}

struct process *add_process(pid_t pid, pid_t ppid) {
    int i = 0;
    while (i < process_count && processes[i].is_alive) i++;
    if (i == MAX_PROCESSES) fail("more than 1024 processes");
    processes[i] = (struct process){.pid = pid,
                                    .ppid = ppid,
                                    .is_alive = true,
                                    .pidfd = syscall(SYS_pidfd_open, pid, 0),
                                    .mem_fd = -1,
                                    .start_time = shared->now,
                                    .random_state = seed * 1000003 + counters.processes++};
    open_memory(&processes[i]);
    if (i == process_count) process_count++;
    return &processes[i];
}

void remove_thread(struct thread *t) {
    t->state = EXITED;
    release_kept_file(t);
    if (t == shared->current) shared->current = NULL;
    if (shared->table_owner == (uint32_t) thread_index(t) + 1) shared->table_owner = 0;
    if (t == shared->injection_done) shared->injection_done = NULL;
}

void mark_siblings_exiting(struct thread *t) {
    FOR_EACH_THREAD (other)
        if (other->process == t->process && other != t && other->state != EXITED) {
            remove_thread(other);
            other->state = EXITING;
        }
}

int exit_code(int status) { return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status); }

char state_in_kernel(struct thread *t) {
    char text[512];
    char *name_end =
        read_proc(text, sizeof text, "%d/task/%d/stat", t->process->pid, t->tid) ? strrchr(text, ')') : NULL;
    return name_end ? name_end[2] : '?';
}
