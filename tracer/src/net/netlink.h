// Removes real state from what programs learn through netlink(7). C libraries and Go list the interfaces that way, so a
// warning would concern almost every server.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Makes the shim leave the reads of this file descriptor to the tracer.
void watch_netlink_socket(int fd);

// Binds the netlink socket of the thread's syscall to a port id that follows from the virtual process id, since the
// kernel would choose the real one. Returns 0 or a negative errno, which is EINVAL if the socket has an id already.
int bind_netlink_socket(struct thread *t, uint32_t groups);

// Handles a read, resumes the thread and returns true, if its file descriptor is a watched netlink socket that is
// ready.
bool read_from_netlink(struct thread *t, bool is_ready);
