// Decides which files in /proc and /sys a sealed machine has. Most of them describe the host's hardware or measure its
// load, so a file appears to be missing unless it is known to be simulated or constant. The tracer's own files are
// hidden on every machine.
#pragma once

#include <stdbool.h>

// Returns whether an absolute path must appear to be missing. Process ids in it must be those of the kernel.
bool is_hidden_path(const char *path);
