// Handles the syscalls that name a socket address, which pass the isolation policy first, and socket options.
#include "syscalls/handlers.h"

#include "core/causes.h"
#include "core/memory.h"
#include "core/resume.h"
#include "isolation/policy.h"
#include "machine/credentials.h"
#include "machine/pids.h"
#include "net/netlink.h"
#include "net/real_state.h"
#include "net/socket_options.h"
#include "net/sockets.h"
#include "syscalls/transfers.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>

// A call that fails reveals nothing, and programs try options that their kernel may lack.
static void execute_with_warning(struct thread *t) {
    long result = execute_syscall(t);
    if (result >= 0) note_real_state(t);
    return_from_syscall(t, result);
}

void on_socket(struct thread *t) {
    int family = (int) syscall_arg(t, 0), protocol = (int) syscall_arg(t, 2);
    bool is_real = is_real_socket(family, (int) syscall_arg(t, 1), protocol);
    // Multipath TCP may always fall back to TCP. Its listeners would share a port at random, and some hosts lack it.
    if ((family == AF_INET || family == AF_INET6) && protocol == IPPROTO_MPTCP && !is_real)
        set_syscall_arg(t, 2, IPPROTO_TCP);
    if (!is_real && family != AF_NETLINK) return resume_thread(t);
    long fd = execute_syscall(t);
    if (is_real && fd >= 0) note_real_state(t);
    if (family == AF_NETLINK) watch_netlink_socket((int) fd);
    return_from_syscall(t, fd);
}

void on_timestamp_ioctl(struct thread *t) { execute_with_warning(t); }

void on_bind(struct thread *t) {
    if (!intercept_bind(t)) bind_socket(t);
}

void on_sendmsg(struct thread *t) {
    if (intercept_destination(t)) return;
    note_destination(t);
    ignore_more_flag(t);
    if (send_with_fast_open(t)) return;
    send_with_credentials(t);
}

void on_connect_or_send(struct thread *t) {
    if (intercept_destination(t)) return;
    nanos deadline;
    if (syscall_number(t) == SYS_connect && connect_in_namespace(t, &deadline)) {
        if (deadline) await_handshake(t, deadline);
        return;
    }
    note_destination(t);
    ignore_more_flag(t);
    if (!send_with_fast_open(t)) resume_thread(t);
}

// Libraries turn options off that they have never turned on.
static bool turns_option_off(struct thread *t) {
    int value;
    return (int) syscall_arg(t, 4) == sizeof value && read_memory(t, syscall_arg(t, 3), &value, sizeof value) && !value;
}

void on_setsockopt(struct thread *t) {
    int level = (int) syscall_arg(t, 1), option = (int) syscall_arg(t, 2);
    check_socket_option(level, option);
    if (level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_RCVTIMEO_NEW || option == SO_PASSCRED))
        shared->traces_reads = 1;
    if (level == SOL_SOCKET && option == SO_TIMESTAMP_OLD && !turns_option_off(t)) on_timestamp_option(t);
    else if (is_real_option(level, option) && !turns_option_off(t)) execute_with_warning(t);
    else if (!set_socket_option(t)) resume_thread(t);
}

void on_getsockopt(struct thread *t) {
    int level = (int) syscall_arg(t, 1), option = (int) syscall_arg(t, 2);
    if (level == SOL_SOCKET && option == SO_PEERCRED) on_peercred(t);
    else if (is_real_option(level, option)) execute_with_warning(t);
    else if (!get_socket_option(t)) resume_thread(t);
}
