// Copies files and directories of the host for a node.
#pragma once

#include <stdbool.h>
#include <sys/stat.h>

// Copies a regular file with this status to a new path. Does nothing if the file cannot be read.
void copy_file(const char *from, const char *to, const struct stat *s);

// Returns whether a directory has at most 10,000 entries, whose files occupy at most 256 MiB.
bool is_small_directory(const char *path);

// Copies a directory to a new path, with the modes and modification times, and with the owners if that is permitted. It
// leaves out sockets, pipes, devices, and what it cannot read.
void copy_directory(const char *from, const char *to);
