// Watches connected UDP sockets that have not sent anything. quiet_sockets.h describes the interface.
#include "isolation/quiet_sockets.h"

#include "base/proc.h"
#include "core/resume.h"
#include "core/threads.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/xattr.h>

enum { MAX_WATCHED = 16, LINK_SIZE = 48 };

static struct quiet_socket {
    char link[LINK_SIZE];  // The path of its file descriptor in /proc
    uint64_t inode;
    uint64_t undelivered;  // The count of undelivered datagrams when it was connected
    struct socket_address to;
} watched[MAX_WATCHED];
static int watched_count;

static void find_link(struct thread *t, char link[LINK_SIZE]) {
    snprintf(link, LINK_SIZE, "/proc/%d/fd/%d", t->process->pid, (int) syscall_arg(t, 0));
}

static uint64_t inode_at(const char *link) {
    struct stat s;
    return stat(link, &s) ? 0 : s.st_ino;
}

static uint64_t count_undelivered(void) {
    char text[8192], *line;
    uint64_t ipv4 = 0, ipv6 = 0;
    // A line of names precedes the line of values, of which NoPorts is the second.
    if (read_proc(text, sizeof text, "self/net/snmp") && (line = strstr(text, "\nUdp: ")))
        sscanf(line + 1, "%*[^\n] Udp: %*u %lu", &ipv4);
    if (read_proc(text, sizeof text, "self/net/snmp6") && (line = strstr(text, "Udp6NoPorts")))
        sscanf(line, "%*s %lu", &ipv6);
    return ipv4 + ipv6;
}

bool connects_udp_socket(struct thread *t) {
    char link[LINK_SIZE], protocol[32] = "";
    if (syscall_number(t) != SYS_connect) return false;
    find_link(t, link);
    return getxattr(link, "system.sockprotoname", protocol, sizeof protocol) > 0 && !strncmp(protocol, "UDP", 3);
}

bool watch_quiet_socket(struct thread *t, const struct socket_address *to) {
    if (watched_count == MAX_WATCHED) return false;
    struct quiet_socket *socket = &watched[watched_count++];
    find_link(t, socket->link);
    socket->inode = inode_at(socket->link);
    socket->undelivered = count_undelivered();
    socket->to = *to;
    return true;
}

void check_quiet_sockets(void (*report)(const struct socket_address *to)) {
    if (!watched_count) return;
    uint64_t undelivered = count_undelivered();
    int kept = 0;
    for (const struct quiet_socket *socket = watched; socket < watched + watched_count; socket++) {
        if (socket->undelivered != undelivered) report(&socket->to);
        else if (inode_at(socket->link) == socket->inode) watched[kept++] = *socket;
    }
    watched_count = kept;
}
