// Completes the calls on sockets and pipes that block until all is done. transfers.h describes the interface.
#include "syscalls/transfers.h"

#include "arch/registers.h"
#include "base/proc.h"
#include "core/descriptors.h"
#include "core/memory.h"
#include "core/resume.h"
#include "machine/shared_files.h"
#include "net/namespace.h"
#include "net/sockets.h"
#include "shared/replaced_files.h"
#include "shared/run_queue.h"
#include "syscalls/fd_polling.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

// This error code is internal to the kernel. It restarts a syscall if the signal's handler has SA_RESTART.
enum { ERESTARTSYS = 512 };

enum direction { NO_TRANSFER, SENDING, WRITING_PIPE, RECEIVING, CONNECTING };

// Describes the unfinished syscall of a thread.
static struct transfer {
    enum direction direction;
    pid_t tid;    // The thread may have been killed, and another one may have its slot.
    size_t done;  // This many bytes have been sent or received.
    nanos deadline;
} transfers[MAX_THREADS];

// The progress check has found the current thread in this send. `pc` is the address after the syscall instruction.
static struct {
    uint64_t turn, fd, pc;
    long number;
    nanos deadline;
    enum direction direction;
} sleeping;

static bool has_message(struct thread *t) {
    return syscall_number(t) == SYS_sendmsg || syscall_number(t) == SYS_recvmsg;
}

static int flags_of(struct thread *t) {
    if (has_message(t)) return (int) syscall_arg(t, 2);
    return syscall_number(t) == SYS_sendto || syscall_number(t) == SYS_recvfrom ? (int) syscall_arg(t, 3) : 0;
}

// Finds the contiguous part of the syscall's buffers that follows the first `done` bytes. It is empty at their end.
static struct iovec next_part(struct thread *t, size_t done) {
    static struct iovec parts[IOV_MAX];
    struct msghdr message = {.msg_iov = (struct iovec *) syscall_arg(t, 1), .msg_iovlen = syscall_arg(t, 2)};
    size_t count = 1;
    if (has_message(t) && !read_memory(t, syscall_arg(t, 1), &message, sizeof message)) return (struct iovec){0};
    if (has_message(t) || syscall_number(t) == SYS_writev) {
        count = message.msg_iovlen;
        if (count > IOV_MAX || !read_memory(t, (uint64_t) message.msg_iov, parts, count * sizeof *parts)) count = 0;
    } else {
        parts[0] = (struct iovec){(void *) syscall_arg(t, 1), syscall_arg(t, 2)};
    }
    for (size_t i = 0; i < count; done -= parts[i++].iov_len)
        if (done < parts[i].iov_len) return (struct iovec){(char *) parts[i].iov_base + done, parts[i].iov_len - done};
    return (struct iovec){0};
}

// A write has no flag that keeps it from blocking, but a pipe that is writable has room for PIPE_BUF bytes.
static long write_to_pipe(struct thread *t, struct iovec part) {
    if (!poll_fd(t, (int) syscall_arg(t, 0), POLLOUT)) return -EAGAIN;
    size_t length = part.iov_len < PIPE_BUF ? part.iov_len : PIPE_BUF;
    return inject_syscall(t, SYS_write, (uint64_t[6]){syscall_arg(t, 0), (uint64_t) part.iov_base, length});
}

// Makes one nonblocking call, and returns its result.
static long transfer_part(struct thread *t, const struct transfer *transfer) {
    if (transfer->direction == WRITING_PIPE) return write_to_pipe(t, next_part(t, transfer->done));
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    uint64_t flags = (flags_of(t) & ~(MSG_WAITALL | MSG_FASTOPEN)) | MSG_DONTWAIT;
    long number = syscall_number(t);
    if (!transfer->done && number != SYS_write && number != SYS_writev) {
        // The first bytes travel with the address and the control data.
        args[has_message(t) ? 2 : 3] = flags;
        return inject_syscall(t, number, args);
    }
    struct iovec part = next_part(t, transfer->done);
    // A send that has made progress does not raise SIGPIPE.
    if (transfer->direction == SENDING && transfer->done) flags |= MSG_NOSIGNAL;
    return inject_syscall(t, transfer->direction == SENDING ? SYS_sendto : SYS_recvfrom,
                          (uint64_t[6]){args[0], (uint64_t) part.iov_base, part.iov_len, flags});
}

static void finish(struct thread *t, struct transfer *transfer, long result_without_progress) {
    transfer->direction = NO_TRANSFER;
    return_from_syscall(t, transfer->done ? (long) transfer->done : result_without_progress);
}

static void wait_for_socket(struct thread *t, const struct transfer *transfer) {
    block_thread(t, transfer->direction == RECEIVING ? WAIT_READ : WAIT_WRITABLE, transfer->deadline);
}

// Linux keeps an error for the next syscall if this one has made progress. Another call would consume the error.
static bool must_keep_error(struct thread *t, const struct transfer *transfer) {
    return transfer->done && poll_fd(t, (int) syscall_arg(t, 0), 0) & POLLERR;
}

static void transfer_rest(struct thread *t, struct transfer *transfer) {
    do {
        if (must_keep_error(t, transfer)) return finish(t, transfer, 0);
        long result = transfer_part(t, transfer);
        if (t->state == EXITED) return;
        if (result == -EAGAIN && shared->now < transfer->deadline) return wait_for_socket(t, transfer);
        if (result <= 0) return finish(t, transfer, result);
        transfer->done += result;
    } while (next_part(t, transfer->done).iov_len);
    finish(t, transfer, 0);
}

static struct transfer *begin_transfer(struct thread *t, enum direction direction, nanos deadline) {
    struct transfer *transfer = &transfers[thread_index(t)];
    // A syscall that is restarted after a signal keeps its deadline.
    *transfer = (struct transfer){direction, t->tid, 0, t->restart_deadline ? t->restart_deadline : deadline};
    t->restart_deadline = 0;
    return transfer;
}

// Returns a copy that the caller must close, or -1 unless the file descriptor is a stream socket.
static int copy_stream_socket(struct thread *t, int fd) {
    int copy = has_namespace ? copy_fd(t, fd) : try_copy_fd(t->process, fd), type = 0;
    if (copy < 0) return -1;
    if (!getsockopt(copy, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type}) && type == SOCK_STREAM) return copy;
    close(copy);
    return -1;
}

// The reader of a FIFO may be a program that runs in real time, unless the FIFO is in a shared volume.
static bool is_pipe_of_test(struct thread *t, int fd) {
    char path[48], target[8] = "";
    struct stat s;
    snprintf(path, sizeof path, "/proc/%d/fd/%d", t->tid, fd);
    if (readlink(path, target, sizeof target - 1) > 0 && starts_with(target, "pipe:")) return true;
    int file = open(path, O_PATH | O_CLOEXEC);
    bool is_shared_fifo = is_shared_file(file) && !fstat(file, &s) && S_ISFIFO(s.st_mode);
    if (file >= 0) close(file);
    return is_shared_fifo;
}

// Returns whether this syscall of the current thread is a send on a blocking stream socket, and if so, remembers it.
static bool note_send(struct thread *t, long number, uint64_t fd, uint64_t pc) {
    bool is_send = number == SYS_write || number == SYS_writev || number == SYS_sendto || number == SYS_sendmsg
                   || number == SYS_sendfile;
    // Without a namespace, the reader may be a program that runs in real time.
    int copy = is_send && has_namespace ? copy_stream_socket(t, (int) fd) : -1;
    if (copy < 0) return false;
    bool is_blocking = !(fcntl(copy, F_GETFL) & O_NONBLOCK);
    if (is_blocking) sleeping = (typeof(sleeping)){shared->turns, fd, pc, number, send_deadline(copy), SENDING};
    close(copy);
    return is_blocking;
}

// Does the same for a write to a pipe.
static bool note_pipe_write(struct thread *t, long number, uint64_t fd, uint64_t pc) {
    if ((number != SYS_write && number != SYS_writev) || !is_pipe_of_test(t, (int) fd)) return false;
    sleeping = (typeof(sleeping)){shared->turns, fd, pc, number, NEVER, WRITING_PIPE};
    return true;
}

bool sleeps_in_send(struct thread *t) {
    char text[256];
    long number;
    uint64_t fd, pc;
    return has_namespace && read_proc(text, sizeof text, "%d/task/%d/syscall", t->process->pid, t->tid)
           && sscanf(text, "%ld %lx %*s %*s %*s %*s %*s %*s %lx", &number, &fd, &pc) == 3
           && (note_pipe_write(t, number, fd, pc) || note_send(t, number, fd, pc));
}

// The progress check also interrupts threads that compute, and such a thread may just have filled its buffer. Only
// x86-64 still has the number and the first argument of the syscall then.
static bool was_cut_short(struct thread *t) {
    long result = (long) REG_RESULT(&t->registers);
    return result > 0 && note_send(t, syscall_number(t), syscall_arg(t, 0), REG_PC(&t->registers))
           && !(flags_of(t) & MSG_DONTWAIT) && sleeping.number != SYS_sendfile && next_part(t, result).iov_len;
}

bool take_over_send(struct thread *t, bool restarts) {
    bool was_asleep = sleeping.turn == shared->turns && (restarts || REG_PC(&t->registers) == sleeping.pc);
    bool is_unfinished = was_asleep || (!restarts && was_cut_short(t));
    sleeping.turn = 0;
    // A write to a pipe that has written nothing waits for room, and then starts again, so that it stays atomic.
    if (!is_unfinished || (restarts && sleeping.direction == WRITING_PIPE)) return false;
    long result = restarts ? 0 : (long) REG_RESULT(&t->registers);
    if (result < 0 || (sleeping.number == SYS_sendfile && !restarts)) {
        // Callers of sendfile expect a short count.
        return_from_syscall(t, result);
        return true;
    }
    if (sleeping.number == SYS_sendfile) {
        block_thread(t, WAIT_WRITE, NEVER);
        return true;
    }
    // From here on, the thread looks as it does after an injected syscall.
    REG_SYSCALL(&t->registers) = sleeping.number;
    REG_ARG(&t->registers, 0) = sleeping.fd;
    REG_PC(&t->registers) = sleeping.pc;
    t->is_after_syscall = true;
    struct transfer *transfer = begin_transfer(t, sleeping.direction, sleeping.deadline);
    transfer->done = result;
    transfer_rest(t, transfer);
    return true;
}

// Peeking consumes nothing, so the socket stays readable, and the thread has to try again whenever something happens.
static void peek_all(struct thread *t, nanos deadline) {
    if (t->restart_deadline) deadline = t->restart_deadline;
    long result = transfer_part(t, &(struct transfer){.direction = RECEIVING});
    if (t->state == EXITED) return;
    bool is_short = result == -EAGAIN || (result > 0 && next_part(t, result).iov_len);
    if (is_short && shared->now < deadline && !poll_fd(t, (int) syscall_arg(t, 0), POLLRDHUP)) {
        t->yields++;
        return block_thread(t, WAIT_RETRY, deadline);
    }
    t->restart_deadline = 0;
    t->yields = 0;
    return_from_syscall(t, result);
}

bool receive_all(struct thread *t, int flags, nanos deadline) {
    int copy = copy_stream_socket(t, (int) syscall_arg(t, 0));
    if (copy < 0) return false;
    close(copy);
    if (flags & MSG_PEEK) peek_all(t, deadline);
    else transfer_rest(t, begin_transfer(t, RECEIVING, deadline));
    return true;
}

void await_handshake(struct thread *t, nanos deadline) { wait_for_socket(t, begin_transfer(t, CONNECTING, deadline)); }

void ignore_more_flag(struct thread *t) {
    if (!has_namespace || syscall_number(t) == SYS_connect) return;
    int index = syscall_number(t) == SYS_sendmsg ? 2 : 3;
    uint64_t flags = syscall_arg(t, index);
    int copy = flags & MSG_MORE ? copy_stream_socket(t, (int) syscall_arg(t, 0)) : -1;
    if (copy < 0) return;
    close(copy);
    set_syscall_arg(t, index, flags & ~(uint64_t) MSG_MORE);
}

bool send_with_fast_open(struct thread *t) {
    int flags = flags_of(t);
    bool may_wait = has_namespace && flags & MSG_FASTOPEN && !(flags & MSG_DONTWAIT);
    int copy = may_wait ? copy_stream_socket(t, (int) syscall_arg(t, 0)) : -1;
    if (copy < 0) return false;
    may_wait = !(fcntl(copy, F_GETFL) & O_NONBLOCK);
    nanos deadline = send_deadline(copy);
    close(copy);
    if (!may_wait) return false;
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    args[has_message(t) ? 2 : 3] |= MSG_DONTWAIT;
    // No peer hands out cookies, so this only begins the handshake.
    long result = inject_syscall(t, syscall_number(t), args);
    if (result == -EINPROGRESS || result == -EALREADY) wait_for_socket(t, begin_transfer(t, SENDING, deadline));
    else return_from_syscall(t, result);
    return true;
}

// Ends the syscall because of a signal, as signal(7) describes.
static void interrupt_transfer(struct thread *t, struct transfer *transfer) {
    if (transfer->done) {
        t->restart_deadline = 0;
        return finish(t, transfer, 0);
    }
    transfer->direction = NO_TRANSFER;
    if (transfer->deadline == NEVER) t->result = -ERESTARTSYS;
    resume_thread(t);
}

static void finish_connect(struct thread *t, struct transfer *transfer) {
    transfer->direction = NO_TRANSFER;
    if (poll_fd(t, (int) syscall_arg(t, 0), POLLOUT)) resume_thread(t);
    else return_from_syscall(t, -EINPROGRESS);
}

bool has_transfer(struct thread *t) {
    const struct transfer *transfer = &transfers[thread_index(t)];
    return transfer->direction && transfer->tid == t->tid;
}

void continue_transfer(struct thread *t) {
    struct transfer *transfer = &transfers[thread_index(t)];
    if (t->resumption == RESUME_INTERRUPT) return interrupt_transfer(t, transfer);
    t->resumption = RESUME_EXECUTE;
    if (transfer->direction == CONNECTING) finish_connect(t, transfer);
    else transfer_rest(t, transfer);
}
