// Reads and writes the memory of a traced process. It uses /proc/PID/mem, which works where a container forbids
// process_vm_readv, and which can also write to code.
#pragma once

#include "shared/state.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Copies from the memory of the process of `t`. Returns false unless all bytes could be read.
bool read_memory(struct thread *t, uint64_t address, void *to, size_t size);

// Copies to the memory of the process of `t`. Returns false unless all bytes could be written.
bool write_memory(struct thread *t, uint64_t address, const void *from, size_t size);

// Reads a string, which may end just before an unmapped page. The result is truncated to fit, and is empty if the
// address is invalid.
void read_string(struct thread *t, uint64_t address, char *text, size_t size);

// Returns the address of unused memory in a stopped thread, for the arguments of a syscall. It is about 1 KiB below the
// stack pointer, well past the red zone, or at the far end of the thread's stack for the shim. All callers get the same
// address.
uint64_t scratch_address(struct thread *t);
