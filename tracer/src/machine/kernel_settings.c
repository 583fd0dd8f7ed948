// Holds the settings in /proc/sys that a sealed machine shows. kernel_settings.h describes the interface.
#include "machine/kernel_settings.h"

#include "shared/replaced_files.h"

#include <stddef.h>
#include <string.h>

// Distributions and administrators change these, or Linux derives them from the host's memory. The values are those
// that the manuals of databases recommend, or else Linux's defaults. Those of the node's network and IPC namespaces are
// real, and need no entry.
static const struct {
    const char *name, *value;
} settings[] = {
    {"fs/aio-max-nr", "1048576\n"},
    {"fs/aio-nr", "0\n"},
    {"fs/dentry-state", "0\t0\t45\t0\t0\t0\n"},
    {"fs/epoll/max_user_watches", "1048576\n"},
    {"fs/file-max", "1048576\n"},
    {"fs/inode-nr", "0\t0\n"},
    {"fs/inode-state", "0\t0\t0\t0\t0\t0\t0\n"},
    {"fs/inotify/max_queued_events", "16384\n"},
    {"fs/inotify/max_user_instances", "128\n"},
    {"fs/inotify/max_user_watches", "65536\n"},
    {"fs/nr_open", "1048576\n"},
    {"fs/pipe-max-size", "1048576\n"},
    {"kernel/core_pattern", "core\n"},
    {"kernel/core_uses_pid", "0\n"},
    {"kernel/domainname", "(none)\n"},
    {"kernel/ns_last_pid", "0\n"},
    {"kernel/numa_balancing", "0\n"},
    {"kernel/perf_event_max_sample_rate", "100000\n"},
    {"kernel/pid_max", "4194304\n"},
    {"kernel/pty/nr", "0\n"},
    {"kernel/random/entropy_avail", "256\n"},
    {"kernel/random/poolsize", "256\n"},
    {"kernel/tainted", "0\n"},
    {"kernel/threads-max", "65536\n"},
    {"vm/dirty_background_ratio", "10\n"},
    {"vm/dirty_ratio", "20\n"},
    {"vm/max_map_count", "262144\n"},
    {"vm/min_free_kbytes", "67584\n"},
    {"vm/nr_hugepages", "0\n"},
    {"vm/overcommit_memory", "1\n"},
    {"vm/overcommit_ratio", "50\n"},
    {"vm/swappiness", "1\n"},
    {"vm/zone_reclaim_mode", "0\n"},
};

const char *kernel_setting(const char *path) {
    static const char directory[] = "/proc/sys/";
    if (!starts_with(path, directory)) return NULL;
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
        if (!strcmp(path + strlen(directory), settings[i].name)) return settings[i].value;
    return NULL;
}
