// Reads and writes the memory of a traced process. memory.h describes the interface.
#include "core/memory.h"

#include "arch/registers.h"
#include "core/threads.h"

#include <string.h>
#include <unistd.h>

bool read_memory(struct thread *t, uint64_t address, void *to, size_t size) {
    return pread(t->process->mem_fd, to, size, (off_t) address) == (ssize_t) size;
}

bool write_memory(struct thread *t, uint64_t address, const void *from, size_t size) {
    return pwrite(t->process->mem_fd, from, size, (off_t) address) == (ssize_t) size;
}

void read_string(struct thread *t, uint64_t address, char *text, size_t size) {
    size_t room = 4096 - address % 4096;
    memset(text, 0, size);
    if (!read_memory(t, address, text, room < size ? room : size - 1) || room >= size || memchr(text, 0, room)) return;
    read_memory(t, address + room, text + room, size - 1 - room);
}

uint64_t scratch_address(struct thread *t) {
    // A goroutine that waits in the shim may have less room below its stack pointer.
    if (t->waits_in_shim) return ((uint64_t) shared->shim_stacks[thread_index(t)] + 63) & ~63ULL;
    return (REG_SP(&t->registers) - 1024) & ~63ULL;
}
