// Lets a program open substitutes for the files that would differ between runs or machines.
#pragma once

#include "shared/state.h"

// The program opens this file in place of /etc/hosts.
extern const char *hosts_path;

// Handles execve on a sealed machine, where the program may have to be imported from the host, and resumes the thread.
void on_execve(struct thread *t);

// Handles open, openat, openat2 and creat, and resumes the thread.
void on_open(struct thread *t);

// Returns the flags of open, openat, openat2 or creat, whose path is the argument with this index.
uint64_t open_flags(struct thread *t, int path_index);
