// Keeps the socket options that would start a timer in the kernel, where it would run in real time. The program gets
// them back from getsockopt, but the kernel never learns them. The controller runs the timers instead.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

// Holds what a program has set on a TCP socket, under the names of socket(7) and tcp(7).
struct socket_options {
    int keepalive, keepidle, keepintvl, keepcnt, user_timeout, syncnt, defer_accept, cork, nodelay, quickack,
        pacing_rate;
    nanos send_timeout;  // This is SO_SNDTIMEO, or 0.
    struct linger linger;
    bool has_send_buffer, has_receive_buffer;  // The size of this buffer has been set.
};

// A socket has these options unless the program changes them.
extern const struct socket_options DEFAULT_SOCKET_OPTIONS;

// This is true once a program has asked for a send buffer of less than 64 KiB.
extern bool has_small_send_buffer;

// This is true once a program has used SO_REUSEPORT.
extern bool has_shared_ports;

// Returns the options of a TCP socket, which stay at this address. An accepted socket has inherited its listener's.
struct socket_options *options_of(int copy);

// Records that a TCP socket is about to use this local port.
void assign_port(int copy, uint16_t port);

// Returns the options of the TCP socket that was assigned this port last.
const struct socket_options *options_at_port(uint16_t port);

// Gives a TCP or UDP socket buffers of the same size on every host, unless the program has chosen their size.
void set_default_buffers(int copy);

// Returns whether the file descriptor is a TCP socket.
bool is_tcp_socket(int copy);

// Handles setsockopt, resumes the thread and returns true, if the option is one that the tracer keeps or limits.
bool set_socket_option(struct thread *t);

// Does the same for getsockopt, and also answers TCP_INFO.
bool get_socket_option(struct thread *t);
