// Handles the syscalls that write or copy to a file descriptor. copies.h describes the interface.
#include "syscalls/copies.h"

#include "core/resume.h"
#include "disk/disk.h"
#include "syscalls/fd_polling.h"
#include "syscalls/handlers.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>

void on_write(struct thread *t) {
    if (!handle_disk_write(t)) resume_thread(t);
}

void on_splice(struct thread *t) {
    // As with MSG_MORE, the kernel would hold the data of a socket back until one of its timers expires.
    if (syscall_arg(t, 5) & SPLICE_F_MORE) set_syscall_arg(t, 5, syscall_arg(t, 5) & ~(uint64_t) SPLICE_F_MORE);
    if (!is_on_disk(t, (int) syscall_arg(t, 2))) return on_read(t);
    if (poll_fd(t, (int) syscall_arg(t, 0), POLLIN) & POLLIN) return on_write(t);
    // This brings the thread back here when its input has arrived.
    shared->traces_reads = 1;
    on_read(t);
}

void on_clone_ioctl(struct thread *t) {
    if (is_on_disk(t, (int) syscall_arg(t, 0))) return_from_syscall(t, -EOPNOTSUPP);
    else resume_thread(t);
}
