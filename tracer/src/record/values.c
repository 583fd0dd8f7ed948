// Describes the values that syscalls refer to. values.h describes the interface.
#include "record/values.h"

#include "core/memory.h"
#include "core/threads.h"
#include "core/virtual_pids.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>

// Only this many bytes of one syscall are hashed.
enum { MAX_DATA = 16 << 20 };

static void add_buffers(struct text *text, struct thread *t, const struct iovec *buffers, size_t count, size_t size) {
    static char data[MAX_DATA];
    size_t length = 0;
    if (size > sizeof data) size = sizeof data;
    for (size_t i = 0; i < count && length < size; i++) {
        size_t part = buffers[i].iov_len < size - length ? buffers[i].iov_len : size - length;
        if (part && !read_memory(t, (uint64_t) buffers[i].iov_base, data + length, part)) return add_format(text, "?");
        length += part;
    }
    add_data(text, data, length);
}

void add_bytes(struct text *text, struct thread *t, uint64_t address, size_t size) {
    add_buffers(text, t, &(struct iovec){(void *) address, size}, 1, size);
}

void add_iovec(struct text *text, struct thread *t, uint64_t address, size_t count, size_t size) {
    struct iovec buffers[IOV_MAX];
    if (count > IOV_MAX || !read_memory(t, address, buffers, count * sizeof *buffers)) return add_format(text, "?");
    add_buffers(text, t, buffers, count, size);
}

void add_message(struct text *text, struct thread *t, uint64_t address, size_t size) {
    struct msghdr message;
    if (!read_memory(t, address, &message, sizeof message)) return add_format(text, "?");
    add_iovec(text, t, (uint64_t) message.msg_iov, message.msg_iovlen, size);
    if (!message.msg_name || !message.msg_namelen) return;
    add_format(text, " ");
    add_socket_address(text, t, (uint64_t) message.msg_name, message.msg_namelen);
}

void add_socket_address(struct text *text, struct thread *t, uint64_t address, size_t size) {
    union {
        char bytes[sizeof(struct sockaddr_storage) + 1];
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
        struct sockaddr_un local;
    } found = {{0}};
    char host[INET6_ADDRSTRLEN], *path = found.local.sun_path;
    if (!address || !size) return add_format(text, "none");
    if (size >= sizeof found.bytes || !read_memory(t, address, &found, size)) return add_format(text, "?");
    int family = found.local.sun_family, port = ntohs(found.v4.sin_port);
    switch (family) {
    case AF_INET: return add_format(text, "%s:%d", inet_ntop(family, &found.v4.sin_addr, host, sizeof host), port);
    case AF_INET6: return add_format(text, "[%s]:%d", inet_ntop(family, &found.v6.sin6_addr, host, sizeof host), port);
    case AF_UNIX:
        // The name of an abstract socket begins with a null byte.
        if (!*path) *path = '@';
        return add_path(text, path);
    default: return add_format(text, "family %d", family);
    }
}

// If `path` begins with `prefix` and a real id, this appends both with the virtual id. Returns the rest of the path.
static char *add_virtual_id(struct text *text, char *path, const char *prefix) {
    size_t length = strlen(prefix);
    if (strncmp(path, prefix, length) || path[length] < '1' || path[length] > '9') return path;
    add_format(text, "%s%d", prefix, to_virtual_pid((pid_t) strtol(path + length, &path, 10)));
    return path;
}

static bool read_target(struct thread *t, int fd, char target[PATH_MAX]) {
    char link[64];
    snprintf(link, sizeof link, "/proc/%d/fd/%d", t->tid, fd);
    ssize_t length = fd < 0 ? -1 : readlink(link, target, PATH_MAX - 1);
    if (length >= 0) target[length] = 0;
    return length >= 0;
}

bool is_memory_map(struct thread *t, int fd) {
    char target[PATH_MAX];
    return read_target(t, fd, target) && (!fnmatch("/proc/*/maps", target, 0) || !fnmatch("/memfd:maps*", target, 0));
}

void add_descriptor(struct text *text, struct thread *t, int fd) {
    if (fd == AT_FDCWD) return add_format(text, "AT_FDCWD");
    add_format(text, "%d", fd);
    char target[PATH_MAX];
    if (!read_target(t, fd, target)) return;
    add_format(text, "<");
    char *rest = add_virtual_id(text, target, "/proc/");
    add_path(text, rest == target ? rest : add_virtual_id(text, rest, "/task/"));
    add_format(text, ">");
}
