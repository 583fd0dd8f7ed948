// Asks the host about a file what stat does not tell. host_inodes.h describes the interface.
#include "machine/host_inodes.h"

#include "base/proc.h"
#include "shared/nanos.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int mount_id_of(int fd) {
    char text[256];
    read_proc(text, sizeof text, "self/fdinfo/%d", fd);
    const char *line = strstr(text, "mnt_id:");
    return line ? atoi(line + strlen("mnt_id:")) : -1;
}

// A file handle contains the generation of the inode.
uint64_t generation_of(int directory, const char *name) {
    union {
        struct file_handle header;
        char bytes[sizeof(struct file_handle) + MAX_HANDLE_SZ];
    } handle = {.header.handle_bytes = MAX_HANDLE_SZ};
    // An overlay only has handles that identify a file, and cannot open it. Older headers lack AT_HANDLE_FID.
    enum { ONLY_IDENTIFIES = 0x200 };
    if (name_to_handle_at(directory, name, &handle.header, &(int){0}, AT_EMPTY_PATH)
        && (errno != EOPNOTSUPP
            || name_to_handle_at(directory, name, &handle.header, &(int){0}, AT_EMPTY_PATH | ONLY_IDENTIFIES)))
        return 0;
    uint64_t generation = 1;
    for (unsigned i = 0; i < handle.header.handle_bytes; i++) generation = generation * 257 + handle.header.f_handle[i];
    return generation;
}

int64_t host_time(int clock) {
    struct timespec now;
    // The vDSO would read the cycle counter, which faults in the tracer too.
    syscall(SYS_clock_gettime, clock, &now);
    return (int64_t) to_nanos(now);
}

// The kernel takes file times from the coarse clock.
int64_t host_file_time(void) { return host_time(CLOCK_REALTIME_COARSE); }
