// The node of streams.sh. With "reads", it prints each read of stdin as a line, with $ for a line break. With
// "threads", two threads print lines without a lock, in the way that the next argument names.
#define _GNU_SOURCE
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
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

static const char *way = "write";
static int output = STDOUT_FILENO;

static void print(char *text, size_t length) {
    struct iovec part = {text, length};
    ssize_t written = !strcmp(way, "writev")     ? writev(output, &part, 1)
                      : !strcmp(way, "pwritev2") ? pwritev2(output, &part, 1, -1, 0)
                                                 : write(output, text, length);
    if (written != (ssize_t) length) abort();
}

static void *print_lines(void *letter) {
    for (int i = 0; i < LINES; i++) {
        print(letter, 1);
        // Writes of equal length in one step are descheduled alike, so this one is longer.
        print(" \n", 2);
        usleep(*(char *) letter == 'a' ? 1100 : 1300);
    }
    return NULL;
}

int main(int argc, char **argv) {
    if (argc > 1 && !strcmp(argv[1], "reads")) {
        print_reads();
        return 0;
    }
    if (argc > 2) way = argv[2];
    if (!strcmp(way, "stderr")) output = STDERR_FILENO;
    if (!strcmp(way, "duplicate")) {
        output = dup(STDOUT_FILENO);
        dup2(STDERR_FILENO, STDOUT_FILENO);
    }
    // This pipe is no output. Its text is printed at the end.
    int ends[2] = {-1, -1};
    if (!strcmp(way, "pipe") && !pipe(ends)) output = ends[1];
    pthread_t other;
    pthread_create(&other, NULL, print_lines, "a");
    print_lines("b");
    pthread_join(other, NULL);
    char text[2 * 3 * LINES];
    if (ends[0] >= 0 && read(ends[0], text, sizeof text) == sizeof text) fwrite(text, 1, sizeof text, stdout);
}
