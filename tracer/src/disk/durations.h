// Lets writes and syncs take virtual time, whether or not the disk is simulated. disk.h has the rest of the interface.
#pragma once

#include "shared/state.h"

#include <stdbool.h>

// A sync takes longer than LOOKAHEAD, so that the node becomes idle meanwhile, and input or a fault can reach it.
#define MIN_SYNC_TIME (LOOKAHEAD + MILLISECOND / 10)
#define MAX_SYNC_TIME (3 * MILLISECOND)

// Returns whether wait_before_disk_call has blocked this thread, whose syscall has therefore not begun.
bool waits_before_call(const struct thread *t);
