// Rewrites the files in /proc that contain process ids or times, as proc(5) describes them. proc_files.h describes the
// interface.
#include "machine/proc_files.h"
#include "machine/processor.h"

#include "base/log.h"
#include "base/proc.h"
#include "core/threads.h"
#include "core/virtual_pids.h"
#include "machine/limits.h"
#include "machine/socket_tables.h"
#include "shared/clock.h"
#include "shared/nanos.h"
#include "shared/state.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

static long clock_ticks(nanos time) { return (long) (time / (SECOND / 100)); }

static int virtual_parent(pid_t pid, pid_t parent) { return pid == getpid() ? 0 : to_virtual_pid(parent); }

// The kernel's state of a thread that waits for its turn depends on whether it has fallen asleep yet.
static const char *virtual_state(pid_t tid) {
    struct thread *t = find_thread(tid);
    if (tid == getpid()) return "S (sleeping)";
    if (!t || (t->state == BLOCKED && t->reason == WAIT_ZOMBIE)) return "Z (zombie)";
    if (t->is_paused) return "T (stopped)";
    return t->state == BLOCKED || t->state == IN_KERNEL ? "S (sleeping)" : "R (running)";
}

// Writes a fixed value if this line of `status` has a measurement that depends on the host, and returns whether it has.
static bool write_sealed_usage(FILE *to, const char *line) {
    int length = (int) strcspn(line, ":");
    bool is_size = starts_with(line, "VmPeak") || starts_with(line, "VmSize");
    bool is_resident = starts_with(line, "VmHWM") || starts_with(line, "VmRSS") || starts_with(line, "RssAnon");
    if (strstr(line, "ctxt_switches:")) fprintf(to, "%.*s:\t0\n", length, line);
    else if (starts_with(line, "Cpus_allowed:")) fprintf(to, "Cpus_allowed:\t%lx\n", processor_mask());
    else if (starts_with(line, "Cpus_allowed_list:")) fputs("Cpus_allowed_list:\t", to), write_processor_list(to);
    else if (starts_with(line, "SigQ")) fputs("SigQ:\t0/18446744073709551615\n", to);
    else if (starts_with(line, "Vm") || starts_with(line, "Rss"))
        fprintf(to, "%.*s:\t%8d kB\n", length, line, is_size ? SEALED_SIZE_KB : is_resident ? SEALED_RESIDENT_KB : 0);
    else return false;
    return true;
}

// Returns the fixed value of a field of `stat` that has such a measurement, or -1 for any other field.
static long sealed_stat_field(int field, pid_t pid) {
    enum {
        FIRST_FAULTS = 10,
        LAST_FAULTS = 13,
        SIZE = 23,
        RESIDENT_PAGES,
        WAIT_CHANNEL = 35,
        PROCESSOR = 39,
        IO_DELAY = 42,
        EXIT_CODE = 52
    };
    if (field == SIZE) return SEALED_SIZE_KB * 1024L;
    if (field == RESIDENT_PAGES) return SEALED_RESIDENT_KB / 4;
    // The tracer's own addresses are random, and the exit code of a stopped thread says why it has stopped.
    if (field > RESIDENT_PAGES && field < EXIT_CODE && pid == getpid()) return 0;
    if (field == EXIT_CODE) return find_thread(pid) ? 0 : -1;
    bool is_measured = field == WAIT_CHANNEL || field == PROCESSOR || field == IO_DELAY;
    return is_measured || (field >= FIRST_FAULTS && field <= LAST_FAULTS) ? 0 : -1;
}

// Translates the lines that have ids, and hides the tracer.
static void write_status(FILE *to, char *text, pid_t pid) {
    static const char *const names[] = {"Tgid:", "Ngid:", "Pid:", "PPid:", "NStgid:", "NSpid:", "NSpgid:", "NSsid:"};
    const char *own_id = strstr(text, "\nPid:"), *state = virtual_state(own_id ? atoi(own_id + strlen("\nPid:")) : pid);
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
        if (shared->sealed.is_enabled && write_sealed_usage(to, line)) continue;
        const char *name = NULL;
        for (size_t i = 0; i < sizeof names / sizeof *names && !name; i++)
            if (!strncmp(line, names[i], strlen(names[i]))) name = names[i];
        if (starts_with(line, "State:")) fprintf(to, "State:\t%s\n", state);
        else if (name)
            fprintf(to, "%s\t%d\n", name,
                    !strcmp(name, "PPid:") ? virtual_parent(pid, atoi(line + 5))
                                           : to_virtual_pid(atoi(line + strlen(name))));
        else fprintf(to, "%s\n", strncmp(line, "TracerPid:", 10) ? line : "TracerPid:\t0");
    }
}

// The constants are field numbers from proc(5).
static void write_stat(FILE *to, char *text, pid_t pid) {
    enum {
        STATE = 3,
        PARENT,
        GROUP,
        SESSION,
        TERMINAL,
        GROUP_OF_TERMINAL,
        USER_TIME = 14,
        PRIORITY = 18,
        NICE,
        START = 22
    };
    char *name = strchr(text, ' '), *rest = strrchr(text, ')');
    if (!name || !rest) return;
    struct thread *t = find_thread(pid);
    fprintf(to, "%d%.*s", to_virtual_pid(atoi(text)), (int) (rest + 1 - name), name);
    int field = STATE;
    for (char *value = strtok(rest + 1, " "); value; value = strtok(NULL, " "), field++) {
        bool is_id = field == GROUP || field == SESSION || field == GROUP_OF_TERMINAL;
        if (field == STATE) fprintf(to, " %c", *virtual_state(atoi(text)));
        else if (field == PARENT) fprintf(to, " %d", virtual_parent(pid, atoi(value)));
        else if (is_id) fprintf(to, " %d", to_virtual_pid(atoi(value)));
        else if (field == PRIORITY || field == NICE) fprintf(to, " %d", atoi(value) - getpriority(PRIO_PROCESS, 0));
        else if (field == START)
            fprintf(to, " %ld",
                    clock_ticks(clock_origin(CLOCK_MONOTONIC) + (t && t->process ? t->process->start_time : 0)));
        else if (field >= USER_TIME && field < PRIORITY)
            fprintf(to, " %ld", field == USER_TIME ? clock_ticks(shared->now / CPU_TIME_DIVISOR) : 0);
        else if (shared->sealed.is_enabled && sealed_stat_field(field, pid) >= 0)
            fprintf(to, " %ld", sealed_stat_field(field, pid));
        else fprintf(to, " %s", value);
    }
}

static void write_children(FILE *to, char *text, pid_t pid) {
    for (char *child = strtok(text, " "); child; child = strtok(NULL, " "))
        fprintf(to, "%d ", to_virtual_pid(atoi(child)));
}

static void write_uptime(FILE *to, char *text, pid_t pid) {
    double seconds = (double) (shared->now + clock_origin(CLOCK_MONOTONIC)) / SECOND;
    fprintf(to, "%.2f %.2f\n", seconds, seconds);
}

static void write_loadavg(FILE *to, char *text, pid_t pid) {
    fprintf(to, "0.00 0.00 0.00 1/%d %d\n", shared->thread_count, to_virtual_pid(shared->threads->tid));
}

static void write_boot_time(FILE *to, char *text, pid_t pid) {
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n"))
        if (strncmp(line, "btime ", 6)) fprintf(to, "%s\n", line);
        else fprintf(to, "btime %llu\n", (clock_origin(CLOCK_REALTIME) - clock_origin(CLOCK_MONOTONIC)) / SECOND);
}

// Replaces each number that stands as a word of its own, and the padding before it, with 0.
static void write_zero_counters(FILE *to, char *text, pid_t pid) {
    while (*text) {
        size_t padding = strspn(text, " "), digits = strspn(text + padding, "0123456789");
        bool is_counter = padding && digits && isspace((unsigned char) text[padding + digits]);
        if (is_counter) fputs(" 0", to);
        else putc(*text, to);
        text += is_counter ? padding + digits : 1;
    }
}

// Writes a line that describes a mapping. The host's inode numbers become the count of the files so far.
static void write_mapping(FILE *to, const char *line, unsigned long *last_inode, int *files) {
    enum { NAME_COLUMN = 73 };
    unsigned long inode;
    int device_start = 0, name_start = 0;
    if (sscanf(line, "%*s %*s %*s %n%*s %lu %n", &device_start, &inode, &name_start) != 1 || !inode) {
        fprintf(to, "%s\n", line);
        return;
    }
    *files += inode != *last_inode;
    *last_inode = inode;
    int length = fprintf(to, "%.*s%02x:%02x %d ", device_start, line, DISK_MAJOR, DISK_MINOR, *files);
    fprintf(to, "%*s%s\n", length < NAME_COLUMN ? NAME_COLUMN - length : 0, "", line + name_start);
}

// In smaps, the lines that describe a mapping alternate with fields, whose names end with a colon.
static void write_maps(FILE *to, char *text, pid_t pid) {
    unsigned long last_inode = 0;
    int files = 0;
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
        int length = (int) strcspn(line, " \t");
        if (!length || line[length - 1] != ':') write_mapping(to, line, &last_inode, &files);
        else if (strstr(line, " kB") && !strstr(line, "Size:")) fprintf(to, "%.*s 0 kB\n", length, line);
        else fprintf(to, "%s\n", line);
    }
}

// The other lines have the host's inode numbers, and the real state of timers.
static void write_fdinfo(FILE *to, char *text, pid_t pid) {
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n"))
        if (starts_with(line, "Pid:")) fprintf(to, "Pid:\t%d\n", to_virtual_pid(atoi(line + strlen("Pid:"))));
        else if (starts_with(line, "pos:") || starts_with(line, "flags:") || starts_with(line, "eventfd-count:"))
            fprintf(to, "%s\n", line);
}

static int compare_lines(const void *a, const void *b) { return strcmp(*(char *const *) a, *(char *const *) b); }

// The kernel lists IPv6 addresses in the order of a hash that it seeds anew for each network namespace. A JVM orders
// its network interfaces by that list.
static void write_sorted_lines(FILE *to, char *text, pid_t pid) {
    char *lines[256];
    size_t count = 0;
    for (char *line = strtok(text, "\n"); line && count < sizeof lines / sizeof *lines; line = strtok(NULL, "\n"))
        lines[count++] = line;
    qsort(lines, count, sizeof *lines, compare_lines);
    for (size_t i = 0; i < count; i++) fprintf(to, "%s\n", lines[i]);
}

// The seventh and eighth column count the references to a route and its uses.
static void write_ipv6_routes(FILE *to, char *text, pid_t pid) {
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
        int start = 0, end = 0;
        sscanf(line, "%*s %*s %*s %*s %*s %*s%n %*s %*s%n", &start, &end);
        fprintf(to, "%.*s 00000001 00000000%s\n", start, line, line + end);
    }
}

// The line of a group is indented. After the number of its users, it describes the timer of its reports.
static void write_ipv4_groups(FILE *to, char *text, pid_t pid) {
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
        int kept = 0;
        if (*line == '\t') sscanf(line, "%*s %*s%n", &kept);
        if (kept) fprintf(to, "%.*s 0:00000000\t\t0\n", kept, line);
        else fprintf(to, "%s\n", line);
    }
}

// The last two columns describe the timer of a group's reports.
static void write_ipv6_groups(FILE *to, char *text, pid_t pid) {
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
        int kept = 0;
        sscanf(line, "%*s %*s %*s %*s%n", &kept);
        fprintf(to, "%.*s 00000004 0\n", kept, line);
    }
}

// On a sealed machine, these files in the directory of a process or thread are rewritten too. The counters of the
// network depend on TCP's timers, which count real time, and some include the sockets of the host.
static const struct {
    const char *pattern;
    void (*write)(FILE *to, char *text, pid_t pid);
} measurements[] = {
    {"net/dev", write_zero_counters},
    {"net/snmp", write_zero_counters},
    {"net/netstat", write_zero_counters},
    {"net/sockstat*", write_zero_counters},
    {"net/if_inet6", write_sorted_lines},
    {"net/ipv6_route", write_ipv6_routes},
    {"net/igmp", write_ipv4_groups},
    {"net/igmp6", write_ipv6_groups},
    {"net/tcp*", write_ip_sockets},
    {"net/udp*", write_ip_sockets},
    {"net/unix", write_unix_sockets},
    {"maps", write_maps},
    {"smaps*", write_maps},
    {"fdinfo/[0-9]*", write_fdinfo},
    {"limits", write_limits},
};

static const struct {
    const char *name;
    bool is_of_process;  // The file is in the directory of a process or thread, not directly in /proc.
    void (*write)(FILE *to, char *text, pid_t pid);
} rewritten[] = {
    {"status", true, write_status},  {"stat", true, write_stat},        {"children", true, write_children},
    {"uptime", false, write_uptime}, {"loadavg", false, write_loadavg}, {"stat", false, write_boot_time},
};

static const char *rewrite(const char *below_proc, void (*write)(FILE *to, char *text, pid_t pid)) {
    static char copy[40], text[1 << 22];
    static FILE *last;
    if (!read_proc(text, sizeof text, "%s", below_proc)) return NULL;
    // The program has opened the previous file by now.
    if (last) fclose(last);
    // A record recognizes a memory map by this name.
    last = fdopen(create_memory_file(write == write_maps ? "maps" : "proc", copy), "w");
    if (!last) fail("fdopen");
    write(last, text, atoi(below_proc));
    fflush(last);
    return copy;
}

// Returns what follows the directory of a process or thread in a path below /proc, or the whole path if it has none.
static const char *skip_process_directory(const char *below_proc) {
    int end = 0;
    sscanf(below_proc, "%*[0-9]/%ntask/%*[0-9]/%n", &end, &end);
    return below_proc + end;
}

const char *rewrite_proc_file(const char *path) {
    const char *below_proc = path + strlen("/proc/"), *file = skip_process_directory(below_proc);
    for (size_t i = 0; i < sizeof measurements / sizeof *measurements && shared->sealed.is_enabled; i++)
        if (!fnmatch(measurements[i].pattern, file, FNM_PATHNAME)) return rewrite(below_proc, measurements[i].write);
    bool is_of_process = file != below_proc;
    for (size_t i = 0; i < sizeof rewritten / sizeof *rewritten; i++)
        if (!strcmp(file, rewritten[i].name) && is_of_process == rewritten[i].is_of_process)
            return rewrite(below_proc, rewritten[i].write);
    return NULL;
}
