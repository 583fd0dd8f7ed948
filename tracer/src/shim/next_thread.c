// Finds the next thread to run without the tracer's help. next_thread.h describes the interface.
#include "shim/next_thread.h"

#include "arch/registers.h"
#include "shared/decision.h"
#include "shared/nanos.h"
#include "shared/registrations.h"
#include "shared/run_queue.h"
#include "shim/entry.h"

#include <sys/syscall.h>
#include <time.h>

// The shim takes fewer events than this from READINESS_FD, and leaves more to the tracer.
enum { MAX_EVENTS = 16 };

enum poll_outcome { NONE_READY, WOKE_ONE, NEEDS_TRACER };

void poll_now(struct pollfd *polled, int count) {
    raw_syscall(&(struct syscall){SYS_ppoll, {(uint64_t) polled, count, (uint64_t) & (struct timespec){0}}});
}

static bool can_wake_from_shim(struct thread *t) {
    return t->waits_in_shim && !t->deferred_signals && !t->is_sliced && !t->needs_preparation;
}

// Stores the file descriptors for which `t` waits. Returns their number, or -1 if this process cannot poll them.
static int add_polled_fds(struct thread *t, uint64_t address_space, struct pollfd *polled, int room) {
    if (!can_wake_from_shim(t) || t->address_space != address_space || t->reason == WAIT_WRITE) return -1;
    if (!is_poll((long) REG_SYSCALL(&t->registers))) {
        polled[0] = (struct pollfd){(int) REG_ARG(&t->registers, 0), POLLIN, 0};
        return room ? 1 : -1;
    }
    const struct pollfd *list = (const struct pollfd *) REG_ARG(&t->registers, 0);
    int count = (int) REG_ARG(&t->registers, 1);
    return count <= room && copy_from_program(polled, list, count * sizeof *list) ? count : -1;
}

// Stores the registered threads whose file descriptors are ready. Returns their number, or -1 if there may be more.
static int add_registered_threads(uint64_t before, struct thread **waiting, struct pollfd *polled) {
    struct epoll_event events[MAX_EVENTS];
    long found = raw_syscall(&(struct syscall){SYS_epoll_pwait, {READINESS_FD, (uint64_t) events, MAX_EVENTS}});
    int count = 0;
    for (int i = 0; i < found; i++) {
        // NOLINTNEXTLINE(clang-analyzer-core.CallAndMessage): the kernel has filled in the event.
        struct thread *t = take_event(events[i]);
        if (!t || !waits_for_fd(t) || t->order > before) continue;
        polled[count].revents = (short) events[i].events;
        waiting[count++] = t;
    }
    return found < 0 || found == MAX_EVENTS ? -1 : count;
}

// Makes one thread ready whose file descriptors are ready, as wake_fd_waiter does in the tracer. With `may_step`, the
// same poll also finds out whether the node has unread output.
static enum poll_outcome wake_fd_waiter_in_shim(uint64_t address_space, uint64_t before, bool may_step) {
    struct pollfd polled[MAX_POLLED + MAX_EVENTS];
    struct thread *waiting[MAX_POLLED + MAX_EVENTS];
    int count = 0;
    bool has_others = false;
    FOR_EACH_THREAD (t) {
        if (!waits_for_fd(t) || t->order > before) continue;
        int added = add_polled_fds(t, address_space, polled + count, MAX_POLLED - count);
        if (added < 0 && t->registered_order != t->order) return NEEDS_TRACER;
        has_others |= added < 0;
        while (added-- > 0) waiting[count++] = t;
    }
    int end = count, outputs = may_step ? 2 : 0;
    if (has_others && !shared->shim_registers) polled[end++] = (struct pollfd){READINESS_FD, POLLIN, 0};
    for (int i = 0; i < outputs; i++) polled[end + i] = (struct pollfd){OUTPUT_FDS + i, POLLIN, 0};
    if (end + outputs) poll_now(polled, end + outputs);
    shared->has_output = !outputs || polled[end].revents || polled[end + 1].revents;
    if (has_others && shared->shim_registers) {
        int added = add_registered_threads(before, waiting + count, polled + count);
        if (added < 0) return NEEDS_TRACER;
        count += added;
    } else if (has_others && polled[count].revents) {
        return NEEDS_TRACER;
    }
    struct thread *first = first_polled(waiting, polled, count, before);
    if (!first) return NONE_READY;
    if (!can_wake_from_shim(first)) return NEEDS_TRACER;
    if (first->reason == WAIT_POLL) end_wait(first);
    else make_ready(first, RESUME_EXECUTE, 0);
    return WOKE_ONE;
}

// Returns whether the tracer has nothing to do before the clock shows `time`.
static bool may_jump_to(nanos time) {
    return time <= shared->horizon && time < shared->next_timer && !must_record_changes(time);
}

// Begins the next step of a node whose threads all wait, as control/controller.c would. Returns false if the controller
// has to hear from the node first.
static bool begin_step(nanos time) {
    if (shared->has_output || time >= shared->steps_end || !may_jump_to(time) || shared->step_count == MAX_STEPS)
        return false;
    shared->steps[shared->step_count++] = time;
    shared->goal = time + LOOKAHEAD;
    shared->now = time;
    return true;
}

struct thread *find_next_thread(uint64_t address_space) {
    bool has_polled = false;
    while (!shared->needs_tracer) {
        struct decision next = decide_next(has_polled);
        has_polled = false;
        if (next.action == RUN_THREAD) return can_wake_from_shim(next.thread) ? next.thread : NULL;
        if (next.action == POLL_FDS) {
            bool may_step = next.time > shared->goal && next.time < shared->steps_end;
            enum poll_outcome found = wake_fd_waiter_in_shim(address_space, next.max_order, may_step);
            if (found == NEEDS_TRACER) return NULL;
            has_polled = found == NONE_READY;
        } else if (next.action == TIME_OUT) {
            if (!can_wake_from_shim(next.thread) || !end_wait(next.thread)) return NULL;
        } else if (next.action == JUMP_CLOCK && may_jump_to(next.time)) {
            shared->now = next.time;
        } else if (next.action != GO_IDLE || !begin_step(next.time)) {
            return NULL;
        }
    }
    return NULL;
}
