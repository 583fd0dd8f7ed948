// Executes the most common instructions of a stopped thread in the tracer. In a virtual machine, a single step costs
// ten times as much as that, because its trap leaves the guest.
#pragma once

#include "arch/registers.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// No instruction is longer.
enum { MAX_INSTRUCTION_SIZE = 16 };

// Gives access to the memory of the thread. Both functions return false where the thread itself would fault.
struct emulated_memory {
    bool (*load)(uint64_t address, void *to, size_t size);
    bool (*store)(uint64_t address, void *from, size_t size);
};

// Changes the registers and the memory exactly as the instruction would. Returns false, with the registers as they
// were, if the thread has to execute it. The thread must not have a shadow stack.
bool emulate_instruction(const unsigned char code[MAX_INSTRUCTION_SIZE], struct registers *r,
                         const struct emulated_memory *memory);
