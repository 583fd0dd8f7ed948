// Passes file descriptors through Unix sockets. fd_passing.h describes the interface.
#include "core/fd_passing.h"

#include "base/run.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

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

static void attach_fd(struct fd_message *message, int fd) {
    struct cmsghdr rights = {.cmsg_len = CMSG_LEN(sizeof fd), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
    memcpy(message->control, &rights, sizeof rights);
    memcpy(message->control + CMSG_LEN(0), &fd, sizeof fd);
}

// Sends `fd` through a socket of the thread. Returns 0, or a negative errno.
static long send_through(struct thread *t, int socket, int fd) {
    struct fd_message message = fd_message_at((uint64_t) &message);
    attach_fd(&message, fd);
    int copy = (int) syscall(SYS_pidfd_getfd, t->process->pidfd, socket, 0);
    if (copy < 0 && t->waits_in_shim && !is_controlled) copy = take_fd(t, socket);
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
    result = send_through(t, pair[1], fd);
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

// Makes the thread send `fd` to the socket with this name.
static void send_to(struct thread *t, const struct sockaddr_un *name, socklen_t name_length, int fd) {
    uint64_t at = scratch_address(t), name_at = at + sizeof(struct fd_message);
    struct fd_message message = fd_message_at(at);
    attach_fd(&message, fd);
    message.header.msg_name = (void *) name_at;
    message.header.msg_namelen = name_length;
    if (!write_memory(t, at, &message, sizeof message) || !write_memory(t, name_at, name, name_length)) return;
    long sender = inject_syscall(t, SYS_socket, (uint64_t[6]){AF_UNIX, SOCK_DGRAM});
    if (sender < 0) return;
    inject_syscall(t, SYS_sendmsg, (uint64_t[6]){sender, at, MSG_DONTWAIT});
    inject_syscall(t, SYS_close, (uint64_t[6]){sender});
}

// Returns the file descriptor in the next datagram, or -1. Any process can send to the socket, so this checks who did.
static int receive_fd_of(const struct process *sender, int socket) {
    _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct ucred)) + CMSG_SPACE(sizeof(int))];
    struct msghdr header = {.msg_control = control, .msg_controllen = sizeof control};
    struct ucred credentials = {0};
    int fd = -1;
    if (recvmsg(socket, &header, MSG_DONTWAIT | MSG_CMSG_CLOEXEC) < 0) return -1;
    for (struct cmsghdr *part = CMSG_FIRSTHDR(&header); part; part = CMSG_NXTHDR(&header, part)) {
        if (part->cmsg_type == SCM_CREDENTIALS) memcpy(&credentials, CMSG_DATA(part), sizeof credentials);
        if (part->cmsg_type == SCM_RIGHTS) memcpy(&fd, CMSG_DATA(part), sizeof fd);
    }
    if (credentials.pid == sender->pid) return fd;
    if (fd >= 0) close(fd);
    return -1;
}

int take_fd(struct thread *t, int fd) {
    struct sockaddr_un name = {.sun_family = AF_UNIX};
    socklen_t name_length = sizeof name;
    int receiver = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), copy = -1;
    if (receiver < 0) return -1;
    // Given only the family, bind chooses a free abstract name.
    if (!setsockopt(receiver, SOL_SOCKET, SO_PASSCRED, &(int){1}, sizeof(int))
        && !bind(receiver, (struct sockaddr *) &name, sizeof name.sun_family)
        && !getsockname(receiver, (struct sockaddr *) &name, &name_length)) {
        send_to(t, &name, name_length, fd);
        copy = receive_fd_of(t->process, receiver);
    }
    close(receiver);
    return copy;
}
