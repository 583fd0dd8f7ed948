// Holds the preemption that the controller has asked for. preemption.h describes the interface.
#include "races/preemption.h"

#include "base/log.h"
#include "core/threads.h"
#include "races/locations.h"
#include "shared/run_queue.h"

// A preemption is given up once threads that cannot race have stopped for it this many times.
enum { MAX_USELESS_ARRIVALS = 200 };

// The order of ready threads stays shuffled for this long after a preemption, while the waiting threads catch up.
static const nanos SHUFFLE_AFTERWARDS = MILLISECOND;

static enum {
    DISARMED,
    ARMED,    // The preemption has not happened yet.
    HOLDING,  // A thread is held, and the next thread to reach the same instruction is reported.
} state;

static struct preemption armed;
static int arrivals, useless_arrivals;
static nanos hold_end;
static pid_t held_pid;

// Describes the latest hold of the thread with the same index. The thread has not run since if it still has this turn.
static struct {
    uint64_t turn;
    nanos end;
} holds[MAX_THREADS];

// Holds the address of the site in the process with the same index. It is valid if the pid is that of the process.
static struct {
    pid_t pid;
    uint64_t address;
} resolved[MAX_PROCESSES];

void arm_preemption(const struct preemption *preemption) {
    armed = *preemption;
    state = ARMED;
    arrivals = useless_arrivals = 0;
    for (int i = 0; i < process_count; i++) resolved[i].pid = 0;
    FOR_EACH_THREAD (t) t->needs_preparation = true;
}

void disarm_preemption(void) { state = DISARMED; }

void forget_site_address(const struct thread *t) {
    resolved[t->process - processes].pid = 0;
    forget_mappings();
}

uint64_t site_address(struct thread *t) {
    if (state == HOLDING && shared->now >= hold_end) state = DISARMED;
    if (state == DISARMED) return 0;
    typeof(*resolved) *site = &resolved[t->process - processes];
    if (site->pid != t->process->pid) *site = (typeof(*resolved)){t->process->pid, resolve(t, &armed.location)};
    return site->address;
}

bool has_sibling(const struct thread *t) {
    FOR_EACH_THREAD (other)
        if (other != t && other->process == t->process && other->state != EXITED && other->state != EXITING)
            return true;
    return false;
}

static bool is_worker(const struct process *p) { return p->is_alive && !p->has_loaded_program && !p->shares_memory; }

bool is_in_worker_pool(const struct thread *t) {
    const struct process *own = t->process;
    for (const struct process *p = processes; is_worker(own) && p < processes + process_count; p++)
        if (p != own && is_worker(p) && (p->ppid == own->ppid || p->ppid == own->pid || p->pid == own->ppid))
            return true;
    return false;
}

// Users see small numbers, which count the threads of the node that exist at the same time.
static int thread_number(const struct thread *t) { return thread_index(t) + 1; }

const struct preemption *arrive_at_site(struct thread *t) {
    if (state == HOLDING) {
        if (t->process->pid == held_pid) emit_overtaken(armed.id, thread_number(t));
        state = DISARMED;
    } else if (!has_sibling(t) && !is_in_worker_pool(t)) {
        if (++useless_arrivals == MAX_USELESS_ARRIVALS) state = DISARMED;
    } else if (arrivals++ == armed.skip) {
        emit_preempted(armed.id, thread_number(t));
        return &armed;
    }
    return NULL;
}

void hold_thread(struct thread *t, const struct preemption *preemption) {
    log_line("thread %d is preempted at %s+%#lx", t->tid, preemption->location.file, preemption->location.address);
    state = HOLDING;
    held_pid = t->process->pid;
    hold_end = shared->now + preemption->duration;
    // The order depends only on the tickets since now, so that it survives the removal of earlier events.
    shared->shuffle_key = preemption->seed - shared->last_order;
    shared->shuffle_end = preemption->seed ? hold_end + SHUFFLE_AFTERWARDS : 0;
    holds[thread_index(t)] = (typeof(*holds)){t->turn, hold_end};
    t->is_after_syscall = false;
    block_thread(t, WAIT_PREEMPTED, hold_end);
}

nanos end_of_sibling_hold(const struct thread *t) {
    nanos end = 0;
    FOR_EACH_THREAD (other) {
        const typeof(*holds) *hold = &holds[thread_index(other)];
        bool is_waiting = other->state == BLOCKED || other->state == READY;
        if (is_waiting && other->process == t->process && hold->turn == other->turn && hold->end > end) end = hold->end;
    }
    return end;
}
