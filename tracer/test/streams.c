// The node of streams.sh. With "reads", it prints each read of stdin as a line, with $ for a line break. With
// "threads", two threads print lines without a lock.
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LINES = 200 };

static void print_reads(void) {
    char text[100];
    for (ssize_t length; (length = read(STDIN_FILENO, text, sizeof text)) > 0;) {
        for (ssize_t i = 0; i < length; i++) putchar(text[i] == '\n' ? '$' : text[i]);
        putchar('\n');
        fflush(stdout);
    }
}

static void *print_lines(void *letter) {
    for (int i = 0; i < LINES; i++) {
        if (write(STDOUT_FILENO, letter, 1) != 1) abort();
        // Writes of equal length in one step are descheduled alike, so this one is longer.
        if (write(STDOUT_FILENO, " \n", 2) != 2) abort();
        usleep(*(char *) letter == 'a' ? 1100 : 1300);
    }
    return NULL;
}

int main(int argc, char **argv) {
    if (argc > 1 && !strcmp(argv[1], "reads")) {
        print_reads();
        return 0;
    }
    pthread_t other;
    pthread_create(&other, NULL, print_lines, "a");
    print_lines("b");
    pthread_join(other, NULL);
}
