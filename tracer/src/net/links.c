// Creates and configures the network interfaces of a node. links.h describes the interface.
#include "net/links.h"

#include "base/permissions.h"

#include <errno.h>
#include <linux/ipv6.h>
#include <linux/rtnetlink.h>
#include <linux/veth.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#define NODE_LINK_NAME "net0"
#define TRACER_LINK_NAME "wire"

enum { IPV4_PREFIX_LENGTH = 16, MULTICAST_PREFIX_LENGTH = 4, IPV6_PREFIX_LENGTH = 64, LOOPBACK_LINK = 1 };

static const struct in6_addr IPV6_PREFIX = {{{0x20, 0x01, 0, 2}}};

// This is a message of rtnetlink(7) that creates or changes a link or a route.
struct request {
    struct nlmsghdr header;
    union {
        struct ifinfomsg link;
        struct rtmsg route;
    };
    char attributes[512];
};

static struct request link_request(int index, unsigned flags_to_set) {
    return (struct request){
        .header = {NLMSG_LENGTH(sizeof(struct ifinfomsg)), RTM_NEWLINK, NLM_F_REQUEST | NLM_F_ACK, 0, 0},
        .link = {.ifi_index = index, .ifi_flags = flags_to_set, .ifi_change = flags_to_set}};
}

static struct rtattr *add_attribute(struct request *r, unsigned short type, const void *value, size_t size) {
    struct rtattr *attribute = (struct rtattr *) ((char *) r + r->header.nlmsg_len);
    *attribute = (struct rtattr){(unsigned short) RTA_LENGTH(size), type};
    if (size) memcpy(RTA_DATA(attribute), value, size);
    r->header.nlmsg_len += RTA_SPACE(size);
    return attribute;
}

static void add_number(struct request *r, unsigned short type, uint32_t value) {
    add_attribute(r, type, &value, sizeof value);
}

// Makes `outer` contain all attributes that have been added after it.
static void end_nesting(struct request *r, struct rtattr *outer) {
    outer->rta_len = (unsigned short) ((char *) r + r->header.nlmsg_len - (char *) outer);
}

// Returns false and sets errno if the kernel refuses the request.
static bool send_request(int routing, const struct request *r) {
    struct {
        struct nlmsghdr header;
        struct nlmsgerr result;
    } response;
    if (send(routing, r, r->header.nlmsg_len, 0) < 0 || recv(routing, &response, sizeof response, 0) < 0) return false;
    errno = -response.result.error;
    return !errno;
}

int open_routing_socket(void) {
    int routing = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
    if (routing < 0) fail_to_configure_network("opening a netlink socket");
    return routing;
}

static void set_flags(int routing, int index, unsigned flags) {
    struct request r = link_request(index, flags);
    if (!send_request(routing, &r)) fail_to_configure_network("bringing up an interface");
}

// A route to a single address leads to the node itself, unless that is the broadcast address.
static void begin_route_request(struct request *r, unsigned short type, int link, unsigned char family,
                                const void *prefix, unsigned char prefix_length) {
    size_t size = family == AF_INET ? sizeof(struct in_addr) : sizeof(struct in6_addr);
    bool is_local = prefix_length == 8 * size && memcmp(prefix, &(uint32_t){INADDR_BROADCAST}, sizeof(uint32_t)) != 0;
    *r = (struct request){.header = {NLMSG_LENGTH(sizeof(struct rtmsg)), type, NLM_F_REQUEST | NLM_F_ACK, 0, 0},
                          .route = {.rtm_family = family,
                                    .rtm_dst_len = prefix_length,
                                    .rtm_table = is_local ? RT_TABLE_LOCAL : RT_TABLE_MAIN,
                                    .rtm_protocol = RTPROT_KERNEL,
                                    .rtm_scope = is_local ? RT_SCOPE_HOST : RT_SCOPE_LINK,
                                    .rtm_type = is_local ? RTN_LOCAL : RTN_UNICAST}};
    add_attribute(r, RTA_DST, prefix, size);
    add_number(r, RTA_OIF, link);
}

// Adds metrics that keep the kernel's timers away from TCP, and sends the request. Unlike sysctls, metrics also work
// where /proc/sys is read-only. The kernel then acknowledges data at once, and neither retransmits nor probes a window
// for two minutes.
static void add_route(int routing, struct request *r) {
    enum { MIN_RTO_MS = 120000, MAX_LOCAL_MSS = 16384 };
    r->header.nlmsg_flags |= NLM_F_CREATE;
    struct rtattr *metrics = add_attribute(r, RTA_METRICS, NULL, 0);
    add_number(r, RTAX_LOCK, 1 << RTAX_RTO_MIN);
    add_number(r, RTAX_RTO_MIN, MIN_RTO_MS);
    add_number(r, RTAX_QUICKACK, 1);
    // A larger segment may need more pages than a packet can hold, depending on how fragmented the host's memory is.
    if (r->route.rtm_type == RTN_LOCAL) add_number(r, RTAX_ADVMSS, MAX_LOCAL_MSS);
    end_nesting(r, metrics);
    if (!send_request(routing, r)) fail_to_configure_network("adding a route");
}

// The address is in host byte order.
static void replace_ipv4_route(int routing, int link, uint32_t address, unsigned char prefix_length) {
    uint32_t prefix = htonl(address & ~0u << (32 - prefix_length));
    struct request r;
    begin_route_request(&r, RTM_NEWROUTE, link, AF_INET, &prefix, prefix_length);
    r.header.nlmsg_flags |= NLM_F_REPLACE;
    add_route(routing, &r);
}

// The kernel's own route has a priority that no request can name. It is missing if the kernel has no IPv6.
static void replace_ipv6_route(int routing, int link, const struct in6_addr *prefix, unsigned char prefix_length) {
    struct request r;
    begin_route_request(&r, RTM_DELROUTE, link, AF_INET6, prefix, prefix_length);
    if (!send_request(routing, &r)) return;
    r.header.nlmsg_type = RTM_NEWROUTE;
    add_route(routing, &r);
}

void set_loopback_up(void) {
    int routing = open_routing_socket();
    struct request r = link_request(LOOPBACK_LINK, IFF_UP);
    // TCP would choose the size of larger packets from the round-trip time.
    add_number(&r, IFLA_GSO_MAX_SEGS, 1);
    if (!send_request(routing, &r)) fail_to_configure_network("bringing up an interface");
    replace_ipv4_route(routing, LOOPBACK_LINK, INADDR_LOOPBACK, 32);
    replace_ipv6_route(routing, LOOPBACK_LINK, &in6addr_loopback, 128);
    close(routing);
}

void get_mac_address(uint32_t address, unsigned char mac[6]) {
    // The first byte marks a locally administered address.
    mac[0] = 2;
    mac[1] = 0;
    memcpy(mac + 2, &(uint32_t){htonl(address)}, sizeof address);
}

static void create_pair(int tracer_side, uint32_t address) {
    struct request r = link_request(TRACER_LINK, 0);
    unsigned char mac[6];
    get_mac_address(address, mac);
    r.header.nlmsg_flags |= NLM_F_CREATE | NLM_F_EXCL;
    add_attribute(&r, IFLA_IFNAME, TRACER_LINK_NAME, sizeof TRACER_LINK_NAME);
    add_number(&r, IFLA_MTU, MAX_PACKET_SIZE);
    struct rtattr *info = add_attribute(&r, IFLA_LINKINFO, NULL, 0);
    add_attribute(&r, IFLA_INFO_KIND, "veth", sizeof "veth");
    struct rtattr *data = add_attribute(&r, IFLA_INFO_DATA, NULL, 0);
    struct ifinfomsg node_link = {.ifi_index = NODE_LINK};
    struct rtattr *peer = add_attribute(&r, VETH_INFO_PEER, &node_link, sizeof node_link);
    add_attribute(&r, IFLA_IFNAME, NODE_LINK_NAME, sizeof NODE_LINK_NAME);
    add_attribute(&r, IFLA_ADDRESS, mac, sizeof mac);
    add_number(&r, IFLA_MTU, MAX_PACKET_SIZE);
    add_number(&r, IFLA_NET_NS_PID, (uint32_t) getpid());
    // Without this limit, the datagrams of a send with UDP_SEGMENT would reach the tracer as one.
    add_number(&r, IFLA_GSO_MAX_SEGS, 1);
    end_nesting(&r, peer);
    end_nesting(&r, data);
    end_nesting(&r, info);
    if (!send_request(tracer_side, &r)) fail_to_configure_network("creating a veth pair");
}

// A link-local address would appear, and solicit routers, at some moment of real time. A kernel without IPv6 refuses
// the request.
static void disable_link_local_address(int routing, int index) {
    struct request r = link_request(index, 0);
    struct rtattr *families = add_attribute(&r, IFLA_AF_SPEC, NULL, 0), *ipv6 = add_attribute(&r, AF_INET6, NULL, 0);
    add_attribute(&r, IFLA_INET6_ADDR_GEN_MODE, &(uint8_t){IN6_ADDR_GEN_MODE_NONE}, 1);
    end_nesting(&r, ipv6);
    end_nesting(&r, families);
    send_request(routing, &r);
}

// A link drops all packets until a kernel thread has noticed its carrier. That thread sets IFF_RUNNING and then enables
// the link, both under the lock that the next change of any link or address has to take.
static void wait_for_carrier(int routing, const char *name) {
    struct ifreq r = {0};
    strcpy(r.ifr_name, name);
    for (;;) {
        if (ioctl(routing, SIOCGIFFLAGS, &r)) fail_to_configure_network("reading the state of an interface");
        if (r.ifr_flags & IFF_RUNNING) return;
        usleep(100);
    }
}

static void set_ipv4(unsigned long request, uint32_t value) {
    int socket4 = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct ifreq r = {.ifr_name = NODE_LINK_NAME};
    struct sockaddr_in in = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(value)};
    memcpy(&r.ifr_addr, &in, sizeof in);
    if (ioctl(socket4, request, &r)) fail_to_configure_network("setting the address");
    close(socket4);
}

static struct in6_addr ipv6_address_of(uint32_t address) {
    struct in6_addr ipv6 = IPV6_PREFIX;
    ipv6.s6_addr[14] = (unsigned char) (address >> 8);
    ipv6.s6_addr[15] = (unsigned char) address;
    return ipv6;
}

// Returns only once programs can bind the address, which takes the kernel a moment.
static void add_ipv6_address(const struct in6_addr *address) {
    int socket6 = socket(AF_INET6, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in6 in = {.sin6_family = AF_INET6, .sin6_addr = *address};
    struct in6_ifreq r = {.ifr6_addr = in.sin6_addr, .ifr6_prefixlen = IPV6_PREFIX_LENGTH, .ifr6_ifindex = NODE_LINK};
    bool has_ipv6 = socket6 >= 0 && ioctl(socket6, SIOCSIFADDR, &r) == 0;
    while (has_ipv6 && bind(socket6, (struct sockaddr *) &in, sizeof in) && errno == EADDRNOTAVAIL) usleep(100);
    if (socket6 >= 0) close(socket6);
}

void create_links(int tracer_side, uint32_t address) {
    int node_side = open_routing_socket();
    create_pair(tracer_side, address);
    disable_link_local_address(tracer_side, TRACER_LINK);
    disable_link_local_address(node_side, NODE_LINK);
    // Without ARP and neighbor discovery, the kernel sends each packet at once, and keeps no timers for other hosts.
    set_flags(tracer_side, TRACER_LINK, IFF_UP | IFF_NOARP);
    set_flags(node_side, NODE_LINK, IFF_UP | IFF_NOARP);
    wait_for_carrier(tracer_side, TRACER_LINK_NAME);
    wait_for_carrier(node_side, NODE_LINK_NAME);
    set_ipv4(SIOCSIFADDR, address);
    set_ipv4(SIOCSIFNETMASK, ~0u << (32 - IPV4_PREFIX_LENGTH));
    struct in6_addr ipv6 = ipv6_address_of(address);
    add_ipv6_address(&ipv6);
    replace_ipv4_route(node_side, NODE_LINK, address, 32);
    replace_ipv4_route(node_side, NODE_LINK, address, IPV4_PREFIX_LENGTH);
    // On other machines, the default route serves for these.
    replace_ipv4_route(node_side, NODE_LINK, INADDR_UNSPEC_GROUP, MULTICAST_PREFIX_LENGTH);
    replace_ipv4_route(node_side, NODE_LINK, INADDR_BROADCAST, 32);
    replace_ipv6_route(node_side, NODE_LINK, &ipv6, 128);
    replace_ipv6_route(node_side, NODE_LINK, &IPV6_PREFIX, IPV6_PREFIX_LENGTH);
    close(node_side);
}
