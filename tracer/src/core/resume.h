// Resumes a thread from the syscall before which it waits, and makes it execute other syscalls for the tracer. All
// functions work both for a thread in a ptrace stop and for one that waits in the shim. The tracer must have the turn.
#pragma once

#include "arch/registers.h"
#include "shared/state.h"

#include <stdint.h>

// Returns the number of the syscall before which `t` waits.
static inline long syscall_number(const struct thread *t) { return (long) REG_SYSCALL(&t->registers); }

// Returns an argument of that syscall. The first one has index 0.
uint64_t syscall_arg(struct thread *t, int index);

// Replaces an argument of that syscall before it is executed.
void set_syscall_arg(struct thread *t, int index, uint64_t value);

// Wakes a thread that waits in the shim, where it follows its `resumption`. Handlers call resume_thread instead.
void wake_in_shim(struct thread *t);

// Lets the current thread continue as its `resumption` says, which by default executes its syscall. The thread runs
// from then on, so the caller must not change the tables afterwards.
void resume_thread(struct thread *t);

// Resumes the current thread without executing its syscall, which returns `result`. An error is a negative errno.
void return_from_syscall(struct thread *t, long result);

// Makes `t` execute a syscall that must not block, and returns its result. The thread then still waits before its own
// syscall. Other events may be handled meanwhile, and `t` may have been killed when this returns.
long inject_syscall(struct thread *t, long number, const uint64_t args[6]);

// Executes the thread's own syscall in that way, so that the handler can look at the result before it returns it.
long execute_syscall(struct thread *t);

// Injects a syscall into a thread that is not before a syscall, as after execve. `instruction` is the address of any
// syscall instruction in its process.
long inject_syscall_at(struct thread *t, uint64_t instruction, long number, const uint64_t args[6]);

// Runs a thread from a ptrace event in the middle of a syscall to the end of that syscall. Returns the wait status,
// which the caller must handle if the thread has died.
int run_to_syscall_exit(struct thread *t);
