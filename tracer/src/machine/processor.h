// Shows programs a fixed number of processors, whichever of the host's processors their threads run on. Programs size
// their thread pools by that number, and choose shards, arenas and random seeds by the number of their own processor.
// Only one thread runs at a time, so that is always the processor 0.
#pragma once

#include "shared/state.h"

#include <stdio.h>

// An affinity mask of one word has room for this many.
enum { MAX_PROCESSORS = 64 };

// Returns the affinity mask of every thread.
uint64_t processor_mask(void);

// Each of these handles a syscall, and resumes the thread.
void on_getcpu(struct thread *t);
void on_sched_getaffinity(struct thread *t);
void on_sched_setaffinity(struct thread *t);
void on_rseq(struct thread *t);

// Writes the numbers of all processors as a line of Linux's list format, such as 0-7.
void write_processor_list(FILE *to);

// Writes the contents of /proc/cpuinfo.
void write_cpuinfo(FILE *to);

// Returns whether the path in /sys describes another processor, or the caches, topology or frequency of the host's.
bool is_host_processor_path(const char *path);

// Returns whether the path is that of a control group's limit on CPU time, by which runtimes count fewer processors.
bool is_processor_limit_path(const char *path);
