// Emulates the parts of bind, connect and send that would otherwise depend on chance or on real time. sockets.h
// describes the interface.
#include "net/sockets.h"

#include "base/run.h"
#include "core/causes.h"
#include "core/descriptors.h"
#include "core/memory.h"
#include "core/real_time.h"
#include "core/resume.h"
#include "net/address.h"
#include "net/namespace.h"
#include "net/netlink.h"
#include "net/ports.h"
#include "net/socket_options.h"
#include "net/tcp.h"
#include "net/udp.h"
#include "shared/nanos.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

// Nagle's algorithm would hold small writes until an ACK arrives, which may be late in real time. Other congestion
// controls than Reno use real time too, and the program or the host may have chosen one.
static void send_without_delay(int fd) {
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    setsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, "reno", strlen("reno"));
}

// The response to a SYN may take long in real time.
static void extend_connect_timeout(int fd) { setsockopt(fd, IPPROTO_TCP, TCP_SYNCNT, &(int){127}, sizeof(int)); }

static socklen_t address_size(const struct sockaddr_in6 *a) {
    return a->sin6_family == AF_INET ? sizeof(struct sockaddr_in) : sizeof *a;
}

static bool is_wildcard(const struct sockaddr_in6 *a) {
    return a->sin6_family == AF_INET ? !((const struct sockaddr_in *) a)->sin_addr.s_addr
                                     : IN6_IS_ADDR_UNSPECIFIED(&a->sin6_addr);
}

// Sets the options, and binds the socket if it has no port, because the kernel would choose a random one.
static void prepare_socket(int fd, const struct sockaddr_in6 *to) {
    struct sockaddr_in6 bound = {0};
    bool is_tcp = is_tcp_socket(fd);
    if (is_tcp) {
        send_without_delay(fd);
        extend_connect_timeout(fd);
    }
    if (has_test_network && is_test_address(to)) {
        set_default_buffers(fd);
        (is_tcp ? tcp_start : udp_start)();
    }
    if (getsockname(fd, (struct sockaddr *) &bound, &(socklen_t){sizeof bound})) return;
    if (!bound.sin6_port) {
        bound = (struct sockaddr_in6){.sin6_family = to->sin6_family};
        do bound.sin6_port = htons(next_ephemeral_port());
        while (bind(fd, (struct sockaddr *) &bound, address_size(&bound)) && errno == EADDRINUSE);
        note_own_port(ntohs(bound.sin6_port));
    }
    if (is_tcp) assign_port(fd, ntohs(bound.sin6_port));
}

static bool read_internet_address(struct thread *t, uint64_t from, struct sockaddr_in6 *address) {
    memset(address, 0, sizeof *address);
    // An IPv4 address is shorter, but has its port at the same offset.
    read_memory(t, from, address, sizeof *address);
    return address->sin6_family == AF_INET || address->sin6_family == AF_INET6;
}

// Prepares the socket of the thread's syscall. Returns a copy that the caller must close, or -1 if the node has no
// namespace.
static int prepare_copy(struct thread *t, const struct sockaddr_in6 *to) {
    int copy = has_namespace ? copy_fd(t, (int) syscall_arg(t, 0)) : -1;
    if (copy >= 0) prepare_socket(copy, to);
    return copy;
}

// Prepares a socket that sends to the address at `to`. Returns whether the node has a namespace.
static bool prepare_to_send(struct thread *t, uint64_t to) {
    struct sockaddr_in6 address;
    int copy = read_internet_address(t, to, &address) ? prepare_copy(t, &address) : -1;
    if (copy >= 0) close(copy);
    return has_namespace;
}

bool connect_in_namespace(struct thread *t, nanos *deadline) {
    struct sockaddr_in6 to;
    int copy = read_internet_address(t, syscall_arg(t, 1), &to) ? prepare_copy(t, &to) : -1;
    *deadline = 0;
    if (copy < 0) return false;
    int flags = fcntl(copy, F_GETFL);
    bool may_wait = is_test_address(&to) && !(flags & O_NONBLOCK);
    long result = 0;
    if (may_wait) {
        // The tracer starts the handshake. The thread's own connect later returns its result.
        fcntl(copy, F_SETFL, flags | O_NONBLOCK);
        result = connect(copy, (const struct sockaddr *) &to, address_size(&to)) ? -errno : 0;
        fcntl(copy, F_SETFL, flags);
    }
    if (result == -EINPROGRESS || result == -EALREADY) *deadline = send_deadline(copy);
    close(copy);
    if (*deadline) return true;
    if (may_wait) return_from_syscall(t, result);
    else resume_thread(t);
    return true;
}

nanos send_deadline(int copy) {
    struct timeval time = {0};
    getsockopt(copy, SOL_SOCKET, SO_SNDTIMEO, &time, &(socklen_t){sizeof time});
    nanos timeout = is_tcp_socket(copy) ? options_of(copy)->send_timeout : time.tv_sec * SECOND + time.tv_usec * 1000;
    return timeout ? shared->now + timeout : NEVER;
}

// Executes bind or listen. Among sockets that share a port, the kernel would choose by a hash with a secret key. A
// filter makes it choose the first one. It cannot be attached earlier, or else the socket would form a group of its
// own.
static void take_port(struct thread *t) {
    if (!has_namespace || !has_shared_ports) return resume_thread(t);
    struct sock_filter first = BPF_STMT(BPF_RET | BPF_K, 0);
    long result = execute_syscall(t);
    int copy = result ? -1 : copy_fd(t, (int) syscall_arg(t, 0));
    if (copy >= 0 && (syscall_number(t) == SYS_listen || !is_tcp_socket(copy)))
        setsockopt(copy, SOL_SOCKET, SO_ATTACH_REUSEPORT_CBPF, &(struct sock_fprog){1, &first},
                   sizeof(struct sock_fprog));
    if (copy >= 0) close(copy);
    return_from_syscall(t, result);
}

void listen_on_socket(struct thread *t, const struct socket_address *bound) {
    // The kernel would choose a random port.
    int copy = has_namespace && !port_of(bound) ? copy_fd(t, (int) syscall_arg(t, 0)) : -1;
    if (copy >= 0) {
        set_default_buffers(copy);
        prepare_socket(copy, &bound->ipv6);
        close(copy);
    }
    take_port(t);
}

// If the tracer's attempt fails, the program's own call returns the error.
static void bind_netlink(struct thread *t) {
    struct sockaddr_nl address;
    bool is_any = has_namespace && read_memory(t, syscall_arg(t, 1), &address, sizeof address) && !address.nl_pid;
    if (is_any && !bind_netlink_socket(t, address.nl_groups)) return_from_syscall(t, 0);
    else resume_thread(t);
}

// Accepted sockets inherit the options of the socket that listens.
static void prepare_to_receive(struct thread *t, const struct sockaddr_in6 *address) {
    int copy = has_namespace ? copy_fd(t, (int) syscall_arg(t, 0)) : -1;
    if (copy < 0) return;
    if (is_wildcard(address) || is_test_address(address)) set_default_buffers(copy);
    if (is_tcp_socket(copy)) {
        send_without_delay(copy);
        assign_port(copy, ntohs(address->sin6_port));
    }
    close(copy);
}

void bind_socket(struct thread *t) {
    enum { TRIES = 100 };
    // An IPv4 address has its port at the same offset.
    struct sockaddr_in6 address = {0};
    uint64_t size = syscall_arg(t, 2);
    bool is_known = size <= sizeof address && read_memory(t, syscall_arg(t, 1), &address, size);
    bool is_internet = address.sin6_family == AF_INET || address.sin6_family == AF_INET6;
    if (is_known && address.sin6_family == AF_NETLINK) return bind_netlink(t);
    if (!is_known || !is_internet) return resume_thread(t);
    if (address.sin6_port) {
        prepare_to_receive(t, &address);
        return take_port(t);
    }
    long result = -EADDRINUSE;
    for (int i = 0; i < TRIES && result == -EADDRINUSE; i++) {
        address.sin6_port = htons(next_ephemeral_port());
        write_memory(t, scratch_address(t), &address, size);
        result = inject_syscall(t, SYS_bind, (uint64_t[6]){syscall_arg(t, 0), scratch_address(t), size});
    }
    if (!result) {
        note_own_port(ntohs(address.sin6_port));
        prepare_to_receive(t, &address);
    }
    return_from_syscall(t, result);
}

void note_destination(struct thread *t) {
    struct socket_address address;
    // Only the first message of sendmmsg is considered.
    struct msghdr message = {0};
    bool has_message = syscall_number(t) != SYS_connect && syscall_number(t) != SYS_sendto;
    if (has_message) read_memory(t, syscall_arg(t, 1), &message, sizeof message);
    uint64_t from =
        has_message ? (uint64_t) message.msg_name : syscall_arg(t, syscall_number(t) == SYS_connect ? 1 : 4);
    uint64_t size = has_message ? message.msg_namelen : syscall_arg(t, syscall_number(t) == SYS_connect ? 2 : 5);
    if (!from || !read_socket_address(t, from, size, &address)) return;
    if (address.family == AF_NETLINK) {
        watch_netlink_socket((int) syscall_arg(t, 0));
        if (has_namespace) bind_netlink_socket(t, 0);
    }
    if (!is_internet(&address)) return;
    // C libraries connect to port 0 to find out whether there is a route.
    if (!port_of(&address) || prepare_to_send(t, from)) return;
    bool is_lookup = port_of(&address) == DNS_PORT;
    if (!is_lookup && (counters.connections || is_own_socket(t, &address))) return;
    bool is_message = is_lookup || syscall_number(t) != SYS_connect;
    note_cause(is_message ? &cause_of_sleep : &cause_of_connection, t, syscall_number(t));
    if (is_message) expect_external_response();
    else counters.connections++;
}
