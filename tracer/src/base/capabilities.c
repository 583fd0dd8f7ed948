// Gives up the capabilities with which a program could change the host. capabilities.h describes the interface.
#include "base/capabilities.h"

#include "base/log.h"
#include "base/proc.h"

#include <errno.h>
#include <linux/capability.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static const uint32_t OF_CONTAINER = 1u << CAP_CHOWN | 1u << CAP_DAC_OVERRIDE | 1u << CAP_FOWNER | 1u << CAP_FSETID
                                     | 1u << CAP_KILL | 1u << CAP_SETGID | 1u << CAP_SETUID | 1u << CAP_SETPCAP
                                     | 1u << CAP_NET_BIND_SERVICE | 1u << CAP_NET_RAW | 1u << CAP_SYS_CHROOT
                                     | 1u << CAP_AUDIT_WRITE | 1u << CAP_SETFCAP;

// The first two serve programs that run as another user. Without the third, the size of a new pipe would depend on how
// many pipes root's other programs have.
static const uint32_t OF_TRACER = 1u << CAP_SYS_PTRACE | 1u << CAP_DAC_READ_SEARCH | 1u << CAP_SYS_RESOURCE;

static const uint32_t TO_MOUNT = 1u << CAP_SYS_ADMIN;

// All capabilities that are ever kept are among the first 32.
static struct __user_cap_data_struct get_capabilities(void) {
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3];
    if (syscall(SYS_capget, &header, sets)) fail("capget");
    return sets[0];
}

static void set_capabilities(struct __user_cap_data_struct first) {
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {first};
    if (syscall(SYS_capset, &header, sets)) fail("capset");
}

// The capabilities in `reserved` stay only permitted, and no program gets them.
static void keep_only(uint32_t kept, uint32_t reserved) {
    // A program of root gets the bounding set. Without CAP_SETPCAP, that stays as it is, but no_new_privs still keeps
    // programs from gaining what the tracer lacks.
    for (int capability = 0; !geteuid() && prctl(PR_CAPBSET_READ, capability) >= 0; capability++)
        if (capability >= 32 || !(kept >> capability & 1)) prctl(PR_CAPBSET_DROP, capability);
    if (!geteuid() && prctl(PR_CAPBSET_READ, CAP_SYS_ADMIN)) reserved = 0;
    uint32_t permitted = get_capabilities().permitted;
    set_capabilities((struct __user_cap_data_struct){.effective = permitted & kept,
                                                     .permitted = permitted & (kept | reserved),
                                                     .inheritable = geteuid() ? permitted & kept : 0});
}

void keep_container_capabilities(void) { keep_only(OF_CONTAINER, 0); }

static bool has_privileged_ports(void) {
    char first_free[16];
    return !read_proc(first_free, sizeof first_free, "sys/net/ipv4/ip_unprivileged_port_start") || atoi(first_free);
}

// A program with fewer capabilities than the tracer gets files through core/fd_passing.c, which needs pidfd_getfd.
static bool may_have_more_than_programs(void) { return syscall(SYS_pidfd_getfd, -1, -1, 0) < 0 && errno == EBADF; }

void drop_host_capabilities(bool has_network_namespace, bool mounts_later) {
    uint32_t reserved = mounts_later && may_have_more_than_programs() ? TO_MOUNT : 0;
    if (!geteuid()) return keep_only(OF_CONTAINER | OF_TRACER, reserved);
    bool needs_ports = has_network_namespace && has_privileged_ports();
    keep_only(needs_ports ? 1u << CAP_NET_BIND_SERVICE : 0, reserved);
    if (needs_ports) prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_NET_BIND_SERVICE, 0, 0);
}

void use_reserved_capability(bool is_used) {
    struct __user_cap_data_struct sets = get_capabilities();
    sets.effective = is_used ? sets.effective | (sets.permitted & TO_MOUNT) : sets.effective & ~TO_MOUNT;
    set_capabilities(sets);
}

bool hides_files_from_peers(void) {
    struct __user_cap_data_struct sets = get_capabilities();
    return sets.permitted != sets.effective && !(sets.effective & 1u << CAP_SYS_PTRACE);
}
