// Handles the syscalls with which a thread waits for other threads or for time.
#include "shim/handlers.h"

#include "shared/clock.h"
#include "shared/futex_queue.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "shim/entry.h"
#include "shim/handover.h"

#include <linux/futex.h>
#include <linux/prctl.h>
#include <sys/syscall.h>
#include <time.h>

// HotSpot's compiler threads are named "C1 CompilerThre" and "C2 CompilerThre", and wait for work with a timeout.
static void check_name(struct thread *t) {
    static const char suffix[] = " CompilerThre";
    char name[16] = "";
    t->is_name_checked = true;
    raw_syscall(&(struct syscall){SYS_prctl, {PR_GET_NAME, (uint64_t) name}});
    t->is_jit_compiler = true;
    for (unsigned i = 0; i < sizeof suffix; i++) t->is_jit_compiler &= name[2 + i] == suffix[i];
}

// Returns whether a compiler thread has become ready after the ticket `order` was drawn.
static bool has_woken_compiler(uint64_t order) {
    FOR_EACH_THREAD (other)
        if (other->is_jit_compiler && other->state == READY && other->order > order) return true;
    return false;
}

bool shim_futex(struct thread *t, struct syscall *call) {
    uint64_t *a = call->args, operation = a[1] & FUTEX_CMD_MASK;
    // Another process may map a shared futex at another address, which only the tracer can resolve.
    if (!(a[1] & FUTEX_PRIVATE_FLAG)) return false;
    bool is_wait = operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET;
    int value;
    struct timespec timeout;
    bool has_timeout = is_wait && a[3];
    if (!copy_from_program(&value, (void *) a[0], sizeof value)
        || (has_timeout && !copy_from_program(&timeout, (void *) a[3], sizeof timeout)))
        return false;
    if (has_timeout && !t->is_name_checked) check_name(t);
    publish_syscall(t, call);
    take_tables(t);
    uint64_t order = shared->last_order;
    long result =
        emulate_futex(t, a, a[0] | t->address_space, a[4] | t->address_space, value, has_timeout ? &timeout : NULL);
    // A thread that computes without blocking would otherwise stay in the interpreter, which is far slower.
    bool lets_compiler_run = !is_wait && result > 0 && !t->is_jit_compiler && has_woken_compiler(order);
    // Threads queue up for the locks of a descheduled thread, which would otherwise take such a lock again before them.
    bool lets_waiter_run = !is_wait && result > 0 && t->yields_to_waiter;
    if (lets_waiter_run || result == FUTEX_BLOCKED) t->yields_to_waiter = false;
    if (lets_compiler_run || lets_waiter_run) make_ready(t, RESUME_RETURN, result);
    if (result == FUTEX_BLOCKED || lets_compiler_run || lets_waiter_run) {
        hand_over(t);
        return finish_syscall(t, call);
    }
    release_tables();
    if (result == FUTEX_UNSUPPORTED) return false;
    call->number = result;
    return true;
}

bool shim_yield(struct thread *t, struct syscall *call) {
    publish_syscall(t, call);
    take_tables(t);
    yield_thread(t);
    hand_over(t);
    return finish_syscall(t, call);
}

bool execute_polling_call(struct thread *t, struct syscall *call, long empty_result) {
    long result = raw_syscall(call);
    if (result == empty_result && ++shared->polls >= MAX_POLLS_PER_TURN) shim_yield(t, call);
    call->number = result;
    return true;
}

bool shim_sleep(struct thread *t, struct syscall *call) {
    bool has_clock = call->number == SYS_clock_nanosleep, is_absolute = has_clock && call->args[1] & TIMER_ABSTIME;
    struct timespec request;
    if (!copy_from_program(&request, (void *) call->args[has_clock ? 2 : 0], sizeof request)) return false;
    // The tracer handles the unusual and the invalid cases.
    if (!is_valid_sleep(has_clock ? (int) call->args[0] : CLOCK_MONOTONIC, request)) return false;
    nanos time = to_nanos(request);
    nanos end = is_absolute ? to_virtual_time((int) call->args[0], time) : shared->now + time;
    return end <= shared->now + MIN_SLEEP ? shim_yield(t, call) : block_in_shim(t, call, WAIT_SLEEP, end);
}

bool shim_set_timerfd(struct thread *t, struct syscall *call) {
    struct timerfd_setting *pending = &shared->timerfd_setting;
    struct itimerspec setting, disarmed = {0};
    int fd = (int) call->args[0];
    bool has_room = !pending->process || (pending->process == t->process && pending->fd == fd);
    if (!has_room || call->args[3] || !copy_from_program(&setting, (void *) call->args[2], sizeof setting))
        return false;
    // The kernel validates the file descriptor, and forgets the expirations that the program has not read.
    call->number =
        raw_syscall(&(struct syscall){SYS_timerfd_settime, {call->args[0], call->args[1], (uint64_t) &disarmed}});
    if (call->number) return true;
    bool is_absolute = call->args[1] & TIMER_ABSTIME;
    nanos deadline = first_expiration(setting, is_absolute);
    *pending = (struct timerfd_setting){t->process, fd, follows_wall_clock(setting, is_absolute), deadline,
                                        to_nanos(setting.it_interval)};
    if (deadline < shared->next_timer) shared->next_timer = deadline;
    return true;
}
