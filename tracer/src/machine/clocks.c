// Handles the syscalls that read or set a clock, or report CPU time. clocks.h describes the interface.
#include "machine/clocks.h"

#include "core/memory.h"
#include "core/resume.h"
#include "machine/pids.h"
#include "patch/redirect.h"
#include "shared/clock.h"
#include "shared/nanos.h"

#include <errno.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <time.h>

void on_clock_gettime(struct thread *t) {
    if (!is_valid_clock((int) syscall_arg(t, 0))) return return_from_syscall(t, -EINVAL);
    struct timespec time = to_timespec(read_clock((int) syscall_arg(t, 0)));
    return_from_syscall(t, write_memory(t, syscall_arg(t, 1), &time, sizeof time) ? 0 : -EFAULT);
}

// C libraries also call this to find out whether a process has a CPU clock.
void on_clock_getres(struct thread *t) {
    // The resolution of the coarse clocks depends on how the host's kernel was built.
    static const nanos COARSE_RESOLUTION = 4 * MILLISECOND;
    int clock = (int) syscall_arg(t, 0);
    if (!is_valid_clock(clock) || is_foreign_cpu_clock(clock)) return return_from_syscall(t, -EINVAL);
    bool is_coarse = clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE;
    struct timespec resolution = to_timespec(is_coarse ? COARSE_RESOLUTION : 1);
    bool is_written = !syscall_arg(t, 1) || write_memory(t, syscall_arg(t, 1), &resolution, sizeof resolution);
    return_from_syscall(t, is_written ? 0 : -EFAULT);
}

void on_gettimeofday(struct thread *t) {
    struct timespec time = to_timespec(read_clock(CLOCK_REALTIME));
    struct timeval result = {time.tv_sec, time.tv_nsec / 1000};
    if (syscall_arg(t, 0)) write_memory(t, syscall_arg(t, 0), &result, sizeof result);
    return_from_syscall(t, 0);
}

void on_time(struct thread *t) {
    long seconds = to_timespec(read_clock(CLOCK_REALTIME)).tv_sec;
    if (syscall_arg(t, 0)) write_memory(t, syscall_arg(t, 0), &seconds, sizeof seconds);
    return_from_syscall(t, seconds);
}

void on_times(struct thread *t) {
    struct tms used = {.tms_utime = (clock_t) (read_clock(CLOCK_PROCESS_CPUTIME_ID) / (SECOND / 100))};
    if (syscall_arg(t, 0)) write_memory(t, syscall_arg(t, 0), &used, sizeof used);
    return_from_syscall(t, (long) ((shared->now + clock_origin(CLOCK_MONOTONIC)) / (SECOND / 100)));
}

void on_sysinfo(struct thread *t) {
    struct sysinfo info;
    if (redirect_to_shim(t)) return;
    long result = inject_syscall(t, SYS_sysinfo, (uint64_t[6]){syscall_arg(t, 0)});
    if (!result && read_memory(t, syscall_arg(t, 0), &info, sizeof info)) {
        virtualize_sysinfo(&info);
        write_memory(t, syscall_arg(t, 0), &info, sizeof info);
    }
    return_from_syscall(t, result);
}

void on_set_clock(struct thread *t) { return_from_syscall(t, -EPERM); }

// The clock appears to be synchronized and exact, whatever the host's NTP daemon does.
void on_adjtimex(struct thread *t) {
    enum { MAX_FREQUENCY = 500 << 16, TICK_MICROSECONDS = 10000 };
    struct timex given;
    int index = syscall_number(t) == SYS_clock_adjtime;
    if (!read_memory(t, syscall_arg(t, index), &given, sizeof given)) return return_from_syscall(t, -EFAULT);
    if (index && (int) syscall_arg(t, 0) != CLOCK_REALTIME) return return_from_syscall(t, -EOPNOTSUPP);
    if (given.modes && given.modes != ADJ_OFFSET_SS_READ) return return_from_syscall(t, -EPERM);
    struct timespec time = to_timespec(read_clock(CLOCK_REALTIME));
    struct timex state = {.modes = given.modes,
                          .status = STA_PLL,
                          .constant = 2,
                          .precision = 1,
                          .tolerance = MAX_FREQUENCY,
                          .time = {time.tv_sec, time.tv_nsec / 1000},
                          .tick = TICK_MICROSECONDS};
    return_from_syscall(t, write_memory(t, syscall_arg(t, index), &state, sizeof state) ? TIME_OK : -EFAULT);
}

void virtualize_rusage(struct thread *t, uint64_t address, bool is_own) {
    struct rusage usage;
    if (!address || !read_memory(t, address, &usage, sizeof usage)) return;
    struct timespec time = to_timespec(is_own ? read_clock(CLOCK_PROCESS_CPUTIME_ID) : 0);
    usage.ru_utime = (struct timeval){time.tv_sec, time.tv_nsec / 1000};
    usage.ru_stime = (struct timeval){0, 0};
    usage.ru_minflt = usage.ru_majflt = usage.ru_nvcsw = usage.ru_nivcsw = 0;
    if (shared->sealed.is_enabled) {
        usage.ru_maxrss = SEALED_RESIDENT_KB;
        usage.ru_inblock = usage.ru_oublock = 0;
    }
    write_memory(t, address, &usage, sizeof usage);
}

void on_getrusage(struct thread *t) {
    long result = inject_syscall(t, SYS_getrusage, (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1)});
    if (!result) virtualize_rusage(t, syscall_arg(t, 1), (int) syscall_arg(t, 0) != RUSAGE_CHILDREN);
    return_from_syscall(t, result);
}
