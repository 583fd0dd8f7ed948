// Says which syscalls stop for the tracer, and which function handles each. Both the seccomp filter and the dispatch
// are derived from the tables here. To intercept another syscall, write a handler as handlers.h describes, and add a
// row. defaults.h says what happens to all other syscalls.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Passes the syscall of the current thread to its handler. The thread's `registers` must be up to date.
void dispatch_syscall(struct thread *t);

// Installs the seccomp filter in the calling process, from which all of its descendants inherit it. Returns false, with
// errno set, if that fails.
bool install_seccomp_filter(void);

// Returns whether a syscall that has stopped would not have, if the changes of files were neither watched nor timed.
bool stops_only_to_be_watched(long number);
