// Ties the entries of the epoll instance READINESS_FD to the waits of threads. syscalls/readiness.h describes its use.
#pragma once

#include "shared/state.h"

#include <stdint.h>
#include <sys/epoll.h>

// An entry belongs to a file and a descriptor's number. The tracer uses the numbers from here on, and the shim those
// below.
enum { FIRST_COPY_FD = 400 };

// Returns the entry for the present wait of a blocked thread.
static inline struct epoll_event registration_of(const struct thread *t, uint32_t events) {
    return (struct epoll_event){events, {.u64 = t->order * MAX_THREADS + (uint64_t) thread_index(t)}};
}

// Returns the thread whose wait an event reports, or null if that wait is over. An entry of the tracer fires only once.
static inline struct thread *take_event(struct epoll_event event) {
    struct thread *t = &shared->threads[event.data.u64 % MAX_THREADS];
    if (t->order != event.data.u64 / MAX_THREADS) return NULL;
    if (!t->has_registered_itself) t->registered_order = 0;
    return t;
}
