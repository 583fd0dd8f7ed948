// Says what happens to a syscall for which table.c has no rule. defaults.h describes the interface.
#include "syscalls/defaults.h"

#include "core/memory.h"
#include "core/resume.h"

#include <errno.h>
#include <stddef.h>
#include <sys/syscall.h>

// table.c has rules for some forms of these, and for some that matter only to a simulated disk or a sealed machine.
static const int harmless[] = {
    // These use file descriptors that the program already has, or create private ones.
    SYS_write,
    SYS_writev,
    SYS_pread64,
    SYS_pwrite64,
    SYS_preadv,
    SYS_pwritev,
    SYS_preadv2,
    SYS_pwritev2,
    SYS_sendfile,
    SYS_copy_file_range,
    SYS_vmsplice,
    SYS_lseek,
    SYS_close,
    SYS_close_range,
    SYS_dup,
    SYS_dup3,
    SYS_pipe2,
    SYS_fcntl,
    SYS_ioctl,
    SYS_readahead,
    SYS_fadvise64,
    SYS_fsync,
    SYS_fdatasync,
    SYS_sync,
    SYS_syncfs,
    SYS_sync_file_range,
    SYS_ftruncate,
    SYS_fallocate,
    SYS_eventfd2,
    SYS_epoll_create1,
    SYS_epoll_ctl,
    SYS_timerfd_create,
    SYS_memfd_create,
    SYS_inotify_init1,
    SYS_inotify_add_watch,
    SYS_inotify_rm_watch,
    SYS_io_setup,
    SYS_io_destroy,
    SYS_io_cancel,
#ifdef __x86_64__
    SYS_dup2,
    SYS_pipe,
    SYS_eventfd,
    SYS_epoll_create,
    SYS_inotify_init,
#endif

    // These use the files that a node shares with its user.
    SYS_fstat,
    SYS_statfs,
    SYS_fstatfs,
    SYS_getcwd,
    SYS_fchdir,
    SYS_chroot,
    SYS_umask,
    SYS_truncate,
    SYS_mkdirat,
    SYS_mknodat,
    SYS_unlinkat,
    SYS_renameat,
    SYS_renameat2,
    SYS_linkat,
    SYS_symlinkat,
    SYS_fchmod,
    SYS_fchmodat,
    SYS_fchown,
    SYS_fchownat,
    SYS_utimensat,
    SYS_setxattr,
    SYS_lsetxattr,
    SYS_fsetxattr,
    SYS_getxattr,
    SYS_lgetxattr,
    SYS_fgetxattr,
    SYS_listxattr,
    SYS_llistxattr,
    SYS_flistxattr,
    SYS_removexattr,
    SYS_lremovexattr,
    SYS_fremovexattr,
#ifdef __x86_64__
    SYS_mkdir,
    SYS_mknod,
    SYS_rmdir,
    SYS_unlink,
    SYS_rename,
    SYS_link,
    SYS_symlink,
    SYS_chmod,
    SYS_chown,
    SYS_lchown,
    SYS_utime,
    SYS_utimes,
    SYS_futimesat,
#endif

    // These name no destination. sendto stops if it has one.
    SYS_socketpair,
    SYS_sendto,
    SYS_shutdown,
    SYS_getsockname,
    SYS_getpeername,

    // These change the caller's memory.
    SYS_brk,
    SYS_mmap,
    SYS_munmap,
    SYS_mremap,
    SYS_mprotect,
    SYS_madvise,
    SYS_msync,
    SYS_remap_file_pages,
    SYS_mlock,
    SYS_mlock2,
    SYS_munlock,
    SYS_mlockall,
    SYS_munlockall,
    SYS_membarrier,
    SYS_pkey_alloc,
    SYS_pkey_free,
    SYS_pkey_mprotect,
    SYS_shmdt,

    // These start and end threads and programs.
    SYS_clone,
    SYS_unshare,
    SYS_execve,
    SYS_execveat,
    SYS_exit,
    SYS_restart_syscall,
#ifdef __x86_64__
    SYS_fork,
    SYS_vfork,
#endif

    // These concern only the caller's own signals, timers and queues.
    SYS_rt_sigaction,
    SYS_rt_sigprocmask,
    SYS_rt_sigpending,
    SYS_rt_sigreturn,
    SYS_sigaltstack,
    SYS_timer_delete,
    SYS_timer_getoverrun,
    SYS_mq_notify,
    SYS_mq_getsetattr,

    // These concern only the caller's own users and settings.
    SYS_getuid,
    SYS_geteuid,
    SYS_getresuid,
    SYS_getgid,
    SYS_getegid,
    SYS_getresgid,
    SYS_getgroups,
    SYS_setuid,
    SYS_setreuid,
    SYS_setresuid,
    SYS_setfsuid,
    SYS_setgid,
    SYS_setregid,
    SYS_setresgid,
    SYS_setfsgid,
    SYS_setgroups,
    SYS_prctl,
    SYS_personality,
    SYS_seccomp,
    SYS_landlock_create_ruleset,
    SYS_landlock_add_rule,
    SYS_landlock_restrict_self,
    SYS_getrlimit,
    SYS_setrlimit,
    SYS_rseq,
#ifdef __x86_64__
    SYS_arch_prctl,
    SYS_modify_ldt,
    SYS_set_thread_area,
    SYS_get_thread_area,
#endif

    // These only describe the machine.
    SYS_uname,
    SYS_getcpu,
    SYS_sched_get_priority_min,
    SYS_sched_get_priority_max,
};

// These fail with EPERM, as they do in a container of Docker.
static const int forbidden[] = {
    // These would change the host.
    SYS_sethostname,
    SYS_setdomainname,
    SYS_reboot,
    SYS_kexec_load,
    SYS_kexec_file_load,
    SYS_swapon,
    SYS_swapoff,
    SYS_acct,
    SYS_init_module,
    SYS_finit_module,
    SYS_delete_module,
    SYS_quotactl,
    SYS_vhangup,
#ifdef __x86_64__
    SYS_iopl,
    SYS_ioperm,
#endif

    // These would change mounts, or lead into other namespaces and past the checks of paths.
    SYS_mount,
    SYS_umount2,
    SYS_pivot_root,
    SYS_open_tree,
    SYS_move_mount,
    SYS_fsopen,
    SYS_fsconfig,
    SYS_fsmount,
    SYS_fspick,
    SYS_mount_setattr,
    SYS_setns,
    SYS_open_by_handle_at,

    // These would reach the user's keys, or observe the host.
    SYS_add_key,
    SYS_request_key,
    SYS_keyctl,
    SYS_syslog,
    SYS_bpf,
    SYS_perf_event_open,
    SYS_fanotify_init,
    SYS_fanotify_mark,
    SYS_userfaultfd,
};

// Any other syscall fails with ENOSYS, so programs do without it as they do on an older kernel.
int default_error(int number) {
    for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++)
        if (harmless[i] == number) return 0;
    for (size_t i = 0; i < sizeof forbidden / sizeof *forbidden; i++)
        if (forbidden[i] == number) return EPERM;
    return ENOSYS;
}

void on_clone3(struct thread *t) {
    // The flags are the first member of struct clone_args. Older headers lack CLONE_INTO_CGROUP.
    const uint64_t into_cgroup = 1ULL << 33;
    uint64_t flags = 0;
    read_memory(t, syscall_arg(t, 0), &flags, sizeof flags);
    if (flags & (NEW_NAMESPACES | CLONE_UNTRACED | into_cgroup)) return_from_syscall(t, -ENOSYS);
    else resume_thread(t);
}

void fail_with_eperm(struct thread *t) { return_from_syscall(t, -EPERM); }

void fail_with_einval(struct thread *t) { return_from_syscall(t, -EINVAL); }

void fail_with_enomem(struct thread *t) { return_from_syscall(t, -ENOMEM); }

void fail_with_eopnotsupp(struct thread *t) { return_from_syscall(t, -EOPNOTSUPP); }
