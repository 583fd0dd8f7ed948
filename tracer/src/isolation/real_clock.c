// Isolates programs without tracing them. real_clock.h describes the interface.
#include "isolation/real_clock.h"

#include "arch/registers.h"
#include "base/log.h"
#include "base/user_namespace.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <net/if.h>
#include <sched.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

// A shell has the same exit codes.
enum { EXIT_CANNOT_EXECUTE = 126, EXIT_NOT_FOUND = 127 };

#define REFUSE_SOCKET (SECCOMP_RET_ERRNO | EACCES)

// `for_network` is the filter's action for the families of sockets that a network namespace confines.
static _Noreturn void execute_with_filter(unsigned for_network, char **command) {
    struct sock_filter code[] = {
        // The syscalls of a 32-bit program have other numbers.
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, NATIVE_AUDIT_ARCH, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        // A ring can open sockets too. Programs do without one if the kernel seems to lack the call.
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_io_uring_setup, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_INET, 3, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_INET6, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_NETLINK, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, REFUSE_SOCKET),
        BPF_STMT(BPF_RET | BPF_K, for_network),
    };
    struct sock_fprog filter = {sizeof code / sizeof *code, code};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter)) fail("seccomp");
    execvp(*command, command);
    int error = errno;
    fprintf(stderr, "failed to execute %s: %s\n", *command, strerror(error));
    _exit(error == ENOENT ? EXIT_NOT_FOUND : EXIT_CANNOT_EXECUTE);
}

// Unlike set_loopback_up, which tunes the interface for virtual time, this keeps the settings of Linux.
static void start_plain_loopback(void) {
    struct ifreq loopback = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    int any = socket(AF_INET, SOCK_DGRAM, 0);
    if (any < 0 || ioctl(any, SIOCSIFFLAGS, &loopback)) fail("bringing up the loopback interface");
    close(any);
}

void execute_in_new_network(char **command) {
    if (unshare(CLONE_NEWNET) && !enter_user_namespace(CLONE_NEWNET)) fail("unshare");
    start_plain_loopback();
    execute_with_filter(SECCOMP_RET_ALLOW, command);
}

static bool join_namespace(const char *process_id, const char *kind) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "/proc/%s/ns/%s", process_id, kind);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) fail(path);
    bool has_joined = !setns(file, 0);
    close(file);
    return has_joined;
}

void execute_in_network_of(const char *process_id, char **command) {
    // An ordinary user has the right to join only within the user namespace that owns the network.
    if (!join_namespace(process_id, "net")
        && !(join_namespace(process_id, "user") && join_namespace(process_id, "net")))
        fail("setns");
    execute_with_filter(SECCOMP_RET_ALLOW, command);
}

void execute_without_sockets(char **command) { execute_with_filter(REFUSE_SOCKET, command); }
