// Parses and builds the IP packets of a node's network. packets.h describes the interface.
#include "net/packets.h"

#include "net/wire.h"

#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/ip.h>
#include <netinet/ip6.h>
#include <netinet/ip_icmp.h>
#include <netinet/udp.h>
#include <string.h>

static uint16_t read_be16(const unsigned char *at) { return (uint16_t) (at[0] << 8 | at[1]); }

bool read_packet(enum capture kind, struct packet *p) {
    wait_for_injected_packets();
    for (;;) {
        size_t n;
        unsigned char *bytes = next_captured_packet(kind, &n);
        if (!bytes) return false;
        memset(p, 0, sizeof *p);
        bool is_ipv6 = bytes[0] >> 4 == 6;
        size_t header = is_ipv6 ? sizeof(struct ip6_hdr) : (bytes[0] & 15) * 4u, size = is_ipv6 ? 16 : 4;
        if (n < header + 8) continue;
        p->protocol = bytes[is_ipv6 ? 6 : 9];
        p->payload = bytes + header;
        p->length = n - header;
        p->source.is_ipv6 = p->destination.is_ipv6 = is_ipv6;
        memcpy(p->source.address, bytes + (is_ipv6 ? 8 : 12), size);
        memcpy(p->destination.address, bytes + (is_ipv6 ? 24 : 16), size);
        p->source.port = read_be16(p->payload);
        p->destination.port = read_be16(p->payload + 2);
        return true;
    }
}

// Adds bytes to an Internet checksum (RFC 1071).
static uint32_t checksum_add(const unsigned char *bytes, size_t length, uint32_t total) {
    for (size_t i = 0; i + 1 < length; i += 2) total += read_be16(bytes + i);
    if (length % 2) total += (uint32_t) bytes[length - 1] << 8;
    return (total & 0xffff) + (total >> 16);
}

static void checksum_store(unsigned char *to, uint32_t total) {
    while (total >> 16) total = (total & 0xffff) + (total >> 16);
    total = ~total;
    to[0] = (unsigned char) (total >> 8);
    to[1] = (unsigned char) total;
}

static size_t header_size(bool is_ipv6) { return is_ipv6 ? sizeof(struct ip6_hdr) : sizeof(struct iphdr); }

// Builds the IP header of a packet, and returns the sum of its pseudo header.
static uint32_t build_header(unsigned char *bytes, const struct packet *p) {
    bool is_ipv6 = p->source.is_ipv6;
    size_t header = header_size(is_ipv6), size = is_ipv6 ? 16 : 4, at = is_ipv6 ? 8 : 12;
    size_t length = is_ipv6 ? p->length : header + p->length;
    memset(bytes, 0, header);
    bytes[0] = is_ipv6 ? 0x60 : 0x45;
    bytes[is_ipv6 ? 4 : 2] = (unsigned char) (length >> 8);
    bytes[is_ipv6 ? 5 : 3] = (unsigned char) length;
    bytes[is_ipv6 ? 6 : 9] = (unsigned char) p->protocol;
    bytes[is_ipv6 ? 7 : 8] = 64;  // This is the TTL or the hop limit.
    memcpy(bytes + at, p->source.address, size);
    memcpy(bytes + at + size, p->destination.address, size);
    if (!is_ipv6) checksum_store(bytes + 10, checksum_add(bytes, header, 0));
    return checksum_add(bytes + at, 2 * size, (uint32_t) p->protocol + (uint32_t) p->length);
}

void write_packet(const struct packet *p) {
    static unsigned char bytes[MAX_PACKET_SIZE + 1];
    size_t header = header_size(p->source.is_ipv6);
    if (header + p->length > MAX_PACKET_SIZE) return;
    uint32_t pseudo = build_header(bytes, p);
    memcpy(bytes + header, p->payload, p->length);
    unsigned char *checksum = bytes + header + (p->protocol == IPPROTO_TCP ? 16 : p->protocol == IPPROTO_UDP ? 6 : 2);
    checksum[0] = checksum[1] = 0;
    checksum_store(checksum, checksum_add(bytes + header, p->length, p->protocol == IPPROTO_ICMP ? 0 : pseudo));
    // For UDP, 0 would mean that there is no checksum, which IPv6 forbids.
    if (p->protocol == IPPROTO_UDP && !read_be16(checksum)) checksum[0] = checksum[1] = 0xff;
    inject_packet(bytes, header + p->length);
}

// The error quotes the headers of the datagram, by which the kernel finds the socket.
void write_port_unreachable(const struct endpoint *peer, const struct endpoint *node) {
    enum { ICMP_HEADER = 8 };
    struct udphdr udp = {.uh_sport = htons(node->port), .uh_dport = htons(peer->port), .uh_ulen = htons(sizeof udp)};
    unsigned char error[ICMP_HEADER + sizeof(struct ip6_hdr) + sizeof udp] = {
        node->is_ipv6 ? ICMP6_DST_UNREACH : ICMP_DEST_UNREACH,
        node->is_ipv6 ? ICMP6_DST_UNREACH_NOPORT : ICMP_PORT_UNREACH};
    size_t udp_offset = ICMP_HEADER + header_size(node->is_ipv6);
    build_header(error + ICMP_HEADER, &(struct packet){*node, *peer, IPPROTO_UDP, NULL, sizeof udp});
    memcpy(error + udp_offset, &udp, sizeof udp);
    int protocol = node->is_ipv6 ? IPPROTO_ICMPV6 : IPPROTO_ICMP;
    write_packet(&(struct packet){*peer, *node, protocol, error, udp_offset + sizeof udp});
}
