// Runs one thread at a time, until it blocks. scheduler.h describes the interface.
#include "sched/scheduler.h"

#include "base/run.h"
#include "core/cpu_usage.h"
#include "core/events.h"
#include "core/kept_files.h"
#include "core/real_time.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/watchdog.h"
#include "debug/debugger.h"
#include "disk/disk.h"
#include "machine/written_files.h"
#include "net/traffic.h"
#include "races/follow.h"
#include "sched/progress.h"
#include "shared/decision.h"
#include "shared/invariants.h"
#include "shared/run_queue.h"
#include "shared/state.h"
#include "syscalls/fd_polling.h"
#include "syscalls/readiness.h"
#include "syscalls/shared_volumes.h"
#include "syscalls/table.h"
#include "syscalls/timers.h"
#include "syscalls/transfers.h"

#include <errno.h>
#include <sys/wait.h>
#include <unistd.h>

// The node became idle at this real time while it was waiting for the outside world. Otherwise this is 0.
static nanos idle_since;

void wait_for_turn(void) {
    nanos last_tick = coarse_real_time();
    tracer_has_turn = false;
    do {
        while (program_has_turn()) {
            if (coarse_real_time() >= last_tick + TICK) {
                last_tick = coarse_real_time();
                check_progress();
            } else if (!handle_events()) {
                wait_for_doorbell();
            }
        }
        // Deferred work is handled here, because no thread may be left that could ring the doorbell.
    } while (handle_deferred_work());
    tracer_has_turn = true;
}

// Tells the shim how far it may advance the clock. The tracer is needed at each full second to sample the CPU time.
static void set_horizon(void) { shared->horizon = waits_for_real_time() ? 0 : (shared->now / SECOND + 1) * SECOND - 1; }

static void run_thread(struct thread *t) {
    while (!t->has_stopped && t->state != EXITED) accept_event(t->tid, wait_for_stop(t));
    release_kept_file(t);
    if (t->state == READY) prepare_turn(t);
    if (t->state == READY) update_watchpoints(t);
    if (t->state != READY) return;
    set_horizon();
    begin_turn(t);
    if (has_transfer(t)) {
        continue_transfer(t);
    } else if (t->resumption == RESUME_DISPATCH) {
        bool is_retry = t->restart_deadline;
        t->resumption = RESUME_EXECUTE;
        dispatch_syscall(t);
        if (is_retry && t->state == BLOCKED && t->reason == WAIT_RETRY) note_futile_turn();
    } else {
        resume_thread(t);
    }
    wait_for_turn();
}

// Wakes a thread whose deadline has come.
static void time_out(struct thread *t) {
    if (end_wait(t) || end_disk_wait(t)) return;
    if (t->reason == WAIT_POLL) clear_poll_timeout(t);
    if (t->reason == WAIT_RETRY && !t->restart_deadline) t->restart_deadline = t->deadline;
    enum resumption resumption = RESUME_EXECUTE;
    if (t->reason == WAIT_RETRY || t->reason == WAIT_PAUSE || t->reason == WAIT_DESCHEDULED)
        resumption = RESUME_DISPATCH;
    if (t->reason == WAIT_SIGNAL || t->reason == WAIT_READ) resumption = RESUME_RETURN;
    make_ready(t, resumption, -EAGAIN);
}

void note_idle(void) { idle_since = waits_for_real_time() ? real_time() : 0; }

// If the command waits for the outside world, this waits with it for at most `time`. Returns whether something has
// happened.
static bool wait_in_real_time(nanos time) {
    if (!waits_for_real_time()) return false;
    nanos begin = idle_since ? idle_since : real_time();
    idle_since = 0;
    do {
        bool has_event = handle_event(WNOHANG) || receive_packets();
        shared->fd_epoch++;
        if (has_event || wake_fd_waiter(NEVER)) return true;
        usleep(200);
    } while (real_time() - begin < time && waits_for_real_time());
    return false;
}

void set_clock_forward(nanos time) {
    if (time <= shared->now) return;
    before_clock_jump(time);
    wait_in_real_time(time - shared->now);
    shared->now = time;
}

void set_wall_clock(int64_t offset, nanos time) {
    // Files keep the times that the clock showed when they were written.
    record_all_writes();
    set_clock_forward(time);
    move_wall_clock_deadlines(offset - shared->clock_offset);
    shared->clock_offset = offset;
}

// Waits for one event while the kernel is terminating a thread.
static void await_exit(struct thread *t) {
    watch_thread(t->tid);
    if (!handle_event(0) && errno != EINTR) remove_thread(t);
    watch_thread(0);
}

// While only spinning threads are ready, the clock jumps once in a few milliseconds of real time.
static bool is_time_for_others(void) {
    static nanos last;
    bool is_time = real_time() > last + 5 * MILLISECOND;
    if (is_time) last = real_time();
    return is_time;
}

// Lets the shim look for the next thread, if all threads that wait for file descriptors are in the shim of one process.
// That saves copying their file descriptors. Returns false if that is not possible.
static bool schedule_in_shim(void) {
    struct thread *first = NULL;
    FOR_EACH_THREAD (t) {
        if (!waits_for_fd(t)) continue;
        if (!t->waits_in_shim || t->deferred_signals || (first && t->process != first->process)) return false;
        // A reader is likely to be the next thread, which then needs no second wake-up.
        if (!first || t->reason == WAIT_READ) first = t;
    }
    if (!first) return false;
    set_horizon();
    first->resumption = RESUME_SCHEDULE;
    first->state = RUNNING;
    shared->current = first;
    resume_thread(first);
    wait_for_turn();
    return true;
}

static void assert_idle(void) {
    FOR_EACH_THREAD (t) assert_invariant(IDLE_MEANS_NO_RUNNER, t->state != RUNNING);
}

// Says who has looked for ready file descriptors since anything else has happened, and woken no thread.
enum polled_by { NOBODY, SHIM, TRACER };

static enum polled_by poll_fds(enum polled_by polled_by, uint64_t max_order) {
    uint64_t turns = shared->turns;
    if (polled_by == NOBODY && schedule_in_shim()) return shared->turns == turns ? SHIM : NOBODY;
    return wake_fd_waiter(max_order) ? NOBODY : TRACER;
}

void run_until_idle(nanos goal) {
    shared->goal = goal;
    enum polled_by polled_by = NOBODY;
    while (exit_status < 0) {
        // A poll may inject syscalls, whose stops must not count as news.
        if (polled_by != TRACER) handle_events();
        if (handle_deferred_work()) {
            polled_by = NOBODY;
            continue;
        }
        shared->next_timer = next_timer_deadline();
        struct decision next = decide_next(polled_by == TRACER);
        if (next.action != POLL_FDS) polled_by = NOBODY;
        switch (next.action) {
        case AWAIT_EXIT: await_exit(next.thread); break;
        case END_STEP: return;
        case RUN_THREAD:
            if (!next.thread->is_sliced || !is_time_for_others() || !advance_clock(shared->goal))
                run_thread(next.thread);
            break;
        case FIRE_TIMER: expire_timer(); break;
        case POLL_FDS: polled_by = poll_fds(polled_by, next.max_order); break;
        case TIME_OUT: time_out(next.thread); break;
        case JUMP_CLOCK:
            // The caller may have to drain a pipe before it is worth waiting in real time.
            if (waits_for_real_time()) return assert_idle();
            advance_clock(shared->goal);
            break;
        case GO_IDLE: return assert_idle();
        }
    }
}

bool advance_clock(nanos horizon) {
    nanos next = next_deadline();
    if (exit_status >= 0) return false;
    if (next == NEVER)
        return horizon > shared->now && wait_in_real_time(horizon == NEVER ? NEVER : horizon - shared->now);
    if (next > horizon) return false;
    before_clock_jump(next);
    if (!wait_in_real_time(next > shared->now ? next - shared->now : 0) && next > shared->now) shared->now = next;
    static nanos second;
    if (shared->now / SECOND != second) {
        second = shared->now / SECOND;
        sample_cpu_usage();
    }
    return true;
}
