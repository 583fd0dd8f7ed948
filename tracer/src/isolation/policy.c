// Keeps a node from reaching programs outside its test, and reports what it has tried. policy.h describes the
// interface.
#include "isolation/policy.h"

#include "base/log.h"
#include "base/run.h"
#include "core/causes.h"
#include "core/memory.h"
#include "core/resume.h"
#include "isolation/quiet_sockets.h"
#include "isolation/unix_sockets.h"
#include "net/address.h"
#include "net/name_server.h"
#include "net/namespace.h"
#include "net/ports.h"
#include "net/sockets.h"
#include "protocol/protocol.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "shared/state.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>

enum { MAX_REPORTS = 64, MAX_QUICK_ATTEMPTS = 100 };
static const nanos ATTEMPT_WINDOW = 100 * MILLISECOND;

// README.md describes the policies. A command that is not a node of a test is UNCHECKED.
static enum policy { REFUSE, HOST, UNCHECKED } policy = UNCHECKED;

// Remembers the addresses that have been reported for one kind of use.
struct reports {
    enum socket_use use;
    char *reported[MAX_REPORTS];
    int count;
};

static struct reports listeners = {.use = SOCKET_LISTENS};
static struct reports destinations = {.use = SOCKET_OUTSIDE};
static struct reports lookups = {.use = SOCKET_LOOKUP};

// Says what happens to a syscall that has a destination.
struct verdict {
    int error;        // The syscall fails with this errno. If it is 0, the kernel executes the syscall.
    bool is_outside;  // The node wants to reach a program outside the test.
};

void set_isolation_policy(const char *name) {
    static const char *const names[] = {"refuse", "host"};
    for (policy = REFUSE; policy < UNCHECKED; policy++)
        if (!strcmp(name, names[policy])) return;
    errno = 0;
    fail("-i: expected refuse or host");
}

static bool is_isolated(void) { return policy == REFUSE; }

// Returns whether the node would use this machine's network, although it must not.
static bool needs_namespace(void) { return is_isolated() && !has_namespace; }

static void report_once(struct reports *r, const struct socket_address *a) {
    char text[MAX_ADDRESS_TEXT];
    format_address(a, text);
    for (int i = 0; i < r->count; i++)
        if (!strcmp(r->reported[i], text)) return;
    if (r->count == MAX_REPORTS) return;
    if (!(r->reported[r->count++] = strdup(text))) fail("strdup");
    emit_socket_use(r->use, a->family == AF_UNIX ? ADDRESS_UNIX : is_loopback(a) ? ADDRESS_LOOPBACK : ADDRESS_IP, text);
}

// From now on there may be packets, which the shim cannot see. So it must not begin further steps by itself.
static void note_ip_socket(void) {
    counters.ip_socket_calls++;
    shared->steps_end = 0;
}

static void report_destination(const struct socket_address *to) { report_once(&destinations, to); }

void report_sent_datagrams(void) { check_quiet_sockets(report_destination); }

// Returns whether the syscall succeeds, and counts as an attempt only if a datagram follows.
static bool only_asks_for_route(struct thread *t, const struct socket_address *to) {
    return has_namespace && policy == REFUSE && is_loopback(to) && connects_udp_socket(t) && watch_quiet_socket(t, to);
}

static struct verdict check_ip_destination(struct thread *t, const struct socket_address *to) {
    note_ip_socket();
    if (is_test_address(&to->ipv6)) {
        if (!has_test_network) exit_for_network();
        return (struct verdict){0};
    }
    if (reach_name_server(to)) return (struct verdict){0};
    uint16_t port = port_of(to);
    if (needs_namespace() ? port && is_own_socket(t, to) : is_loopback(to) && is_own_port(port))
        return (struct verdict){0};
    // C libraries connect to port 0 to see whether there is a route to an address, and musl to the last port.
    bool is_probe = !port || (port == UINT16_MAX && is_loopback(to) && connects_udp_socket(t));
    bool is_outside = !is_probe && port != DNS_PORT && !only_asks_for_route(t, to);
    if (port == DNS_PORT) report_once(&lookups, to);
    if (is_outside) report_once(&destinations, to);
    return (struct verdict){!needs_namespace() ? 0 : is_loopback(to) ? ECONNREFUSED : ENETUNREACH, is_outside};
}

static struct verdict check_unix_destination(struct thread *t, const struct socket_address *to) {
    int error;
    enum socket_owner owner = owner_of_socket(t, to, &error);
    bool is_outside = owner == OWNER_HOST && !is_system_service(to);
    if (is_outside) report_once(&destinations, to);
    if (is_outside && !is_isolated()) {
        counters.connections++;
        note_cause(&cause_of_connection, t, syscall_number(t));
    }
    bool is_executed = owner == OWNER_TEST || !is_isolated() || (is_abstract(to) && has_namespace);
    return (struct verdict){is_executed ? 0 : error, is_outside};
}

static struct verdict check_destination(struct thread *t, uint64_t from, uint64_t size) {
    struct socket_address to;
    if (!from || (socklen_t) size < sizeof to.family) return (struct verdict){0};
    if (!read_socket_address(t, from, size, &to)) return (struct verdict){.error = is_isolated() ? EFAULT : 0};
    // AF_UNSPEC disconnects a socket, but the kernel sends a datagram with it as with AF_INET.
    if (to.family == AF_UNSPEC && syscall_number(t) != SYS_connect) to.family = AF_INET;
    if (is_internet(&to)) return check_ip_destination(t, &to);
    if (to.family == AF_UNIX) return check_unix_destination(t, &to);
    bool is_harmless = to.family == AF_UNSPEC || to.family == AF_NETLINK;
    return (struct verdict){.error = is_harmless || !is_isolated() ? 0 : EAFNOSUPPORT};
}

// If one message of sendmmsg is refused, none is sent.
static struct verdict check_syscall(struct thread *t) {
    if (syscall_number(t) == SYS_connect) return check_destination(t, syscall_arg(t, 1), syscall_arg(t, 2));
    if (syscall_number(t) == SYS_sendto) return check_destination(t, syscall_arg(t, 4), syscall_arg(t, 5));
    struct verdict combined = {0};
    unsigned count = syscall_number(t) == SYS_sendmmsg ? (unsigned) syscall_arg(t, 2) : 1;
    struct msghdr message;
    for (unsigned i = 0; i < count && i < UIO_MAXIOV && !combined.error; i++) {
        if (!read_memory(t, syscall_arg(t, 1) + i * sizeof(struct mmsghdr), &message, sizeof message)) break;
        struct verdict one = check_destination(t, (uint64_t) message.msg_name, message.msg_namelen);
        combined = (struct verdict){one.error, combined.is_outside || one.is_outside};
    }
    return combined;
}

// Returns when the next attempt may be made. Time has to pass for a node that polls without sleeping, or else its own
// server would never start.
static nanos next_attempt(void) {
    static nanos window_end;
    static int attempts;
    if (shared->now >= window_end) {
        window_end = shared->now + ATTEMPT_WINDOW;
        attempts = 0;
    }
    return ++attempts > MAX_QUICK_ATTEMPTS ? window_end : shared->now;
}

bool intercept_destination(struct thread *t) {
    if (policy == UNCHECKED) return false;
    report_sent_datagrams();
    struct verdict verdict = check_syscall(t);
    t->restart_deadline = 0;
    nanos allowed_at = verdict.is_outside && is_isolated() ? next_attempt() : shared->now;
    if (allowed_at > shared->now) {
        t->yields++;
        block_thread(t, WAIT_RETRY, allowed_at);
        return true;
    }
    if (verdict.error) return_from_syscall(t, -verdict.error);
    return verdict.error;
}

// Exits if the node may not listen in the network that it has.
static void before_listening(const struct socket_address *a) {
    report_once(&listeners, a);
    if (is_internet(a) && needs_namespace()) exit_for_network();
}

static void bind_unix_socket(struct thread *t, struct socket_address *a) {
    // Without a name, the kernel chooses an abstract one. Clients do that to receive replies.
    if (a->size > sizeof a->family) before_listening(a);
    long result = inject_syscall(t, SYS_bind, (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1), syscall_arg(t, 2)});
    if (!result && (!is_abstract(a) || read_bound_address(t, a))) register_socket(t, a);
    return_from_syscall(t, result);
}

bool intercept_bind(struct thread *t) {
    struct socket_address a;
    if (policy == UNCHECKED || !read_socket_address(t, syscall_arg(t, 1), syscall_arg(t, 2), &a)) return false;
    if (a.family == AF_UNIX) {
        bind_unix_socket(t, &a);
        return true;
    }
    // The kernel treats AF_UNSPEC as AF_INET here.
    if (a.family == AF_UNSPEC) a.family = AF_INET;
    if (!is_internet(&a)) return false;
    note_ip_socket();
    if (port_of(&a)) {
        before_listening(&a);
        note_own_port(port_of(&a));
    }
    // Libraries bind port 0 to find out whether there is IPv6, so that works without a namespace.
    if (is_test_address(&a.ipv6) && !has_test_network) exit_for_network();
    return false;
}

void on_listen(struct thread *t) {
    struct socket_address a;
    if (policy == UNCHECKED || !read_bound_address(t, &a) || !is_internet(&a)) return resume_thread(t);
    note_ip_socket();
    before_listening(&a);
    listen_on_socket(t, &a);
}

static bool is_multicast_option(int level, int name) {
    if (level != IPPROTO_IP && level != IPPROTO_IPV6) return false;
    if (name == MCAST_JOIN_GROUP || name == MCAST_JOIN_SOURCE_GROUP) return true;
    if (level == IPPROTO_IPV6) return name == IPV6_JOIN_GROUP || name == IPV6_MULTICAST_IF;
    return name == IP_ADD_MEMBERSHIP || name == IP_ADD_SOURCE_MEMBERSHIP || name == IP_MULTICAST_IF;
}

void check_socket_option(int level, int name) {
    if (policy != UNCHECKED && !has_test_network && is_multicast_option(level, name)) exit_for_network();
}
