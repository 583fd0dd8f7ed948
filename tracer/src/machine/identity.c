// Gives a sealed machine its host name, and fixed files in place of those that describe the host. identity.h describes
// the interface.
#include "machine/identity.h"

#include "base/log.h"
#include "base/proc.h"
#include "base/random.h"
#include "base/run.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/virtual_pids.h"
#include "machine/kernel_settings.h"
#include "machine/processor.h"
#include "shared/clock.h"
#include "shared/replaced_files.h"

#include <ctype.h>
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

static const char *host_name, *host_address, *more_hosts_path;

bool has_own_hosts_file;
uint64_t earlier_boots;

void seal_identity(const char *name, const char *address, const char *more_hosts) {
    bool is_valid = *name && strlen(name) <= HOST_NAME_MAX;
    for (const char *c = name; *c; c++) is_valid &= isalnum((unsigned char) *c) || strchr("-_.", *c);
    if (!is_valid) {
        fprintf(stderr,
                "virtual-time: -H: expected 1 to %d letters, digits, hyphens, underscores or dots, found \"%s\"\n",
                HOST_NAME_MAX, name);
        exit(EXIT_BAD_USAGE);
    }
    host_name = name;
    host_address = address ? address : "127.0.1.1";
    more_hosts_path = more_hosts;
}

void on_uname(struct thread *t) {
    struct utsname names;
    uname(&names);
    strncpy(names.nodename, host_name, sizeof names.nodename - 1);
    strncpy(names.domainname, "(none)", sizeof names.domainname);
    return_from_syscall(t, write_memory(t, syscall_arg(t, 0), &names, sizeof names) ? 0 : -EFAULT);
}

static void write_host_name(FILE *to) { fprintf(to, "%s\n", host_name); }

static void append_hosts(FILE *to, const char *path) {
    FILE *more = fopen(path, "re");
    if (!more) return;
    // With a second line for this host, its name would resolve to the same address twice.
    char own_line[INET_ADDRSTRLEN + HOST_NAME_MAX + 2], *line = NULL;
    snprintf(own_line, sizeof own_line, "%s %s\n", host_address, host_name);
    for (size_t size = 0; getline(&line, &size, more) > 0;)
        if (strcmp(line, own_line)) fprintf(to, "%.*s\n", (int) strcspn(line, "\n"), line);
    free(line);
    fclose(more);
}

void write_hosts(FILE *to) {
    fprintf(to, "127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n%s %s\n", host_address, host_name);
    if (has_own_hosts_file) append_hosts(to, "/etc/hosts");
    if (more_hosts_path) append_hosts(to, more_hosts_path);
}

static uint64_t hash_of_host_name(void) {
    uint64_t state = 0;
    for (const char *c = host_name; *c; c++) state = next_random(&state) + (unsigned char) *c;
    return state;
}

// The machine id stays the same after a restart.
static void write_machine_id(FILE *to) {
    uint64_t state = hash_of_host_name();
    for (int i = 0; i < 2; i++) fprintf(to, "%016lx", next_random(&state));
    putc('\n', to);
}

// The boot id changes only with a reboot. Programs such as LMDB conclude from it whether the page cache has survived.
static void write_boot_id(FILE *to) {
    uint64_t state = ~hash_of_host_name() + earlier_boots, high = next_random(&state), low = next_random(&state);
    fprintf(to, "%08lx-%04lx-4%03lx-8%03lx-%012lx\n", high >> 32, high >> 16 & 0xffff, high & 0xfff, low >> 52,
            low & 0xffffffffffff);
}

static void write_meminfo(FILE *to) {
    static const char *const unused[] = {"Buffers",   "Cached",   "SwapCached", "Active",       "Inactive",
                                         "SwapTotal", "SwapFree", "Dirty",      "Writeback",    "AnonPages",
                                         "Mapped",    "Shmem",    "Slab",       "SReclaimable", "Committed_AS"};
    fprintf(to, "MemTotal:       %8llu kB\nMemFree:        %8llu kB\nMemAvailable:   %8llu kB\n", SEALED_MEMORY >> 10,
            SEALED_FREE_MEMORY >> 10, SEALED_FREE_MEMORY >> 10);
    for (size_t i = 0; i < sizeof unused / sizeof *unused; i++)
        fprintf(to, "%s:%*d kB\n", unused[i], (int) (23 - strlen(unused[i])), 0);
    fputs("HugePages_Total:       0\nHugePages_Free:        0\nHugepagesize:       2048 kB\n", to);
}

static void write_stat(FILE *to) {
    nanos tick = SECOND / 100, busy = shared->now / CPU_TIME_DIVISOR / tick;
    nanos idle = (shared->now + clock_origin(CLOCK_MONOTONIC)) / tick - busy;
    fprintf(to, "cpu  %lu 0 0 %lu 0 0 0 0 0 0\n", busy, (busy + idle) * shared->processors - busy);
    fprintf(to, "cpu0 %lu 0 0 %lu 0 0 0 0 0 0\n", busy, idle);
    for (int i = 1; i < shared->processors; i++) fprintf(to, "cpu%d 0 0 0 %lu 0 0 0 0 0 0\n", i, busy + idle);
    fprintf(to, "intr 0\nctxt 0\nbtime %llu\nprocesses %lu\nprocs_running 1\nprocs_blocked 0\n",
            (clock_origin(CLOCK_REALTIME) - clock_origin(CLOCK_MONOTONIC)) / SECOND, counters.processes);
}

static const char mounts[] =
    "/dev/sda1 / ext4 rw,relatime 0 0\n"
    "proc /proc proc rw,relatime 0 0\n"
    "sysfs /sys sysfs rw,relatime 0 0\n"
    "tmpfs /run tmpfs rw,relatime 0 0\n"
    "tmpfs /dev/shm tmpfs rw,relatime 0 0\n"
    "/dev/sda1 /run/glomers ext4 rw,relatime 0 0\n";

static const char mountinfo[] =
    "21 1 8:1 / / rw,relatime - ext4 /dev/sda1 rw\n"
    "22 21 0:22 / /proc rw,relatime - proc proc rw\n"
    "23 21 0:23 / /sys rw,relatime - sysfs sysfs rw\n"
    "24 21 0:24 / /run rw,relatime - tmpfs tmpfs rw\n"
    "25 21 0:25 / /dev/shm rw,relatime - tmpfs tmpfs rw\n"
    "26 24 8:1 /glomers /run/glomers rw,relatime - ext4 /dev/sda1 rw\n";

// A name without a leading slash is that of a file in the directory of any process or thread.
static const struct substitute {
    const char *name, *text;
    void (*write)(FILE *to);
    bool counts_processors;  // A machine that is not sealed has this one too, if its processors are fixed.
} substitutes[] = {
    {"/etc/hosts", .write = write_hosts},
    {"/etc/hostname", .write = write_host_name},
    {"/etc/machine-id", .write = write_machine_id},
    {"/etc/mtab", .text = mounts},
    {"/proc/sys/kernel/hostname", .write = write_host_name},
    {"/proc/sys/kernel/random/boot_id", .write = write_boot_id},
    {"/proc/meminfo", .write = write_meminfo},
    {"/proc/stat", .write = write_stat, .counts_processors = true},
    {"/proc/cpuinfo", .write = write_cpuinfo, .counts_processors = true},
    {"/sys/devices/system/cpu/online", .write = write_processor_list, .counts_processors = true},
    {"/sys/devices/system/cpu/possible", .write = write_processor_list, .counts_processors = true},
    {"/sys/devices/system/cpu/present", .write = write_processor_list, .counts_processors = true},
    {"/sys/devices/system/cpu/offline", .text = "\n"},
    {"/proc/mounts", .text = mounts},
    {"/proc/cmdline", .text = "root=/dev/sda1\n"},
    {"/proc/modules", .text = ""},
    {"/proc/cgroups", .text = "#subsys_name\thierarchy\tnum_cgroups\tenabled\n"},
    {"/proc/diskstats", .text = "   8       1 sda1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"},
    {"/proc/partitions", .text = "major minor  #blocks  name\n\n   8        1  268435456 sda1\n"},
    {"/proc/swaps", .text = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"},
    {"/proc/vmstat", .text = "pgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0\n"},
    {"/proc/sys/fs/file-nr", .text = "1024\t0\t1048576\n"},
    {"mounts", .text = mounts},
    {"mountinfo", .text = mountinfo},
    {"mountstats", .text = "device /dev/sda1 mounted on / with fstype ext4\n"},
    {"cgroup", .text = "0::/\n"},
    {"statm", .text = "262144 16384 4096 256 0 65536 0\n"},
    {"schedstat", .text = "0 0 0\n"},
    {"numa_maps", .text = ""},
    {"oom_score", .text = "0\n"},
    {"oom_score_adj", .text = "0\n"},
    {"oom_adj", .text = "0\n"},
    {"cpuset", .text = "/\n"},
    {"wchan", .text = "0"},
    {"loginuid", .text = "4294967295"},
    {"sessionid", .text = "4294967295"},
    {"io", .text = "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n"},
};

static const char *create_substitute(const struct substitute *substitute) {
    static char path[40];
    static FILE *last;
    // The program has opened the previous file by now.
    if (last) fclose(last);
    last = fdopen(create_memory_file("sealed", path), "w");
    if (!last) fail("fdopen");
    if (substitute->text) fputs(substitute->text, last);
    else substitute->write(last);
    fflush(last);
    return path;
}

static const struct substitute *find_substitute(const char *name) {
    for (size_t i = 0; i < sizeof substitutes / sizeof *substitutes; i++)
        if (!strcmp(name, substitutes[i].name)) return &substitutes[i];
    return NULL;
}

bool has_substitute(const char *name) { return find_substitute(name); }

const char *sealed_substitute(const char *path) {
    if (*path != '/') return NULL;
    pid_t pid = starts_with(path, "/proc/") ? atoi(path + strlen("/proc/")) : 0;
    // A path through the links of a process leads to files that only happen to have such a name.
    bool is_of_process =
        pid && (!fnmatch("/proc/*/*", path, FNM_PATHNAME) || !fnmatch("/proc/*/task/*/*", path, FNM_PATHNAME));
    const char *name = is_of_process ? strrchr(path, '/') + 1 : path;
    // The tracer's arguments have the names of temporary directories.
    if (pid == getpid() && !strcmp(name, "cmdline"))
        return create_substitute(&(struct substitute){.text = "virtual-time"});
    if (!host_name) {
        const struct substitute *found = shared->processors ? find_substitute(path) : NULL;
        return found && found->counts_processors ? create_substitute(found) : NULL;
    }
    const char *setting = kernel_setting(path);
    if (setting) return create_substitute(&(struct substitute){.text = setting});
    const struct substitute *substitute = pid == UNUSED_PID ? NULL : find_substitute(name);
    return substitute ? create_substitute(substitute) : NULL;
}
