// Keeps the files open for which threads wait. kept_files.h describes the interface.
#include "core/kept_files.h"

#include "core/descriptors.h"
#include "core/fd_passing.h"
#include "core/threads.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

// The tracer needs its other file descriptors for processes, and the usual limit is 1024.
enum { MAX_KEPT = 256 };

// A copy of an epoll instance costs as much as three polls without it, and many waits end before that.
enum { POLLS_BEFORE_COPY = 2 };

static struct pollfd files[MAX_KEPT];
static int waiters[MAX_KEPT];  // These are the indexes of the threads that wait for `files`.
static int count;
static short places[MAX_THREADS];  // This is 1 plus the index of each thread's file, or 0.

bool has_kept_file(const struct thread *t) { return places[thread_index(t)]; }

int copy_kept_file(const struct thread *t) { return fcntl(files[places[thread_index(t)] - 1].fd, F_DUPFD_CLOEXEC, 0); }

static void keep(struct thread *t, int copy) {
    files[count] = (struct pollfd){copy, POLLIN, 0};
    waiters[count++] = thread_index(t);
    places[thread_index(t)] = (short) count;
    // The shim could not release the file.
    t->needs_preparation = true;
}

void keep_pipe(struct thread *t, int fd) {
    char path[48];
    struct stat status;
    if (has_kept_file(t) || count == MAX_KEPT) return;
    snprintf(path, sizeof path, "/proc/%d/fd/%d", t->process->pid, fd);
    if (stat(path, &status) || !S_ISFIFO(status.st_mode)) return;
    int copy = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (copy < 0) return;
    enlarge_pipe(copy);
    keep(t, copy);
}

void keep_epoll_instance(struct thread *t, int fd) {
    // The order of a thread identifies its wait.
    static struct {
        uint64_t order;
        int polls;
    } waits[MAX_THREADS];
    int index = thread_index(t);
    if (has_kept_file(t) || count == MAX_KEPT) return;
    if (waits[index].order != t->order) waits[index].polls = 0;
    waits[index].order = t->order;
    if (waits[index].polls++ != POLLS_BEFORE_COPY) return;
    int copy = take_fd(t, fd);
    if (copy >= 0) keep(t, copy);
}

void release_kept_file(const struct thread *t) {
    int place = places[thread_index(t)];
    if (!place) return;
    close(files[place - 1].fd);
    count--;
    files[place - 1] = files[count];
    waiters[place - 1] = waiters[count];
    places[waiters[count]] = (short) place;
    places[thread_index(t)] = 0;
}

void poll_kept_files(short found[MAX_THREADS]) {
    while (count && poll(files, count, 0) < 0 && errno == EINTR) {}
    for (int i = 0; i < count; i++) found[waiters[i]] = files[i].revents;
}
