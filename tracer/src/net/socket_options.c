// Keeps the socket options that would start a timer in the kernel. socket_options.h describes the interface.
#include "net/socket_options.h"

#include "base/log.h"
#include "core/descriptors.h"
#include "core/memory.h"
#include "core/resume.h"
#include "net/namespace.h"
#include "net/socket_lookup.h"
#include "net/tcp.h"
#include "net/tcp_info.h"

#include <errno.h>
#include <limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <search.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

// This is the traditional default of net.core.wmem_max and rmem_max, so every host allows it. Linux doubles the size
// that a program asks for.
enum { MAX_BUFFER_REQUEST = 212992 };

const struct socket_options DEFAULT_SOCKET_OPTIONS = {
    .keepidle = 7200, .keepintvl = 75, .keepcnt = 9, .syncnt = 6, .quickack = 1, .pacing_rate = -1};

// These are the options whose value is an int, with the ranges that Linux accepts. A flag accepts any value.
static const struct int_option {
    int level, name;
    size_t offset;
    bool is_flag;
    int min, max;
} int_options[] = {
    {SOL_SOCKET, SO_KEEPALIVE, offsetof(struct socket_options, keepalive), true, 0, 1},
    {IPPROTO_TCP, TCP_KEEPIDLE, offsetof(struct socket_options, keepidle), false, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPINTVL, offsetof(struct socket_options, keepintvl), false, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPCNT, offsetof(struct socket_options, keepcnt), false, 1, 127},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, offsetof(struct socket_options, user_timeout), false, 0, INT_MAX},
    {IPPROTO_TCP, TCP_SYNCNT, offsetof(struct socket_options, syncnt), false, 1, 127},
    // These only let the kernel wait, which it is free not to do.
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, offsetof(struct socket_options, defer_accept), false, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_CORK, offsetof(struct socket_options, cork), true, 0, 1},
    {IPPROTO_TCP, TCP_NODELAY, offsetof(struct socket_options, nodelay), true, 0, 1},
    {IPPROTO_TCP, TCP_QUICKACK, offsetof(struct socket_options, quickack), true, 0, 1},
    {SOL_SOCKET, SO_MAX_PACING_RATE, offsetof(struct socket_options, pacing_rate), false, INT_MIN, INT_MAX},
};

// The tracer does not see sockets being closed, so an entry is never freed. A cookie is never reused.
struct socket_entry {
    uint64_t cookie;
    struct socket_options options;
};

bool has_small_send_buffer, has_shared_ports;

static void *entries;
static struct socket_options *by_port[UINT16_MAX + 1];

static int compare_entries(const void *a, const void *b) {
    uint64_t first = ((const struct socket_entry *) a)->cookie, second = ((const struct socket_entry *) b)->cookie;
    return (first > second) - (first < second);
}

static int kernel_option(int copy, int name) {
    int value = -1;
    getsockopt(copy, SOL_SOCKET, name, &value, &(socklen_t){sizeof value});
    return value;
}

bool is_tcp_socket(int copy) {
    return kernel_option(copy, SO_PROTOCOL) == IPPROTO_TCP && kernel_option(copy, SO_TYPE) == SOCK_STREAM;
}

struct socket_options *options_of(int copy) {
    struct socket_entry key = {0};
    struct endpoint local, remote;
    getsockopt(copy, SOL_SOCKET, SO_COOKIE, &key.cookie, &(socklen_t){sizeof key.cookie});
    struct socket_entry **found = tfind(&key, &entries, compare_entries);
    if (found) return &(*found)->options;
    struct socket_entry *added = malloc(sizeof *added);
    if (!added) fail("malloc");
    added->cookie = key.cookie;
    added->options = get_endpoints(copy, &local, &remote) ? *options_at_port(local.port) : DEFAULT_SOCKET_OPTIONS;
    if (!tsearch(added, &entries, compare_entries)) fail("tsearch");
    return &added->options;
}

void assign_port(int copy, uint16_t port) { by_port[port] = options_of(copy); }

const struct socket_options *options_at_port(uint16_t port) {
    return by_port[port] ? by_port[port] : &DEFAULT_SOCKET_OPTIONS;
}

static void set_buffer(int copy, int name, unsigned request) {
    struct socket_options *options = options_of(copy);
    *(name == SO_SNDBUF ? &options->has_send_buffer : &options->has_receive_buffer) = true;
    has_small_send_buffer |= name == SO_SNDBUF && request < 64 << 10;
    if (request > MAX_BUFFER_REQUEST) request = MAX_BUFFER_REQUEST;
    setsockopt(copy, SOL_SOCKET, name, &request, sizeof request);
}

// Setting a size also turns off autotuning, which depends on real time.
void set_default_buffers(int copy) {
    const struct socket_options *options = options_of(copy);
    if (!options->has_send_buffer) set_buffer(copy, SO_SNDBUF, MAX_BUFFER_REQUEST);
    if (!options->has_receive_buffer) set_buffer(copy, SO_RCVBUF, MAX_BUFFER_REQUEST);
}

static bool is_option(struct thread *t, int level, int name) {
    return (int) syscall_arg(t, 1) == level && (int) syscall_arg(t, 2) == name;
}

static const struct int_option *find_int_option(struct thread *t) {
    for (size_t i = 0; i < sizeof int_options / sizeof *int_options; i++)
        if (is_option(t, int_options[i].level, int_options[i].name)) return &int_options[i];
    return NULL;
}

static int *int_field(struct socket_options *options, const struct int_option *option) {
    return (int *) ((char *) options + option->offset);
}

static bool is_send_timeout(struct thread *t) {
    return is_option(t, SOL_SOCKET, SO_SNDTIMEO) || is_option(t, SOL_SOCKET, SO_SNDTIMEO_NEW);
}

static bool is_kept(struct thread *t) {
    return find_int_option(t) || is_send_timeout(t) || is_option(t, SOL_SOCKET, SO_LINGER);
}

// Returns a copy of the thread's socket that the caller must close, or -1 unless it is a TCP socket in a namespace.
static int copy_tcp_socket(struct thread *t) {
    int copy = has_namespace ? copy_fd(t, (int) syscall_arg(t, 0)) : -1;
    if (copy < 0 || is_tcp_socket(copy)) return copy;
    close(copy);
    return -1;
}

// Reads the value of setsockopt. Returns 0 or a negative errno, as the following functions do.
static int read_value(struct thread *t, void *value, int size) {
    if ((int) syscall_arg(t, 4) < size) return -EINVAL;
    return read_memory(t, syscall_arg(t, 3), value, size) ? 0 : -EFAULT;
}

static int keep_int(struct thread *t, struct socket_options *options, const struct int_option *option) {
    int value, error = read_value(t, &value, sizeof value);
    if (error) return error;
    if (option->is_flag) value = value != 0;
    if (value < option->min || value > option->max) return -EINVAL;
    *int_field(options, option) = value;
    return 0;
}

static int keep_send_timeout(struct thread *t, struct socket_options *options) {
    struct timeval time;
    int error = read_value(t, &time, sizeof time);
    if (error) return error;
    if (time.tv_usec < 0 || time.tv_usec >= 1000000) return -EDOM;
    // For Linux, a negative timeout expires at once, and a huge one never.
    if (time.tv_sec < 0) options->send_timeout = 1;
    else options->send_timeout = time.tv_sec > INT_MAX ? 0 : time.tv_sec * SECOND + time.tv_usec * 1000;
    return 0;
}

// A time of 0 makes close reset the connection. With any other time, close would wait for the tracer in the kernel.
static int keep_linger(struct thread *t, struct socket_options *options, int copy) {
    struct linger linger;
    int error = read_value(t, &linger, sizeof linger);
    if (error) return error;
    options->linger.l_onoff = linger.l_onoff != 0;
    if (linger.l_onoff) options->linger.l_linger = linger.l_linger;
    setsockopt(copy, SOL_SOCKET, SO_LINGER, &(struct linger){linger.l_onoff && !linger.l_linger, 0}, sizeof linger);
    return 0;
}

static int keep_option(struct thread *t, int copy) {
    struct socket_options *options = options_of(copy);
    const struct int_option *option = find_int_option(t);
    if (!option) return is_send_timeout(t) ? keep_send_timeout(t, options) : keep_linger(t, options, copy);
    int result = keep_int(t, options, option);
    struct endpoint local, remote;
    if (get_endpoints(copy, &local, &remote)) tcp_set_options(&local, &remote, options);
    return result;
}

// Applies the same limit to the buffers of all sockets on all hosts.
static bool limit_buffer(struct thread *t, int name) {
    unsigned request;
    if (!has_namespace || read_value(t, &request, sizeof request)) return false;
    int copy = copy_fd(t, (int) syscall_arg(t, 0));
    if (copy < 0) return false;
    bool is_socket = kernel_option(copy, SO_TYPE) >= 0;
    if (is_socket) set_buffer(copy, name, request);
    close(copy);
    if (is_socket) return_from_syscall(t, 0);
    return is_socket;
}

bool set_socket_option(struct thread *t) {
    // Whether the kernel would let a program exceed the limit depends on who runs the test.
    if (is_option(t, SOL_SOCKET, SO_SNDBUF) || is_option(t, SOL_SOCKET, SO_SNDBUFFORCE))
        return limit_buffer(t, SO_SNDBUF);
    if (is_option(t, SOL_SOCKET, SO_RCVBUF) || is_option(t, SOL_SOCKET, SO_RCVBUFFORCE))
        return limit_buffer(t, SO_RCVBUF);
    has_shared_ports |= is_option(t, SOL_SOCKET, SO_REUSEPORT);
    // Other congestion controls than Reno use real time.
    bool is_ignored = is_option(t, IPPROTO_TCP, TCP_CONGESTION);
    int copy = is_ignored || is_kept(t) ? copy_tcp_socket(t) : -1;
    if (copy < 0) return false;
    int result = is_ignored ? 0 : keep_option(t, copy);
    close(copy);
    return_from_syscall(t, result);
    return true;
}

// Writes the value of getsockopt, which is cut to the size of the program's buffer.
static int write_value(struct thread *t, const void *value, int size) {
    int room;
    if (!read_memory(t, syscall_arg(t, 4), &room, sizeof room)) return -EFAULT;
    if (room < 0) return -EINVAL;
    if (size > room) size = room;
    bool is_written = !size || write_memory(t, syscall_arg(t, 3), value, size);
    return is_written && write_memory(t, syscall_arg(t, 4), &size, sizeof size) ? 0 : -EFAULT;
}

static bool get_tcp_info(struct thread *t) {
    int copy = copy_tcp_socket(t);
    if (copy < 0) return false;
    size_t size;
    const void *info = simulate_tcp_info(copy, &size);
    close(copy);
    return_from_syscall(t, write_value(t, info, (int) size));
    return true;
}

bool get_socket_option(struct thread *t) {
    if (is_option(t, IPPROTO_TCP, TCP_INFO)) return get_tcp_info(t);
    int copy = is_kept(t) ? copy_tcp_socket(t) : -1;
    if (copy < 0) return false;
    struct socket_options *options = options_of(copy);
    close(copy);
    const struct int_option *option = find_int_option(t);
    struct timeval time = {(time_t) (options->send_timeout / SECOND), (long) (options->send_timeout % SECOND / 1000)};
    if (option) return_from_syscall(t, write_value(t, int_field(options, option), sizeof(int)));
    else if (is_send_timeout(t)) return_from_syscall(t, write_value(t, &time, sizeof time));
    else return_from_syscall(t, write_value(t, &options->linger, sizeof options->linger));
    return true;
}
