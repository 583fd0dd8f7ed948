// Declares the shim's syscall handlers. Each one takes the current thread and its syscall. If it returns true, it has
// stored the result in `call->number`. If it returns false, the tracer handles the syscall.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Handles private futexes.
bool shim_futex(struct thread *t, struct syscall *call);

// Handles sched_yield, and makes a thread yield in any other syscall.
bool shim_yield(struct thread *t, struct syscall *call);

// Executes a syscall that does not block. A thread that keeps getting `empty_result` may be waiting for another thread,
// so it has to yield eventually.
bool execute_polling_call(struct thread *t, struct syscall *call, long empty_result);

// Handles nanosleep and clock_nanosleep.
bool shim_sleep(struct thread *t, struct syscall *call);

// Handles timerfd_settime, unless the program asks for the previous setting. Erlang makes this call around each wait.
bool shim_set_timerfd(struct thread *t, struct syscall *call);

// Handles read, recvfrom and accept4. A read at the end of the input blocks too, and is woken after all other threads,
// because the program may repeat it until another thread reacts.
bool shim_read(struct thread *t, struct syscall *call);

// Handles a write that cannot block, unless the thread may lose the processor before it.
bool shim_write(struct syscall *call);

// Handles poll, epoll_wait and epoll_pwait, whose timeouts are in milliseconds.
bool shim_poll(struct thread *t, struct syscall *call);

// Handles ppoll without a signal mask.
bool shim_ppoll(struct thread *t, struct syscall *call);

// Handles select, and pselect6 without a signal mask. Each select overwrites its sets, so the thread waits in an
// equivalent ppoll, and executes select only once, at the end.
bool shim_select(struct thread *t, struct syscall *call);

// Handles stat, access, readlink and their variants, whose path is the argument at `index`. Paths in /proc are left to
// the tracer, because they may contain virtual process ids.
bool shim_path_call(struct thread *t, struct syscall *call, int index);

// Handles a syscall of the stat family on a sealed machine, unless the file has a change that the tracer must record.
bool shim_file_status(struct syscall *call);

// Handles open and openat, whose path is the argument at `index`, if they open a regular file or a directory for
// reading. Opening anything else, such as a FIFO, may block in the kernel.
bool shim_open(struct thread *t, struct syscall *call, int index);

// Logs the path in the argument with this index, if the thread's paths are listed. It does not handle the syscall.
void log_path(struct thread *t, const struct syscall *call, int index);
