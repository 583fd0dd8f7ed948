// Wakes the threads whose file descriptors have become ready.
//
// One epoll instance watches for all threads that wait for a single file descriptor, so one syscall answers for all of
// them. Programs get that instance as READINESS_FD. The shim polls it to learn whether a thread of another process can
// continue, and needs the tracer only then.
//
// Maelstrom and its nodes wake each other through pipes several times for each message. So unless the command is a
// node, a thread in the shim registers its wait itself, and the shim wakes the threads of other processes.
#pragma once

#include <stdbool.h>
#include <stdint.h>

// Makes one thread ready whose file descriptors are ready, and returns whether there was one. Only threads with an
// `order` of at most `before` count, so pass NEVER for all.
bool wake_fd_waiter(uint64_t before);
