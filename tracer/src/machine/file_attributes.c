// Answers the ioctls of lsattr and chattr. file_attributes.h describes the interface.
#include "machine/file_attributes.h"

#include "core/memory.h"
#include "core/resume.h"
#include "machine/file_status.h"

#include <errno.h>
#include <linux/fs.h>
#include <sys/stat.h>

// Returns 0 or a negative errno. Synchronous updates are refused, because the simulated disk would ignore them.
static int check_attributes(unsigned flags) {
    enum { HARMLESS = FS_EXTENT_FL | FS_NOATIME_FL | FS_NODUMP_FL | FS_TOPDIR_FL };
    if (flags & (FS_IMMUTABLE_FL | FS_APPEND_FL)) return -EPERM;
    return flags & ~HARMLESS ? -EOPNOTSUPP : 0;
}

static int execute_ioctl(struct thread *t) {
    char path[48];
    struct stat s;
    unsigned flags = FS_EXTENT_FL;
    path_for_tracer(t, (int) syscall_arg(t, 0), "", path, sizeof path);
    if (stat(path, &s)) return -EBADF;
    if (!S_ISREG(s.st_mode) && !S_ISDIR(s.st_mode)) return -ENOTTY;
    if ((unsigned) syscall_arg(t, 1) == FS_IOC_GETFLAGS)
        return write_memory(t, syscall_arg(t, 2), &flags, sizeof flags) ? 0 : -EFAULT;
    return read_memory(t, syscall_arg(t, 2), &flags, sizeof flags) ? check_attributes(flags) : -EFAULT;
}

void on_file_attributes(struct thread *t) { return_from_syscall(t, execute_ioctl(t)); }
