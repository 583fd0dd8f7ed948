// Gives a node its own /tmp, /var/tmp, /run and /dev/shm, in a mount namespace that it shares with its tracer.
#pragma once

#include <stdbool.h>

// Keeps a path of the user visible if it lies in one of those directories, together with everything else in the same
// top-level entry. Call it before enter_mount_namespace. A path that does not exist is ignored.
void keep_path(const char *path);

// Does the same for a file that the tracer will write, and creates that file if it is missing.
void keep_output_file(const char *path);

// Lets the node find a directory of the host in /run/glomers, under the last component of this path. Call it before
// enter_mount_namespace.
void give_directory(const char *path);

// These two steps of enter_mount_namespace come before and after the mounts that hide those directories.
void open_given_directories(void);
void mount_given_directories(void);

// Makes a mount and all mounts below it read-only. Returns false, with errno set, if that fails.
bool try_to_make_read_only(const char *target);

// Mounts subdirectories of `directory` as /tmp and /var/tmp, and empty file systems as /run and /dev/shm. The working
// directory, the program and the directories in PATH stay shared. The node gets copies of the other paths in the
// command and in the environment. If this machine forbids the mounts, it says so on stderr, and the node shares the
// host's directories; after give_directory, the tracer exits instead. The tracer must have only one thread.
void enter_mount_namespace(const char *directory, char **command);

// Is called before a program uses a path. If its top-level entry in /tmp exists only on the host, the node gets a copy,
// so that programs find the user's files but share nothing. A large directory is linked read-only instead. A directory
// of the host's /run is created empty.
void import_host_entry(const char *path);
