// Answers getsockopt(TCP_INFO). The kernel's own answer has real times, and describes the connection to the tracer.
#pragma once

#include <stddef.h>

// Returns the struct tcp_info of a TCP socket, which is valid until the next call, and stores its size.
const void *simulate_tcp_info(int copy, size_t *size);
