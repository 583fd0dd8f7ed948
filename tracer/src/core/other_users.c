// Gives the tracer's files to programs that run as another user. other_users.h describes the interface.
#include "core/other_users.h"

#include "base/capabilities.h"
#include "base/proc.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static bool have_same_line(const char *one, const char *other, const char *key) {
    one = strstr(one, key);
    other = strstr(other, key);
    return one && other && !strncmp(one, other, strcspn(one + 1, "\n") + 2);
}

bool has_other_credentials(struct thread *t) {
    static char own[4096];
    char its[sizeof own];
    if (hides_files_from_peers()) return true;
    if (!*own) read_proc(own, sizeof own, "self/status");
    read_proc(its, sizeof its, "%d/status", t->tid);
    return !have_same_line(own, its, "\nUid:") || !have_same_line(own, its, "\nGid:")
           || !have_same_line(own, its, "\nCapEff:");
}

// Holds an empty datagram that carries one file descriptor, with all that sendmsg and recvmsg need for it.
struct fd_message {
    struct msghdr header;
    _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
};

// `address` is where the message will be, in the tracer or in a program.
static struct fd_message fd_message_at(uint64_t address) {
    return (struct fd_message){.header = {.msg_control = (void *) (address + offsetof(struct fd_message, control)),
                                          .msg_controllen = CMSG_SPACE(sizeof(int))}};
}

// Sends `fd` through a socket of the process. Returns 0, or a negative errno.
static long send_through(struct process *p, int socket, int fd) {
    struct fd_message message = fd_message_at((uint64_t) &message);
    struct cmsghdr rights = {.cmsg_len = CMSG_LEN(sizeof fd), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
    memcpy(message.control, &rights, sizeof rights);
    memcpy(message.control + CMSG_LEN(0), &fd, sizeof fd);
    int copy = (int) syscall(SYS_pidfd_getfd, p->pidfd, socket, 0);
    if (copy < 0) return -EACCES;
    long result = sendmsg(copy, &message.header, MSG_DONTWAIT) < 0 ? -errno : 0;
    close(copy);
    return result;
}

static long inject(struct thread *t, uint64_t instruction, long number, const uint64_t args[6]) {
    return instruction ? inject_syscall_at(t, instruction, number, args) : inject_syscall(t, number, args);
}

// Makes the thread receive a file descriptor from its socket. Returns that, or a negative errno.
static long receive_from(struct thread *t, uint64_t instruction, int socket) {
    uint64_t at = scratch_address(t);
    struct fd_message message = fd_message_at(at);
    int fd;
    write_memory(t, at, &message, sizeof message);
    long result = inject(t, instruction, SYS_recvmsg, (uint64_t[6]){socket, at, MSG_DONTWAIT});
    if (result < 0) return result;
    if (!read_memory(t, at, &message, sizeof message) || message.header.msg_flags & MSG_CTRUNC) return -EMFILE;
    memcpy(&fd, message.control + CMSG_LEN(0), sizeof fd);
    return fd;
}

long give_fd(struct thread *t, uint64_t instruction, int fd, bool closes_on_exec) {
    int pair[2];
    long result = inject(t, instruction, SYS_socketpair, (uint64_t[6]){AF_UNIX, SOCK_DGRAM, 0, scratch_address(t)});
    if (result < 0) return result;
    if (!read_memory(t, scratch_address(t), pair, sizeof pair)) return -EFAULT;
    result = send_through(t->process, pair[1], fd);
    inject(t, instruction, SYS_close, (uint64_t[6]){pair[1]});
    long received = result < 0 ? result : receive_from(t, instruction, pair[0]);
    if (received < 0) {
        inject(t, instruction, SYS_close, (uint64_t[6]){pair[0]});
        return received;
    }
    // The first socket has the number that open would have returned.
    result = inject(t, instruction, SYS_dup3, (uint64_t[6]){received, pair[0], closes_on_exec ? O_CLOEXEC : 0});
    inject(t, instruction, SYS_close, (uint64_t[6]){received});
    return result;
}

bool open_for_other_user(struct thread *t, const char *path, int flags) {
    char own_files[32], target[16];
    snprintf(own_files, sizeof own_files, "/proc/%d/fd/", getpid());
    if (strncmp(path, own_files, strlen(own_files)) || !has_other_credentials(t)) return false;
    // A program can name any file descriptor of the tracer, so the path alone does not show that this is a substitute.
    if (readlink(path, target, sizeof target) < 7 || strncmp(target, "/memfd:", 7)) return false;
    int file = open(path, (flags & (O_ACCMODE | O_NONBLOCK | O_DIRECTORY | O_PATH)) | O_CLOEXEC);
    long result = file < 0 ? -errno : give_fd(t, 0, file, flags & O_CLOEXEC);
    if (file >= 0) close(file);
    return_from_syscall(t, result);
    return true;
}
