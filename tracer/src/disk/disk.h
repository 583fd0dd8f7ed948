// Simulates the disk under a node's data directory. docs/machine.md describes the model, and DESIGN.md how it is
// implemented. Other layers include only this header. Unless a comment says otherwise, a function whose name begins
// with on_ handles a syscall and resumes or blocks the thread.
#pragma once

#include "protocol/disk_lines.h"
#include "shared/state.h"

#include <linux/aio_abi.h>
#include <stdbool.h>
#include <stdint.h>

// Simulates the disk for all files below this directory. Exits if the directory does not exist.
void simulate_disk_in(const char *path);

// Lets all syncs take time, and the writes below this directory and in shared volumes. If the disk is simulated, it
// must have the same directory. Exits if the directory does not exist.
void time_disk_calls_in(const char *path);

// Says whether a mount shows a volume that nodes share, a tmpfs, or anything else.
enum mount_kind { SHARED_MOUNT, MEMORY_MOUNT, OTHER_MOUNT };

// Declares that the files below a mount point are those below `source`, which may lie on the disk. Keeps both pointers.
void add_path_alias(const char *mount_point, const char *source, enum mount_kind kind);

// Keeps the state of the disk in this file, so that the next life of the node can continue with it. Call this before
// the tracer enters any namespace.
void keep_disk_state_in(const char *path);

// Chooses the model, which is "ext4" or "posix". Exits if it is neither.
void choose_disk_model(const char *name);

// Adds a fault that start_disk applies. Exits if the text is malformed. Returns whether it is a power failure.
bool add_initial_disk_fault(const char *text);

// Loads the state, and applies the initial faults. Call it after the tracer has entered its namespaces, and before the
// command starts.
void start_disk(void);

// Returns whether simulate_disk_in has been called.
bool is_disk_simulated(void);

// Call these before the node runs, and when it is idle again. Only in between may the state be inconsistent, so the
// next life starts with a durable disk if the tracer ends then.
void begin_disk_step(void);
void end_disk_step(void);

// Begins or ends a fault at this time. Before a power failure, all processes of the node must have ended, and the
// tracer exits afterwards. Only the faults of watch.h work without a simulated disk.
void apply_disk_fault(const struct disk_fault *fault, nanos time);

// Returns whether a syscall has to stop because it may change a file, and the changes are watched.
bool is_watched_call(long number);

// Looks at any syscall before its handler does. Returns true, and has blocked the thread, if the controller wants the
// node to wait before this change of a file. The syscall is then dispatched again later.
bool hold_before_change(struct thread *t);

// Returns whether a syscall has to stop because it may take time.
bool is_timed_call(long number);

// Writes to the standard streams take no time, so that messages and log lines need no stop.
enum { FIRST_TIMED_FD = 3 };

// Looks at any syscall before its handler does. Returns true, and has blocked the thread, if the syscall takes time. It
// is dispatched again afterwards, so other threads find the old content of the file meanwhile.
bool wait_before_disk_call(struct thread *t);

// Returns the number of free blocks of 4096 bytes, or -1 if the disk is not full.
off_t free_disk_blocks(void);

// Handles write, its variants, sendfile, splice and copy_file_range, and returns true, if their target is on the disk.
// Otherwise this returns false, and leaves the thread as it is.
bool handle_disk_write(struct thread *t);

// If the node is held before a write of several pages, this writes only the first ones. The node must be killed next.
// Linux does the same, because it looks for a fatal signal before it copies each folio, which can be a single page,
// into the page cache. The seed decides how many pages are written. With 0, it is the first half.
void tear_held_write(uint64_t seed);

// Returns whether a file descriptor of a program refers to a regular file on the disk.
bool is_on_disk(struct thread *t, int fd);

// Handles truncate, ftruncate and fallocate.
void on_resize(struct thread *t);

// Handles mmap with MAP_SHARED.
void on_shared_mmap(struct thread *t);

// Handles fsync, fdatasync, sync and syncfs. The real disk is not synced.
void on_sync(struct thread *t);

// Handles msync.
void on_msync(struct thread *t);

// Handles sync_file_range.
void on_sync_file_range(struct thread *t);

// Makes a thread ready whose deadline has come, and completes its sync. Returns false unless it waits for the disk.
bool end_disk_wait(struct thread *t);

// Handles mkdir, rmdir, unlink, rename, link, symlink and their variants.
void on_name_change(struct thread *t);

// Prepares for an open that may create or truncate a file. `name` is the address of the path in the program. This does
// not resume the thread, and does nothing unless the disk is simulated.
void before_open(struct thread *t, int dirfd, uint64_t name, uint64_t flags);

// Prepares for a request of io_submit, and may shorten it. Returns a negative errno if the request must fail, and 0
// otherwise. This does nothing unless the disk is simulated.
long before_async_request(struct thread *t, struct iocb *request);

// Notes that a request has completed, and returns the result that the program must get.
long after_async_request(struct thread *t, const struct iocb *request, long result);
