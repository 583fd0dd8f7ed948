// Keeps programs from opening the host's devices, other processes in /proc, and the kernel's settings for writing.
#pragma once

#include "shared/state.h"

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>

// Describes the file that a program is about to open.
struct open_target {
    // For a file in /proc or /sys, or a random device, this is its usual path, with the kernel's ids. It has no links,
    // however the program has reached the file. For any other file, it is the program's own name.
    char path[PATH_MAX];
    bool has_virtual_id;  // The kernel would not understand the program's own name.
    int error;            // The program may not open the file, and gets this errno. Otherwise this is 0.
};

// Notes the devices of /proc and /sys, by which the shim and find_open_target recognize their files.
void find_kernel_file_systems(void);

// Finds out what the path in the thread's argument at `index` leads to, if it is opened with these flags.
void find_open_target(struct thread *t, int index, uint64_t flags, struct open_target *target);

// Returns whether writing to the usual path of a file would change a setting of the host.
bool is_host_setting(const char *path);
