// Takes the processor from a thread before some of its writes. descheduling.h describes the interface.
#include "syscalls/descheduling.h"

#include "base/run.h"
#include "core/resume.h"
#include "core/threads.h"
#include "disk/disk.h"
#include "patch/redirect.h"
#include "shared/output_writes.h"
#include "shared/run_queue.h"

#include <sys/syscall.h>

static bool has_sibling(const struct thread *t) {
    FOR_EACH_THREAD (other)
        if (other != t && other->state != EXITED && other->process == t->process) return true;
    return false;
}

// A command that is no node is Maelstrom, whose children are the nodes. Its log must not delay its clients.
static bool belongs_to_node(const struct thread *t) { return is_controlled || t->process != processes; }

bool deschedule_writer(struct thread *t) {
    if (!deschedules_writers || syscall_number(t) != SYS_write || !is_descheduling_fd((int) syscall_arg(t, 0)))
        return false;
    // A disk has to see all writes, because stdout may lead to one of its files.
    shared->shim_writes_output = !is_disk_simulated() && !is_watched_call(SYS_write);
    if (redirect_to_shim(t)) return true;
    nanos end = draw_end_of_descheduling(syscall_arg(t, 2));
    if (end <= shared->now || !has_sibling(t) || !belongs_to_node(t)) return false;
    t->yields_to_waiter = true;
    block_thread(t, WAIT_DESCHEDULED, end);
    return true;
}
