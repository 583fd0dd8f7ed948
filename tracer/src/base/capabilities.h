// Gives up the capabilities with which a program could change the host. The programs get no more than the tracer keeps.
// Both must have the same ones, because only then may a program copy a file descriptor of the tracer, as
// syscalls/readiness.c needs. Call one of these functions once all namespaces are set up.
#pragma once

#include <stdbool.h>

// Leaves root the capabilities that Docker grants by default, except that for creating devices.
void keep_container_capabilities(void);

// Leaves root these and a few that the tracer needs for other users, and leaves any other user none. In a network
// namespace whose sysctls cannot be changed, such a user keeps the capability to listen on ports below 1024.
void drop_host_capabilities(bool has_network_namespace);
