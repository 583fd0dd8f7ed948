// Gives the programs of a sealed machine the same limits and settings. limits.h describes the interface.
#include "machine/limits.h"

#include "core/memory.h"
#include "core/resume.h"
#include "core/virtual_pids.h"
#include "shared/replaced_files.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// Linux derives the first two from the host's memory, and counts all programs of the user against them. So they are
// only reported, and setting them has no effect. Locking memory has none either.
static const struct simulated_limit {
    int resource;
    const char *name, *unit;  // These are the first and the last column of /proc/PID/limits.
} simulated[] = {
    {RLIMIT_NPROC, "Max processes", "processes"},
    {RLIMIT_SIGPENDING, "Max pending signals", "signals"},
    {RLIMIT_MEMLOCK, "Max locked memory", "bytes"},
};
enum { SIMULATED_COUNT = sizeof simulated / sizeof *simulated };

static void lower_limit(int resource, rlim_t value) {
    struct rlimit limit;
    if (getrlimit(resource, &limit)) return;
    limit.rlim_cur = limit.rlim_max = limit.rlim_max < value ? limit.rlim_max : value;
    setrlimit(resource, &limit);
}

// nohup and a shell's & make a program ignore signals, and its descendants inherit that.
static void reset_signals(void) {
    struct sigaction action;
    sigset_t none;
    for (int number = 1; number < NSIG; number++)
        if (!sigaction(number, NULL, &action) && action.sa_handler == SIG_IGN) signal(number, SIG_DFL);
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

void reset_inherited_settings(void) {
    // Servers size their tables by this limit, and some programs close every possible descriptor.
    enum { MAX_OPEN_FILES = 65536 };
    lower_limit(RLIMIT_NOFILE, MAX_OPEN_FILES);
    // A higher priority would take the processor from the user's other programs.
    lower_limit(RLIMIT_NICE, 0);
    lower_limit(RLIMIT_RTPRIO, 0);
    umask(S_IWGRP | S_IWOTH);
    reset_signals();
}

static bool is_simulated(int resource) {
    for (int i = 0; i < SIMULATED_COUNT; i++)
        if (simulated[i].resource == resource) return shared->sealed.is_enabled;
    return false;
}

// Root could raise a hard limit, and an ordinary user could not.
static bool raises_hard_limit(struct thread *t, pid_t pid, int resource, uint64_t address) {
    struct rlimit wanted, now;
    uint64_t at = scratch_address(t);
    if (!shared->sealed.is_enabled || !address || !read_memory(t, address, &wanted, sizeof wanted)) return false;
    return !inject_syscall(t, SYS_prlimit64, (uint64_t[6]){(uint64_t) pid, (uint64_t) resource, 0, at})
           && read_memory(t, at, &now, sizeof now) && wanted.rlim_max > now.rlim_max;
}

void on_resource_limit(struct thread *t) {
    static const struct rlimit unlimited = {RLIM_INFINITY, RLIM_INFINITY};
    bool has_pid = syscall_number(t) == SYS_prlimit64;
    pid_t pid = has_pid ? to_real_pid((int) syscall_arg(t, 0)) : 0;
    int resource = (int) syscall_arg(t, has_pid);
    uint64_t new_at = syscall_number(t) == SYS_getrlimit ? 0 : syscall_arg(t, has_pid + 1);
    uint64_t old_at = syscall_number(t) == SYS_setrlimit ? 0 : syscall_arg(t, has_pid ? 3 : 1);
    if (pid == UNUSED_PID || pid < 0) return return_from_syscall(t, -ESRCH);
    if (is_simulated(resource))
        return return_from_syscall(t, !old_at || write_memory(t, old_at, &unlimited, sizeof unlimited) ? 0 : -EFAULT);
    if (raises_hard_limit(t, pid, resource, new_at)) return return_from_syscall(t, -EPERM);
    if (pid) set_syscall_arg(t, 0, (uint64_t) pid);
    resume_thread(t);
}

void write_limits(FILE *to, char *text, pid_t pid) {
    for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
        const struct simulated_limit *limit = simulated;
        while (limit < simulated + SIMULATED_COUNT && !starts_with(line, limit->name)) limit++;
        if (limit == simulated + SIMULATED_COUNT) fprintf(to, "%s\n", line);
        else fprintf(to, "%-25s %-20s %-20s %-10s\n", limit->name, "unlimited", "unlimited", limit->unit);
    }
}

void on_mincore(struct thread *t) {
    char resident[4096];
    uint64_t page_size = (uint64_t) getpagesize(), pages = (syscall_arg(t, 1) + page_size - 1) / page_size;
    long error = inject_syscall(t, SYS_mincore, (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1), syscall_arg(t, 2)});
    memset(resident, 1, sizeof resident);
    for (uint64_t done = 0; !error && done < pages; done += sizeof resident)
        write_memory(t, syscall_arg(t, 2) + done, resident,
                     pages - done < sizeof resident ? pages - done : sizeof resident);
    return_from_syscall(t, error);
}
