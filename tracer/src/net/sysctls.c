// Gives a node's network namespace the same settings on every host. sysctls.h describes the interface.
#include "net/sysctls.h"

#include "base/log.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

struct sysctl {
    const char *name, *value;
};

// Every one of these belongs to a namespace. Do not add one that Linux shares with the host, such as core/rmem_max.
static const struct sysctl of_namespace[] = {
    // BBR paces packets with timers, and CUBIC's window grows with real time. Reno is part of every kernel.
    {"ipv4/tcp_congestion_control", "reno"},
    // Autotuning would make how much a program can send at once depend on real time. These sizes are for loopback.
    {"ipv4/tcp_wmem", "4194304 4194304 4194304"},
    {"ipv4/tcp_rmem", "4194304 4194304 4194304"},
    // These would let real idle times and round-trip times change the congestion window.
    {"ipv4/tcp_slow_start_after_idle", "0"},
    {"ipv4/tcp_no_metrics_save", "1"},
    // The defaults of these depend on the host's memory or on the version of Linux.
    {"ipv4/tcp_max_syn_backlog", "4096"},
    {"core/somaxconn", "4096"},
    // As in Docker, every user may listen on every port.
    {"ipv4/ip_unprivileged_port_start", "0"},
    // TIME-WAIT would keep a port busy for a minute of real time.
    {"ipv4/tcp_max_tw_buckets", "0"},
    // The kernel would give up on a closed socket whose peer does not read after two minutes of real time.
    {"ipv4/tcp_orphan_retries", "255"},
};

// These serve net/timeouts.c. The kernel never learns that a program has turned on keepalive.
static const struct sysctl no_keepalive_time = {"ipv4/tcp_keepalive_time", "0"},
                           no_keepalive_probes = {"ipv4/tcp_keepalive_probes", "0"};

bool has_instant_keepalive;

// A namespace copies these from the host's "all" and "default", and distributions change them.
static const struct sysctl of_interfaces[] = {
    {"forwarding", "0"}, {"rp_filter", "0"}, {"accept_local", "0"}, {"route_localnet", "0"}};

static bool write_sysctl(const char *directory, const struct sysctl *sysctl) {
    char path[96];
    snprintf(path, sizeof path, "/proc/sys/net/%s%s", directory, sysctl->name);
    int file = open(path, O_WRONLY | O_CLOEXEC);
    bool is_written = file >= 0 && write(file, sysctl->value, strlen(sysctl->value)) > 0;
    if (!is_written) log_line("%s: %s", path, strerror(errno));
    if (file >= 0) close(file);
    return is_written;
}

void set_network_sysctls(void) {
    for (size_t i = 0; i < sizeof of_namespace / sizeof *of_namespace; i++) write_sysctl("", &of_namespace[i]);
    has_instant_keepalive = write_sysctl("", &no_keepalive_time) && write_sysctl("", &no_keepalive_probes);
    // An interface follows "default" unless it has a value of its own.
    for (size_t i = 0; i < sizeof of_interfaces / sizeof *of_interfaces; i++) {
        write_sysctl("ipv4/conf/all/", &of_interfaces[i]);
        write_sysctl("ipv4/conf/default/", &of_interfaces[i]);
    }
}
