// Keeps the tables of the traced threads and processes. The tracer must have the turn to change them.
#pragma once

#include "shared/nanos.h"
#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

// Holds the action for a signal, in the layout of rt_sigaction.
struct signal_action {
    uint64_t handler, flags, restorer, mask;
};

enum { MAX_GROUPS = 64 };

// Holds the supplementary groups of a process.
struct group_list {
    int count;
    uint32_t ids[MAX_GROUPS];
};

// Identifies a file, a pipe or a terminal on the host.
struct file_id {
    uint64_t device, inode;
};

// Describes a traced process. Only the tracer sees this table.
struct process {
    pid_t pid, ppid;               // These are the kernel's ids of the process and of its parent.
    bool is_alive;                 // Otherwise the slot is free.
    bool is_subreaper;             // It adopts the orphans among its descendants.
    int pidfd;                     // The tracer copies file descriptors through this pidfd.
    int mem_fd;                    // This is /proc/PID/mem.
    uint64_t random_state;         // The random bytes of the process come from this state.
    uint64_t shim_entry;           // This is the address of shim_enter, or 0 without a shim.
    uint64_t syscall_instruction;  // This syscall instruction in the shim is never patched. It may be 0.
    uint64_t next_stub;            // The next stub goes to this address, unless it is 0.
    uint64_t tried_sites[256];     // This caches the syscall instructions that patch/ has looked at.
    bool loads_random_device;      // The file that the process opened last is the C++ library.
    bool has_loaded_program;       // It has called execve, and so is no mere copy of its parent.
    bool is_go;                    // Its program is written in Go.
    int counter_reads;             // This counts the first reads of the cycle counter since execve.
    bool has_readiness_fd;         // The tracer has tried to give it READINESS_FD.
    bool shares_memory;            // It shares the memory of its parent, until it calls execve.
    pid_t vfork_parent;            // This thread waits until the process calls execve or exits, unless it is 0.
    struct group_list groups;      // It sees these supplementary groups, if accounts are simulated.
    struct program *program;       // Its CPU time is added to this entry, unless that is null.
    int *reported_status;          // Its wait status is stored here when it exits, unless that is null.
    nanos start_time;              // It was created at this virtual time.
    nanos cpu;                     // It had used this much CPU time at the last sample.
    int seconds;                   // Its CPU time has been sampled this many times.

    // The program has set this action for SIGSEGV.
    struct signal_action fault_action;

    // These were its stdout and its stderr when its program started.
    struct file_id output_files[2];
};

enum { MAX_PROCESSES = 1024 };

// This is the process table. Its first entry is the command itself.
extern struct process processes[];

// This many slots of `processes` have ever been used.
extern int process_count;

// This is the wait status of the command, or -1 while the command runs.
extern int exit_status;

// Returns the thread with this kernel id, or null if there is none.
struct thread *find_thread(pid_t tid);

// Returns the thread with this kernel id, and adds it if it is new. A new thread has no process until the caller calls
// join_process, because its first stop may be reported before its parent's clone event.
struct thread *find_or_add_thread(pid_t tid);

// Makes `t` a thread of `p`.
void join_process(struct thread *t, struct process *p);

// Opens the memory of a process. Call it again after execve, because the open file keeps referring to the old memory.
void open_memory(struct process *p);

// Adds a process to the table. Both arguments are ids of the kernel.
struct process *add_process(pid_t pid, pid_t ppid);

// Frees the slot of a thread, and takes the turn and the tables from it if it had them.
void remove_thread(struct thread *t);

// Marks the other threads of the process of `t` as EXITING. Call it when the kernel is about to terminate them.
void mark_siblings_exiting(struct thread *t);

// Returns the exit code that a shell would report for a wait status.
int exit_code(int status);

// Returns the state letter from /proc/PID/stat, such as R, S or Z, or '?' if the thread is gone.
char state_in_kernel(struct thread *t);
