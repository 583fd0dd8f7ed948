// Keeps a node's System V IPC and POSIX message queues apart from the host's. ipc_ids.h describes the interface.
#include "machine/ipc_ids.h"

#include "base/log.h"
#include "base/run.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/virtual_pids.h"
#include "shared/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <unistd.h>

// This is higher than the kernel's usual ids, so a program may use both kinds.
enum { FIRST_VIRTUAL_ID = 1 << 30 };

// This has the objects in the order of their virtual ids. `call` is the syscall that creates their kind.
static struct {
    long call;
    int id;
} * known;
static int count;

static bool has_ipc_namespace;

// PostgreSQL takes the key of its shared memory from an inode number, which is the same on all sealed machines.
void enter_ipc_namespace(void) {
    has_ipc_namespace = !unshare(CLONE_NEWIPC);
    if (!has_ipc_namespace) log_line("System V IPC stays that of the host: %s", strerror(errno));
}

static bool must_protect_host(void) { return is_controlled && !has_ipc_namespace; }

static int find_object(long call, int id) {
    int i = 0;
    while (i < count && (known[i].call != call || known[i].id != id)) i++;
    return i;
}

// With a size and flags of 0, each of the three syscalls only looks up a key.
static bool is_key_of_host(long call, key_t key) {
    if (!must_protect_host() || key == IPC_PRIVATE) return false;
    int id = (int) syscall(call, key, 0, 0);
    return id >= 0 && find_object(call, id) == count;
}

void on_ipc_get(struct thread *t) {
    long call = syscall_number(t);
    if (is_key_of_host(call, (key_t) syscall_arg(t, 0))) {
        uint64_t flags = syscall_arg(t, call == SYS_msgget ? 1 : 2);
        return return_from_syscall(t, flags & IPC_CREAT && flags & IPC_EXCL ? -EEXIST : -EACCES);
    }
    int id = (int) inject_syscall(t, call, (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1), syscall_arg(t, 2)});
    if (id < 0) return return_from_syscall(t, id);
    int i = find_object(call, id);
    if (i == count) {
        known = realloc(known, ++count * sizeof *known);
        if (!known) fail("realloc");
        known[i].call = call;
        known[i].id = id;
    }
    return_from_syscall(t, FIRST_VIRTUAL_ID + i);
}

int to_real_ipc_id(int id) {
    if (id >= FIRST_VIRTUAL_ID && id - FIRST_VIRTUAL_ID < count) return known[id - FIRST_VIRTUAL_ID].id;
    return must_protect_host() ? -1 : id;
}

// Programs only check whether an operation has happened at all, so each time is 0 or that of the machine's start.
static void virtualize_times(time_t *first, time_t *second, time_t *third) {
    for (time_t **time = (time_t *[]){first, second, third, NULL}; *time; time++)
        if (**time) **time = (time_t) (clock_origin(CLOCK_REALTIME) / SECOND);
}

// Replaces the times and the process ids in the result of IPC_STAT.
static void virtualize_ipc_status(struct thread *t, uint64_t address) {
    union {
        struct shmid_ds memory;
        struct msqid_ds queue;
        struct semid_ds semaphores;
    } s;
    long call = syscall_number(t);
    size_t size = call == SYS_shmctl ? sizeof s.memory : call == SYS_msgctl ? sizeof s.queue : sizeof s.semaphores;
    if (!read_memory(t, address, &s, size)) return;
    if (call == SYS_shmctl) {
        virtualize_times(&s.memory.shm_atime, &s.memory.shm_dtime, &s.memory.shm_ctime);
        s.memory.shm_cpid = to_virtual_pid(s.memory.shm_cpid);
        s.memory.shm_lpid = to_virtual_pid(s.memory.shm_lpid);
    } else if (call == SYS_msgctl) {
        virtualize_times(&s.queue.msg_stime, &s.queue.msg_rtime, &s.queue.msg_ctime);
        s.queue.msg_lspid = to_virtual_pid(s.queue.msg_lspid);
        s.queue.msg_lrpid = to_virtual_pid(s.queue.msg_lrpid);
    } else {
        virtualize_times(&s.semaphores.sem_otime, &s.semaphores.sem_ctime, NULL);
    }
    write_memory(t, address, &s, size);
}

static bool returns_status(long call, int command) {
    if (call == SYS_shmctl) return command == IPC_STAT || command == SHM_STAT || command == SHM_STAT_ANY;
    if (call == SYS_msgctl) return command == IPC_STAT || command == MSG_STAT || command == MSG_STAT_ANY;
    return call == SYS_semctl && (command == IPC_STAT || command == SEM_STAT || command == SEM_STAT_ANY);
}

void on_ipc_use(struct thread *t) {
    long call = syscall_number(t);
    uint64_t args[6] = {(uint64_t) to_real_ipc_id((int) syscall_arg(t, 0)), syscall_arg(t, 1), syscall_arg(t, 2),
                        syscall_arg(t, 3)};
    int index = call == SYS_semctl ? 2 : 1, command = (int) args[index];
    long result = inject_syscall(t, call, args);
    if (result >= 0 && returns_status(call, command)) virtualize_ipc_status(t, args[index + 1]);
    return_from_syscall(t, call == SYS_semctl && command == GETPID ? to_virtual_pid((pid_t) result) : result);
}

static int compare_names(const void *a, const void *b) { return strcmp(a, b); }

void on_queue_name(struct thread *t) {
    static void *own_names;
    char name[NAME_MAX + 2];
    if (!must_protect_host()) return resume_thread(t);
    read_string(t, syscall_arg(t, 0), name, sizeof name);
    if (tfind(name, &own_names, compare_names)) return resume_thread(t);
    int queue = (int) syscall(SYS_mq_open, name, O_RDONLY | O_CLOEXEC, 0, NULL);
    if (queue >= 0) close(queue);
    if (queue >= 0 || errno == EACCES) return return_from_syscall(t, -EACCES);
    if (syscall_number(t) == SYS_mq_open && syscall_arg(t, 1) & O_CREAT)
        tsearch(strdup(name), &own_names, compare_names);
    resume_thread(t);
}
