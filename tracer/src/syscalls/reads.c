// Handles the syscalls that wait for input on one file descriptor, and those that change how such a read behaves.
#include "syscalls/handlers.h"

#include "core/causes.h"
#include "core/descriptors.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "machine/credentials.h"
#include "net/netlink.h"
#include "patch/redirect.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "syscalls/fd_polling.h"
#include "syscalls/transfers.h"

#include <fcntl.h>
#include <poll.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

static bool is_nonblocking(struct thread *t, int fd) { return status_flags_of(t, fd) & O_NONBLOCK; }

void on_signalfd(struct thread *t) {
    uses_signalfd = true;
    shared->shim_registers = false;
    FOR_EACH_THREAD (other) other->registered_order = 0;
    shared->traces_reads = 1;
    resume_thread(t);
}

// DNS servers ask for timestamps on sockets that get no packet in most tests, so only a read shows real state.
static bool uses_timestamps;

void on_timestamp_option(struct thread *t) {
    uses_timestamps = true;
    shared->traces_reads = 1;
    resume_thread(t);
}

static bool may_read_timestamp(struct thread *t, int fd) {
    if (!uses_timestamps || (syscall_number(t) != SYS_recvmsg && syscall_number(t) != SYS_recvmmsg)) return false;
    int copy = try_copy_fd(t->process, fd), is_on = 0;
    if (copy < 0) return true;
    getsockopt(copy, SOL_SOCKET, SO_TIMESTAMP_OLD, &is_on, &(socklen_t){sizeof is_on});
    close(copy);
    return is_on;
}

// Returns when a read times out because of SO_RCVTIMEO, or NEVER.
static nanos read_deadline(struct thread *t, int fd) {
    struct {
        struct timeval time;
        socklen_t size;
    } found = {{0, 0}, sizeof found.time};
    if (!shared->traces_reads) return NEVER;
    int copy = try_copy_fd(t->process, fd);
    if (copy >= 0) {
        if (getsockopt(copy, SOL_SOCKET, SO_RCVTIMEO, &found.time, &found.size)) found.time = (struct timeval){0, 0};
        close(copy);
    } else {
        uint64_t at = scratch_address(t), size = at + offsetof(typeof(found), size);
        write_memory(t, at, &found, sizeof found);
        if (inject_syscall(t, SYS_getsockopt, (uint64_t[6]){fd, SOL_SOCKET, SO_RCVTIMEO, at, size}) == 0)
            read_memory(t, at, &found, sizeof found);
    }
    nanos time = found.time.tv_sec * SECOND + found.time.tv_usec * 1000;
    return time ? shared->now + time : NEVER;
}

void on_read(struct thread *t) {
    int fd = (int) syscall_arg(t, 0);
    if (redirect_to_shim(t)) return;
    short found = poll_fd(t, fd, POLLIN);
    if (read_from_netlink(t, found)) return;
    uint64_t flags = syscall_number(t) == SYS_recvfrom || syscall_number(t) == SYS_recvmmsg ? syscall_arg(t, 3)
                     : syscall_number(t) == SYS_recvmsg                                     ? syscall_arg(t, 2)
                                                                                            : 0;
    bool waits_for_all = (flags & (MSG_WAITALL | MSG_DONTWAIT | MSG_OOB | MSG_ERRQUEUE)) == MSG_WAITALL
                         && syscall_number(t) != SYS_recvmmsg && !is_nonblocking(t, fd);
    if ((found || waits_for_all) && may_read_timestamp(t, fd)) note_real_state(t);
    if (waits_for_all && receive_all(t, (int) flags, read_deadline(t, fd))) return;
    if (found && found != POLLHUP) return shared->traces_reads ? read_with_credentials(t) : resume_thread(t);
    if (!(flags & MSG_DONTWAIT) && !is_nonblocking(t, fd)) return block_thread(t, WAIT_READ, read_deadline(t, fd));
    if (found || (shared->polls += POLLS_PER_STOP) < MAX_POLLS_PER_TURN) return resume_thread(t);
    // A thread that keeps polling may be waiting for another thread.
    yield_thread(t);
    t->reason = WAIT_READ;
}
