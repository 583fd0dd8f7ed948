// Gives the programs of a sealed machine the same limits and settings, whoever has started the tracer.
#pragma once

#include "shared/state.h"

#include <stdio.h>

// Replaces what the calling process has inherited: some resource limits, the umask, and ignored and blocked signals.
// Call it before the command is executed.
void reset_inherited_settings(void);

// Handles prlimit64, getrlimit and setrlimit, and resumes the thread.
void on_resource_limit(struct thread *t);

// Writes the text of /proc/PID/limits with the limits that on_resource_limit reports.
void write_limits(FILE *to, char *text, pid_t pid);

// Handles mincore, and resumes the thread. Every page appears to be in memory, whatever the host has cached.
void on_mincore(struct thread *t);
