// Decides what stat and statfs return on a sealed machine, in the cases that the shim leaves to the tracer.
//
// Writes are not intercepted. When written_files.h or a program finds a real modification time within the run, the
// change gets the current virtual time. If the file is the node's own, that time is also stored in the file system. It
// then survives a restart, and the next write is noticed however coarse the host's timestamps are.
#pragma once

#include "shared/state.h"

#include <stdbool.h>
#include <stdint.h>

// Declares that only this node uses the files below a directory, so that the tracer may set their times.
void add_own_directory(const char *path);

// Does the same for a mount, but not for other mounts below it.
void add_own_mount(const char *path);

// Does the same for an overlay, which is too large to be searched for recently written files.
void add_own_layer(const char *path);

// The wall clock showed this when the node's previous life last ran. It is 0 if that is not known.
extern nanos end_of_earlier_life;

// Gives a virtual time to a file that has changed before this life, if it is the node's own.
void stamp_file(const char *path);

// Begins to virtualize the status of files, and gives the node's recently written files the current virtual time.
void seal_file_status(void);

// Executes a syscall of the stat family, virtualizes its result, and resumes the thread. `path_index` is the index of
// its path argument, or -1 for fstat.
void return_file_status(struct thread *t, int path_index);

// Says what record_if_changed has found.
enum file_change { FILE_UNCHANGED, FILE_CHANGED, FILE_DELETED };

// Gives the current virtual time to a change of the tracer's open file, unless that change already has a time.
enum file_change record_if_changed(int fd);

// Stores the path by which the tracer reaches what `name`, relative to `dirfd`, means to the thread.
void path_for_tracer(struct thread *t, int dirfd, const char *name, char *path, size_t size);

// Returns the host's device number of the file system that has this path, or 0.
uint64_t device_of(const char *path);

// Returns whether an open file or directory belongs to the node alone.
bool is_own_file(int fd);

// Returns the virtual inode number for an entry of an open directory. `may_be_new` makes it check whether the host has
// reused the inode of a deleted file.
uint64_t inode_of_entry(int directory, const char *name, uint64_t device, uint64_t inode, bool may_be_new);

// Handles fstat, and resumes the thread.
void on_fstat(struct thread *t);

// Handles statfs and fstatfs, and resumes the thread.
void on_statfs(struct thread *t);

// Returns the entry of an open file, or null if `fd` is not valid.
struct known_file *entry_of_file(int fd);
