// Handles the syscalls that wait for a file lock, a semaphore or a message queue. Each of them has a nonblocking form,
// which a thread retries whenever another thread has run.
#include "syscalls/handlers.h"

#include "core/memory.h"
#include "core/resume.h"
#include "machine/ipc_ids.h"
#include "shared/clock.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "syscalls/shared_volumes.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/ipc.h>
#include <sys/sem.h>
#include <sys/syscall.h>
#include <time.h>

enum { MAX_OPERATIONS = 128 };

// Changes the arguments so that the syscall does not block. Returns the errno by which it then says that it would have
// blocked.
static int make_nonblocking(struct thread *t, uint64_t args[6]) {
    switch (syscall_number(t)) {
    case SYS_flock: args[1] |= LOCK_NB; return EWOULDBLOCK;
    case SYS_fcntl: args[1] = args[1] == F_SETLKW ? F_SETLK : F_OFD_SETLK; return EAGAIN;
    case SYS_msgsnd: args[3] |= IPC_NOWAIT; return EAGAIN;
    case SYS_msgrcv: args[4] |= IPC_NOWAIT; return ENOMSG;
    case SYS_mq_timedsend:
    case SYS_mq_timedreceive:
        write_memory(t, scratch_address(t), &(struct timespec){0}, sizeof(struct timespec));
        args[4] = scratch_address(t);
        return ETIMEDOUT;
    default: {
        struct sembuf operations[MAX_OPERATIONS];
        size_t size = args[2] * sizeof *operations;
        if (args[2] > MAX_OPERATIONS || !read_memory(t, args[1], operations, size)) return EAGAIN;
        for (uint64_t i = 0; i < args[2]; i++) operations[i].sem_flg |= IPC_NOWAIT;
        write_memory(t, scratch_address(t), operations, size);
        args[1] = scratch_address(t);
        return EAGAIN;
    }
    }
}

static bool may_block(struct thread *t) {
    struct sembuf first;
    switch (syscall_number(t)) {
    case SYS_flock: return !(syscall_arg(t, 1) & LOCK_NB);
    case SYS_msgsnd: return !(syscall_arg(t, 3) & IPC_NOWAIT);
    case SYS_msgrcv: return !(syscall_arg(t, 4) & IPC_NOWAIT);
    case SYS_semop:
    case SYS_semtimedop:
        return read_memory(t, syscall_arg(t, 1), &first, sizeof first) && !(first.sem_flg & IPC_NOWAIT);
    default: return true;
    }
}

static nanos deadline_of(struct thread *t) {
    bool is_queue = syscall_number(t) == SYS_mq_timedsend || syscall_number(t) == SYS_mq_timedreceive;
    uint64_t at = is_queue ? syscall_arg(t, 4) : syscall_number(t) == SYS_semtimedop ? syscall_arg(t, 3) : 0;
    struct timespec time;
    if (!at || !read_memory(t, at, &time, sizeof time)) return NEVER;
    return is_queue ? to_virtual_time(CLOCK_REALTIME, to_nanos(time)) : shared->now + to_nanos(time);
}

static bool is_system_v(long number) {
    return number == SYS_semop || number == SYS_semtimedop || number == SYS_msgsnd || number == SYS_msgrcv;
}

void on_lock_or_queue(struct thread *t) {
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    if (is_system_v(syscall_number(t))) args[0] = (uint64_t) to_real_ipc_id((int) args[0]);
    if (!may_block(t)) {
        set_syscall_arg(t, 0, args[0]);
        return resume_thread(t);
    }
    if (yield_to_lock_waiter(t)) return;
    nanos deadline = t->restart_deadline ? t->restart_deadline : deadline_of(t);
    int would_block = make_nonblocking(t, args);
    // The kernel's own timeout would count real time.
    if (syscall_number(t) == SYS_semtimedop) args[3] = 0;
    long result = inject_syscall(t, syscall_number(t), args);
    note_lock_attempt(t, result == -would_block);
    if (result == -would_block && deadline > shared->now) {
        t->yields++;
        return block_thread(t, WAIT_RETRY, deadline);
    }
    t->restart_deadline = 0;
    t->yields = 0;
    wake_retrying_threads();
    return_from_syscall(t, result);
}
