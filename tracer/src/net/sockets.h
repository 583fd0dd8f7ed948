// Emulates the parts of bind, connect and send that would otherwise depend on chance or on real time.
#pragma once

#include "net/address.h"
#include "shared/state.h"

#include <stdbool.h>

// Handles connect for a node that has a namespace. Otherwise it returns false, and leaves the thread to the caller. If
// the thread has to wait for the handshake, the caller must block it until `deadline`. Else that is 0, and it runs.
bool connect_in_namespace(struct thread *t, nanos *deadline);

// Returns when a send or a connect that begins now ends because of SO_SNDTIMEO, or NEVER.
nanos send_deadline(int copy);

// Handles bind, and resumes the thread. A request for any free port gets one that follows from the seed.
void bind_socket(struct thread *t);

// Handles listen for an IP socket that has this address so far, and resumes the thread.
void listen_on_socket(struct thread *t, const struct socket_address *bound);

// Looks at the destination of connect, sendto, sendmsg or sendmmsg, and does not resume the thread. Without a
// namespace, the destination runs in real time. A DNS query or a datagram then gets some real time for its response,
// and a connection ties the clock to real time for good.
void note_destination(struct thread *t);
