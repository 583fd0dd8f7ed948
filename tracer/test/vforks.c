// Starts children with vfork, while the kernel is in no hurry to wake their parent. vforks.sh runs this program.
#define _GNU_SOURCE
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CHILDREN = 20 };

static void use_policy(int policy) { sched_setscheduler(0, policy, &(struct sched_param){0}); }

static void start_child(char *program, int executes) {
    // NOLINTNEXTLINE: vfork is what this program tests.
    if (vfork()) return;
    use_policy(SCHED_OTHER);
    if (executes) execl(program, program, "child", NULL);
    _exit(0);
}

int main(int count, char **arguments) {
    if (count != 2) return 2;
    if (!strcmp(arguments[1], "child")) {
        sched_yield();
        return write(STDOUT_FILENO, "c", 1) != 1;
    }
    // Such a process preempts no other when it wakes up. With SCHED_IDLE, it would starve on a busy machine.
    use_policy(SCHED_BATCH);
    for (int i = 0; i < CHILDREN; i++) {
        start_child(arguments[0], !strcmp(arguments[1], "exec"));
        if (write(STDOUT_FILENO, "p", 1) != 1) return 1;
        wait(NULL);
    }
    return 0;
}
