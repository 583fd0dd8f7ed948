// Completes the calls that block until all is done: a send, or a write to a pipe, that does not fit into the buffer, a
// recv with MSG_WAITALL, and connect. The tracer makes the thread repeat a nonblocking call for the rest whenever the
// socket is ready, so the wait and its timeout are in virtual time.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>

// Returns whether the current thread sleeps in the kernel, in a send on a stream socket or a write to a pipe. Sends are
// too frequent to stop each one, so the progress check looks for them, and then interrupts the thread.
bool sleeps_in_send(struct thread *t);

// Takes over that send when the thread has stopped, blocks or resumes the thread, and returns true. `restarts` says
// that the syscall has sent nothing. If the thread did not sleep in a send, this function returns false.
bool take_over_send(struct thread *t, bool restarts);

// Handles a blocking recvfrom or recvmsg with MSG_WAITALL, and returns true. Returns false unless the file descriptor
// is a stream socket.
bool receive_all(struct thread *t, int flags, nanos deadline);

// Blocks a thread whose connect has begun the handshake.
void await_handshake(struct thread *t, nanos deadline);

// Removes MSG_MORE from a send on a stream socket. The kernel would hold the data back until one of its timers expires.
void ignore_more_flag(struct thread *t);

// Handles a blocking send with MSG_FASTOPEN as a connect and a send, and returns true. Returns false for any other
// call.
bool send_with_fast_open(struct thread *t);

// Returns whether the thread was blocked in one of these calls.
bool has_transfer(struct thread *t);

// Continues that call when the thread has the turn, and blocks the thread again or resumes it.
void continue_transfer(struct thread *t);
