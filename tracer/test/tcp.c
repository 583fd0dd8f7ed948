// Clients for tcp.sh. Each connects from port 7080 to 198.18.0.2:80, or to itself on loopback.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

static char bytes[3000000];

static void report(const char *what, long result) {
    if (result < 0) printf("%s: %s\n", what, strerror(errno));
    else printf("%s: %ld\n", what, result);
}

static struct sockaddr *address_of(const char *host, int port) {
    static struct sockaddr_in address = {.sin_family = AF_INET};
    address.sin_port = htons((uint16_t) port);
    inet_pton(AF_INET, host, &address.sin_addr);
    return (struct sockaddr *) &address;
}

static int bound_socket(const char *host, int port) {
    int s = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(s, address_of(host, port), sizeof(struct sockaddr_in))) report("bind", -1);
    return s;
}

// Returns how much the buffers take. Writes of many sizes make that depend on how the kernel packs them.
static long fill(int s) {
    long total = 0;
    for (ssize_t sent = 0, i = 1; sent >= 0; i++) {
        total += sent;
        sent = send(s, bytes, 1 + i * i % 3000, MSG_DONTWAIT);
    }
    return total;
}

// Reads a little whenever a line arrives on stdin, and fills the buffers again.
static void stream_on_loopback(void) {
    int listener = bound_socket("127.0.0.1", 80), sender = socket(AF_INET, SOCK_STREAM, 0);
    listen(listener, 1);
    report("connect", connect(sender, address_of("127.0.0.1", 80), sizeof(struct sockaddr_in)));
    int receiver = accept(listener, NULL, NULL);
    do {
        report("filled", fill(sender));
        report("read", read(receiver, bytes, sizeof bytes));
    } while (getchar() != EOF);
}

int main(int count, char **arguments) {
    const char *name = count > 1 ? arguments[1] : "";
    setlinebuf(stdout);
    if (!strcmp(name, "loopback")) stream_on_loopback();
    int s = bound_socket("198.18.0.1", 7080);
    if (!strcmp(name, "keepalive")) {
        setsockopt(s, SOL_SOCKET, SO_KEEPALIVE, &(int){1}, sizeof(int));
        setsockopt(s, IPPROTO_TCP, TCP_KEEPIDLE, &(int){1}, sizeof(int));
        setsockopt(s, IPPROTO_TCP, TCP_USER_TIMEOUT, &(int){100}, sizeof(int));
    }
    if (connect(s, address_of("198.18.0.2", 80), sizeof(struct sockaddr_in))) {
        report("connect", -1);
    } else if (!strcmp(name, "write")) {
        report("write", write(s, bytes, sizeof bytes));
        report("writev", writev(s, (struct iovec[]){{bytes, 500000}, {bytes, 500000}}, 2));
    } else if (!strcmp(name, "more")) {
        report("send", send(s, bytes, 10, MSG_MORE));
        pause();
    } else if (!strcmp(name, "more-in-message")) {
        report("sendmsg",
               sendmsg(s, &(struct msghdr){.msg_iov = &(struct iovec){bytes, 10}, .msg_iovlen = 1}, MSG_MORE));
        pause();
    } else if (!strcmp(name, "more-in-splice")) {
        int ends[2];
        if (pipe(ends) || write(ends[1], bytes, 10) < 0) report("pipe", -1);
        else report("splice", splice(ends[0], NULL, s, NULL, 10, SPLICE_F_MORE));
        pause();
    } else {
        do report("filled", fill(s));
        while (poll(&(struct pollfd){s, POLLOUT, 0}, 1, -1) > 0 && send(s, bytes, 1, 0) > 0);
        report("send", -1);
    }
    return 0;
}
