// Maps the kernel's process and thread ids to virtual ones that follow from the seed. Programs seed random numbers with
// their ids, so every syscall must show them the virtual ids. The mapping also confines a run to its own processes,
// because no id that a program names becomes that of another process.
#pragma once

#include <stdbool.h>
#include <sys/types.h>

enum {
    INIT_PID = 1,                  // As in a container, this id names the command of the run.
    MAX_REAL_PID = 1 << 22,        // The kernel's ids end here, and all virtual ids are higher.
    UNUSED_PID = MAX_REAL_PID + 1  // No process has this id, so the kernel fails a syscall that names it.
};

// Assigns the next virtual id to a new thread or process, and returns it.
int assign_vpid(pid_t pid);

// Makes INIT_PID the virtual id of the process with this id of the kernel.
void assign_init_pid(pid_t pid);

// Returns the virtual id for an id of the kernel. Processes outside the run, such as the leader of the process group,
// all get the tracer's virtual id. Any value that cannot be an id of the kernel is returned unchanged.
int to_virtual_pid(pid_t pid);

// Returns the kernel's id for an id that a program has named, or UNUSED_PID unless that is a thread, a process or a
// zombie child of this run. The kernel's ids of these are accepted too, because C libraries get them from clone.
// 0 and negative values are returned unchanged.
pid_t to_real_pid(int id);

// Does the same, but also accepts the tracer, which is the parent of the first process. Use it only to read.
pid_t to_visible_pid(int id);

// Returns the kernel's id for a process group that a program has named, or UNUSED_PID unless a process of this run has
// founded that group and one is still in it.
pid_t to_real_group(int id);

// Returns the id that the kernel once gave to the process with this virtual id. It may belong to any process by now, so
// use it only for syscalls that look at nothing but the caller's children.
pid_t to_former_pid(int id);

// Returns whether an id of the kernel belongs to this run now.
bool is_own_pid(pid_t pid);

// Returns whether the process with this id of the kernel runs the supervisor of cli/service.h.
bool runs_supervisor(pid_t pid);
