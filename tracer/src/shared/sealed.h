// Holds what the tracer and the shim both need to seal a machine: its size, and the table that gives files inode
// numbers and times that do not depend on the host. Only the holder of the turn may use the table.
#pragma once

#include "shared/nanos.h"
#include "shared/replaced_files.h"

#include <stdbool.h>
#include <stdint.h>

// A sealed machine has this much memory, of which this much is always free, in bytes.
#define SEALED_MEMORY (8ULL << 30)
#define SEALED_FREE_MEMORY (6ULL << 30)

// Each process appears to have this size, and this much of it resident. statm in machine/identity.c agrees with them.
enum { SEALED_SIZE_KB = 1 << 20, SEALED_RESIDENT_KB = 1 << 16 };

enum {
    MAX_FILES = 1 << 18,  // The table remembers this many files.
    FILE_BUCKETS = 2048,  // The hash table has this many chains.
    DISK_MAJOR = 8,       // The disk has these device numbers.
    DISK_MINOR = 1,
    PROC_MINOR = 22,  // The other file systems have the major number 0, and the minor numbers of mountinfo.
    SYS_MINOR = 23,
    SHM_MINOR = 25,
    DISK_BLOCK_SIZE = 4096,
};

// Describes a file that a program has looked at.
struct known_file {
    uint64_t device, inode;  // These are the host's numbers.
    uint64_t number;         // The files are numbered in the order in which programs first look at them.
    uint64_t last_use;       // So many files were known when a program last looked at this one.
    uint64_t generation;     // This tells files apart that had the same inode. It is 0 if it is unknown.
    int64_t real_mtime;      // While the file has this time on the host,
    int64_t mtime;           // programs see this one.
    uint32_t user, group;    // The ids that chown has given it, or 0 for those of the thread that examines it
    uint32_t next;           // This is the index of the next file in the chain, or 0.
};

// Holds the state of a sealed machine.
struct sealed_machine {
    bool is_enabled;
    bool simulates_accounts;            // machine/accounts.h says to whom files then appear to belong.
    bool watches_files;                 // The tracer watches files that programs may write.
    int64_t real_start;                 // The run began at this real time.
    uint64_t proc_device, sys_device;   // The files on these devices have no meaningful times.
    uint64_t shm_device;                // This is the device of the node's own /dev/shm, or 0.
    uint64_t volume_device;             // The device of the shared volumes, or 0. Only the tracer knows their files.
    char last_import[MAX_PATH_LENGTH];  // The tracer has looked for this path on the host last.
    uint64_t file_count;
    uint32_t last_evicted;
    uint32_t buckets[FILE_BUCKETS];
    struct known_file files[MAX_FILES];  // The first entry is unused.
};

// Holds the fields of struct stat and struct statx that decide what a program sees.
struct file_status {
    uint64_t device, inode;
    uint32_t mode;
    int64_t mtime;
};

// Returns whether the tracer must record the changes to files before the clock jumps to this time. That is the case
// once in each tick of 100 ms, so the time of a file is less than a tick late.
bool must_record_changes(nanos time);

// Adds a file with a new inode number, which hides any earlier one with these numbers. If the table is full, a file
// that no program has looked at for long is forgotten.
struct known_file *add_file(uint64_t device, uint64_t inode);

// Returns the entry of a file, and adds it if it is new.
struct known_file *find_file(uint64_t device, uint64_t inode);

// Returns the inode number that programs see.
uint64_t virtual_inode(const struct known_file *file);

// Extracts the fields from the result of a stat call. `is_statx` says which structure it is.
struct file_status parse_status(const void *result, bool is_statx);

// Returns the real time. The tracer and the shim each define this function.
int64_t host_wall_clock(void);

// Returns whether the kernel has given a file this time during the run. Virtual times, and those that programs choose,
// lie in the real past or the real future. Both must be treated alike, because one becomes the other.
bool is_time_of_real_write(int64_t mtime);

// Returns whether the file has changed during the run, and the tracer has not yet given that change a virtual time.
bool has_unseen_change(const struct file_status *status, const struct known_file *file);

// Replaces everything in the result of a stat call that depends on the host.
void virtualize_status(void *result, bool is_statx, const struct known_file *file);

struct thread;

// Replaces the owner in the result of a thread's stat call, if accounts are simulated.
void virtualize_owner(void *result, bool is_statx, const struct known_file *file, const struct thread *t);

// Returns the index of the argument in which a syscall returns the status of a file, or -1 if it does not.
int status_arg_index(long number);
