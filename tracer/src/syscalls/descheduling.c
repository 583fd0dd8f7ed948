// Takes the processor from a thread before some of its writes. descheduling.h describes the interface.
#include "syscalls/descheduling.h"

#include "base/run.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "disk/disk.h"
#include "patch/redirect.h"
#include "shared/output_writes.h"
#include "shared/run_queue.h"

#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static bool has_sibling(const struct thread *t) {
    FOR_EACH_THREAD (other)
        if (other != t && other->state != EXITED && other->process == t->process) return true;
    return false;
}

// A command that is no node is Maelstrom, whose children are the nodes. Its log must not delay its clients.
static bool belongs_to_node(const struct thread *t) { return is_controlled || t->process != processes; }

bool may_print(long number) {
    return shared->deschedules && (number == SYS_write || number == SYS_writev || number == SYS_pwritev2);
}

// Returns zeros if the descriptor is closed.
static struct file_id file_of(const struct process *p, int fd) {
    char path[48];
    struct stat s;
    snprintf(path, sizeof path, "/proc/%d/fd/%d", p->pid, fd);
    return stat(path, &s) ? (struct file_id){0} : (struct file_id){s.st_dev, s.st_ino};
}

void note_output_files(struct process *p) {
    if (!shared->deschedules) return;
    p->output_files[0] = file_of(p, STDOUT_FILENO);
    p->output_files[1] = file_of(p, STDERR_FILENO);
}

// A careful node keeps a duplicate of stdout for its messages, and points the descriptor 1 at stderr.
static bool is_output(const struct process *p, int fd) {
    if (fd == STDOUT_FILENO || fd == STDERR_FILENO) return true;
    struct file_id file = file_of(p, fd);
    for (int i = 0; i < 2; i++)
        if (file.inode && file.inode == p->output_files[i].inode && file.device == p->output_files[i].device)
            return true;
    return false;
}

// Returns how many bytes the thread is about to write.
static uint64_t length_of_write(struct thread *t) {
    if (syscall_number(t) == SYS_write) return syscall_arg(t, 2);
    static struct iovec parts[IOV_MAX];
    uint64_t count = syscall_arg(t, 2), length = 0;
    // The kernel rejects such a call.
    if (count > IOV_MAX || !read_memory(t, syscall_arg(t, 1), parts, count * sizeof *parts)) return 0;
    for (uint64_t i = 0; i < count; i++) length += parts[i].iov_len;
    return length;
}

// A disk has to see all writes, because stdout may lead to one of its files. Writes to other files may take time.
static int shim_write_limit(void) {
    if (is_disk_simulated() || is_watched_call(SYS_write)) return 0;
    return is_timed_call(SYS_write) ? FIRST_TIMED_FD : INT_MAX;
}

bool deschedule_writer(struct thread *t) {
    int fd = (int) syscall_arg(t, 0);
    bool is_plain_write = syscall_number(t) == SYS_write;
    if (!may_print(syscall_number(t))) return false;
    shared->shim_write_limit = shim_write_limit();
    if (is_plain_write && redirect_to_shim(t)) return true;
    nanos end = draw_end_of_descheduling(length_of_write(t));
    if (end <= shared->now || !has_sibling(t) || !belongs_to_node(t) || !is_output(t->process, fd)) return false;
    t->yields_to_waiter = true;
    block_thread(t, WAIT_DESCHEDULED, end);
    return true;
}
