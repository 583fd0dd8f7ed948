// Answers DNS queries over UDP, as RFC 1035 describes. name_server.h describes the interface.
#include "net/name_server.h"

#include "base/log.h"
#include "net/namespace.h"
#include "protocol/protocol.h"
#include "shared/replaced_files.h"

#include <arpa/inet.h>
#include <arpa/nameser.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

// Docker's answers have this time to live.
enum { TTL_SECONDS = 600, MAX_MESSAGE = 4096 };

struct message {
    union {
        HEADER header;
        unsigned char bytes[MAX_MESSAGE];
    };
    size_t length;
};

static void (*write_known_hosts)(FILE *to);
static int server = -1;

void offer_name_server(void (*write_hosts)(FILE *to)) { write_known_hosts = write_hosts; }

// Resolvers with sockets for both versions of IP use the mapped form of the address.
static bool is_server_address(const struct socket_address *a, struct in_addr own) {
    if (a->family == AF_INET) return a->ipv4.sin_addr.s_addr == own.s_addr;
    return IN6_IS_ADDR_V4MAPPED(&a->ipv6.sin6_addr) && a->ipv6.sin6_addr.s6_addr32[3] == own.s_addr;
}

bool reach_name_server(const struct socket_address *to) {
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_port = htons(DNS_PORT), .sin_addr = {inet_addr(NAME_SERVER)}};
    if (!write_known_hosts || !has_test_network || port_of(to) != DNS_PORT || !is_server_address(to, own.sin_addr))
        return false;
    if (server >= 0) return true;
    server = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    // The node may be a DNS server itself, which listens at all addresses.
    setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    if (!bind(server, (struct sockaddr *) &own, sizeof own)) return true;
    close(server);
    server = -1;
    return false;
}

// Reads the only question of a query, and cuts off what follows it. Returns its type, or -1 if the query is malformed.
static int read_question(struct message *m, char name[NS_MAXCDNAME + 1]) {
    size_t at = NS_HFIXEDSZ, length = 0;
    if (ntohs(m->header.qdcount) != 1) return -1;
    while (at < m->length && m->bytes[at]) {
        size_t label = m->bytes[at++];
        if (label > NS_MAXLABEL || at + label > m->length || length + label >= NS_MAXCDNAME) return -1;
        if (length) name[length++] = '.';
        memcpy(name + length, m->bytes + at, label);
        length += label;
        at += label;
    }
    name[length] = 0;
    if (at + 1 + NS_QFIXEDSZ > m->length) return -1;
    m->length = at + 1 + NS_QFIXEDSZ;
    return m->bytes[at + 1] << 8 | m->bytes[at + 2];
}

// Appends a record for the name of the question, if the address has the type that was asked for.
static void add_record(struct message *m, int type, const char *address) {
    size_t size = type == ns_t_a ? NS_INADDRSZ : NS_IN6ADDRSZ;
    unsigned char *at = m->bytes + m->length, *data = at + NS_INT16SZ + NS_RRFIXEDSZ;
    if ((type != ns_t_a && type != ns_t_aaaa) || m->length + NS_INT16SZ + NS_RRFIXEDSZ + size > MAX_MESSAGE) return;
    if (inet_pton(type == ns_t_a ? AF_INET : AF_INET6, address, data) != 1) return;
    NS_PUT16(NS_CMPRSFLGS << 8 | NS_HFIXEDSZ, at);
    NS_PUT16(type, at);
    NS_PUT16(ns_c_in, at);
    NS_PUT32(TTL_SECONDS, at);
    NS_PUT16(size, at);
    m->length = (size_t) (data - m->bytes) + size;
    m->header.ancount = htons(ntohs(m->header.ancount) + 1);
}

// Returns whether the name is known, even if it has no record of this type.
static bool add_records(struct message *m, int type, const char *name) {
    char *hosts;
    size_t size;
    bool is_known = false;
    FILE *stream = open_memstream(&hosts, &size);
    if (!stream) fail("open_memstream");
    write_known_hosts(stream);
    fclose(stream);
    for (char *rest = hosts, *line; (line = strsep(&rest, "\n"));) {
        const char *address = strsep(&line, " ");
        for (const char *host; (host = strsep(&line, " "));) {
            if (!*host || strcasecmp(host, name)) continue;
            is_known = true;
            add_record(m, type, address);
        }
    }
    free(hosts);
    return is_known;
}

// Turns a query into its response. Other names fail as on a Docker host without a network.
static void respond(struct message *m) {
    static bool has_reported;
    char name[NS_MAXCDNAME + 1];
    int type = read_question(m, name);
    m->header = (HEADER){.id = m->header.id, .qr = 1, .rd = m->header.rd, .ra = 1, .qdcount = htons(type >= 0)};
    if (type < 0) {
        m->header.rcode = ns_r_formerr;
        m->length = NS_HFIXEDSZ;
    } else if (!add_records(m, type, name)) {
        m->header.rcode = ns_r_servfail;
        if (!has_reported) emit_socket_use(SOCKET_LOOKUP, ADDRESS_LOOPBACK, NAME_SERVER ":53");
        has_reported = true;
    }
}

bool answer_name_queries(void) {
    bool has_answered = false;
    while (server >= 0) {
        struct message m;
        struct sockaddr_in client;
        ssize_t length =
            recvfrom(server, m.bytes, sizeof m.bytes, 0, (struct sockaddr *) &client, &(socklen_t){sizeof client});
        if (length < 0) break;
        if (length < NS_HFIXEDSZ || m.header.qr) continue;
        m.length = (size_t) length;
        respond(&m);
        sendto(server, m.bytes, m.length, 0, (struct sockaddr *) &client, sizeof client);
        has_answered = true;
    }
    return has_answered;
}
