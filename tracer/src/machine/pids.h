// Handles the syscalls that take or return process ids, and translates between virtual and real ids. Each on_ function
// resumes the thread.
#pragma once

#include "shared/state.h"

#include <stdbool.h>
#include <sys/types.h>

// Handles getpid, gettid and getppid.
void on_getpid(struct thread *t);

// Handles the prctl by which a process adopts orphans. A process of the supervisor becomes process 1 with it.
void on_set_subreaper(struct thread *t);

// Returns the id of the process group that a negative id names.
int negate_id(int id);

// Handles a syscall whose first argument is the id of a process or thread, and the second id of kcmp and setpgid.
void on_pid_args(struct thread *t);

// Returns the kernel's id of the process to which a pidfd or an open directory in /proc refers. The result is -1 if
// that process has been reaped, and 0 for any other file descriptor.
pid_t pid_of_pidfd(struct thread *t, int fd);

// Handles pidfd_getfd and process_madvise. A pidfd may also come from a socket of another program.
void on_pidfd_call(struct thread *t);

// Handles getpgid, getpgrp, getsid and setsid, which return the id of a leader.
void on_getpgid(struct thread *t);

// Handles the fcntl commands that name the owner of a file descriptor or of a lock.
void on_fcntl_owner(struct thread *t);

// These handle the ioctls that get and set the process group or the session of a terminal, or the owner of a socket.
void on_get_owner_ioctl(struct thread *t);
void on_set_owner_ioctl(struct thread *t);

// Returns whether a clock counts the CPU time of a process or thread that does not belong to this run.
bool is_foreign_cpu_clock(int clock);

// Handles timer_create, which may name a CPU clock, and the thread that gets the timer's signal.
void on_timer_create(struct thread *t);

// Handles getsockopt with SO_PEERCRED.
void on_peercred(struct thread *t);

// Handles capget and capset, whose header names a thread.
void on_capabilities(struct thread *t);

// Handles set_tid_address. C libraries store its result as the id of the thread, and musl expects it to equal that of
// gettid.
void on_set_tid_address(struct thread *t);

// Handles set_robust_list. The GNU C library calls it right after set_tid_address, and writes the stored id into robust
// mutexes, which the kernel unlocks when the thread exits. So for that library, the stored id becomes the real one
// again.
void on_set_robust_list(struct thread *t);
