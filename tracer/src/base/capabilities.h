// Gives up the capabilities with which a program could change the host. Programs get the effective capabilities that
// the tracer keeps. Call one of the first two functions once all namespaces are set up.
#pragma once

#include <stdbool.h>

// Leaves root the capabilities that Docker grants by default, except that for creating devices.
void keep_container_capabilities(void);

// Leaves root these and a few that the tracer needs for other users, and leaves any other user none. In a network
// namespace whose sysctls cannot be changed, such a user keeps the capability to listen on ports below 1024. With
// `mounts_later`, the tracer alone can still use use_reserved_capability.
void drop_host_capabilities(bool has_network_namespace, bool mounts_later);

// Turns the capability to mount on or off, if the tracer has reserved it.
void use_reserved_capability(bool is_used);

// Returns whether that reserved capability keeps even a program with the tracer's ids and effective capabilities from
// opening the tracer's files in /proc.
bool hides_files_from_peers(void);
