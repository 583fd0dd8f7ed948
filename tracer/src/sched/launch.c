// Starts the command under the tracer. launch.h describes the interface.
#include "sched/launch.h"

#include "base/log.h"
#include "base/permissions.h"
#include "base/run.h"
#include "core/events.h"
#include "core/observer.h"
#include "core/threads.h"
#include "machine/accounts.h"
#include "machine/limits.h"
#include "patch/cycle_counter.h"
#include "sched/scheduler.h"
#include "sched/stops.h"
#include "sched/user.h"
#include "shared/replaced_files.h"
#include "shared/run_queue.h"
#include "shared/state.h"
#include "syscalls/table.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/ptrace.h>
#include <unistd.h>

// These are the exit codes that a shell would give.
enum { NOT_STARTED = 126, NOT_FOUND = 127 };

// Go hashes map keys with AES instructions, which give different results on arm64 and on x86-64. That hash also seeds
// its random numbers.
static void disable_go_aes_hash(void) {
    char *chosen = getenv("GODEBUG"), *all;
    if (asprintf(&all, "cpu.aes=off%s%s", chosen ? "," : "", chosen ? chosen : "") < 0 || setenv("GODEBUG", all, 1))
        fail("GODEBUG");
}

static int compare_variables(const void *a, const void *b) { return strcmp(*(char *const *) a, *(char *const *) b); }

// The order of the environment depends on the program that has started the tracer, and on its other variables.
static void sort_environment(void) {
    size_t count = 0;
    while (environ[count]) count++;
    qsort(environ, count, sizeof *environ, compare_variables);
}

// Runs in the child. It waits for a byte on `may_start`, which says that the tracer has attached.
static void execute(char **command, int may_start) {
    char byte;
    // Where a container forbids this, addresses differ from run to run, and programs that sort by address may, too.
    if (personality(ADDR_NO_RANDOMIZE) < 0) log_line("addresses stay random");
    // A node may signal its whole process group, which must not include the tracer.
    if (is_controlled) setpgid(0, 0);
    signal(SIGPIPE, SIG_DFL);
    disable_go_aes_hash();
    if (shared->sealed.is_enabled) {
        sort_environment();
        reset_inherited_settings();
    }
    if (read(may_start, &byte, 1) != 1) _exit(NOT_STARTED);
    // Only an image has a file with the supervisor's name.
    bool is_own_program = !strcmp(command[0], SERVICE_STARTER) && access(SERVICE_STARTER, F_OK);
    switch_user(command);
    if (!install_observer_filter() || !install_seccomp_filter()) {
        perror("seccomp");
        _exit(NOT_STARTED);
    }
    execvp(is_own_program ? "/proc/self/exe" : command[0], command);
    fprintf(stderr, "%s: %s\n", command[0], strerror(errno));
    _exit(NOT_FOUND);
}

void launch(char **command, const int *files, int count, int *status) {
    // The reader of these pipes runs in real time, so the program should never have to wait for it.
    fcntl(1, F_SETPIPE_SZ, PIPE_SIZE);
    // A node has pipes of its own, and Linux limits the total size of an ordinary user's pipes.
    if (!is_controlled) fcntl(2, F_SETPIPE_SZ, PIPE_SIZE);
    hide_cycle_counter();
    int start[2];
    if (pipe2(start, O_CLOEXEC)) fail("pipe");
    pid_t pid = fork();
    if (pid < 0) fail("fork");
    if (!pid) {
        close(start[1]);
        for (int i = 0; i < count; i++) dup2(files[i], i < 3 ? i : OUTPUT_FDS + i - 3);
        execute(command, start[0]);
    }
    close(start[0]);
    long options = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK
                   | PTRACE_O_TRACEVFORKDONE | PTRACE_O_TRACEEXEC | PTRACE_O_EXITKILL | PTRACE_O_TRACESYSGOOD;
    if (ptrace(PTRACE_SEIZE, pid, 0, options) < 0) fail_to_trace(pid);
    struct thread *t = find_or_add_thread(pid);
    join_process(t, add_process(pid, getpid()));
    t->process->reported_status = status;
    give_first_account(t);
    t->has_stopped = true;
    begin_turn(t);

    start_receiving_events(on_ptrace_event);
    if (write(start[1], "", 1) != 1) fail("write");
    close(start[1]);
    wait_for_turn();
}
