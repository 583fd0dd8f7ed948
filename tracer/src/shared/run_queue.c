// Decides which thread runs next, and moves threads between their states. run_queue.h describes the interface.
#include "shared/run_queue.h"

#include "arch/registers.h"
#include "shared/clock.h"
#include "shared/invariants.h"

#include <errno.h>
#include <sys/syscall.h>

// The shim must have taken the tables before it changes them, and the tracer must not change them meanwhile.
static void assert_owns_tables(void) {
#ifdef IN_SHIM
    assert_invariant(OWNER_CHANGES_TABLES, shared->table_owner != 0);
#else
    assert_invariant(OWNER_CHANGES_TABLES, shared->table_owner == 0);
#endif
}

// The lowest rank goes first. A shuffled rank is a hash of the ticket, so a thread that is ready again gets a new one.
static uint64_t rank(const struct thread *t) {
    if (shared->now >= shared->shuffle_end) return t->order;
    uint64_t hash = (t->order + shared->shuffle_key) * 0xbf58476d1ce4e5b9ULL;
    return (hash ^ hash >> 31) * 0x94d049bb133111ebULL;
}

static bool runs_before(const struct thread *t, const struct thread *other) {
    return t->is_sliced == other->is_sliced ? rank(t) < rank(other) : other->is_sliced;
}

static bool times_out_before(const struct thread *t, const struct thread *other) {
    return t->deadline < other->deadline || (t->deadline == other->deadline && t->order < other->order);
}

struct first_threads find_first_threads(void) {
    struct first_threads first = {0};
    FOR_EACH_THREAD (t) {
        if (t->state == BLOCKED && t->deadline != NEVER && !t->is_paused) {
            if (!first.to_time_out || times_out_before(t, first.to_time_out)) first.to_time_out = t;
        } else if (t->state == READY && !t->is_paused) {
            if (!first.ready || runs_before(t, first.ready)) first.ready = t;
        } else if (t->state == EXITING && !first.exiting) {
            first.exiting = t;
        }
    }
    return first;
}

void wake_retrying_threads(void) {
    // If threads that busy-wait woke each other, no time would pass.
    bool wakes_parked = !shared->current || !shared->current->parked_in_a_row;
    FOR_EACH_THREAD (t) {
        bool retries = t->reason == WAIT_YIELD || t->reason == WAIT_RETRY || (t->reason == WAIT_PARKED && wakes_parked);
        if (t->state != BLOCKED || !retries || t->deadline <= shared->now) continue;
        if (t->reason == WAIT_RETRY) t->restart_deadline = t->deadline;
        t->deadline = shared->now;
    }
}

// Threads that keep waking each other would stop the clock, and so starve the thread for which they may be waiting.
static bool do_threads_wake_each_other(void) {
    return shared->futex_waits > MAX_FUTEX_WAITS && shared->futex_wait_time == shared->now;
}

void begin_turn(struct thread *t) {
    assert_owns_tables();
    assert_invariant(ONE_RUNNER, !shared->current || shared->current == t);
    shared->current = t;
    shared->shim_stack = shared->shim_stacks[thread_index(t) + 1];
    t->state = RUNNING;
    t->turn = shared->turns + 1;
    // The tracer reads this counter to detect a hand-over, so it must change after `current`.
    __atomic_store_n(&shared->turns, t->turn, __ATOMIC_RELEASE);
    shared->polls = 0;
    // A thread that has no calls left pauses at its next one.
    shared->calls = do_threads_wake_each_other() ? MAX_TURN_CALLS : 0;
    shared->yield_after = shared->now + (10 * MILLISECOND >> (t->yields < 5 ? t->yields : 5));
    // This thread may do what the others are waiting for.
    if (!t->yields) wake_retrying_threads();
    shared->fd_epoch++;
}

void make_ready(struct thread *t, enum resumption resumption, long result) {
    assert_owns_tables();
    t->reason = WAIT_NONE;
    t->deadline = NEVER;
    t->state = READY;
    t->resumption = resumption;
    t->result = result;
    t->order = ++shared->last_order;
    if (t == shared->current) shared->current = NULL;
}

void block_thread(struct thread *t, enum wait_reason reason, nanos deadline) {
    assert_owns_tables();
    t->state = BLOCKED;
    t->reason = reason;
    t->resumption = RESUME_EXECUTE;
    t->deadline = t->restart_deadline ? t->restart_deadline : deadline;
    t->restart_deadline = 0;
    // A spinning thread that waits for a futex may only be pausing for a garbage collection.
    if (reason != WAIT_FUTEX) t->is_sliced = false;
    if (reason != WAIT_YIELD && reason != WAIT_RETRY) t->yields = 0;
    if (reason != WAIT_PARKED) t->parked_in_a_row = 0;
    t->order = ++shared->last_order;
    if (t == shared->current) shared->current = NULL;
}

void yield_thread(struct thread *t) {
    int steps = t->yields++ / 8;
    block_thread(t, WAIT_YIELD, shared->now + (CLOCK_READ_COST << (steps < 13 ? steps : 13)));
}

bool is_poll(long call) { return call == SYS_poll || call == SYS_ppoll; }

bool end_wait(struct thread *t) {
    if (t->reason == WAIT_FUTEX || t->reason == WAIT_SLEEP || t->reason == WAIT_YIELD) {
        make_ready(t, RESUME_RETURN, t->reason == WAIT_FUTEX ? -ETIMEDOUT : 0);
    } else if (t->reason == WAIT_POLL && t->waits_in_shim) {
        long call = (long) REG_SYSCALL(&t->registers);
        REG_ARG(&t->registers, is_poll(call) ? 2 : 3) = call == SYS_ppoll ? (uint64_t) &shared->zero_timeout : 0;
        make_ready(t, RESUME_EXECUTE, 0);
    } else {
        return false;
    }
    return true;
}

struct thread *first_polled(struct thread **waiting, const struct pollfd *polled, int count, uint64_t before) {
    struct thread *first = NULL;
    bool is_first_at_end = true;
    for (int i = 0; i < count; i++) {
        bool is_at_end = waiting[i]->reason == WAIT_READ && polled[i].revents == POLLHUP;
        if (!polled[i].revents
            || (first && (is_at_end != is_first_at_end ? is_at_end : waiting[i]->order > first->order)))
            continue;
        first = waiting[i];
        is_first_at_end = is_at_end;
    }
    if (!first && before == NEVER) shared->polled_epoch = shared->fd_epoch;
    return first;
}
