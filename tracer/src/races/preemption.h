// Holds the preemption that the controller has asked for, and decides which thread it hits. There is one at a time.
#pragma once

#include "protocol/race_lines.h"
#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>

// Replaces the preemption that has not happened yet. A thread that is already held stays so. The node must be idle.
void arm_preemption(const struct preemption *preemption);

// Returns the address at which `t` must stop and call arrive_at_site, or 0.
uint64_t site_address(struct thread *t);

// Counts that `t` is about to execute the instruction at site_address. Returns the preemption if `t` must be held now,
// and otherwise null.
const struct preemption *arrive_at_site(struct thread *t);

// Blocks the current thread as the preemption says. The thread must be stopped outside a syscall.
void hold_thread(struct thread *t, const struct preemption *preemption);

// Returns when the latest hold of another thread of this process ends, or 0 if all that were held have run again.
nanos end_of_sibling_hold(const struct thread *t);

// Gives up the preemption that has not happened yet.
void disarm_preemption(void);

// Notes that the process of `t` has loaded a new program.
void forget_site_address(const struct thread *t);

// Returns whether the process of `t` has another thread.
bool has_sibling(const struct thread *t);

// Returns whether `t` is in one of several worker processes, which a server has forked without loading a new program.
bool is_in_worker_pool(const struct thread *t);
