// Says what happens to a syscall for which table.c has no rule. A syscall reaches the kernel only if it is listed as
// harmless, so one that a later version of Linux adds is refused until somebody has examined it.
#pragma once

#include "shared/state.h"

#include <sched.h>

#define NEW_NAMESPACES \
    (CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET)

// All syscalls that the tracer knows have lower numbers.
enum { SYSCALL_LIMIT = 512 };

// Returns the errno with which the syscall fails, or 0 if the kernel may execute it.
int default_error(int number);

// These handle the forms of harmless syscalls that table.c refuses. Each fails the syscall with the error in its name.
void fail_with_eperm(struct thread *t);
void fail_with_einval(struct thread *t);
void fail_with_enomem(struct thread *t);
void fail_with_eopnotsupp(struct thread *t);

// Handles clone3, whose flags the filter cannot read. With flags that need a rule, it fails with ENOSYS as it does in
// Docker, so that the program falls back to clone.
void on_clone3(struct thread *t);
