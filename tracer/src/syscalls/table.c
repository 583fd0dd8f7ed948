// Says which syscalls stop for the tracer, and which function handles each. table.h describes the interface.
#include "syscalls/table.h"

#include "arch/registers.h"
#include "base/log.h"
#include "base/run.h"
#include "core/events.h"
#include "core/resume.h"
#include "disk/call_target.h"
#include "disk/disk.h"
#include "isolation/policy.h"
#include "machine/accounts.h"
#include "machine/clocks.h"
#include "machine/file_attributes.h"
#include "machine/file_status.h"
#include "machine/files.h"
#include "machine/identity.h"
#include "machine/ipc_ids.h"
#include "machine/limits.h"
#include "machine/pids.h"
#include "machine/priorities.h"
#include "machine/proc_paths.h"
#include "machine/processor.h"
#include "machine/randomness.h"
#include "machine/used_files.h"
#include "patch/fault_handler.h"
#include "syscalls/async_io.h"
#include "syscalls/copies.h"
#include "syscalls/defaults.h"
#include "syscalls/descheduling.h"
#include "syscalls/futex.h"
#include "syscalls/handlers.h"
#include "syscalls/shared_volumes.h"
#include "syscalls/timers.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/fs.h>
#include <linux/seccomp.h>
#include <linux/sockios.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

struct rule {
    int number;
    void (*handle)(struct thread *t);
};

// These syscalls always stop.
static const struct rule rules[] = {
    // These wait for other threads, for file descriptors, or for time.
    {SYS_futex, on_futex},
    {SYS_read, on_read},
    {SYS_readv, on_read},
    {SYS_recvfrom, on_read},
    {SYS_recvmsg, on_read},
    {SYS_recvmmsg, on_read},
    {SYS_accept, on_read},
    {SYS_accept4, on_read},
    {SYS_splice, on_splice},
    {SYS_tee, on_read},
    {SYS_epoll_pwait, on_poll},
    {SYS_epoll_pwait2, on_poll},
    {SYS_ppoll, on_poll},
    {SYS_pselect6, on_poll},
    {SYS_epoll_wait, on_poll},
    {SYS_poll, on_poll},
    {SYS_select, on_poll},
    {SYS_nanosleep, on_sleep},
    {SYS_clock_nanosleep, on_sleep},
    {SYS_sched_yield, on_yield},
    {SYS_io_submit, on_io_submit},
    {SYS_io_getevents, on_io_getevents},
    {SYS_io_pgetevents, on_io_getevents},

    // These name socket addresses.
    {SYS_connect, on_connect_or_send},
    {SYS_sendmmsg, on_connect_or_send},
    {SYS_sendmsg, on_sendmsg},
    {SYS_bind, on_bind},
    {SYS_listen, on_listen},

    // These may start timers of TCP, change how reads wait, or show process ids and other real state.
    {SYS_socket, on_socket},
    {SYS_setsockopt, on_setsockopt},
    {SYS_getsockopt, on_getsockopt},

    // These use timers and clocks.
    {SYS_timerfd_settime, on_timer},
    {SYS_timerfd_gettime, on_get_timer},
    {SYS_timer_settime, on_timer},
    {SYS_timer_gettime, on_get_timer},
    {SYS_setitimer, on_timer},
    {SYS_getitimer, on_timer},
    {SYS_alarm, on_timer},
    {SYS_clock_settime, on_set_clock},
    {SYS_settimeofday, on_set_clock},
    {SYS_adjtimex, on_adjtimex},
    {SYS_clock_adjtime, on_adjtimex},
    {SYS_clock_gettime, on_clock_gettime},
    {SYS_clock_getres, on_clock_getres},
    {SYS_gettimeofday, on_gettimeofday},
    {SYS_time, on_time},
    {SYS_times, on_times},
    {SYS_sysinfo, on_sysinfo},
    {SYS_getrusage, on_getrusage},
    {SYS_mincore, on_mincore},

    // These concern children and signals.
    {SYS_wait4, on_wait_for_child},
    {SYS_waitid, on_wait_for_child},
    {SYS_clone3, on_clone3},
    {SYS_exit_group, on_exit_group},
    {SYS_rt_sigtimedwait, on_wait_for_signal},
    {SYS_rt_sigsuspend, on_wait_for_signal},
    {SYS_pause, on_wait_for_signal},
    {SYS_kill, on_kill},
    {SYS_tkill, on_kill},
    {SYS_tgkill, on_kill},
    {SYS_pidfd_send_signal, on_kill},
    {SYS_rt_sigqueueinfo, on_kill},
    {SYS_rt_tgsigqueueinfo, on_kill},
    {SYS_signalfd, on_signalfd},
    {SYS_signalfd4, on_signalfd},
    {SYS_ptrace, on_ptrace},

    // These may reach random bytes or /proc.
    {SYS_getrandom, on_getrandom},
    {SYS_open, on_open},
    {SYS_openat, on_open},
    {SYS_openat2, on_open},
    {SYS_creat, on_open},
    {SYS_getdents64, on_getdents},
    {SYS_getdents, on_getdents},
    {SYS_newfstatat, on_path_call},
    {SYS_statx, on_path_call},
    {SYS_readlinkat, on_path_call},
    {SYS_faccessat, on_path_call},
    {SYS_faccessat2, on_path_call},
    {SYS_stat, on_path_call},
    {SYS_lstat, on_path_call},
    {SYS_access, on_path_call},
    {SYS_readlink, on_path_call},
    {SYS_chdir, on_path_call},

    // These take or return process ids.
    {SYS_getpid, on_getpid},
    {SYS_gettid, on_getpid},
    {SYS_getppid, on_getpid},
    {SYS_set_tid_address, on_set_tid_address},
    {SYS_set_robust_list, on_set_robust_list},
    {SYS_getpgid, on_getpgid},
    {SYS_getpgrp, on_getpgid},
    {SYS_getsid, on_getpgid},
    {SYS_setsid, on_getpgid},
    {SYS_setpgid, on_pid_args},
    {SYS_getpriority, on_priority},
    {SYS_setpriority, on_priority},
    {SYS_sched_setscheduler, on_pid_args},
    {SYS_sched_getscheduler, on_pid_args},
    {SYS_sched_setparam, on_pid_args},
    {SYS_sched_getparam, on_pid_args},
    {SYS_sched_setattr, on_pid_args},
    {SYS_sched_getattr, on_pid_args},
    {SYS_sched_rr_get_interval, on_pid_args},
    {SYS_sched_getaffinity, on_sched_getaffinity},
    {SYS_sched_setaffinity, on_sched_setaffinity},
    {SYS_ioprio_get, on_priority},
    {SYS_ioprio_set, on_priority},
    {SYS_pidfd_open, on_pid_args},
    {SYS_prlimit64, on_resource_limit},
    {SYS_process_vm_readv, on_pid_args},
    {SYS_process_vm_writev, on_pid_args},
    {SYS_kcmp, on_pid_args},
    {SYS_get_robust_list, on_pid_args},
    {SYS_pidfd_getfd, on_pidfd_call},
    {SYS_process_madvise, on_pidfd_call},
    {SYS_timer_create, on_timer_create},
    {SYS_capget, on_capabilities},
    {SYS_capset, on_capabilities},

    // These use file locks, semaphores, message queues or shared memory.
    {SYS_flock, on_lock_or_queue},
    {SYS_semop, on_lock_or_queue},
    {SYS_semtimedop, on_lock_or_queue},
    {SYS_msgsnd, on_lock_or_queue},
    {SYS_msgrcv, on_lock_or_queue},
    {SYS_mq_timedsend, on_lock_or_queue},
    {SYS_mq_timedreceive, on_lock_or_queue},
    {SYS_semget, on_ipc_get},
    {SYS_msgget, on_ipc_get},
    {SYS_shmget, on_ipc_get},
    {SYS_semctl, on_ipc_use},
    {SYS_msgctl, on_ipc_use},
    {SYS_shmctl, on_ipc_use},
    {SYS_shmat, on_ipc_use},
    {SYS_mq_open, on_queue_name},
    {SYS_mq_unlink, on_queue_name},
};

// These syscalls stop only if the disk is simulated, or if they are watched or take time.
static const struct rule disk_rules[] = {
    // These write to a file.
    {SYS_write, on_write},
    {SYS_writev, on_write},
    {SYS_pwrite64, on_write},
    {SYS_pwritev, on_write},
    {SYS_pwritev2, on_write},
    {SYS_sendfile, on_write},
    {SYS_copy_file_range, on_write},

    // These resize a file.
    {SYS_truncate, on_resize},
    {SYS_ftruncate, on_resize},
    {SYS_fallocate, on_resize},

    // These make changes durable.
    {SYS_fsync, on_sync},
    {SYS_fdatasync, on_sync},
    {SYS_sync, on_sync},
    {SYS_syncfs, on_sync},
    {SYS_msync, on_msync},
    {SYS_sync_file_range, on_sync_file_range},

    // These change names.
    {SYS_mkdir, on_name_change},
    {SYS_mkdirat, on_name_change},
    {SYS_rmdir, on_name_change},
    {SYS_unlink, on_name_change},
    {SYS_unlinkat, on_name_change},
    {SYS_rename, on_name_change},
    {SYS_renameat, on_name_change},
    {SYS_renameat2, on_name_change},
    {SYS_link, on_name_change},
    {SYS_linkat, on_name_change},
    {SYS_symlink, on_name_change},
    {SYS_symlinkat, on_name_change},
};

// These syscalls stop only on a sealed machine.
static const struct rule sealed_rules[] = {
    {SYS_uname, on_uname},
    {SYS_fstat, on_fstat},
    {SYS_statfs, on_statfs},
    {SYS_fstatfs, on_statfs},
    {SYS_execve, on_execve},
    {SYS_getrlimit, on_resource_limit},
    {SYS_setrlimit, on_resource_limit},
};

// These syscalls stop only if programs do not see the host's processors.
static const struct rule processor_rules[] = {
    {SYS_getcpu, on_getcpu},
    {SYS_rseq, on_rseq},
};

// These syscalls stop only if accounts are simulated.
static const struct rule account_rules[] = {
    {SYS_getuid, on_account_call},
    {SYS_geteuid, on_account_call},
    {SYS_getresuid, on_account_call},
    {SYS_getgid, on_account_call},
    {SYS_getegid, on_account_call},
    {SYS_getresgid, on_account_call},
    {SYS_getgroups, on_account_call},
    {SYS_setuid, on_account_call},
    {SYS_setreuid, on_account_call},
    {SYS_setresuid, on_account_call},
    {SYS_setfsuid, on_account_call},
    {SYS_setgid, on_account_call},
    {SYS_setregid, on_account_call},
    {SYS_setresgid, on_account_call},
    {SYS_setfsgid, on_account_call},
    {SYS_setgroups, on_account_call},
    {SYS_chown, on_chown},
    {SYS_lchown, on_chown},
    {SYS_fchown, on_chown},
    {SYS_fchownat, on_chown},
};

// Older headers lack the name of the prctl by which processes share a core.
enum { SCHED_CORE_OPTION = 62 };

// Programs make these syscalls often, so they stop only if the low 32 bits of one argument match.
static const struct conditional_rule {
    int number, arg_index;
    enum { EQUALS, HAS_ANY_BIT } match;
    unsigned value;
    void (*handle)(struct thread *t);
} conditional_rules[] = {
    // These forms would reach the host. The mode of a block device also has the bit S_IFCHR.
    {SYS_mknod, 1, HAS_ANY_BIT, S_IFCHR, fail_with_eperm},
    {SYS_mknodat, 2, HAS_ANY_BIT, S_IFCHR, fail_with_eperm},
    {SYS_clone, 0, HAS_ANY_BIT, NEW_NAMESPACES, fail_with_eperm},
    {SYS_unshare, 0, HAS_ANY_BIT, NEW_NAMESPACES, fail_with_eperm},
    {SYS_ioctl, 1, EQUALS, TIOCSTI, fail_with_eperm},
    {SYS_ioctl, 1, EQUALS, TIOCLINUX, fail_with_eperm},
    {SYS_prctl, 0, EQUALS, SCHED_CORE_OPTION, fail_with_einval},

    // The results of these would depend on the host's pool of huge pages, and on its page cache.
    {SYS_mmap, 3, HAS_ANY_BIT, MAP_HUGETLB, fail_with_enomem},
    {SYS_preadv2, 5, HAS_ANY_BIT, RWF_NOWAIT, fail_with_eopnotsupp},

    {SYS_mmap, 3, HAS_ANY_BIT, MAP_SHARED, on_shared_mmap},
    {SYS_prctl, 0, EQUALS, PR_SET_DUMPABLE, on_set_dumpable},
    {SYS_ioctl, 1, EQUALS, FS_IOC_GETFLAGS, on_file_attributes},
    {SYS_ioctl, 1, EQUALS, FS_IOC_SETFLAGS, on_file_attributes},
    {SYS_ioctl, 1, EQUALS, FICLONE, on_clone_ioctl},
    {SYS_ioctl, 1, EQUALS, FICLONERANGE, on_clone_ioctl},
    {SYS_prctl, 0, EQUALS, PR_SET_CHILD_SUBREAPER, on_set_subreaper},
    {SYS_clone, 0, HAS_ANY_BIT, CLONE_UNTRACED, on_untraced_clone},
    {SYS_rt_sigaction, 0, EQUALS, SIGSEGV, on_set_fault_action},
    {SYS_sendto, 4, HAS_ANY_BIT, ~0u, on_connect_or_send},
    {SYS_sendto, 3, HAS_ANY_BIT, MSG_MORE, on_connect_or_send},
    {SYS_fcntl, 1, EQUALS, F_SETOWN, on_fcntl_owner},
    {SYS_fcntl, 1, EQUALS, F_GETOWN, on_fcntl_owner},
    {SYS_fcntl, 1, EQUALS, F_SETOWN_EX, on_fcntl_owner},
    {SYS_fcntl, 1, EQUALS, F_GETOWN_EX, on_fcntl_owner},
    {SYS_fcntl, 1, EQUALS, F_GETLK, on_fcntl_owner},
    {SYS_fcntl, 1, EQUALS, F_SETLKW, on_lock_or_queue},
    {SYS_fcntl, 1, EQUALS, F_OFD_SETLKW, on_lock_or_queue},
    {SYS_ioctl, 1, EQUALS, TIOCGPGRP, on_get_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, TIOCGSID, on_get_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, FIOGETOWN, on_get_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, SIOCGPGRP, on_get_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, TIOCSPGRP, on_set_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, FIOSETOWN, on_set_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, SIOCSPGRP, on_set_owner_ioctl},
    {SYS_ioctl, 1, EQUALS, SIOCGSTAMP_OLD, on_timestamp_ioctl},
    {SYS_ioctl, 1, EQUALS, SIOCGSTAMP_NEW, on_timestamp_ioctl},
    {SYS_ioctl, 1, EQUALS, SIOCGSTAMPNS_OLD, on_timestamp_ioctl},
    {SYS_ioctl, 1, EQUALS, SIOCGSTAMPNS_NEW, on_timestamp_ioctl},
};

// For a node, these syscalls only pretend. Its files need not survive a crash of this machine, and disks are slow.
// Locking would take memory from the user's other programs, and would succeed or fail depending on the user.
static const int skipped[] = {SYS_fsync, SYS_fdatasync, SYS_sync, SYS_syncfs, SYS_mlock, SYS_mlock2, SYS_mlockall};

static bool is_skipped(long number) {
    for (size_t i = 0; i < COUNT(skipped) && is_controlled; i++)
        if (skipped[i] == number) return true;
    return false;
}

// Does what the filter would have done if the syscall had not stopped.
static void pass_on(struct thread *t) {
    if (is_skipped(syscall_number(t))) return_from_syscall(t, 0);
    else resume_thread(t);
}

static void call_handler(struct thread *t) {
    long number = syscall_number(t);
    for (size_t i = 0; i < COUNT(rules); i++)
        if (rules[i].number == number) return rules[i].handle(t);
    for (size_t i = 0; i < COUNT(sealed_rules); i++)
        if (sealed_rules[i].number == number) return sealed_rules[i].handle(t);
    for (size_t i = 0; i < COUNT(processor_rules); i++)
        if (processor_rules[i].number == number) return processor_rules[i].handle(t);
    for (size_t i = 0; i < COUNT(account_rules); i++)
        if (account_rules[i].number == number) return account_rules[i].handle(t);
    for (size_t i = 0; i < COUNT(disk_rules); i++)
        if (disk_rules[i].number == number) return is_disk_simulated() ? disk_rules[i].handle(t) : pass_on(t);
    for (size_t i = 0; i < COUNT(conditional_rules); i++) {
        const struct conditional_rule *rule = &conditional_rules[i];
        unsigned arg = (unsigned) syscall_arg(t, rule->arg_index);
        bool matches = rule->match == HAS_ANY_BIT ? arg & rule->value : arg == rule->value;
        if (rule->number == number && matches) return rule->handle(t);
    }
    resume_thread(t);
}

bool stops_only_to_be_watched(long number) {
    for (size_t i = 0; i < COUNT(disk_rules) && !is_disk_simulated(); i++)
        if (disk_rules[i].number == number) return true;
    return false;
}

void dispatch_syscall(struct thread *t) {
    assert_tracer_has_turn();
    long number = syscall_number(t);
    if (number >= 0 && number < MAX_COUNTED_SYSCALL) counters.calls[number]++;
    if (log_level > 1) log_line("thread %d: syscall %ld%s", t->tid, number, t->waits_in_shim ? "" : ", stopped");
    // After an injected syscall, a thread has to enter its own syscall again, and stops a second time.
    if (t->dispatched_pc == REG_PC(&t->registers) && t->dispatched_sp == REG_SP(&t->registers)) {
        t->dispatched_pc = 0;
        return resume_thread(t);
    }
    if (t->deferred_signals) {
        // The signal handler runs before the call, and may change its file.
        forget_call_target();
        if (t->resumption == RESUME_EXECUTE) t->resumption = RESUME_RESTART;
        return resume_thread(t);
    }
    t->resumption = RESUME_EXECUTE;
    if (deschedule_writer(t)) return;
    note_used_file(t);
    if (!wait_before_disk_call(t) && !hold_before_change(t) && !intercept_volume_call(t)) call_handler(t);
}

// Holds a BPF program while it is being built.
struct filter {
    struct sock_filter code[BPF_MAXINSNS];
    unsigned short length;
};

static void add_load(struct filter *f, size_t offset) {
    f->code[f->length++] = (struct sock_filter) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset);
}

// Adds a test of the loaded word, which skips the next `skip` instructions if it fails.
static void add_test(struct filter *f, unsigned short test, unsigned value, unsigned char skip) {
    f->code[f->length++] = (struct sock_filter) BPF_JUMP(BPF_JMP | test | BPF_K, value, 0, skip);
}

static void add_return(struct filter *f, unsigned action) {
    f->code[f->length++] = (struct sock_filter) BPF_STMT(BPF_RET | BPF_K, action);
}

static void add_return_if_equal(struct filter *f, unsigned value, unsigned action) {
    add_test(f, BPF_JEQ, value, 1);
    add_return(f, action);
}

static void add_conditional_rules(struct filter *f) {
    for (size_t i = 0; i < COUNT(conditional_rules); i++) {
        const struct conditional_rule *rule = &conditional_rules[i];
        if (rule->handle == on_shared_mmap && !is_disk_simulated()) continue;
        if (rule->handle == on_set_dumpable && !shared->sealed.simulates_accounts) continue;
        add_test(f, BPF_JEQ, rule->number, 4);
        add_load(f, offsetof(struct seccomp_data, args) + sizeof(uint64_t) * rule->arg_index);
        add_test(f, rule->match == HAS_ANY_BIT ? BPF_JSET : BPF_JEQ, rule->value, 1);
        add_return(f, SECCOMP_RET_TRACE);
        add_load(f, offsetof(struct seccomp_data, nr));
    }
}

// Only the ioctls of terminals and sockets reach the kernel. Those of file systems and devices would change the host,
// or tell where it has put a file, so they fail as they do for a file that does not know them.
static void add_ioctl_rule(struct filter *f) {
    enum { TYPE_MASK = _IOC_TYPEMASK << _IOC_TYPESHIFT, LENGTH = 7 };
    add_test(f, BPF_JEQ, SYS_ioctl, LENGTH);
    add_load(f, offsetof(struct seccomp_data, args[1]));
    f->code[f->length++] = (struct sock_filter) BPF_STMT(BPF_ALU | BPF_AND | BPF_K, TYPE_MASK);
    add_return_if_equal(f, TCGETS & TYPE_MASK, SECCOMP_RET_ALLOW);
    add_return_if_equal(f, SIOCATMARK & TYPE_MASK, SECCOMP_RET_ALLOW);
    add_return(f, SECCOMP_RET_ERRNO | ENOTTY);
}

// Lets a write to a standard stream pass, if it would stop only because other writes take time.
static void add_stream_rule(struct filter *f, int number) {
    enum { LENGTH = 4 };
    if (!is_timed_call(number) || is_disk_simulated() || is_watched_call(number) || may_print(number)) return;
    add_test(f, BPF_JEQ, number, LENGTH);
    add_load(f, offsetof(struct seccomp_data, args[0]));
    add_test(f, BPF_JGE, FIRST_TIMED_FD, 1);
    add_return(f, SECCOMP_RET_TRACE);
    add_return(f, SECCOMP_RET_ALLOW);
}

static bool has_rule(const struct rule *table, size_t count, int number) {
    for (size_t i = 0; i < count; i++)
        if (table[i].number == number) return true;
    return false;
}

// Returns what the filter does with a syscall that matches no conditional rule.
static unsigned action_for(int number) {
    if (has_rule(rules, COUNT(rules), number) || is_volume_call(number) || is_timed_call(number) || may_print(number)
        || (shared->processors && has_rule(processor_rules, COUNT(processor_rules), number))
        || ((is_disk_simulated() || is_watched_call(number)) && has_rule(disk_rules, COUNT(disk_rules), number))
        || (shared->sealed.is_enabled && has_rule(sealed_rules, COUNT(sealed_rules), number))
        || stops_for_used_files(number)
        || (shared->sealed.simulates_accounts && has_rule(account_rules, COUNT(account_rules), number)))
        return SECCOMP_RET_TRACE;
    // An errno of 0 makes the syscall succeed.
    if (is_skipped(number)) return SECCOMP_RET_ERRNO;
    int error = default_error(number);
    return error ? SECCOMP_RET_ERRNO | (unsigned) error : SECCOMP_RET_ALLOW;
}

// Adds one test for each range of numbers that have the same action. The last range also has the syscalls of x32.
static void add_actions(struct filter *f) {
    unsigned action = action_for(0);
    for (int number = 1; number <= SYSCALL_LIMIT; number++) {
        unsigned next = action_for(number);
        if (next == action) continue;
        f->code[f->length++] = (struct sock_filter) BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, (unsigned) number, 1, 0);
        add_return(f, action);
        action = next;
    }
    // The tracer skips a syscall by giving it the number -1, and the filter must not replace its result.
    add_return_if_equal(f, (unsigned) -1, SECCOMP_RET_ALLOW);
    add_return(f, action);
}

bool install_seccomp_filter(void) {
    static struct filter f;
    add_load(&f, offsetof(struct seccomp_data, nr));
    add_return_if_equal(&f, TAKE_SIGNALS, SECCOMP_RET_TRACE);
    // The shim's other syscalls never stop. The upper half of the address identifies it.
    add_load(&f, offsetof(struct seccomp_data, instruction_pointer) + 4);
    add_return_if_equal(&f, SHIM_ADDRESS >> 32, SECCOMP_RET_ALLOW);

    // The syscalls of 32-bit programs have other numbers, so no rule would apply to them.
    add_load(&f, offsetof(struct seccomp_data, arch));
    f.code[f.length++] = (struct sock_filter) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, NATIVE_AUDIT_ARCH, 1, 0);
    add_return(&f, SECCOMP_RET_ERRNO | ENOSYS);

    add_load(&f, offsetof(struct seccomp_data, nr));
    add_conditional_rules(&f);
    add_ioctl_rule(&f);
    add_stream_rule(&f, SYS_write);
    add_stream_rule(&f, SYS_writev);
    add_actions(&f);

    struct sock_fprog program = {f.length, f.code};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}
