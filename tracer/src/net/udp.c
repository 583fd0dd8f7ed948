// Converts between the node's UDP packets and the datagrams that the controller carries. udp.h describes the interface.
#include "net/udp.h"

#include "net/namespace.h"
#include "protocol/protocol.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/udp.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

// The ring always holds this much of a burst. How much more it holds depends on real time.
enum { MAX_BURST = 4 << 20 };

void udp_start(void) { reserve_capture(CAPTURE_UDP, MAX_BURST); }

void udp_emit_datagrams(void) {
    size_t header = sizeof(struct udphdr), burst = 0;
    for (struct packet p; read_packet(CAPTURE_UDP, &p);) {
        burst += p.length + CAPTURE_OVERHEAD;
        if (burst > MAX_BURST) continue;
        emit_segment(
            &(struct segment){p.source, p.destination, SEGMENT_DATAGRAM, p.payload + header, p.length - header});
    }
}

// The kernel limits its own ICMP errors in real time, so the tracer tries to bind the port instead.
static bool is_port_closed(const struct endpoint *node) {
    // These are unbound sockets for IPv4 and IPv6, or -1.
    static int spare[2] = {-1, -1};
    struct sockaddr_in ipv4 = {.sin_family = AF_INET, .sin_port = htons(node->port)};
    struct sockaddr_in6 ipv6 = {.sin6_family = AF_INET6, .sin6_port = htons(node->port)};
    memcpy(&ipv4.sin_addr, node->address, sizeof ipv4.sin_addr);
    memcpy(&ipv6.sin6_addr, node->address, sizeof ipv6.sin6_addr);
    int *fd = &spare[node->is_ipv6];
    if (*fd < 0) *fd = socket(node->is_ipv6 ? AF_INET6 : AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (node->is_ipv6 ? bind(*fd, (struct sockaddr *) &ipv6, sizeof ipv6)
                      : bind(*fd, (struct sockaddr *) &ipv4, sizeof ipv4))
        return errno == EACCES;  // The node has no more right to a privileged port than the tracer.
    close(*fd);
    *fd = -1;
    return true;
}

void udp_deliver(const struct segment *datagram) {
    static unsigned char payload[MAX_PACKET_SIZE];
    size_t length = sizeof(struct udphdr) + datagram->length;
    if (length > sizeof payload) return;
    // The kernel knows which sockets have joined a group, and nobody answers such a datagram with an error.
    if (!is_group(&datagram->destination) && is_port_closed(&datagram->destination))
        return emit_segment(&(struct segment){datagram->destination, datagram->source, SEGMENT_UNREACHABLE, NULL, 0});
    struct udphdr header = {.uh_sport = htons(datagram->source.port),
                            .uh_dport = htons(datagram->destination.port),
                            .uh_ulen = htons((uint16_t) length)};
    memcpy(payload, &header, sizeof header);
    memcpy(payload + sizeof header, datagram->payload, datagram->length);
    write_packet(&(struct packet){datagram->source, datagram->destination, IPPROTO_UDP, payload, length});
}
