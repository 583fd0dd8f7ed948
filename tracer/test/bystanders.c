// Plays a machine with other programs on it, runs a command there, and says whether the command has disturbed them.
// confinement.sh starts it as process 1 of new namespaces, and it refuses to run anywhere else.
#define _GNU_SOURCE
#include <fcntl.h>
#include <mqueue.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { SKIPPED_IDS = 100, KEY = 4711 };

static volatile int *signals;
static int segment;

static void count_signal(int signal) { ++*signals; }

static void export(const char *name, int value) {
    char text[16];
    snprintf(text, sizeof text, "%d", value);
    setenv(name, text, 1);
}

static void describe(pid_t bystander, char *text, size_t size) {
    struct rlimit files;
    char host[65];
    prlimit(bystander, RLIMIT_NOFILE, NULL, &files);
    gethostname(host, sizeof host);
    snprintf(text, size, "signals %d, nice %d %d, I/O priority %ld, files %lu, host %s, segment %d, queue %d", *signals,
             getpriority(PRIO_PROCESS, 1), getpriority(PRIO_PROCESS, bystander), syscall(SYS_ioprio_get, 1, bystander),
             files.rlim_cur, host, shmget(KEY, 0, 0) == segment, mq_open("/bystander", O_RDONLY) >= 0);
}

int main(int argc, char **argv) {
    if (getpid() != 1 || argc < 2) return 2;
    signals = mmap(NULL, sizeof *signals, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    sigaction(SIGWINCH, &(struct sigaction){.sa_handler = count_signal, .sa_flags = SA_RESTART}, NULL);
    // The bystander gets an id that no process has in a fresh PID namespace.
    for (int i = 0; i < SKIPPED_IDS; i++)
        if (fork()) wait(NULL);
        else _exit(0);
    int ends[2];
    if (pipe2(ends, O_CLOEXEC)) return 2;
    pid_t bystander = fork();
    if (!bystander) {
        close(ends[1]);
        _exit((int) read(ends[0], &(char){0}, 1));
    }
    setpgid(bystander, bystander);
    segment = shmget(KEY, 4096, IPC_CREAT | 0600);
    mq_open("/bystander", O_RDWR | O_CREAT, 0600, &(struct mq_attr){.mq_maxmsg = 1, .mq_msgsize = 1});
    export("BYSTANDER", bystander);
    export("SEGMENT", segment);
    char before[256], after[256];
    describe(bystander, before, sizeof before);
    pid_t command = fork();
    if (!command) _exit(execvp(argv[1], argv + 1));
    waitpid(command, NULL, 0);
    // The bystander has handled its signals once it has exited. A zombie still has its priorities and limits.
    close(ends[1]);
    waitid(P_PID, bystander, &(siginfo_t){0}, WEXITED | WNOWAIT);
    describe(bystander, after, sizeof after);
    if (strcmp(before, after)) printf("the machine had: %s\nand now it has: %s\n", before, after);
    else puts("the machine is undisturbed");
    return 0;
}
