// Makes the syscalls that name a process, a process group or a user, and prints their outcomes. confinement.sh compares
// those in a node with those in a PID namespace of Linux. The only signals are 0 and SIGWINCH, which is harmless.
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { CHILDREN = 3, IOPRIO_LOWEST = 2 << 13 | 7 };

static volatile sig_atomic_t signals;
static volatile pid_t sender;

// The first child is in the group of its parent, the second leads a group, and the third is in that group.
static struct child {
    pid_t pid;
    int socket;
} children[CHILDREN];

static void count_signal(int signal, siginfo_t *info, void *context) {
    signals++;
    sender = info->si_pid;
}

static const char *outcome(long result) { return result == -1 ? strerror(errno) : "ok"; }

#define SHOW(call) printf("  %s: %s\n", #call, outcome(call))

static char take_signals(void) {
    char count = (char) ('0' + signals);
    signals = 0;
    return count;
}

// Answers each byte with the number of signals since the last one. After the byte 'a', it signals all processes.
static struct child start_child(pid_t group) {
    int ends[2];
    char byte;
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends)) abort();
    pid_t pid = fork();
    if (pid) {
        if (group >= 0) setpgid(pid, group);
        return (struct child){pid, ends[0]};
    }
    while (read(ends[1], &byte, 1) == 1 && byte != 'q') {
        if (byte == 'a') kill(-1, SIGWINCH);
        if (byte == '1') kill(1, SIGWINCH);
        if (write(ends[1], &(char){byte == '?' ? take_signals() : byte}, 1) != 1) abort();
    }
    _exit(0);
}

static char ask(const struct child *child, char byte) {
    return write(child->socket, &byte, 1) == 1 && read(child->socket, &byte, 1) == 1 ? byte : '-';
}

static void end_child(struct child *child, int options) {
    if (write(child->socket, "q", 1) != 1 || waitid(P_PID, child->pid, &(siginfo_t){0}, WEXITED | options)) abort();
    child->socket = -1;
}

static void show_receivers(const char *call, long result) {
    printf("  %s: %s, received by %c", call, outcome(result), take_signals());
    for (int i = 0; i < CHILDREN; i++) printf(" %c", ask(&children[i], '?'));
    putchar('\n');
}

#define SEND(call) show_receivers(#call, call)

static int open_in_proc(const char *format, pid_t pid, int flags) {
    char path[64];
    snprintf(path, sizeof path, format, pid, pid);
    return open(path, flags);
}

// For an id that only names a group, Linux 6.1 fails with EINVAL, and newer versions with ESRCH.
static int open_pidfd(pid_t pid) {
    int pidfd = (int) syscall(SYS_pidfd_open, pid, 0);
    if (pidfd < 0 && errno == EINVAL) errno = ESRCH;
    return pidfd;
}

static long signal_through(int pidfd) { return pidfd < 0 ? -1 : syscall(SYS_pidfd_send_signal, pidfd, SIGWINCH, 0, 0); }

static void send_signals(pid_t pid) {
    siginfo_t info = {.si_code = SI_QUEUE};
    SEND(kill(pid, 0));
    SEND(kill(pid, SIGWINCH));
    SEND(sigqueue(pid, SIGWINCH, (union sigval){0}));
    SEND(syscall(SYS_tkill, pid, SIGWINCH));
    SEND(syscall(SYS_tgkill, pid, pid, SIGWINCH));
    SEND(syscall(SYS_rt_tgsigqueueinfo, pid, pid, SIGWINCH, &info));
    SEND(signal_through(open_pidfd(pid)));
    SEND(signal_through(open_in_proc("/proc/%d", pid, O_RDONLY)));
    // Process 1 is the caller, for which -1 means the other processes.
    SEND(kill(-pid, SIGWINCH));
}

static void change_settings(pid_t pid) {
    struct rlimit files = {200, 200};
    cpu_set_t cpus;
    SHOW(getpgid(pid));
    SHOW(getsid(pid));
    SHOW(setpriority(PRIO_PROCESS, pid, 19));
    SHOW(syscall(SYS_getpriority, PRIO_PROCESS, pid));
    SHOW(setpriority(PRIO_PGRP, pid, 19));
    SHOW(syscall(SYS_ioprio_set, 1, pid, IOPRIO_LOWEST));
    SHOW(syscall(SYS_ioprio_set, 2, pid, IOPRIO_LOWEST));
    SHOW(syscall(SYS_ioprio_get, 1, pid));
    SHOW(prlimit(pid, RLIMIT_NOFILE, &files, NULL));
    SHOW(sched_getscheduler(pid));
    SHOW(sched_setscheduler(pid, SCHED_BATCH, &(struct sched_param){0}));
    SHOW(sched_setparam(pid, &(struct sched_param){0}));
    SHOW(sched_rr_get_interval(pid, &(struct timespec){0}));
    SHOW(sched_getaffinity(pid, sizeof cpus, &cpus));
}

static void inspect(pid_t pid) {
    char byte;
    struct iovec own = {&byte, 1}, other = {(void *) &signals, 1};
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, pid};
    SHOW(process_vm_readv(pid, &own, 1, &other, 1, 0));
    SHOW(syscall(SYS_kcmp, getpid(), pid, 1, 0, 0));
    SHOW(syscall(SYS_get_robust_list, pid, &(void *){0}, &(size_t){0}));
    SHOW(syscall(SYS_capget, &header, (struct __user_cap_data_struct[2]){0}));
    printf("  clock_getcpuclockid: %s\n", strerror(clock_getcpuclockid(pid, &(clockid_t){0})));
    SHOW(open_in_proc("/proc/%d/cmdline", pid, O_RDONLY));
    SHOW(open_in_proc("/proc/%d/task/%d/comm", pid, O_RDONLY));
}

// No signal follows, because the socket is not asynchronous.
static void make_owner(pid_t pid) {
    int s = socket(AF_UNIX, SOCK_DGRAM, 0), owner = 0;
    SHOW(fcntl(s, F_SETOWN, pid));
    SHOW(fcntl(s, F_SETOWN, -pid));
    SHOW(fcntl(s, F_SETOWN_EX, &(struct f_owner_ex){F_OWNER_TID, pid}));
    SHOW(ioctl(s, FIOSETOWN, &pid));
    SHOW(ioctl(s, SIOCSPGRP, &pid));
    if (pid != 1 && !ioctl(s, FIOGETOWN, &owner) && owner) printf("  it is the owner: %d\n", owner == pid);
    close(s);
}

static void name_process(const char *description, pid_t pid) {
    printf("%s\n", description);
    send_signals(pid);
    change_settings(pid);
    inspect(pid);
    make_owner(pid);
}

static void name_many(void) {
    puts("groups and users");
    SEND(kill(0, SIGWINCH));
    SEND(kill(-1, SIGWINCH));
    SEND(kill(-1, 0));
    SEND(kill(-2147483647 - 1, SIGWINCH));
    SEND(ask(&children[1], 'a'));
    SEND(ask(&children[1], '1'));
    printf("  the sender is the child: %d\n", sender == children[1].pid);
    sigqueue(getpid(), SIGWINCH, (union sigval){0});
    printf("  the sender of a queued signal is the caller: %c %d\n", take_signals(), sender == getpid());
    SHOW(setpriority(PRIO_PGRP, 0, 19));
    SHOW(setpriority(PRIO_USER, 0, 19));
    SHOW(syscall(SYS_ioprio_set, 3, getuid(), IOPRIO_LOWEST));
    printf("  the user has the I/O priority %ld\n", syscall(SYS_ioprio_get, 3, getuid()));
    SHOW(setpriority(PRIO_USER, 12345, 19));
}

// The C library passes the kernel's id of a thread, and a program passes the one that gettid has returned.
static void *name_own_thread(void *unused) {
    struct sigevent event = {.sigev_notify = SIGEV_THREAD_ID, .sigev_signo = SIGWINCH, ._sigev_un._tid = gettid()};
    timer_t timer;
    puts("a thread");
    SEND(pthread_kill(pthread_self(), SIGWINCH));
    SEND(syscall(SYS_tgkill, getpid(), gettid(), SIGWINCH));
    SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
    event._sigev_un._tid = atoi(getenv("BYSTANDER"));
    SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
    return NULL;
}

int main(void) {
    if (!getenv("BYSTANDER")) return 2;
    setvbuf(stdout, NULL, _IOLBF, 0);
    sigaction(SIGWINCH, &(struct sigaction){.sa_sigaction = count_signal, .sa_flags = SA_SIGINFO | SA_RESTART}, NULL);
    setpgid(0, 0);
    for (int i = 0; i < CHILDREN; i++) children[i] = start_child(i == 0 ? -1 : i == 1 ? 0 : children[1].pid);
    pthread_t thread;
    pthread_create(&thread, NULL, name_own_thread, NULL);
    pthread_join(thread, NULL);
    name_many();
    name_process("another program", atoi(getenv("BYSTANDER")));
    name_process("an id that nobody has", 4000000);
    name_process("a child", children[0].pid);
    name_process("the leader of a group", children[1].pid);
    name_process("process 1", 1);
    end_child(&children[1], WNOWAIT);
    puts("a zombie that leads a group");
    send_signals(children[1].pid);
    waitpid(children[1].pid, NULL, 0);
    puts("a group whose leader is gone");
    send_signals(children[1].pid);
    change_settings(children[1].pid);
    if (write(children[2].socket, "q", 1) != 1) abort();
    printf("waiting for that group finds its member: %d\n", waitpid(-children[1].pid, NULL, 0) == children[2].pid);
    children[2].socket = -1;
    name_process("a group that is gone", children[1].pid);
    end_child(&children[0], 0);
    SEND(kill(-1, SIGWINCH));
    return 0;
}
