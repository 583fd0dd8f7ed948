// Measures the real CPU time of the programs that the command starts, without what tracing costs them. Only reports
// show it, so it does not affect the run.
#pragma once

#include "core/threads.h"
#include "shared/nanos.h"

#include <stdio.h>

// All single steps have cost the traced threads this much CPU time.
extern nanos cpu_of_single_steps;

// Notes that a thread of the process has stopped, and that the process had used this much CPU time by then.
void account_stop(const struct process *p, nanos cpu);

// Notes that the last stop of the process has ended a single step, so that all time since the stop before is overhead.
void account_single_step(const struct process *p);

// Assigns a process to the entry for its command line. Call it after execve.
void account_exec(struct process *p);

// Samples the CPU time of all processes. Call it once in each second of virtual time.
void sample_cpu_usage(void);

// Adds the total CPU time of a process that has exited.
void account_exit(struct process *p, nanos cpu);

// Returns the CPU time of a node so far, and stores that of its busiest second of virtual time.
nanos measure_cpu_usage(nanos *busiest_second);

// Writes one JSON object for each program, separated by commas.
void write_cpu_usage(FILE *file);
