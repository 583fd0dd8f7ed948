// Computes what the virtual clocks show. The tracer and the shim both use these functions, so that a program gets the
// same time from either.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>
#include <sys/sysinfo.h>
#include <time.h>

// Reading a clock takes this many nanoseconds, so that timestamps differ and loops that wait for the clock end.
#define CLOCK_READ_COST 1000

// The CPU time that programs see is the virtual time divided by this number.
#define CPU_TIME_DIVISOR 100

// A sleep of at most this many nanoseconds is treated as a yield.
#define MIN_SLEEP 10000

// The monotonic clocks show this at virtual time 0, and this when a node starts after a reboot.
#define FIRST_UPTIME (1000 * SECOND)
#define UPTIME_AFTER_REBOOT (30 * SECOND)

// Returns whether this clock jumps when the time of day is set.
static inline bool is_wall_clock(int clock) {
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

// Returns what the clock shows at virtual time 0. After a reboot, that can be a negative number, which wraps around.
static inline nanos clock_origin(int clock) {
    return is_wall_clock(clock) ? shared->date + (nanos) shared->clock_offset
                                : FIRST_UPTIME + (nanos) shared->uptime_offset;
}

// Returns whether the kernel knows this clock id. Negative ids are the CPU clocks of processes and threads.
static inline bool is_valid_clock(int clock) { return clock <= CLOCK_TAI && clock != 10; }

// Returns whether this read of the clock takes no virtual time, and counts it. How often Go's runtime reads the
// monotonic clock depends on the size of stack frames, and so on the processor. Those reads are therefore free, unless
// there are so many that the program may be waiting for the clock.
static inline bool is_free_read(int clock) {
    enum { MAX_FREE = 1000 };
    if (clock != CLOCK_MONOTONIC || !shared->current || !shared->current->is_go) return false;
    if (shared->free_read_time != shared->now) shared->free_reads = 0;
    shared->free_read_time = shared->now;
    return shared->free_reads++ < MAX_FREE;
}

// Returns what a valid clock shows, and advances the virtual time by the cost of the read.
static inline nanos read_clock(int clock) {
    // At its start, .NET doubles the length of a loop until the loop takes more than a microsecond. Computing takes no
    // time, so it needs a slower read. Other programs keep their timestamps, and so their histories.
    if (!is_free_read(clock)) shared->now += CLOCK_READ_COST + (shared->has_dotnet ? 1 : 0);
    bool is_cpu_time = clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
    return is_cpu_time ? shared->now / CPU_TIME_DIVISOR : shared->now + clock_origin(clock);
}

// Converts an absolute time on a program's clock to virtual time.
static inline nanos to_virtual_time(int clock, nanos time) {
    nanos start = clock_origin(clock);
    bool is_before_start = (int64_t) start > 0 && time < start;
    return time == NEVER ? NEVER : is_before_start ? 0 : time - start;
}

// Returns whether a timer with this setting expires at a time of the wall clock. The tracer does not see which clock
// the timer was created with, but the size of an absolute time reveals it: no wall clock is set back beyond the year
// 2001.
static inline bool follows_wall_clock(struct itimerspec setting, bool is_absolute) {
    return is_absolute && setting.it_value.tv_sec > 970000000;
}

// Returns when a timer with this setting first expires.
static inline nanos first_expiration(struct itimerspec setting, bool is_absolute) {
    nanos value = to_nanos(setting.it_value);
    int clock = follows_wall_clock(setting, is_absolute) ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    return !value ? NEVER : is_absolute ? to_virtual_time(clock, value) : shared->now + value;
}

// Returns whether the kernel would accept these arguments of clock_nanosleep.
static inline bool is_valid_sleep(int clock, struct timespec time) {
    return is_valid_clock(clock) && time.tv_sec >= 0 && time.tv_nsec >= 0 && time.tv_nsec < (long) SECOND;
}

// Replaces the uptime and the load averages in a result of sysinfo. Memory stays real unless the machine is sealed.
static inline void virtualize_sysinfo(struct sysinfo *info) {
    info->uptime = (long) ((shared->now + clock_origin(CLOCK_MONOTONIC)) / SECOND);
    for (int i = 0; i < 3; i++) info->loads[i] = 0;
    if (!shared->sealed.is_enabled) return;
    info->totalram = SEALED_MEMORY;
    info->freeram = SEALED_FREE_MEMORY;
    info->sharedram = info->bufferram = info->totalswap = info->freeswap = 0;
    info->mem_unit = info->procs = 1;
}
