// Injects the faults that the controller asks for. faults.h describes the interface.
#include "control/faults.h"

#include "control/node_pipes.h"
#include "core/events.h"
#include "core/signals.h"
#include "core/threads.h"
#include "core/virtual_pids.h"
#include "disk/disk.h"
#include "net/traffic.h"
#include "sched/scheduler.h"
#include "shared/state.h"
#include "syscalls/shared_volumes.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>

void kill_node(void) {
    for (int i = 0; i < process_count; i++)
        if (processes[i].is_alive) kill(processes[i].pid, SIGKILL);
    while (wait4(-1, NULL, __WALL, NULL) > 0 || errno == EINTR) {}
    leave_shared_volumes();
}

static bool is_stopping;

// Does what `docker stop` does first. The supervisor never hears of it, since the node ends with the main process.
static void signal_main_process(int signal, bool is_process_one) {
    struct thread *receiver = NULL;
    pid_t pid = to_real_pid(INIT_PID);
    FOR_EACH_THREAD (t)
        if (!receiver && t->state != EXITED && t->process && t->process->pid == pid) receiver = t;
    if (!receiver) return;
    struct process *p = receiver->process;
    is_stopping = true;
    p->reported_status = &exit_status;
    // Between two runs of the command, and after the only one, the node has no main process that could take its time.
    if (runs_supervisor(pid)) signal = SIGTERM;
    else if (is_process_one && signal != SIGKILL && !is_caught_or_blocked(receiver, signal)) return;
    kill(pid, signal);
    while (signal == SIGKILL && p->is_alive) handle_event(0);
    if (p->is_alive) notice_process_signals(p);
}

void finish_stop(void) {
    if (is_stopping) kill_node();
}

void apply_fault(const struct command *command) {
    switch (command->fault) {
    case FAULT_CLOCK: set_wall_clock(command->clock_offset, command->time); break;
    case FAULT_TEARING_KILL:
        begin_disk_step();
        tear_held_write(command->tear_seed);
        end_disk_step();
        __attribute__((fallthrough));
    case FAULT_KILL:
        kill_node();
        finish_traffic();
        exit(0);
    case FAULT_STOP:
        set_clock_forward(command->time);
        signal_main_process(command->stop_signal, command->is_process_one);
        break;
    case FAULT_END_OF_INPUT: close_input(); break;
    case FAULT_DISK:
        if (command->disk_fault.kind == DISK_POWER_FAILURE) kill_node();
        apply_disk_fault(&command->disk_fault, command->time);
        break;
    }
}
