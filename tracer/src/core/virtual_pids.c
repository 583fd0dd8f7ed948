// Maps the kernel's process and thread ids to virtual ones that follow from the seed. virtual_pids.h describes the
// interface.
#include "core/virtual_pids.h"

#include "base/log.h"
#include "base/proc.h"
#include "base/run.h"
#include "core/threads.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

// This has the kernel's ids in the order of the virtual ones. If the kernel has reused an id, its last entry counts.
static pid_t *real_pids;
static int count;

// The kernel's id of the process whose virtual id is INIT_PID, or 0
static pid_t process_one;

// The first virtual id is the tracer's.
static int first_vpid(void) { return 5000000 + (int) (seed % 1000) * 1000; }

int assign_vpid(pid_t pid) {
    if (!count) {
        real_pids = malloc(sizeof *real_pids);
        if (!real_pids) fail("malloc");
        real_pids[count++] = getpid();
    }
    // The array doubles whenever its length reaches a power of two.
    if (!(count & (count - 1))) real_pids = realloc(real_pids, 2 * count * sizeof *real_pids);
    if (!real_pids) fail("realloc");
    real_pids[count] = pid;
    if (pid == process_one) process_one = 0;
    return first_vpid() + count++;
}

void assign_init_pid(pid_t pid) { process_one = pid; }

// The parent of process 1 still knows it by this id.
static int vpid_at_birth(pid_t pid) {
    for (int i = count; i-- > 0;)
        if (real_pids[i] == pid) return first_vpid() + i;
    return first_vpid();
}

int to_virtual_pid(pid_t pid) {
    if (pid <= 0 || pid > MAX_REAL_PID) return pid;
    return pid == process_one ? INIT_PID : vpid_at_birth(pid);
}

bool runs_supervisor(pid_t pid) {
    char link[32];
    struct stat program, own;
    snprintf(link, sizeof link, "/proc/%d/exe", pid);
    return !stat(link, &program) && !stat("/proc/self/exe", &own) && program.st_dev == own.st_dev
           && program.st_ino == own.st_ino;
}

// To restart a service, the supervisor stays as the first process, and runs the service as its only child.
static pid_t find_init(void) {
    bool is_supervised = runs_supervisor(processes[0].pid);
    for (struct process *p = processes; is_supervised && p < processes + process_count; p++)
        if (p->is_alive && p->ppid == processes[0].pid) return p->pid;
    return processes[0].pid;
}

pid_t to_former_pid(int id) {
    if (id == INIT_PID) return find_init();
    if (id <= 0 || (id <= MAX_REAL_PID && is_own_pid(id))) return id;
    int i = id - first_vpid();
    return i > 0 && i < count && vpid_at_birth(real_pids[i]) == id ? real_pids[i] : UNUSED_PID;
}

// The tracer hears nothing of a process after its exit, and the host's init reaps an orphan at any moment. So a zombie
// counts only while its parent belongs to the run.
bool is_own_pid(pid_t pid) {
    if (find_thread(pid)) return true;
    if (to_virtual_pid(pid) <= first_vpid()) return false;
    char text[512];
    const char *parent = read_proc(text, sizeof text, "%d/status", pid) ? strstr(text, "\nPPid:") : NULL;
    return parent && find_thread(atoi(parent + strlen("\nPPid:")));
}

pid_t to_real_pid(int id) {
    pid_t pid = to_former_pid(id);
    return pid <= 0 || is_own_pid(pid) ? pid : UNUSED_PID;
}

pid_t to_visible_pid(int id) {
    return id == first_vpid() || (id == getpid() && id != INIT_PID) ? getpid() : to_real_pid(id);
}

// The kernel does not reuse the id of a group that has a member.
pid_t to_real_group(int id) {
    pid_t group = to_former_pid(id);
    if (group <= 0 || is_own_pid(group)) return group;
    for (struct process *p = processes; p < processes + process_count; p++)
        if (p->is_alive && getpgid(p->pid) == group) return group;
    return UNUSED_PID;
}
