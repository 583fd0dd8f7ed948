// Gives a node a network namespace of its own. The node may use any port there, and nothing arrives before its virtual
// time. All hosts of a test have addresses in 198.18.0.0/16 and 2001:2::/64, which are reserved for benchmarks.
#pragma once

#include "protocol/segment.h"

#include <netinet/in.h>
#include <stdbool.h>

// This is true if the node runs in a network namespace of its own.
extern bool has_namespace;

// This is true if that namespace is connected to the other nodes, and has more than loopback.
extern bool has_test_network;

// Sets the node's IPv4 address, and exits unless it is in the test network. Call it before enter_namespace.
void set_own_address(const char *text);

// Moves the tracer, and so the node that it starts later, into new namespaces for the network and for IPC. Without the
// test network, it has only loopback. Exits with advice if that fails.
void enter_namespace(bool with_test_network);

// Exits because the node cannot continue in the network that it has. The controller may start it again in another one.
void exit_for_network(void) __attribute__((noreturn));

// Returns whether the address is for multicast or broadcast, and so stands for all nodes.
bool is_group(const struct endpoint *endpoint);

// Returns whether an IPv4 or IPv6 address belongs to the test network. All groups do.
bool is_test_address(const struct sockaddr_in6 *address);
