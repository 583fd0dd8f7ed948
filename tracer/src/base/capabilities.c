// Gives up the capabilities with which a program could change the host. capabilities.h describes the interface.
#include "base/capabilities.h"

#include "base/log.h"
#include "base/proc.h"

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

static void keep_only(uint32_t kept, bool is_inheritable) {
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3];
    if (syscall(SYS_capget, &header, sets)) fail("capget");
    uint32_t left = sets[0].permitted & kept;
    sets[0] = (struct __user_cap_data_struct){left, left, is_inheritable ? left : 0};
    sets[1] = (struct __user_cap_data_struct){0};
    if (syscall(SYS_capset, &header, sets)) fail("capset");
}

// Without CAP_SETPCAP, the bounding set stays as it is. Programs still cannot regain anything, because of no_new_privs.
static void restrict_root(uint32_t kept) {
    for (int capability = 0; prctl(PR_CAPBSET_READ, capability) >= 0; capability++)
        if (capability >= 32 || !(kept >> capability & 1)) prctl(PR_CAPBSET_DROP, capability);
    keep_only(kept, false);
}

void keep_container_capabilities(void) { restrict_root(OF_CONTAINER); }

static bool has_privileged_ports(void) {
    char first_free[16];
    return !read_proc(first_free, sizeof first_free, "sys/net/ipv4/ip_unprivileged_port_start") || atoi(first_free);
}

void drop_host_capabilities(bool has_network_namespace) {
    if (!geteuid()) return restrict_root(OF_CONTAINER | OF_TRACER);
    bool needs_ports = has_network_namespace && has_privileged_ports();
    keep_only(needs_ports ? 1u << CAP_NET_BIND_SERVICE : 0, true);
    if (needs_ports) prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_NET_BIND_SERVICE, 0, 0);
}
