// Two threads handle the lines of stdin, and count them without a lock. Each prints the number that it has taken.
// With an argument, a thread first spins until the other one has finished its update, in a loop that never repeats.
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <unistd.h>

static volatile int counter;

__attribute__((noinline)) static int take_number(void) { return counter++; }

static bool spins;
static volatile bool is_updating;
static volatile unsigned long noise = 1;

__attribute__((noinline)) static int take_number_in_turn(void) {
    while (is_updating) noise = noise * 3 + 1;
    is_updating = true;
    int number = take_number();
    is_updating = false;
    return number;
}

static void *work(void *unused) {
    for (char line[2]; read(STDIN_FILENO, line, sizeof line) > 0;) {
        line[0] = (char) ('0' + (spins ? take_number_in_turn() : take_number()));
        if (write(STDOUT_FILENO, line, sizeof line) < 0) break;
    }
    return NULL;
}

int main(int argc, char **argv) {
    spins = argc > 1;
    pthread_t thread;
    pthread_create(&thread, NULL, work, NULL);
    work(NULL);
}
