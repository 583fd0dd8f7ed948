// Removes real state from what programs learn through netlink(7). netlink.h describes the interface.
#include "net/netlink.h"

#include "core/causes.h"
#include "core/descriptors.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"

#include <errno.h>
#include <linux/inet_diag.h>
#include <linux/neighbour.h>
#include <linux/netlink_diag.h>
#include <linux/packet_diag.h>
#include <linux/rtnetlink.h>
#include <linux/unix_diag.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

void watch_netlink_socket(int fd) {
    if (fd >= 0) shared->netlink_fds[fd % NETLINK_SLOTS] = fd + 1;
}

int bind_netlink_socket(struct thread *t, uint32_t groups) {
    // For a second socket of a process, the kernel also counts down from here.
    enum { FIRST_SPARE_ID = -4097 };
    struct sockaddr_nl address = {.nl_family = AF_NETLINK, .nl_pid = (uint32_t) t->vpid, .nl_groups = groups};
    int copy = copy_fd(t, (int) syscall_arg(t, 0)), error = EADDRINUSE;
    if (copy < 0) return -EBADF;
    for (int spare = FIRST_SPARE_ID; error == EADDRINUSE; address.nl_pid = (uint32_t) spare--)
        error = bind(copy, (struct sockaddr *) &address, sizeof address) ? errno : 0;
    close(copy);
    return -error;
}

// Returns the attribute of this type among those in `size` bytes, or null.
static struct rtattr *find_attribute(void *attributes, int size, int type) {
    for (struct rtattr *a = attributes; RTA_OK(a, size); a = RTA_NEXT(a, size))
        if ((a->rta_type & NLA_TYPE_MASK) == type) return a;
    return NULL;
}

static struct rtattr *find_in_message(struct nlmsghdr *message, size_t header_size, int type) {
    int offset = (int) NLMSG_SPACE(header_size);
    return find_attribute((char *) message + offset, (int) message->nlmsg_len - offset, type);
}

static struct rtattr *find_nested(struct rtattr *outer, int type) {
    return outer ? find_attribute(RTA_DATA(outer), (int) RTA_PAYLOAD(outer), type) : NULL;
}

// Zeroes the value of an attribute from `offset` on.
static void clear(struct rtattr *a, size_t offset) {
    if (a && RTA_PAYLOAD(a) > offset) memset((char *) RTA_DATA(a) + offset, 0, RTA_PAYLOAD(a) - offset);
}

static void clear_link_counters(struct nlmsghdr *message) {
    clear(find_in_message(message, sizeof(struct ifinfomsg), IFLA_STATS), 0);
    clear(find_in_message(message, sizeof(struct ifinfomsg), IFLA_STATS64), 0);
    struct rtattr *ipv6 = find_nested(find_in_message(message, sizeof(struct ifinfomsg), IFLA_AF_SPEC), AF_INET6);
    clear(find_nested(ipv6, IFLA_INET6_CACHEINFO), offsetof(struct ifla_cacheinfo, tstamp));
    // The first number says how many follow.
    clear(find_nested(ipv6, IFLA_INET6_STATS), sizeof(uint64_t));
    clear(find_nested(ipv6, IFLA_INET6_ICMP6STATS), sizeof(uint64_t));
}

// Zeroes the counters and times in a message of rtnetlink(7). Returns false if its type may have others.
static bool clear_real_state(struct nlmsghdr *message) {
    switch (message->nlmsg_type) {
    case RTM_NEWLINK: clear_link_counters(message); return true;
    case RTM_NEWADDR:
        clear(find_in_message(message, sizeof(struct ifaddrmsg), IFA_CACHEINFO),
              offsetof(struct ifa_cacheinfo, cstamp));
        return true;
    case RTM_NEWROUTE: clear(find_in_message(message, sizeof(struct rtmsg), RTA_CACHEINFO), 0); return true;
    case RTM_NEWRULE:
    case NLMSG_ERROR:
    case NLMSG_DONE: return true;
    default: return false;
    }
}

// A socket that no program has open, such as one that has not been accepted yet, has the number 0.
static void translate_inode(uint32_t *inode, uint64_t device) {
    if (*inode) *inode = (uint32_t) virtual_inode(find_file(device, *inode));
}

static void translate_inode_list(struct rtattr *list, uint64_t device) {
    for (size_t i = 0; list && i < RTA_PAYLOAD(list) / sizeof(uint32_t); i++)
        translate_inode((uint32_t *) RTA_DATA(list) + i, device);
}

// A Unix socket also names its peer, the clients in its queue, and the file to which it is bound.
static void translate_unix_socket(struct nlmsghdr *message, uint64_t socket_device) {
    // The kernel's own device numbers have this many bits for the minor number.
    enum { MINOR_BITS = 20 };
    struct unix_diag_msg *header = NLMSG_DATA(message);
    translate_inode(&header->udiag_ino, socket_device);
    translate_inode_list(find_in_message(message, sizeof *header, UNIX_DIAG_PEER), socket_device);
    translate_inode_list(find_in_message(message, sizeof *header, UNIX_DIAG_ICONS), socket_device);
    struct rtattr *attribute = find_in_message(message, sizeof *header, UNIX_DIAG_VFS);
    if (!attribute) return;
    struct unix_diag_vfs *file = RTA_DATA(attribute);
    translate_inode(&file->udiag_vfs_ino,
                    makedev(file->udiag_vfs_dev >> MINOR_BITS, file->udiag_vfs_dev % (1 << MINOR_BITS)));
    file->udiag_vfs_dev = DISK_MAJOR << MINOR_BITS | DISK_MINOR;
}

// Gives the socket in a message of sock_diag(7) the inode number by which programs find its process in /proc.
static void translate_socket(struct nlmsghdr *message, uint64_t socket_device) {
    if (!shared->sealed.is_enabled || message->nlmsg_type < NLMSG_MIN_TYPE) return;
    void *header = NLMSG_DATA(message);
    // Each kind of header begins with the address family.
    switch (*(uint8_t *) header) {
    case AF_INET:
    case AF_INET6: return translate_inode(&((struct inet_diag_msg *) header)->idiag_inode, socket_device);
    case AF_NETLINK: return translate_inode(&((struct netlink_diag_msg *) header)->ndiag_ino, socket_device);
    case AF_PACKET: return translate_inode(&((struct packet_diag_msg *) header)->pdiag_ino, socket_device);
    case AF_UNIX: return translate_unix_socket(message, socket_device);
    default: return;
    }
}

struct netlink_socket {
    int protocol;
    uint64_t device;  // All sockets are on this device.
};

// Rewrites the messages that a read has stored at `at`. Returns false if they may have real state that has not been
// reported. A socket for diagnostics is reported when it is created.
static bool rewrite_messages(struct thread *t, const struct netlink_socket *from, uint64_t at, size_t size) {
    // The kernel divides a dump into datagrams of at most 32 KiB.
    static _Alignas(struct nlmsghdr) char bytes[64 << 10];
    if (size > sizeof bytes || !read_memory(t, at, bytes, size)) return false;
    bool is_known = true;
    long left = (long) size;
    for (struct nlmsghdr *message = (void *) bytes; NLMSG_OK(message, left); message = NLMSG_NEXT(message, left)) {
        // A send without an address does not stop, so the kernel may have bound the socket.
        if (message->nlmsg_pid == (uint32_t) t->process->pid) message->nlmsg_pid = (uint32_t) t->vpid;
        if (from->protocol == NETLINK_SOCK_DIAG) translate_socket(message, from->device);
        else is_known &= clear_real_state(message);
    }
    return write_memory(t, at, bytes, size) && is_known;
}

// Returns the first buffer of the thread's read. It is empty for the syscalls that nobody uses with netlink.
static struct iovec first_buffer(struct thread *t) {
    struct iovec buffer = {0};
    struct msghdr message;
    if (syscall_number(t) == SYS_read || syscall_number(t) == SYS_recvfrom)
        return (struct iovec){(void *) syscall_arg(t, 1), syscall_arg(t, 2)};
    if (syscall_number(t) == SYS_recvmsg && read_memory(t, syscall_arg(t, 1), &message, sizeof message)
        && message.msg_iovlen == 1)
        read_memory(t, (uint64_t) message.msg_iov, &buffer, sizeof buffer);
    return buffer;
}

// Returns false unless the file descriptor is a netlink socket whose messages are rewritten.
static bool examine_socket(struct thread *t, int fd, struct netlink_socket *found) {
    int copy = try_copy_fd(t->process, fd), family = 0, protocol = -1;
    struct stat s = {0};
    if (copy < 0) return false;
    getsockopt(copy, SOL_SOCKET, SO_DOMAIN, &family, &(socklen_t){sizeof family});
    getsockopt(copy, SOL_SOCKET, SO_PROTOCOL, &protocol, &(socklen_t){sizeof protocol});
    fstat(copy, &s);
    close(copy);
    *found = (struct netlink_socket){protocol, s.st_dev};
    return family == AF_NETLINK && (protocol == NETLINK_ROUTE || protocol == NETLINK_SOCK_DIAG);
}

bool read_from_netlink(struct thread *t, bool is_ready) {
    int fd = (int) syscall_arg(t, 0);
    if (!is_netlink_fd(fd)) return false;
    struct netlink_socket from = {0};
    // The tracer does not see the socket being closed.
    if (!examine_socket(t, fd, &from)) shared->netlink_fds[fd % NETLINK_SLOTS] = 0;
    if (!is_netlink_fd(fd) || !is_ready) return false;
    struct iovec buffer = first_buffer(t);
    long result = execute_syscall(t);
    // With MSG_TRUNC, the result may exceed the buffer. Programs ask for the size of a datagram that way.
    size_t size = result < 0 ? 0 : (size_t) result < buffer.iov_len ? (size_t) result : buffer.iov_len;
    bool is_unusual = syscall_number(t) == SYS_readv || syscall_number(t) == SYS_recvmmsg;
    if (is_unusual || (size && !rewrite_messages(t, &from, (uint64_t) buffer.iov_base, size))) note_real_state(t);
    return_from_syscall(t, result);
    return true;
}
