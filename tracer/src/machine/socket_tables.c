// Rewrites the tables of sockets in /proc/net. socket_tables.h describes the interface.
#include "machine/socket_tables.h"

#include "base/buffer.h"
#include "core/threads.h"
#include "shared/sealed.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct open_socket {
    uint64_t real_inode, inode;
    const char *row;  // The socket's line in the kernel's table, or null.
};

static void add_sockets_of(pid_t pid, struct buffer *sockets) {
    char path[32];
    struct stat s;
    snprintf(path, sizeof path, "/proc/%d/fd", pid);
    DIR *fds = opendir(path);
    for (const struct dirent *fd; fds && (fd = readdir(fds));) {
        if (fstatat(dirfd(fds), fd->d_name, &s, 0) || !S_ISSOCK(s.st_mode)) continue;
        struct open_socket found = {s.st_ino, virtual_inode(find_file(s.st_dev, s.st_ino)), NULL};
        buffer_append(sockets, &found, sizeof found);
    }
    if (fds) closedir(fds);
}

static uint64_t number_in_column(const char *row, int column) {
    for (int i = 0; i < column; i++) {
        row += strspn(row, " ");
        row += strcspn(row, " ");
    }
    return strtoull(row, NULL, 10);
}

// The kernel orders its rows by a hash with a random seed. These are in the order of processes and file descriptors.
static void write_table(FILE *to, char *text, int inode_column,
                        void (*write_row)(FILE *to, int index, const struct open_socket *socket)) {
    static struct buffer found;
    found.length = 0;
    for (const struct process *p = processes; p < processes + process_count; p++)
        if (p->is_alive) add_sockets_of(p->pid, &found);
    struct open_socket *sockets = (struct open_socket *) found.bytes;
    size_t count = found.length / sizeof *sockets;
    fprintf(to, "%s\n", strtok(text, "\n"));
    for (const char *row; (row = strtok(NULL, "\n"));) {
        uint64_t inode = number_in_column(row, inode_column);
        size_t i = 0;
        while (i < count && sockets[i].real_inode != inode) i++;
        if (i < count) sockets[i].row = row;
    }
    int index = 0;
    for (size_t i = 0; i < count; i++)
        if (sockets[i].row) write_row(to, index++, &sockets[i]);
}

static void write_ip_row(FILE *to, int index, const struct open_socket *socket) {
    char local[40], remote[40], state[4], queues[20], user[12];
    if (sscanf(socket->row, "%*s %39s %39s %3s %19s %*s %*s %11s", local, remote, state, queues, user) != 5) return;
    fprintf(to, "%4d: %s %s %s %s 00:00000000 00000000 %5s        0 %lu 1 0000000000000000 0\n", index, local, remote,
            state, queues, user, socket->inode);
}

void write_ip_sockets(FILE *to, char *text, pid_t pid) { write_table(to, text, 9, write_ip_row); }

static void write_unix_row(FILE *to, int index, const struct open_socket *socket) {
    char flags[12], type[8], state[4];
    int path_start = 0;
    if (sscanf(socket->row, "%*s %*s %*s %11s %7s %3s %*s%n", flags, type, state, &path_start) != 3) return;
    fprintf(to, "0000000000000000: 00000002 00000000 %s %s %s %5lu%s\n", flags, type, state, socket->inode,
            socket->row + path_start);
}

void write_unix_sockets(FILE *to, char *text, pid_t pid) { write_table(to, text, 6, write_unix_row); }
