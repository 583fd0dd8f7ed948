// Watches UDP sockets that are connected to a loopback port at which the node does not listen. C libraries connect such
// sockets only to ask for a route, so a destination counts once a datagram has been sent. That may be done with write,
// which the tracer does not see, so it reads how many datagrams the node's network namespace could not deliver.
#pragma once

#include "net/address.h"
#include "shared/state.h"

#include <stdbool.h>

// Returns whether the thread's syscall is the connect of a UDP socket.
bool connects_udp_socket(struct thread *t);

// Begins to watch the socket of that syscall. Returns false if that is not possible.
bool watch_quiet_socket(struct thread *t, const struct socket_address *to);

// Reports the destinations of the watched sockets if a datagram has found no port, and forgets closed sockets.
void check_quiet_sockets(void (*report)(const struct socket_address *to));
