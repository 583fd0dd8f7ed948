// Passes file descriptors between the tracer and a program through Unix sockets, where Linux forbids a direct copy.
#pragma once

#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>

// Gives the process of `t` a copy of the tracer's `fd`, as its lowest free file descriptor. Returns that, or a negative
// errno. `instruction` is that of inject_syscall_at, or 0 if the thread waits before a syscall. This overwrites the
// memory at scratch_address.
long give_fd(struct thread *t, uint64_t instruction, int fd, bool closes_on_exec);

// Makes a thread that waits before a syscall send its `fd` to the tracer, which takes three syscalls of that thread.
// Returns a copy that the caller must close, or -1. This overwrites the memory at scratch_address.
int take_fd(struct thread *t, int fd);
