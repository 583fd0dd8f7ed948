// Implements the functions of vdso(7), with which programs read the virtual clock without a syscall. They run on the
// program's own stack.
#include "shared/clock.h"
#include "shared/nanos.h"
#include "shared/state.h"

#include <errno.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>

#pragma GCC visibility push(default)

// The functions have other names on arm64.
#ifdef __aarch64__
#define __vdso_clock_gettime __kernel_clock_gettime
#define __vdso_gettimeofday __kernel_gettimeofday
#endif

// Lets the handlers of deferred signals run. The tracer recognizes this syscall instruction as a place outside the
// shim's stack, so it must exist only once, and cannot be that of raw_syscall.
__attribute__((noinline)) static void take_signals(void) {
#ifdef __x86_64__
    long call = TAKE_SIGNALS;
    __asm__ volatile("syscall" : "+a"(call) : : "rcx", "r11", "memory");
#else
    register long call __asm__("x8") = TAKE_SIGNALS;
    __asm__ volatile("svc #0" : : "r"(call) : "x0", "memory");
#endif
}

// A thread that keeps reading the clock may be waiting for another thread.
static void yield_if_spinning(void) {
    if (shared->now <= shared->yield_after) return;
#ifdef __x86_64__
    long call = SYS_sched_yield;
    __asm__ volatile("lea 1f(%%rip), %%rcx\n jmp shim_enter\n 1:" : "+a"(call) : : "rcx", "r11", "memory");
#else
    register long call __asm__("x8") = SYS_sched_yield, result __asm__("x0");
    __asm__ volatile("bl shim_enter" : "=r"(result) : "r"(call) : "x16", "x17", "x30", "memory");
#endif
    if (shared->current->deferred_signals) take_signals();
}

int __vdso_clock_gettime(int clock, struct timespec *time) {
    if (!is_valid_clock(clock)) return -EINVAL;
    *time = to_timespec(read_clock(clock));
    yield_if_spinning();
    return 0;
}

int __vdso_gettimeofday(struct timeval *time, void *zone) {
    struct timespec at = to_timespec(read_clock(CLOCK_REALTIME));
    yield_if_spinning();
    if (time) *time = (struct timeval){at.tv_sec, at.tv_nsec / 1000};
    return 0;
}

long __vdso_time(long *time) {
    long seconds = to_timespec(read_clock(CLOCK_REALTIME)).tv_sec;
    yield_if_spinning();
    if (time) *time = seconds;
    return seconds;
}
