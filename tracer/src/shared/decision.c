// Decides what happens next when no thread has the turn. decision.h describes the interface.
#include "shared/decision.h"

#include "shared/run_queue.h"

// Clock reads may carry a node this far past its goal before it is held back.
#define SLACK (10 * MILLISECOND)

static bool is_far_past_goal(void) { return shared->goal != NEVER && shared->now > shared->goal + SLACK; }

struct decision decide_next(bool has_polled) {
    struct first_threads first = find_first_threads();
    if (first.exiting) return (struct decision){.action = AWAIT_EXIT, .thread = first.exiting};
    if (first.ready)
        return (struct decision){.action = is_far_past_goal() ? END_STEP : RUN_THREAD, .thread = first.ready};
    if (shared->next_timer <= shared->now) return (struct decision){.action = FIRE_TIMER};

    struct thread *blocked = first.to_time_out;
    nanos time = blocked && blocked->deadline < shared->next_timer ? blocked->deadline : shared->next_timer;
    bool is_due = blocked && time <= shared->now;
    // A thread that is due lets those go first that have waited longer for a file descriptor.
    if (!has_polled && shared->polled_epoch != shared->fd_epoch)
        return (struct decision){.action = POLL_FDS, .max_order = is_due ? blocked->order : NEVER, .time = time};
    if (is_due) return (struct decision){.action = TIME_OUT, .thread = blocked, .time = time};
    return (struct decision){.action = time != NEVER && time <= shared->goal ? JUMP_CLOCK : GO_IDLE, .time = time};
}
