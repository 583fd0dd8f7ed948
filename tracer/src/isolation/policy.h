// Keeps a node from reaching programs outside its test, and reports what it has tried. Every syscall that names a
// destination or takes a port comes here first. Inside a network namespace, the kernel enforces the isolation, except
// for Unix sockets with a path. A node without a namespace is stopped before the syscall.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// Turns the checks on, with the policy that the option -i names. Exits if there is no such policy.
void set_isolation_policy(const char *name);

// Checks connect, sendto, sendmsg or sendmmsg. Returns true if it has failed the syscall or blocked the thread, and
// false if the caller should go ahead with the syscall.
bool intercept_destination(struct thread *t);

// Reports the destinations to which connected UDP sockets have begun to send. Call it at the end of each step.
void report_sent_datagrams(void);

// Checks bind. Returns true if it has completed the syscall and resumed the thread, and false if the caller should go
// ahead.
bool intercept_bind(struct thread *t);

// Handles listen, and resumes the thread. A socket can listen without having been bound, so checking bind is not
// enough.
void on_listen(struct thread *t);

// Checks setsockopt. Multicast needs the test's network, because joining a group already sends a packet.
void check_socket_option(int level, int name);
