// Wakes the threads whose file descriptors have become ready. readiness.h describes the interface.
#include "syscalls/readiness.h"

#include "base/run.h"
#include "core/descriptors.h"
#include "core/fd_passing.h"
#include "core/kept_files.h"
#include "core/memory.h"
#include "core/other_users.h"
#include "core/resume.h"
#include "core/threads.h"
#include "shared/registrations.h"
#include "shared/run_queue.h"
#include "shared/state.h"
#include "syscalls/fd_polling.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static int epoll_fd = -1;

// This is true once a program has failed to get READINESS_FD. The epoll instance is not used from then on.
static bool is_refused;

// Returns false if the thread waits for several file descriptors, or for a full pipe.
static bool find_single_fd(struct thread *t, struct pollfd *p) {
    long call = syscall_number(t);
    *p = (struct pollfd){(int) syscall_arg(t, 0), t->reason == WAIT_WRITABLE ? POLLOUT : POLLIN, 0};
    if (t->reason == WAIT_WRITE || call == SYS_select || call == SYS_pselect6) return false;
    return !is_poll(call) || (syscall_arg(t, 1) == 1 && read_memory(t, syscall_arg(t, 0), p, sizeof *p));
}

// Returns a copy that the caller must close, or -1.
static int copy_awaited_fd(struct thread *t, int fd) {
    return has_kept_file(t) ? copy_kept_file(t) : try_copy_fd(t->process, fd);
}

// Watches the file descriptor of a thread until it is ready once. The copy is closed at once, because it would keep a
// connection open that the program closes. Each thread's copy has its own number, so that several threads can wait for
// the same file.
static void register_wait(struct thread *t) {
    struct pollfd p;
    int wanted_fd = FIRST_COPY_FD + thread_index(t), copy = find_single_fd(t, &p) ? copy_awaited_fd(t, p.fd) : -1;
    if (copy < 0) return;
    enlarge_pipe(copy);
    int own = fcntl(copy, F_DUPFD_CLOEXEC, wanted_fd);
    close(copy);
    struct epoll_event event = registration_of(t, (uint32_t) p.events | EPOLLONESHOT);
    if (own == wanted_fd
        && (!epoll_ctl(epoll_fd, EPOLL_CTL_MOD, own, &event) || !epoll_ctl(epoll_fd, EPOLL_CTL_ADD, own, &event)))
        t->registered_order = t->order;
    if (own >= 0) close(own);
}

static bool is_blocked_in_shim(struct thread *t) { return t->state == BLOCKED && t->waits_in_shim; }

static bool install_readiness_fd(struct thread *t) {
    long pidfd = inject_syscall(t, SYS_pidfd_open, (uint64_t[6]){(uint64_t) getpid()});
    long copy = inject_syscall(t, SYS_pidfd_getfd, (uint64_t[6]){(uint64_t) pidfd, (uint64_t) epoll_fd});
    if (copy < 0 && (has_other_credentials(t) || !is_controlled)) copy = give_fd(t, 0, epoll_fd, true);
    long kept = inject_syscall(t, SYS_fcntl, (uint64_t[6]){(uint64_t) copy, F_DUPFD_CLOEXEC, READINESS_FD});
    if (pidfd >= 0) inject_syscall(t, SYS_close, (uint64_t[6]){(uint64_t) pidfd});
    if (copy >= 0) inject_syscall(t, SYS_close, (uint64_t[6]){(uint64_t) copy});
    if (kept >= 0 && kept != READINESS_FD) inject_syscall(t, SYS_close, (uint64_t[6]){(uint64_t) kept});
    return kept == READINESS_FD;
}

// A process needs READINESS_FD only if another process waits in the shim too.
static void share_epoll_instance(void) {
    if (is_refused) return;
    struct process *one = NULL;
    bool has_others = false;
    FOR_EACH_THREAD (t) {
        if (!is_blocked_in_shim(t)) continue;
        has_others |= one && t->process != one;
        one = t->process;
    }
    FOR_EACH_THREAD (t) {
        if (!has_others || is_refused || !is_blocked_in_shim(t) || t->process->has_readiness_fd) continue;
        t->process->has_readiness_fd = true;
        is_refused = !install_readiness_fd(t);
    }
}

static bool waits_in_epoll(struct thread *t) {
    long call = syscall_number(t);
    return t->reason == WAIT_POLL && (call == SYS_epoll_wait || call == SYS_epoll_pwait || call == SYS_epoll_pwait2);
}

static void keep_awaited_file(struct thread *t) {
    // A node has few files, and its stored tests may depend on a waiter that wakes when its file descriptor is closed.
    if (!is_copying_forbidden || is_controlled || !waits_for_fd(t) || t->registered_order == t->order) return;
    int fd = (int) syscall_arg(t, 0);
    if (t->reason == WAIT_READ) keep_pipe(t, fd);
    if (!waits_in_epoll(t)) return;
    // Only the thread itself can poll an instance that may contain a signalfd.
    if (uses_signalfd) release_kept_file(t);
    else keep_epoll_instance(t, fd);
}

// Stores the events for each thread that waits for a single file descriptor. A thread without events that is still
// registered afterwards, or that has a kept file, cannot continue.
static void collect_ready_events(short found[MAX_THREADS]) {
    static struct epoll_event events[MAX_THREADS];
    if (epoll_fd < 0) {
        epoll_fd = epoll_create1(EPOLL_CLOEXEC);
        // Without this, Yama forbids programs to copy the file descriptor.
        prctl(PR_SET_PTRACER, PR_SET_PTRACER_ANY);
    }
    share_epoll_instance();
    shared->shim_registers = !is_controlled && !is_refused && !uses_signalfd;
    FOR_EACH_THREAD (t) {
        found[thread_index(t)] = 0;
        if (is_refused) t->registered_order = 0;
        keep_awaited_file(t);
        if (!is_refused && !uses_signalfd && waits_for_fd(t) && t->registered_order != t->order) register_wait(t);
    }
    poll_kept_files(found);
    int count;
    while ((count = epoll_wait(epoll_fd, events, MAX_THREADS, 0)) < 0 && errno == EINTR) {}
    for (int i = 0; i < count; i++) {
        struct thread *t = take_event(events[i]);
        if (t) found[thread_index(t)] = (short) events[i].events;
    }
}

// Polls for a thread that is not registered. Only for a read does it matter which events have occurred.
static short poll_waiter(struct thread *t) {
    if (t->reason == WAIT_READ) return poll_fd(t, (int) syscall_arg(t, 0), POLLIN);
    return is_wait_over(t) ? POLLIN : 0;
}

bool wake_fd_waiter(uint64_t before) {
    static struct pollfd polled[MAX_THREADS];
    static struct thread *waiting[MAX_THREADS];
    static short found[MAX_THREADS];
    if (shared->polled_epoch == shared->fd_epoch) return false;
    int count = 0;
    collect_ready_events(found);
    FOR_EACH_THREAD (t) {
        if (!waits_for_fd(t) || t->order > before) continue;
        short ready = found[thread_index(t)];
        if (!ready && t->registered_order != t->order && !has_kept_file(t)) ready = poll_waiter(t);
        polled[count] = (struct pollfd){.revents = ready};
        waiting[count++] = t;
    }
    struct thread *first = first_polled(waiting, polled, count, before);
    if (!first) return false;
    if (first->reason == WAIT_POLL && end_wait(first)) return true;
    if (first->reason == WAIT_POLL) clear_poll_timeout(first);
    // At the end of the input there are no credentials to translate, and on_read would block the thread again.
    bool needs_handler = first->reason == WAIT_READ && shared->traces_reads && !first->waits_in_shim
                         && poll_fd(first, (int) syscall_arg(first, 0), POLLIN) != POLLHUP;
    make_ready(first, needs_handler ? RESUME_DISPATCH : RESUME_EXECUTE, 0);
    return true;
}
