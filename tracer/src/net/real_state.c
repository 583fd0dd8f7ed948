// Lists the sockets and options that show real state. real_state.h describes the interface.
#include "net/real_state.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stddef.h>
#include <sys/socket.h>

// Older headers lack these names.
enum { NETNS_COOKIE = 71, TX_DELAY = 37, FLOWINFO = 11, FLOWLABEL_MGR = 32 };

// All options of a level have been examined up to this number.
static const struct {
    int level, last_name;
} examined[] = {
    {SOL_SOCKET, 77},    // SO_PEERPIDFD
    {IPPROTO_IP, 52},    // IP_PROTOCOL
    {IPPROTO_IPV6, 78},  // IPV6_FREEBIND
    {IPPROTO_TCP, 37},   // TCP_TX_DELAY
    {IPPROTO_UDP, 104},  // UDP_GRO
    {SOL_NETLINK, 12},   // NETLINK_GET_STRICT_CHK
    {SOL_TLS, 4},        // TLS_RX_EXPECT_NO_PAD
    {SOL_ALG, 7},        // ALG_SET_KEY_BY_KEY_SERIAL
};

static const struct {
    int level, name;
} real_options[] = {
    // Control messages would have real times, or arrive when the kernel frees its buffers.
    {SOL_SOCKET, SO_TIMESTAMP_OLD},
    {SOL_SOCKET, SO_TIMESTAMP_NEW},
    {SOL_SOCKET, SO_TIMESTAMPNS_OLD},
    {SOL_SOCKET, SO_TIMESTAMPNS_NEW},
    {SOL_SOCKET, SO_TIMESTAMPING_OLD},
    {SOL_SOCKET, SO_TIMESTAMPING_NEW},
    {SOL_SOCKET, SO_ZEROCOPY},
    // These show the host's counters, processors and memory.
    {SOL_SOCKET, SO_COOKIE},
    {SOL_SOCKET, NETNS_COOKIE},
    {SOL_SOCKET, SO_INCOMING_CPU},
    {SOL_SOCKET, SO_MEMINFO},
    {IPPROTO_TCP, TCP_ZEROCOPY_RECEIVE},
    // Where such a program makes no choice, the kernel uses a hash with a secret key.
    {SOL_SOCKET, SO_ATTACH_REUSEPORT_CBPF},
    {SOL_SOCKET, SO_ATTACH_REUSEPORT_EBPF},
    {SOL_SOCKET, SO_DETACH_REUSEPORT_BPF},
    // These show the kernel's random sequence numbers, keys and flow labels, or its clock.
    {IPPROTO_TCP, TCP_REPAIR},
    {IPPROTO_TCP, TCP_SAVED_SYN},
    {IPPROTO_TCP, TCP_FASTOPEN_KEY},
    {IPPROTO_TCP, TCP_TIMESTAMP},
    {IPPROTO_IPV6, FLOWINFO},
    {IPPROTO_IPV6, FLOWLABEL_MGR},
    // This delays packets in real time.
    {IPPROTO_TCP, TX_DELAY},
};

bool is_real_option(int level, int name) {
    for (size_t i = 0; i < sizeof real_options / sizeof *real_options; i++)
        if (real_options[i].level == level && real_options[i].name == name) return true;
    for (size_t i = 0; i < sizeof examined / sizeof *examined; i++)
        if (examined[i].level == level) return name > examined[i].last_name;
    return true;
}

bool is_real_socket(int family, int type, int protocol) {
    // Programs such as su write to the audit log, and read only acknowledgements.
    if (family == AF_NETLINK) return protocol != NETLINK_ROUTE && protocol != NETLINK_AUDIT;
    if (family != AF_INET && family != AF_INET6) return family == AF_PACKET;
    // Raw sockets see the kernel's own packets. SCTP and its like have timers, and ping sockets get random ids.
    bool is_simulated = !protocol || protocol == IPPROTO_TCP || protocol == IPPROTO_MPTCP || protocol == IPPROTO_UDP;
    type &= ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
    return !is_simulated || (type != SOCK_STREAM && type != SOCK_DGRAM);
}
