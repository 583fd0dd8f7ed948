// Runs the timers of setitimer, timerfd and timer_create in virtual time. timers.h describes the interface.
#include "syscalls/timers.h"

#include "base/log.h"
#include "core/descriptors.h"
#include "core/events.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/signals.h"
#include "patch/redirect.h"
#include "shared/clock.h"
#include "shared/run_queue.h"

#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

enum { MAX_TIMERS = 1024 };

enum timer_kind { INTERVAL_TIMER, FD_TIMER, POSIX_TIMER };

struct timer {
    struct process *process;
    enum timer_kind kind;
    int id;  // This is the `which` of setitimer, the timerfd, or the result of timer_create.
    nanos deadline, interval;
    uint64_t expirations;  // A timerfd has expired this many times since the program read it.
    bool follows_wall_clock;
};

static struct timer timers[MAX_TIMERS];
static int timer_count;

// These are the signals of setitimer. All timers but ITIMER_REAL count CPU time, which passes more slowly.
static const int alarm_signals[] = {[ITIMER_REAL] = SIGALRM, [ITIMER_VIRTUAL] = SIGVTALRM, [ITIMER_PROF] = SIGPROF};

// This setting makes a timer of the kernel fire at once.
static const struct itimerspec soon = {.it_value = {0, 1}};

static struct timer *find_timer(struct process *process, enum timer_kind kind, int id) {
    for (struct timer *timer = timers; timer < timers + timer_count; timer++)
        if (timer->process == process && timer->kind == kind && timer->id == id) return timer;
    return NULL;
}

static struct timer *find_or_add_timer(struct process *process, enum timer_kind kind, int id) {
    struct timer *known = find_timer(process, kind, id), *unused = NULL;
    if (known) return known;
    for (struct timer *timer = timers; timer < timers + timer_count; timer++)
        if (!timer->process->is_alive) unused = timer;
    if (!unused) {
        if (timer_count == MAX_TIMERS) fail("more than 1024 timers");
        unused = &timers[timer_count++];
    }
    *unused = (struct timer){process, kind, id, NEVER, 0, 0, false};
    return unused;
}

// Call this before any use of `timers`. While a program runs, the setting belongs to its shim.
static void take_setting_from_shim(void) {
    struct timerfd_setting *setting = &shared->timerfd_setting;
    if (!tracer_has_turn || !setting->process) return;
    *find_or_add_timer(setting->process, FD_TIMER, setting->fd) = (struct timer){
        setting->process, FD_TIMER, setting->fd, setting->deadline, setting->interval, 0, setting->follows_wall_clock};
    setting->process = NULL;
}

static nanos from_timeval(struct timeval time) { return time.tv_sec * SECOND + time.tv_usec * 1000; }

static struct timeval to_timeval(nanos time) { return (struct timeval){time / SECOND, time % SECOND / 1000}; }

// Returns the result of timerfd_gettime or timer_gettime.
static struct itimerspec setting_of(const struct timer *timer) {
    nanos left = timer->deadline == NEVER ? 0 : timer->deadline > shared->now ? timer->deadline - shared->now : 1;
    return (struct itimerspec){to_timespec(timer->interval), to_timespec(left)};
}

void on_get_timer(struct thread *t) {
    take_setting_from_shim();
    struct timer *timer = find_timer(t->process, syscall_number(t) == SYS_timer_gettime ? POSIX_TIMER : FD_TIMER,
                                     (int) syscall_arg(t, 0));
    if (!timer) return resume_thread(t);
    struct itimerspec setting = setting_of(timer);
    return_from_syscall(t, write_memory(t, syscall_arg(t, 1), &setting, sizeof setting) ? 0 : -EFAULT);
}

// The syscall is still executed, so that the kernel validates it, but with a setting that disarms the kernel's timer.
static void set_timer(struct thread *t, enum timer_kind kind) {
    struct itimerspec setting = {0};
    read_memory(t, syscall_arg(t, 2), &setting, sizeof setting);
    struct timer *timer = find_or_add_timer(t->process, kind, (int) syscall_arg(t, 0));
    struct itimerspec old = setting_of(timer);
    if (syscall_arg(t, 3)) write_memory(t, syscall_arg(t, 3), &old, sizeof old);
    set_syscall_arg(t, 3, 0);
    timer->interval = to_nanos(setting.it_interval);
    timer->expirations = 0;
    timer->deadline = first_expiration(setting, syscall_arg(t, 1) & TIMER_ABSTIME);
    timer->follows_wall_clock = follows_wall_clock(setting, syscall_arg(t, 1) & TIMER_ABSTIME);

    write_memory(t, scratch_address(t), &(struct itimerspec){0}, sizeof setting);
    set_syscall_arg(t, 2, scratch_address(t));
    resume_thread(t);
}

static void set_alarm(struct thread *t) {
    bool has_setting = syscall_number(t) == SYS_setitimer, is_alarm = syscall_number(t) == SYS_alarm;
    uint64_t which = is_alarm ? ITIMER_REAL : syscall_arg(t, 0), at = syscall_arg(t, 1),
             old_at = syscall_arg(t, has_setting ? 2 : 1);
    if (which > ITIMER_PROF) return return_from_syscall(t, -EINVAL);
    struct timer *timer = find_or_add_timer(t->process, INTERVAL_TIMER, (int) which);
    nanos pace = which == ITIMER_REAL ? 1 : CPU_TIME_DIVISOR,
          left = timer->deadline == NEVER ? 0 : timer->deadline - shared->now;
    if (is_alarm) {
        timer->deadline = syscall_arg(t, 0) ? shared->now + syscall_arg(t, 0) * SECOND : NEVER;
        timer->interval = 0;
        return return_from_syscall(t, (long) ((left + SECOND - 1) / SECOND));
    }
    struct itimerval setting, old = {to_timeval(timer->interval / pace), to_timeval(left / pace)};
    if (has_setting && at && read_memory(t, at, &setting, sizeof setting)) {
        nanos value = from_timeval(setting.it_value) * pace;
        timer->deadline = value ? shared->now + value : NEVER;
        timer->interval = from_timeval(setting.it_interval) * pace;
    }
    return_from_syscall(t, old_at && !write_memory(t, old_at, &old, sizeof old) ? -EFAULT : 0);
}

void on_timer(struct thread *t) {
    if (syscall_number(t) == SYS_timerfd_settime && redirect_to_shim(t)) return;
    take_setting_from_shim();
    // The shim must leave the next decision to the tracer, which computes this time again.
    shared->next_timer = 0;
    if (syscall_number(t) == SYS_timerfd_settime) set_timer(t, FD_TIMER);
    else if (syscall_number(t) == SYS_timer_settime) set_timer(t, POSIX_TIMER);
    else set_alarm(t);
}

static struct timer *first_timer(void) {
    struct timer *first = NULL;
    take_setting_from_shim();
    for (struct timer *timer = timers; timer < timers + timer_count; timer++)
        if (timer->process->is_alive && timer->deadline != NEVER && (!first || timer->deadline < first->deadline))
            first = timer;
    return first;
}

nanos next_timer_deadline(void) {
    struct timer *first = first_timer();
    return first ? first->deadline : NEVER;
}

nanos next_deadline(void) {
    struct thread *t = find_first_threads().to_time_out;
    nanos timer = next_timer_deadline();
    return t && t->deadline < timer ? t->deadline : timer;
}

// Returns whether the timeout of a blocked thread is a time of the wall clock, and not a duration.
static bool waits_for_wall_clock(struct thread *t) {
    uint64_t flags = syscall_arg(t, 1);
    switch (syscall_number(t)) {
    case SYS_futex:
        return t->reason == WAIT_FUTEX && (flags & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET && flags & FUTEX_CLOCK_REALTIME;
    case SYS_clock_nanosleep:
        return t->reason == WAIT_SLEEP && flags & TIMER_ABSTIME && is_wall_clock((int) syscall_arg(t, 0));
    case SYS_mq_timedsend:
    case SYS_mq_timedreceive: return t->reason == WAIT_RETRY;
    default: return false;
    }
}

static nanos deadline_after_step(nanos deadline, int64_t step) {
    if (deadline == NEVER || deadline <= shared->now) return deadline;
    bool is_skipped = step > 0 && (nanos) step >= deadline - shared->now;
    return is_skipped ? shared->now : deadline - (nanos) step;
}

void move_wall_clock_deadlines(int64_t step) {
    take_setting_from_shim();
    for (struct timer *timer = timers; timer < timers + timer_count; timer++)
        if (timer->follows_wall_clock) timer->deadline = deadline_after_step(timer->deadline, step);
    FOR_EACH_THREAD (t)
        if (t->state == BLOCKED && waits_for_wall_clock(t)) t->deadline = deadline_after_step(t->deadline, step);
}

// Returns a thread of the process that can execute an injected syscall, or null.
static struct thread *find_injectable_thread(struct process *process) {
    FOR_EACH_THREAD (t) {
        bool is_before_syscall = t->state == BLOCKED && t->reason != WAIT_VFORK && t->reason != WAIT_PREEMPTED
                                 && t->reason != WAIT_PARKED && t->reason != WAIT_WRITE && t->reason != WAIT_ZOMBIE;
        if (t->process == process && is_before_syscall) return t;
    }
    return NULL;
}

// Fires the kernel's timer, so that it sends its signal. If the program has deleted the timer, the virtual one is
// disarmed too.
static void fire_posix_timer(struct timer *timer) {
    struct thread *t = find_injectable_thread(timer->process);
    struct itimerspec left = soon;
    if (!t) return;
    uint64_t at = scratch_address(t);
    write_memory(t, at, &soon, sizeof soon);
    bool is_armed = inject_syscall(t, SYS_timer_settime, (uint64_t[6]){timer->id, 0, at, 0}) >= 0;
    if (!is_armed) timer->deadline = NEVER;
    while (is_armed)
        is_armed = inject_syscall(t, SYS_timer_gettime, (uint64_t[6]){timer->id, at}) == 0
                   && read_memory(t, at, &left, sizeof left) && left.it_value.tv_nsec;
    notice_process_signals(timer->process);
}

// Fires the kernel's timer, so that its file descriptor becomes readable. If the program has not read earlier
// expirations, an ioctl sets their count. Linux has that ioctl only with CONFIG_CHECKPOINT_RESTORE.
static void fire_timerfd(struct timer *timer) {
    enum { TFD_IOC_SET_TICKS = 0x40085400, MAX_WAIT_MS = 1000 };
    struct pollfd polled = {try_copy_fd(timer->process, timer->id), POLLIN, 0};
    shared->fd_epoch++;
    if (polled.fd >= 0) {
        timer->expirations = poll(&polled, 1, 0) > 0 ? timer->expirations + 1 : 1;
        timerfd_settime(polled.fd, 0, &soon, NULL);
        while (poll(&polled, 1, MAX_WAIT_MS) < 0 && errno == EINTR) {}
        if (timer->expirations > 1) ioctl(polled.fd, TFD_IOC_SET_TICKS, &timer->expirations);
        close(polled.fd);
        return;
    }
    struct thread *t = find_injectable_thread(timer->process);
    if (!t) return;
    struct {
        struct itimerspec soon;
        struct pollfd polled;
        struct timespec none, some;
        uint64_t expirations;
    } remote = {soon, {timer->id, POLLIN, 0}, {0, 0}, {0, 100 * MILLISECOND}, 0};
    uint64_t at = scratch_address(t);
#define AT(member) (at + offsetof(typeof(remote), member))
    write_memory(t, at, &remote, sizeof remote);
    bool is_unread = inject_syscall(t, SYS_ppoll, (uint64_t[6]){AT(polled), 1, AT(none), 0}) > 0;
    remote.expirations = timer->expirations = is_unread ? timer->expirations + 1 : 1;
    write_memory(t, at, &remote, sizeof remote);
    inject_syscall(t, SYS_timerfd_settime, (uint64_t[6]){timer->id, 0, AT(soon), 0});
    inject_syscall(t, SYS_ppoll, (uint64_t[6]){AT(polled), 1, AT(some), 0});
    if (timer->expirations > 1)
        inject_syscall(t, SYS_ioctl, (uint64_t[6]){timer->id, TFD_IOC_SET_TICKS, AT(expirations)});
}

bool expire_timer(void) {
    struct timer *timer = first_timer();
    if (!timer || timer->deadline > shared->now) return false;
    timer->deadline = timer->interval ? timer->deadline + timer->interval : NEVER;
    switch (timer->kind) {
    case INTERVAL_TIMER:
        kill(timer->process->pid, alarm_signals[timer->id]);
        notice_process_signals(timer->process);
        break;
    case FD_TIMER: fire_timerfd(timer); break;
    case POSIX_TIMER: fire_posix_timer(timer); break;
    }
    return true;
}

void disarm_timers(struct process *process) {
    if (shared->timerfd_setting.process == process) shared->timerfd_setting.process = NULL;
    for (struct timer *timer = timers; timer < timers + timer_count; timer++)
        if (timer->process == process) timer->deadline = NEVER;
}
