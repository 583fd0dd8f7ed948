// Decides which files in /proc and /sys a sealed machine has. hidden_paths.h describes the interface.
#include "machine/hidden_paths.h"

#include "machine/identity.h"
#include "machine/processor.h"
#include "shared/replaced_files.h"
#include "shared/state.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Each list has the entries of a directory that exist besides those for which identity.c has a substitute.
static const char in_proc[] = "filesystems loadavg self sys thread-self uptime version";
static const char in_process[] =
    "attr auxv children clear_refs cmdline comm coredump_filter cwd environ exe fd fdinfo gid_map limits map_files maps "
    "mem ns personality root setgroups smaps smaps_rollup stat status timerslack_ns uid_map";
static const char in_net[] =
    "dev dev_mcast fib_trie if_inet6 igmp igmp6 ipv6_route netstat route snmp sockstat sockstat6 tcp tcp6 udp udp6 unix";

// The tracer appears as the parent of the first process, but its files and its memory are not the program's. Its
// environment depends on who has started it, and a JVM that reads a longer one collects its garbage at other moments.
static const char in_tracer[] = "cgroup cmdline comm stat statm status";

// Returns whether the first component of `path` is one of the words.
static bool starts_with_one_of(const char *path, const char *words) {
    size_t length = strcspn(path, "/");
    for (const char *word = words; *word; word += strspn(word, " ")) {
        size_t word_length = strcspn(word, " ");
        if (word_length == length && !strncmp(word, path, length)) return true;
        word += word_length;
    }
    return false;
}

static const char *skip_component(const char *path) {
    path += strcspn(path, "/");
    return path + strspn(path, "/");
}

// The path may also end at the directory, or leave it.
static bool is_in_directory(const char *path, const char *entries) {
    return !*path || *path == '.' || starts_with_one_of(path, entries);
}

static bool is_shown_in_process(const char *path, bool is_tracer) {
    if (starts_with_one_of(path, "task")) path = skip_component(skip_component(path));
    if (is_tracer) return is_in_directory(path, in_tracer);
    if (starts_with_one_of(path, "net")) return is_in_directory(skip_component(path), in_net);
    return is_in_directory(path, in_process) || has_substitute(path);
}

static bool is_shown_in_proc(const char *path) {
    const char *name = skip_component(path + 1);
    if (isdigit((unsigned char) *name)) return is_shown_in_process(skip_component(name), atoi(name) == getpid());
    if (starts_with_one_of(name, "net")) return is_shown_in_process(name, false);
    return is_in_directory(name, in_proc) || has_substitute(path);
}

// Only the description of the processor is left of /sys.
static bool is_shown_in_sys(const char *path) {
    static const char *const parents[] = {"sys", "devices", "system", "cpu"};
    const char *name = path + 1;
    for (size_t i = 0; i < sizeof parents / sizeof *parents; i++, name = skip_component(name))
        if (!is_in_directory(name, parents[i])) return false;
    return !is_host_processor_path(path);
}

bool is_hidden_path(const char *path) {
    bool is_of_tracer = starts_with(path, "/proc/") && atoi(path + strlen("/proc/")) == getpid();
    if (!shared->sealed.is_enabled && !is_of_tracer) return shared->processors && is_processor_limit_path(path);
    if (starts_with(path, "/proc/")) return !is_shown_in_proc(path);
    return starts_with(path, "/sys/") && !is_shown_in_sys(path);
}
