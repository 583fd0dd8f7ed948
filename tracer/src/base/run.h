// Holds the settings and the counters of this run that all parts of the tracer use.
#pragma once

#include "shared/nanos.h"

#include <stdbool.h>
#include <stdint.h>

// All random numbers, ids and ports that programs see follow from this seed.
extern uint64_t seed;

// This is true if the command is a node, which another program controls through the protocol.
extern bool is_controlled;

// Syscalls with lower numbers than this are counted.
enum { MAX_COUNTED_SYSCALL = 512 };

// Counts what has happened in this run, for the report and for the controller.
struct counters {
    uint64_t calls[MAX_COUNTED_SYSCALL];  // This counts the syscalls that the tracer handled, by number.
    uint64_t processes;                   // This counts the processes that were started.
    uint64_t threads;                     // This counts the threads that were started, besides the first ones.
    uint64_t written_files;               // This counts how often a file was opened for writing.
    uint64_t ip_socket_calls;             // This counts the calls that gave an IP socket an address or a destination.
    uint64_t busy_waits;                  // This counts how often a thread was parked, or had to pause its syscalls.
    uint64_t debugger_stops;              // This counts how often a thread has stopped for a debugger.

    // The following events depend on real time. If one has happened, the run may not be reproducible.
    uint64_t slept_in_kernel;         // A thread slept in the kernel, or sent a message to another machine.
    uint64_t interrupted_loops;       // A thread was preempted because it computed while no time passed.
    uint64_t spins_for_held_threads;  // A thread was interrupted because it computed while another one was held.
    uint64_t connections;             // The command connected to a program that runs in real time.
    uint64_t real_state;              // A program learned something about the host that differs between runs.
    nanos interrupted_at;             // The first preemption happened at this virtual time.
};

// Any part of the tracer may increment these counters.
extern struct counters counters;
