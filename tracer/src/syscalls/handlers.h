// Declares the handlers of this directory, for the table in table.c. A handler gets the current thread, which waits
// before its syscall. Before it returns, it must do exactly one of these: resume the thread, return a result to it,
// block it, or make it ready.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Handles signalfd and signalfd4. A signalfd shows a program's signals only if that program polls it, even through
// epoll.
void on_signalfd(struct thread *t);

// Handles a setsockopt that turns SO_TIMESTAMP on.
void on_timestamp_option(struct thread *t);

// Handles socket, and reports a kind of socket that shows real state.
void on_socket(struct thread *t);

// Handles SIOCGSTAMP and its variants, which return a real time, and reports that.
void on_timestamp_ioctl(struct thread *t);

// Handles setsockopt. After SO_RCVTIMEO or SO_PASSCRED, the shim leaves all reads to the tracer.
void on_setsockopt(struct thread *t);

// Handles getsockopt.
void on_getsockopt(struct thread *t);

// Handles read, recv, accept, splice and their variants. A read at the end of the input blocks too, and is woken after
// all other threads, because the program may repeat it until another thread reacts.
void on_read(struct thread *t);

// Handles poll, select, epoll_wait and their variants.
void on_poll(struct thread *t);

// Handles nanosleep and clock_nanosleep.
void on_sleep(struct thread *t);

// Handles sched_yield.
void on_yield(struct thread *t);

// Handles kill, tkill, tgkill, rt_sigqueueinfo, rt_tgsigqueueinfo and pidfd_send_signal.
void on_kill(struct thread *t);

// Handles pause, rt_sigsuspend and rt_sigtimedwait.
void on_wait_for_signal(struct thread *t);

// Handles exit_group.
void on_exit_group(struct thread *t);

// Handles wait4 and waitid.
void on_wait_for_child(struct thread *t);

// Handles flock, F_SETLKW, F_OFD_SETLKW, semop, semtimedop, msgsnd, msgrcv, mq_timedsend and mq_timedreceive.
void on_lock_or_queue(struct thread *t);

// Handles bind.
void on_bind(struct thread *t);

// Handles sendmsg.
void on_sendmsg(struct thread *t);

// Handles connect, sendmmsg, and sendto with an address or with MSG_MORE.
void on_connect_or_send(struct thread *t);

// Handles clone with CLONE_UNTRACED, and removes that flag so that the new process is traced too.
void on_untraced_clone(struct thread *t);

// Handles ptrace.
void on_ptrace(struct thread *t);

// If `t` waits for a thread to which it has attached, reports that thread as stopped, resumes `t`, and returns true.
// Otherwise it does nothing. on_wait_for_child calls it first.
bool emulate_wait_for_tracee(struct thread *t);
