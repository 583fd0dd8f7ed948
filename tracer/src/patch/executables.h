// Inspects the code that a process has mapped, and patches what would get time or randomness without a syscall.
#pragma once

#include "shared/state.h"

#include <stdint.h>

// Finds out whether a new program is written in Go or C++, and patches it. `headers` is the value of AT_PHDR.
void inspect_executable(struct thread *t, uint64_t headers);

// Patches the C++ library if that is the file which the process opened last. Call it before each open: the dynamic
// linker maps one library before it opens the next file. Also notes if that file is the runtime of .NET.
void inspect_last_library(struct thread *t, const char *opened_next);
