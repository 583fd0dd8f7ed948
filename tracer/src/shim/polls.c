// Handles the syscalls with which a thread waits for file descriptors.
#include "shim/handlers.h"

#include "shared/clock.h"
#include "shared/nanos.h"
#include "shared/output_writes.h"
#include "shared/registrations.h"
#include "shared/run_queue.h"
#include "shim/entry.h"
#include "shim/handover.h"
#include "shim/next_thread.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>

static long change_registration(int operation, int fd, struct epoll_event event) {
    return raw_syscall(&(struct syscall){SYS_epoll_ctl, {READINESS_FD, operation, fd, (uint64_t) &event}});
}

// Blocks a thread that waits for input on the file descriptor in its first argument. If the registration fails, for
// example because another thread waits for the same file, the tracer watches it.
static bool block_for_input(struct thread *t, struct syscall *call, enum wait_reason reason, nanos deadline) {
    int fd = (int) call->args[0];
    publish_syscall(t, call);
    take_tables(t);
    block_thread(t, reason, deadline);
    t->has_registered_itself = shared->shim_registers && fd < FIRST_COPY_FD
                               && !change_registration(EPOLL_CTL_ADD, fd, registration_of(t, EPOLLIN));
    if (t->has_registered_itself) t->registered_order = t->order;
    hand_over(t);
    bool is_handled = finish_syscall(t, call);
    if (t->has_registered_itself) change_registration(EPOLL_CTL_DEL, fd, (struct epoll_event){0});
    t->has_registered_itself = false;
    return is_handled;
}

bool shim_read(struct thread *t, struct syscall *call) {
    if (shared->traces_reads || (call->number == SYS_recvfrom && call->args[3] & MSG_WAITALL)) return false;
    if (is_netlink_fd((int) call->args[0])) return false;
    struct pollfd polled = {(int) call->args[0], POLLIN, 0};
    poll_now(&polled, 1);
    bool may_wait = !(call->number == SYS_recvfrom && call->args[3] & MSG_DONTWAIT);
    bool is_ready = polled.revents & ~POLLHUP || !may_wait
                    || raw_syscall(&(struct syscall){SYS_fcntl, {call->args[0], F_GETFL}}) & O_NONBLOCK;
    if (!is_ready) {
        // A long line could fill a small pipe, and its writer would then sleep in the kernel.
        int known = polled.fd + 1;
        if (t->enlarged_pipe != known)
            raw_syscall(&(struct syscall){SYS_fcntl, {call->args[0], F_SETPIPE_SZ, PIPE_SIZE}});
        t->enlarged_pipe = known;
        return block_for_input(t, call, WAIT_READ, NEVER);
    }
    return execute_polling_call(t, call, -EAGAIN);
}

bool shim_write(struct syscall *call) {
    struct pollfd polled = {(int) call->args[0], POLLOUT, 0};
    uint64_t length = call->args[2];
    if (polled.fd >= shared->shim_write_limit || !shared->deschedules) return false;
    if (length > PIPE_BUF || draw_end_of_descheduling(length) > shared->now) return false;
    poll_now(&polled, 1);
    if (polled.revents != POLLOUT) return false;
    call->number = raw_syscall(call);
    return true;
}

// Polls once with `nonblocking`, which is `call` with a timeout of zero, and blocks if nothing is ready.
static bool poll_until(struct thread *t, struct syscall *call, const struct syscall *nonblocking, nanos deadline) {
    long result = raw_syscall(nonblocking);
    if (!result && deadline > shared->now)
        return is_poll((long) call->number) ? block_in_shim(t, call, WAIT_POLL, deadline)
                                            : block_for_input(t, call, WAIT_POLL, deadline);
    // A thread that keeps polling may be waiting for another thread.
    if (++shared->polls >= MAX_POLLS_PER_TURN) shim_yield(t, call);
    call->number = result;
    return true;
}

bool shim_poll(struct thread *t, struct syscall *call) {
    int index = (int) call->number == SYS_poll ? 2 : 3, timeout = (int) call->args[index];
    struct syscall nonblocking = *call;
    nonblocking.args[index] = 0;
    // Go rounds down to milliseconds, and would wait again for the rest.
    if (t->is_go && timeout > 1) timeout++;
    return poll_until(t, call, &nonblocking, timeout < 0 ? NEVER : shared->now + timeout * MILLISECOND);
}

bool shim_ppoll(struct thread *t, struct syscall *call) {
    struct timespec timeout = {0};
    bool has_timeout = call->args[2], has_signals = call->args[3];
    if (has_signals || (has_timeout && !copy_from_program(&timeout, (void *) call->args[2], sizeof timeout)))
        return false;
    // The kernel rejects an invalid timeout.
    if (!is_valid_sleep(CLOCK_MONOTONIC, timeout)) return false;
    struct syscall nonblocking = *call;
    nonblocking.args[2] = (uint64_t) &shared->zero_timeout;
    return poll_until(t, call, &nonblocking, has_timeout ? shared->now + to_nanos(timeout) : NEVER);
}

// Converts the sets of a select call. Returns the number of file descriptors, or -1 if the shim cannot poll them.
static int fd_sets_to_pollfds(const uint64_t args[6], struct pollfd polled[MAX_POLLED]) {
    static const short events[] = {POLLIN, POLLOUT, POLLPRI};
    enum { MAX_SELECTED = 1024, BITS = 64 };
    uint64_t sets[3][MAX_SELECTED / BITS];
    int limit = (int) args[0], count = 0;
    if (limit < 0 || limit > MAX_SELECTED) return -1;
    for (int i = 0; i < 3; i++)
        if (args[i + 1] && !copy_from_program(sets[i], (void *) args[i + 1], (limit + BITS - 1) / BITS * sizeof **sets))
            return -1;
    for (int fd = 0; fd < limit; fd++) {
        short wanted = 0;
        for (int i = 0; i < 3; i++)
            if (args[i + 1] && sets[i][fd / BITS] >> fd % BITS & 1) wanted |= events[i];
        if (wanted && count == MAX_POLLED) return -1;
        if (wanted) polled[count++] = (struct pollfd){fd, wanted, 0};
    }
    return count;
}

bool shim_select(struct thread *t, struct syscall *call) {
    const uint64_t *a = call->args;
    struct pollfd polled[MAX_POLLED];
    struct timespec timeout = {0};
    uint64_t signals = 0;
    if (call->number == SYS_pselect6 && a[5]
        && (!copy_from_program(&signals, (void *) a[5], sizeof signals) || signals))
        return false;
    if (a[4] && !copy_from_program(&timeout, (void *) a[4], sizeof timeout)) return false;
    // The timeout of select is a timeval, which counts microseconds.
    if ((int) call->number == SYS_select) timeout.tv_nsec *= 1000;
    int count = fd_sets_to_pollfds(a, polled);
    // The tracer handles the unusual and the invalid cases.
    if (count < 0 || !is_valid_sleep(CLOCK_MONOTONIC, timeout)) return false;
    struct entry_frame poll = {{SYS_ppoll, {(uint64_t) polled, count, (uint64_t) &shared->zero_timeout}},
                               0,
                               ((const struct entry_frame *) call)->stack_pointer};
    nanos deadline = a[4] ? shared->now + to_nanos(timeout) : NEVER;
    // A thread that keeps polling may be waiting for another thread.
    bool must_yield = ++shared->polls >= MAX_POLLS_PER_TURN;
    if (must_yield || (deadline > shared->now && !raw_syscall(&poll.call))) {
        publish_syscall(t, &poll.call);
        take_tables(t);
        if (must_yield) yield_thread(t);
        else block_thread(t, WAIT_POLL, deadline);
        t->reason = WAIT_POLL;
        hand_over(t);
        if (!await_turn(t)) return false;
        t->resumption = RESUME_EXECUTE;
    }
    struct syscall nonblocking = *call;
    nonblocking.args[4] = (uint64_t) &shared->zero_timeout;
    call->number = raw_syscall(&nonblocking);
    return true;
}
