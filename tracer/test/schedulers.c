// Brings about situations in which the scheduler has a choice. With the second argument "tracer", each thread makes the
// shim give up before it blocks, as an event does that arrives at that moment of real time.
#define _GNU_SOURCE
#include "shared/state.h"

#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/timerfd.h>
#include <unistd.h>

static bool forces_tracer;

static void choose_scheduler(void) { shared->needs_tracer |= forces_tracer; }

static void sleep_micros(int micros) {
    choose_scheduler();
    usleep(micros);
}

static void say(const char *text) { dprintf(STDOUT_FILENO, "%s at %llu us\n", text, shared->now / 1000ULL); }

static void start(void *(*run)(void *), void *argument) { pthread_create(&(pthread_t){0}, NULL, run, argument); }

static void read_clock_for(nanos time) {
    for (nanos end = shared->now + time; shared->now < end;) {
        choose_scheduler();
        clock_gettime(CLOCK_MONOTONIC, &(struct timespec){0});
    }
}

static void *overrun_step(void *name) {
    sleep_micros(5000);
    read_clock_for(35 * MILLISECOND);
    say(name);
    sleep_micros(500000);
    return NULL;
}

// Clock reads carry the node far past the end of its step.
static void overrun(void) {
    start(overrun_step, "first");
    start(overrun_step, "second");
}

static void *report_timer(void *timer) {
    struct pollfd polled = {*(int *) timer, POLLIN, 0};
    sleep_micros(5200);
    say(poll(&polled, 1, 0) ? "after the timer" : "before the timer");
    return NULL;
}

// Clock reads make both a timer and a sleeping thread due.
static void timer(void) {
    static int fd;
    fd = timerfd_create(CLOCK_MONOTONIC, 0);
    start(report_timer, &fd);
    timerfd_settime(fd, 0, &(struct itimerspec){.it_value = {0, 5100000}}, NULL);
    sleep_micros(5000);
    read_clock_for(MILLISECOND / 2);
}

// Input waits for room in the pipe, while a short sleep ends within the same step.
static void input(void) {
    static char bytes[PIPE_SIZE];
    sleep_micros(5000);
    if (read(STDIN_FILENO, bytes, sizeof bytes) <= 0) return;
    sleep_micros(100);
    say(poll(&(struct pollfd){STDIN_FILENO, POLLIN, 0}, 1, 0) ? "refilled" : "not refilled");
}

static void *sleep_long(void *unused) {
    usleep(900000);
    return NULL;
}

int main(int argc, char **argv) {
    if (argc != 3) return 2;
    forces_tracer = !strcmp(argv[2], "tracer");
    // The C library has other syscall instructions for a program with one thread, and not all of those can be patched.
    start(sleep_long, NULL);
    if (!strcmp(argv[1], "overrun")) overrun();
    if (!strcmp(argv[1], "timer")) timer();
    if (!strcmp(argv[1], "input")) input();
    sleep_micros(200000);
    say("done");
    return 0;
}
