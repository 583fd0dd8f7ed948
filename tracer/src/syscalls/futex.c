// Handles the futex calls that the shim does not handle, above all those on futexes that processes share. futex.h
// describes the interface.
#include "syscalls/futex.h"

#include "base/log.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "patch/redirect.h"
#include "shared/futex_queue.h"
#include "shared/run_queue.h"

#include <errno.h>
#include <linux/futex.h>
#include <stdio.h>
#include <time.h>

// This bit marks the key of a futex in a shared mapping.
#define SHARED_KEY (1UL << 63)

// Processes may map shared memory at different addresses, so the key of a shared futex consists of the inode and the
// position in the file.
static uint64_t futex_key(struct thread *t, uint64_t address, uint64_t operation) {
    enum { FILE_BITS = 24, POSITION_BITS = 39 };
    char line[512], share;
    uint64_t from, to, offset, inode;
    snprintf(line, sizeof line, "/proc/%d/maps", t->process->pid);
    FILE *maps = operation & FUTEX_PRIVATE_FLAG ? NULL : fopen(line, "r");
    uint64_t found = address | t->address_space;
    while (maps && fgets(line, sizeof line, maps)) {
        if (sscanf(line, "%lx-%lx %*3c%c %lx %*s %lu", &from, &to, &share, &offset, &inode) != 5 || address < from
            || address >= to)
            continue;
        uint64_t file = inode & ((1UL << FILE_BITS) - 1),
                 position = (address - from + offset) & ((1UL << POSITION_BITS) - 1);
        if (share == 's') found = SHARED_KEY | file << POSITION_BITS | position;
        break;
    }
    if (maps) fclose(maps);
    return found;
}

// Implements FUTEX_WAKE_OP.
static long wake_op(struct thread *t, const uint64_t args[6], uint64_t key, uint64_t second) {
    uint32_t code = (uint32_t) args[5], old;
    int operand = (int) (code << 8) >> 20, compared = (int) (code << 20) >> 20;
    if (code >> 28 & FUTEX_OP_OPARG_SHIFT) operand = 1 << (operand & 31);
    if (!read_memory(t, args[4], &old, sizeof old)) return -EFAULT;
    int value = (int) old;
    uint32_t results[] = {[FUTEX_OP_SET] = operand,
                          [FUTEX_OP_ADD] = old + operand,
                          [FUTEX_OP_OR] = old | operand,
                          [FUTEX_OP_ANDN] = old & ~operand,
                          [FUTEX_OP_XOR] = old ^ operand};
    bool comparisons[] = {
        [FUTEX_OP_CMP_EQ] = value == compared,
        [FUTEX_OP_CMP_NE] = value != compared,
        [FUTEX_OP_CMP_LT] = value<compared, [FUTEX_OP_CMP_LE] = value <= compared, [FUTEX_OP_CMP_GT] = value> compared,
        [FUTEX_OP_CMP_GE] = value >= compared};
    uint32_t operation = code >> 28 & 7, comparison = code >> 24 & 15;
    if (operation >= sizeof results / sizeof *results || comparison >= sizeof comparisons) return -ENOSYS;
    write_memory(t, args[4], &results[operation], sizeof old);
    int woken = wake_futex(key, ~0u, (int) args[2]);
    return woken + (comparisons[comparison] ? wake_futex(second, ~0u, (int) args[3]) : 0);
}

void on_futex(struct thread *t) {
    if (redirect_to_shim(t)) return;
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    int value, operation = (int) args[1] & FUTEX_CMD_MASK;
    struct timespec timeout;
    if (!read_memory(t, args[0], &value, sizeof value)) return return_from_syscall(t, -EFAULT);
    bool has_second = operation == FUTEX_REQUEUE || operation == FUTEX_CMP_REQUEUE || operation == FUTEX_WAKE_OP;
    uint64_t key = futex_key(t, args[0], args[1]), second = has_second ? futex_key(t, args[4], args[1]) : 0;
    // Operations that do not wait have a count in place of the timeout, and ignore what is read here.
    bool has_timeout = args[3] && read_memory(t, args[3], &timeout, sizeof timeout);
    long result = operation == FUTEX_WAKE_OP
                      ? wake_op(t, args, key, second)
                      : emulate_futex(t, args, key, second, value, has_timeout ? &timeout : NULL);
    if (result == FUTEX_UNSUPPORTED) {
        // These are the priority-inheritance operations, which are rarely used.
        log_line("futex operation %ld runs in the kernel", (long) args[1]);
        resume_thread(t);
    } else if (result != FUTEX_BLOCKED) {
        return_from_syscall(t, result);
    }
}

static bool waits_for_futex(const struct thread *t) { return t->state == BLOCKED && t->reason == WAIT_FUTEX; }

bool waits_for_shared_futex(const struct thread *t) { return waits_for_futex(t) && t->futex_key & SHARED_KEY; }

void wake_if_futex_changed(struct thread *t) {
    int value;
    if (waits_for_futex(t) && read_memory(t, t->futex_address, &value, sizeof value) && value != t->futex_value)
        make_ready(t, RESUME_RETURN, 0);
}

void wake_changed_futexes(void) {
    FOR_EACH_THREAD (t) wake_if_futex_changed(t);
}
