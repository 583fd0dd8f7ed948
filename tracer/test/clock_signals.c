// Signals a thread that has lost its turn in a read of the clock, as Go does to preempt a goroutine, and prints how
// many more reads it has completed when each handler runs. clock_signals.sh runs this program.
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

static volatile long reads, reads_in_handler[2];

static void on_signal(int number) { reads_in_handler[number == SIGURG] = reads; }

static void *read_clock(void *unused) {
    for (;; reads++) clock_gettime(CLOCK_MONOTONIC, &(struct timespec){0});
    return NULL;
}

int main(void) {
    pthread_t reader;
    signal(SIGURG, on_signal);
    signal(SIGUSR1, on_signal);
    pthread_create(&reader, NULL, read_clock, NULL);
    usleep(1000);
    for (int round = 0; round < 3; round++) {
        long before = reads;
        pthread_kill(reader, SIGURG);
        pthread_kill(reader, SIGUSR1);
        usleep(30000);
        printf("%ld %ld\n", reads_in_handler[0] - before, reads_in_handler[1] - before);
    }
    return 0;
}
