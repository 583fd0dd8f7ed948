// Lists the kinds of sockets and the socket options through which real state would reach a program, and for which the
// tracer has no simulated answer. What nobody has examined counts as such, since Linux keeps adding options.
#pragma once

#include <stdbool.h>

// Returns whether a socket with these arguments of socket(2) shows real state.
bool is_real_socket(int family, int type, int protocol);

// Returns whether getting or setting this option reveals real state, or starts something that runs in real time.
bool is_real_option(int level, int name);
