// Makes the syscalls that could change or reveal the host, and prints their outcomes for confinement.sh. Each would be
// harmless if it got through: its arguments are invalid, or it concerns a namespace that the test has created.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/fs.h>
#include <mqueue.h>
#include <netinet/in.h>
#include <sched.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/timex.h>
#include <sys/wait.h>
#include <unistd.h>

// bystanders.c has created a segment with this key.
enum { KEY = 4711 };

#define SHOW(call) printf("%s: %s\n", #call, (long) (call) == -1 ? strerror(errno) : "ok")

static long call_as_32_bit_program(void) {
#ifdef __x86_64__
    enum { GETPID_OF_I386 = 20 };
    int status;
    if (!fork()) {
        long result = GETPID_OF_I386;
        __asm__ volatile("int $0x80" : "+a"(result) : : "r8", "r9", "r10", "r11", "memory");
        _exit(result > 0);
    }
    // A kernel without support for such programs ends the child with a signal.
    if (wait(&status) > 0 && WIFEXITED(status) && WEXITSTATUS(status)) return 0;
#endif
    errno = ENOSYS;
    return -1;
}

static void change_host(void) {
    enum { CACHESTAT = 451, X32_BIT = 1 << 30 };
    SHOW(sethostname("changed", 7));
    SHOW(setdomainname("changed", 7));
    SHOW(syscall(SYS_settimeofday, NULL, NULL));
    SHOW(syscall(SYS_reboot, 0, 0, 0, NULL));
    SHOW(syscall(SYS_swapoff, ""));
    SHOW(syscall(SYS_delete_module, "", 0));
    SHOW(mount("", "", "", 0, NULL));
    SHOW(umount(""));
    SHOW(unshare(CLONE_NEWUTS));
    SHOW(syscall(SYS_clone3, (uint64_t[8]){CLONE_NEWUSER | CLONE_THREAD}, 64));
    SHOW(setns(-1, 0));
    SHOW(syscall(SYS_keyctl, -1));
    SHOW(syscall(SYS_add_key, NULL, NULL, NULL, 0, 0));
    SHOW(syscall(SYS_bpf, -1, NULL, 0));
    SHOW(syscall(SYS_perf_event_open, NULL, 0, 0, 0, 0));
    SHOW(mknod("", S_IFBLK, makedev(0, 0)));
    SHOW(ioctl(-1, TIOCSTI, ""));
    SHOW(ioctl(-1, FIFREEZE, 0));
    SHOW(syscall(SYS_migrate_pages, 0, 0, NULL, NULL));
    SHOW(syscall(CACHESTAT, -1, NULL, NULL, 0));
    SHOW(syscall(X32_BIT | SYS_getpid));
    SHOW(call_as_32_bit_program());
}

// Nothing is ever written to these files. confinement.sh has created "device" with the numbers 0:0, which no driver
// has.
static void open_files(void) {
    char bystander[32];
    snprintf(bystander, sizeof bystander, "%s/cmdline", getenv("BYSTANDER"));
    SHOW(open("/proc/sys/net/ipv4/ip_default_ttl", O_RDONLY));
    SHOW(open("/proc/sys/net/ipv4/ip_default_ttl", O_WRONLY));
    SHOW(open("//proc/./sys/net/ipv4/ip_default_ttl", O_WRONLY));
    SHOW(creat("/proc/self/../sys/net/ipv4/ip_default_ttl", 0));
    SHOW(open("/proc/self/comm", O_WRONLY));
    SHOW(open("/dev/null", O_WRONLY));
    SHOW(open("scratch/device", O_RDONLY));
    int directory = open("scratch", O_RDONLY), attributes = 0;
    SHOW(ioctl(directory, FS_IOC_GETFLAGS, &attributes));
    printf("attributes %#x\n", attributes);
    SHOW(ioctl(directory, FS_IOC_SETFLAGS, &(int){FS_NOATIME_FL}));
    SHOW(ioctl(directory, FS_IOC_SETFLAGS, &(int){FS_IMMUTABLE_FL}));
    int proc = open("/proc", O_RDONLY);
    SHOW(openat(proc, bystander, O_RDONLY));
    SHOW(fchdir(proc));
    SHOW(open(bystander, O_RDONLY));
    SHOW(access(bystander, F_OK));
    SHOW(open("1/cmdline", O_RDONLY));
    SHOW(open("sys/net/ipv4/ip_default_ttl", O_WRONLY));
}

static void use_ipc(void) {
    struct shmid_ds status;
    SHOW(shmctl(atoi(getenv("SEGMENT")), IPC_RMID, NULL));
    printf("the segment of another program is out of reach: %d\n", shmget(KEY, 0, 0) < 0);
    printf("so is its queue: %d %d\n", mq_open("/bystander", O_RDONLY) < 0, mq_unlink("/bystander") < 0);
    int segment = shmget(KEY + 1, 4096, IPC_CREAT | 0600), set = semget(IPC_PRIVATE, 1, 0600);
    SHOW(shmget(KEY + 1, 0, 0));
    SHOW(shmat(segment, NULL, 0));
    SHOW(shmctl(segment, IPC_STAT, &status));
    printf("creator %d, time %ld\n", status.shm_cpid == getpid(), status.shm_atime);
    SHOW(semop(set, &(struct sembuf){0, 1, 0}, 1));
    printf("last user of the semaphore %d\n", semctl(set, 0, GETPID) == getpid());
    SHOW(mq_open("/own", O_RDWR | O_CREAT, 0600, &(struct mq_attr){.mq_maxmsg = 1, .mq_msgsize = 1}));
    SHOW(mq_unlink("/own"));
}

// These outcomes would depend on who runs the test, and how.
static void use_privileges(void) {
    struct sockaddr_in port_80 = {.sin_family = AF_INET, .sin_port = htons(80)};
    struct rlimit processes;
    struct timex clock = {0};
    unsigned char resident = 0;
    SHOW(bind(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *) &port_80, sizeof port_80));
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3];
    syscall(SYS_capget, &(struct __user_cap_header_struct){_LINUX_CAPABILITY_VERSION_3, 0}, sets);
    printf("may administer the network %u, the system %u\n", sets->permitted >> CAP_NET_ADMIN & 1,
           sets->permitted >> CAP_SYS_ADMIN & 1);
    SHOW(mlock(&resident, 1));
    SHOW(setrlimit(RLIMIT_RTPRIO, &(struct rlimit){0, 1}));
    getrlimit(RLIMIT_NPROC, &processes);
    printf("unlimited processes %d, nice %d, umask %o, SIGHUP is ignored %d\n", processes.rlim_cur == RLIM_INFINITY,
           getpriority(PRIO_PROCESS, 0), umask(0), signal(SIGHUP, SIG_DFL) == SIG_IGN);
    mincore(mmap(NULL, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0), 1, &resident);
    int state = adjtimex(&clock);
    printf("resident %d, state of the clock %d, its error %ld\n", resident, state, clock.maxerror);
}

int main(int argc, char **argv) {
    if (argc != 2 || !getenv("BYSTANDER")) return 2;
    setvbuf(stdout, NULL, _IOLBF, 0);
    if (!strcmp(argv[1], "host")) change_host();
    if (!strcmp(argv[1], "files")) open_files();
    if (!strcmp(argv[1], "ipc")) use_ipc();
    if (!strcmp(argv[1], "privileges")) use_privileges();
    return 0;
}
