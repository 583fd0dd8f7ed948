// Writes more to a pipe than fits, in one call. A child reads slowly, and with the argument "early" stops before the
// end. With the arguments PIPE_SIZE LENGTH MODE, the pipe is the node's stderr, which the tracer reads.
#define _GNU_SOURCE
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

// The tracer enlarges pipes to 1 MiB.
enum { SIZE = 1200000, PERIOD = 251 };

static int read_slowly(int fd, bool stops_early) {
    static unsigned char bytes[SIZE];
    size_t done = 0;
    for (ssize_t length = 1; length > 0 && done < SIZE; done += length) {
        sleep(1);
        length = stops_early ? 0 : read(fd, bytes + done, SIZE - done);
    }
    for (size_t i = 0; i < done; i++)
        if (bytes[i] != i % PERIOD) return 1;
    return 0;
}

// The short line leaves most of a page unused, so the full pipe holds fewer bytes than its size.
static int log_long_line(int pipe_size, size_t length, bool polls) {
    static char line[4 * SIZE];
    memset(line, 'x', length);
    fcntl(STDERR_FILENO, F_SETPIPE_SZ, pipe_size);
    if (polls) fcntl(STDERR_FILENO, F_SETFL, O_NONBLOCK);
    if (write(STDERR_FILENO, "a\n", 2) != 2) return 1;
    for (size_t done = 0; done < length;) {
        if (polls) poll(&(struct pollfd){STDERR_FILENO, POLLOUT, 0}, 1, -1);
        ssize_t written = write(STDERR_FILENO, line + done, length - done);
        if (written < 0) return 1;
        done += written;
    }
    return puts("logged") < 0;
}

int main(int count, char **arguments) {
    static unsigned char bytes[SIZE];
    int ends[2], status;
    if (count == 4) return log_long_line(atoi(arguments[1]), atoi(arguments[2]), !strcmp(arguments[3], "poll"));
    if (count < 2 || pipe(ends)) return 2;
    if (!fork()) {
        close(ends[1]);
        return read_slowly(ends[0], !strcmp(arguments[1], "early"));
    }
    close(ends[0]);
    signal(SIGPIPE, SIG_IGN);
    for (size_t i = 0; i < SIZE; i++) bytes[i] = i % PERIOD;
    struct iovec parts[] = {{bytes, 70001}, {bytes + 70001, SIZE - 70001}};
    ssize_t written = strcmp(arguments[1], "writev") ? write(ends[1], bytes, SIZE) : writev(ends[1], parts, 2);
    close(ends[1]);
    printf("%s\n", written == SIZE ? "all" : written > 0 ? "some" : "none");
    wait(&status);
    printf("%s\n", status ? "damaged" : "intact");
    return 0;
}
