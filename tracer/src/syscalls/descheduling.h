// Takes the processor from a thread before some writes of its output.
//
// On a real machine, such a write wakes the program that reads the pipe, and an interpreter releases its global lock
// for it. So this is where other threads most often get between the parts of a line that a thread prints without a
// lock, or between a read and a write of shared data. If each thread ran until it waits, that would never happen.
#pragma once

#include "core/threads.h"
#include "shared/state.h"

#include <stdbool.h>

// Returns whether the filter has to stop this syscall for every descriptor, because it may print.
bool may_print(long number);

// Remembers which files are the stdout and the stderr of a process that has just called execve.
void note_output_files(struct process *p);

// Looks at any syscall before its handler does. Returns true if it has dealt with the thread, whose syscall is then
// dispatched again later, or made again in the shim.
bool deschedule_writer(struct thread *t);
