// Gives a node a network namespace of its own. namespace.h describes the interface.
#include "net/namespace.h"

#include "base/log.h"
#include "base/permissions.h"
#include "base/user_namespace.h"
#include "net/links.h"
#include "net/sysctls.h"
#include "net/wire.h"
#include "protocol/protocol.h"

#include <arpa/inet.h>
#include <errno.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#define TEST_NETWORK 0xc6120000  // This is 198.18.0.0.
#define IN_TEST_NETWORK(address) (((address) &0xffff0000) == TEST_NETWORK)

bool has_namespace, has_test_network;

// This is the node's IPv4 address in host byte order, or 0 if it has none.
static uint32_t own_address;

void set_own_address(const char *text) {
    struct in_addr address;
    if (!inet_pton(AF_INET, text, &address) || !IN_TEST_NETWORK(ntohl(address.s_addr))) {
        errno = 0;
        fail("-a: expected an address that begins with 198.18.");
    }
    own_address = ntohl(address.s_addr);
}

void enter_namespace(bool with_test_network) {
    uid_t user = geteuid();
    if (unshare(CLONE_NEWNET) && !enter_user_namespace(CLONE_NEWNET))
        fail_without_network(geteuid() == user ? "unshare" : "root has no capability SETFCAP");
    if (with_test_network) connect_wire(own_address);
    set_loopback_up();
    set_network_sysctls();
    // Docker's default profile forbids pidfd_getfd. It is better to fail now than at the node's first socket.
    int self = (int) syscall(SYS_pidfd_open, getpid(), 0), copy = (int) syscall(SYS_pidfd_getfd, self, self, 0);
    if (copy < 0) fail_without_network("pidfd_getfd");
    close(copy);
    close(self);
    has_namespace = true;
    has_test_network = with_test_network;
}

void exit_for_network(void) {
    emit_needs_network();
    fflush(stdout);
    exit(0);
}

// The address is in host byte order.
static bool is_ipv4_group(uint32_t address) {
    return IN_MULTICAST(address) || address == INADDR_BROADCAST || address == (TEST_NETWORK | 0xffff);
}

bool is_group(const struct endpoint *endpoint) {
    uint32_t ipv4;
    memcpy(&ipv4, endpoint->address, sizeof ipv4);
    return endpoint->is_ipv6 ? endpoint->address[0] == 0xff : is_ipv4_group(ntohl(ipv4));
}

bool is_test_address(const struct sockaddr_in6 *address) {
    static const uint8_t prefix[8] = {0x20, 0x01, 0, 2};
    const struct in6_addr *ipv6 = &address->sin6_addr;
    bool is_ipv4 = address->sin6_family == AF_INET;
    if (!is_ipv4 && !IN6_IS_ADDR_V4MAPPED(ipv6))
        return !memcmp(ipv6, prefix, sizeof prefix) || IN6_IS_ADDR_MULTICAST(ipv6);
    uint32_t ipv4 = ntohl(is_ipv4 ? ((const struct sockaddr_in *) address)->sin_addr.s_addr : ipv6->s6_addr32[3]);
    return IN_TEST_NETWORK(ipv4) || is_ipv4_group(ipv4);
}
