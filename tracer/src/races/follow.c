// Follows threads with breakpoints and single steps. follow.h describes the interface.
#include "races/follow.h"

#include "base/proc.h"
#include "core/breakpoints.h"
#include "core/events.h"
#include "core/memory.h"
#include "core/observer.h"
#include "core/probe.h"
#include "core/threads.h"
#include "races/callers.h"
#include "races/preemption.h"
#include "races/survey.h"

#include <string.h>

// An operand counts as a local variable if it is within this distance from the stack pointer.
enum { STACK_DISTANCE = 8192 };

// Holds how the thread in the same slot of the thread table is followed.
static struct follower {
    pid_t tid;
    enum { NOT_FOLLOWED, FOR_SURVEY, FOR_CALLERS } purpose;
    uint64_t resume_address;  // The thread runs at full speed up to here, and is then single-stepped again.
    bool is_in_sequence;      // It runs there through instructions that cannot be single-stepped.
    uint64_t held_address;    // It was preempted here, so its next arrival does not count again.
    bool is_held;             // It has had no turn since.
    struct caller_search callers;
    enum { UNKNOWN, ABSENT, PRESENT } shadow_stack;
} followers[MAX_THREADS];

static struct follower *follower_of(const struct thread *t) {
    struct follower *f = &followers[thread_index(t)];
    if (f->tid != t->tid) *f = (struct follower){.tid = t->tid};
    return f;
}

static void update_breakpoints(struct thread *t) {
    uint64_t site = site_address(t), resume = follower_of(t)->resume_address;
    bool is_inside_shim = is_shim_address(resume) && resume != t->process->shim_entry;
    change_breakpoints(t, (struct breakpoints){{site, resume == site || is_inside_shim ? 0 : resume}});
}

void announce_step(bool handles_input) {
    set_handling_input(handles_input);
    if (!is_surveying()) return;
    FOR_EACH_THREAD (t) t->needs_preparation = true;
}

// Returns where the thread's own code goes on, or 0.
static uint64_t next_address(struct thread *t) {
    struct registers r;
    return t->waits_in_shim ? t->shim_return : get_registers(t->tid, &r) ? REG_PC(&r) : 0;
}

void prepare_turn(struct thread *t) {
    struct follower *f = follower_of(t);
    if (!f->is_held) f->held_address = 0;
    f->is_held = false;
    if (f->purpose != FOR_CALLERS) {
        bool is_surveyed = is_surveying() && (has_sibling(t) || is_in_worker_pool(t));
        if (is_surveyed) survey_turn(!has_sibling(t));
        f->purpose = is_surveyed ? FOR_SURVEY : NOT_FOLLOWED;
        f->resume_address = is_surveyed ? next_address(t) : f->held_address;
        f->is_in_sequence = false;
    }
    t->needs_preparation = is_surveying() || f->purpose == FOR_SURVEY || f->held_address;
    update_breakpoints(t);
}

void stop_following(struct thread *t) {
    *follower_of(t) = (struct follower){.tid = t->tid};
    forget_breakpoints(t);
    forget_site_address(t);
}

// Lets a thread run through what cannot be single-stepped, and says where it is followed again.
static void run_through(struct probe *p, struct follower *f) {
    struct thread *t = p->thread;
    unsigned char code[MAX_UNSTEPPABLE_LENGTH];
    uint64_t pc = REG_PC(&p->registers);
    bool is_syscall = pc == t->process->shim_entry;
    if (is_syscall) {
        f->resume_address = return_address_of_shim(&p->registers);
    } else if (is_shim_address(pc)) {
        f->resume_address = return_address_at_entry(t->tid, &p->registers);
    } else if (read_memory(t, pc, code, sizeof code)) {
        is_syscall = !memcmp(code, SYSCALL_INSTRUCTION, SYSCALL_SIZE);
        size_t length = is_syscall ? SYSCALL_SIZE : unsteppable_length(code);
        f->resume_address = length ? pc + length : 0;
        f->is_in_sequence = !is_syscall;
    }
    if (is_syscall && f->purpose == FOR_SURVEY) survey_syscall();
}

// Executes one instruction, unless it is a syscall or cannot be single-stepped. Returns whether it has.
static bool take_step(struct probe *p, struct step *taken) {
    struct registers before = p->registers;
    p->steps = 0;
    if (!step(p)) return false;
    *taken = (struct step){.thread = p->thread,
                           .pc = REG_PC(&before),
                           .next_pc = REG_PC(&p->registers),
                           .kind = classify_instruction(p->code),
                           .operand = find_operands(p->code, &before, (struct operands){0}).address};
    taken->is_on_stack = taken->operand + STACK_DISTANCE - REG_SP(&before) < 2UL * STACK_DISTANCE;
    if (taken->kind == INSTRUCTION_CALL) taken->return_address = return_address_at_entry(p->thread->tid, &p->registers);
    return true;
}

// Tells the observer about a step, and notes what it wants next.
static void observe(struct follower *f, const struct step *taken) {
    if (f->purpose == NOT_FOLLOWED || f->resume_address) return;
    enum next_action action = f->purpose == FOR_SURVEY ? survey_step(taken) : search_callers(&f->callers, taken);
    if (action == STOP_FOLLOWING) f->purpose = NOT_FOLLOWED;
    if (action == STEP_OVER) f->resume_address = taken->return_address;
    if (action == RUN_TO_SYSCALL) f->resume_address = taken->thread->process->shim_entry;
}

// Handles the arrival of a thread at an address. Returns the preemption that hits the thread there, or null.
static const struct preemption *arrive(struct thread *t, struct follower *f, uint64_t pc) {
    if (pc == f->resume_address) {
        if (f->is_in_sequence && f->purpose == FOR_SURVEY) survey_atomic_sequence(t, pc);
        f->resume_address = 0;
        f->is_in_sequence = false;
    }
    if (pc != f->held_address) return pc == site_address(t) ? arrive_at_site(t) : NULL;
    f->held_address = 0;
    return NULL;
}

// An emulated call would be missing from a shadow stack, and its return would fault. A program enables that stack
// before it has a second thread.
static bool has_shadow_stack(struct follower *f) {
    if (f->shadow_stack == UNKNOWN) {
        char status[8192];
        bool is_read = read_proc(status, sizeof status, "%d/status", f->tid);
        f->shadow_stack = is_read && !strstr(status, "x86_Thread_features:\tshstk") ? ABSENT : PRESENT;
    }
    return f->shadow_stack == PRESENT;
}

// Single-steps a thread from a breakpoint until it may run at full speed. Returns the preemption that it has reached
// instead, or null. The breakpoints are off meanwhile, and the steps look for their addresses.
static const struct preemption *step_on(struct probe *p, struct follower *f) {
    struct thread *t = p->thread;
    for (bool is_first = true;; is_first = false) {
        uint64_t pc = REG_PC(&p->registers);
        bool is_followed = f->purpose != NOT_FOLLOWED && (!f->resume_address || f->resume_address == pc);
        if (!is_first && !is_followed) return NULL;
        const struct preemption *preemption = arrive(t, f, pc);
        struct step taken;
        if (preemption) return preemption;
        // The first step is a real one, which shows a pending signal, and clears what the breakpoint has left in the
        // flags.
        p->may_emulate = !is_first && !has_shadow_stack(f);
        if (take_step(p, &taken)) {
            observe(f, &taken);
        } else if (p->is_diverted) {
            // A signal has come first, so the thread will arrive here again after its handler.
            f->held_address = pc == site_address(t) ? pc : 0;
            f->resume_address = pc;
            return NULL;
        } else {
            // On arm64, a thread can only get past a breakpoint with a single step.
            if (pc == site_address(t)) disarm_preemption();
            if (is_followed) run_through(p, f);
            return NULL;
        }
    }
}

static void preempt(struct probe *p, struct follower *f, const struct preemption *preemption) {
    struct thread *t = p->thread;
    // This clears the flag by which x86-64 passes a breakpoint, so the thread stops here again when it continues.
    get_registers_after_step(t->tid, &t->registers, false);
    set_registers(t->tid, &t->registers);
    bool needs_search = !emit_known_frames(t, &t->registers, preemption->id) && preemption->finds_callers;
    f->purpose = needs_search ? FOR_CALLERS : NOT_FOLLOWED;
    f->callers = begin_caller_search(preemption->id);
    f->resume_address = f->held_address = REG_PC(&t->registers);
    f->is_held = true;
    hold_thread(t, preemption);
}

bool handle_breakpoint(struct thread *t) {
    struct probe p;
    if (t != shared->current || !is_at_breakpoint(t) || !begin_probe(&p, t)) return false;
    p.avoids_syscalls = true;
    struct follower *f = follower_of(t);
    change_breakpoints(t, (struct breakpoints){0});
    set_sigchld_blocked(true);
    const struct preemption *preemption = step_on(&p, f);
    set_sigchld_blocked(false);
    end_probe(&p);
    if (preemption) {
        preempt(&p, f, preemption);
        return true;
    }
    update_breakpoints(t);
    if (p.is_diverted) accept_event(t->tid, p.status);
    else continue_observed(t, 0);
    return true;
}
