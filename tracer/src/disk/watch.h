// Watches the syscalls that change files, so that the controller can aim a kill between two of them. This works without
// a simulated disk, and for files in any directory. disk.h has the rest of the interface.
#pragma once

#include <stdbool.h>
#include <stdint.h>

// Lets these syscalls stop for the tracer. Call this before the command starts.
void watch_changes(void);

// Returns whether watch_changes has been called.
bool watches_changes(void);

// Unless this is null, it gets the controller's answer before each change and sync, and returns whether to hold the
// node.
extern bool (*ask_controller)(void);

// Holds the node before this change, counted from 1, and reports it to the controller. With `skips_writes`, counting
// begins at the first change that is not a write.
void hold_change(uint64_t number, bool skips_writes);
