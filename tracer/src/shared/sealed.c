// Gives files inode numbers and times that do not depend on the host. sealed.h describes the interface.
#include "shared/sealed.h"

#include "shared/clock.h"
#include "shared/state.h"

#include <sys/stat.h>
#include <sys/syscall.h>

bool must_record_changes(nanos time) {
    const nanos tick = 100 * MILLISECOND;
    return shared->sealed.watches_files && time / tick > shared->now / tick;
}

static uint32_t *bucket_of(uint64_t inode) { return &shared->sealed.buckets[inode % FILE_BUCKETS]; }

// Frees an entry, and returns its index. It takes the entries in turn, but skips those that programs still look at.
static uint32_t evict_file(void) {
    enum { MAX_SKIPPED = 4096 };
    struct known_file *files = shared->sealed.files;
    uint32_t index = 0;
    for (int i = 0; i < MAX_SKIPPED; i++) {
        index = shared->sealed.last_evicted = shared->sealed.last_evicted % (MAX_FILES - 1) + 1;
        if (shared->sealed.file_count - files[index].last_use > MAX_FILES / 2) break;
    }
    uint32_t *link = bucket_of(files[index].inode);
    while (*link && *link != index) link = &files[*link].next;
    if (*link) *link = files[index].next;
    return index;
}

struct known_file *add_file(uint64_t device, uint64_t inode) {
    uint64_t number = ++shared->sealed.file_count;
    uint32_t index = number < MAX_FILES ? (uint32_t) number : evict_file();
    struct known_file *file = &shared->sealed.files[index];
    // For a compound literal, GCC would call memset on arm64, which the shim does not have.
    file->device = device;
    file->inode = inode;
    file->number = file->last_use = number;
    file->generation = 0;
    file->user = file->group = 0;
    file->real_mtime = file->mtime = 0;
    file->next = *bucket_of(inode);
    // The entry is linked last, because the thread may be killed at any instruction.
    __atomic_store_n(bucket_of(inode), index, __ATOMIC_RELEASE);
    return file;
}

struct known_file *find_file(uint64_t device, uint64_t inode) {
    for (uint32_t i = *bucket_of(inode); i; i = shared->sealed.files[i].next) {
        struct known_file *file = &shared->sealed.files[i];
        if (file->device != device || file->inode != inode) continue;
        file->last_use = shared->sealed.file_count;
        return file;
    }
    return add_file(device, inode);
}

// Low numbers have special meanings in many file systems.
uint64_t virtual_inode(const struct known_file *file) { return 1000 + file->number; }

// This is makedev, which the shim cannot call.
static uint64_t device_number(uint64_t major, uint64_t minor) {
    return (minor & 0xff) | major << 8 | (minor & ~0xffULL) << 12;
}

struct file_status parse_status(const void *result, bool is_statx) {
    const struct stat *s = result;
    const struct statx *x = result;
    if (is_statx)
        return (struct file_status){device_number(x->stx_dev_major, x->stx_dev_minor), x->stx_ino, x->stx_mode,
                                    (int64_t) (x->stx_mtime.tv_sec * SECOND + x->stx_mtime.tv_nsec)};
    return (struct file_status){s->st_dev, s->st_ino, s->st_mode,
                                (int64_t) (s->st_mtim.tv_sec * SECOND + s->st_mtim.tv_nsec)};
}

// Returns whether the file is a device, or belongs to /proc or /sys.
static bool is_kernel_file(const struct file_status *status) {
    return S_ISCHR(status->mode) || S_ISBLK(status->mode) || status->device == shared->sealed.proc_device
           || status->device == shared->sealed.sys_device;
}

bool is_time_of_real_write(int64_t mtime) { return mtime >= shared->sealed.real_start && mtime <= host_wall_clock(); }

bool has_unseen_change(const struct file_status *status, const struct known_file *file) {
    return !is_kernel_file(status) && status->mtime != file->real_mtime && is_time_of_real_write(status->mtime);
}

// An unchanged file of the host keeps its modification time, because Python and the JVM validate their caches with it.
static int64_t virtual_mtime(const struct file_status *status, const struct known_file *file) {
    bool is_channel = S_ISFIFO(status->mode) || S_ISSOCK(status->mode);
    if (is_kernel_file(status) || is_channel) return (int64_t) shared->date;
    return status->mtime == file->real_mtime ? file->mtime : status->mtime;
}

// Every other file appears to be on the disk. MariaDB, for one, stops syncing a log that is on the device of /dev/shm.
static uint64_t virtual_device(uint64_t device) {
    if (device == shared->sealed.proc_device) return device_number(0, PROC_MINOR);
    if (device == shared->sealed.sys_device) return device_number(0, SYS_MINOR);
    if (device == shared->sealed.shm_device) return device_number(0, SHM_MINOR);
    return device_number(DISK_MAJOR, DISK_MINOR);
}

// File systems differ in the sizes and link counts of directories, and in how they allocate blocks. A link count of 1
// tells programs that the number of subdirectories is unknown.
void virtualize_status(void *result, bool is_statx, const struct known_file *file) {
    struct file_status status = parse_status(result, is_statx);
    struct stat *s = result;
    struct statx *x = result;
    int64_t mtime = virtual_mtime(&status, file), seconds = mtime / (int64_t) SECOND, rest = mtime % (int64_t) SECOND;
    if (rest < 0) seconds--, rest += SECOND;
    bool is_directory = S_ISDIR(status.mode);
    int64_t size = is_directory ? DISK_BLOCK_SIZE : is_statx ? (int64_t) x->stx_size : s->st_size;
    int64_t blocks = (size + DISK_BLOCK_SIZE - 1) / DISK_BLOCK_SIZE * (DISK_BLOCK_SIZE / 512);
    uint64_t device = virtual_device(status.device);
    if (is_statx) {
        x->stx_atime = x->stx_btime = x->stx_ctime = x->stx_mtime =
            (struct statx_timestamp){.tv_sec = seconds, .tv_nsec = (uint32_t) rest};
        x->stx_mask = STATX_BASIC_STATS | STATX_BTIME;
        x->stx_dev_major = (uint32_t) device >> 8;
        x->stx_dev_minor = device & 0xff;
        x->stx_ino = virtual_inode(file);
        x->stx_size = (uint64_t) size;
        x->stx_blocks = (uint64_t) blocks;
        x->stx_blksize = DISK_BLOCK_SIZE;
        if (is_directory && x->stx_nlink) x->stx_nlink = 1;
        // The remaining fields, such as the id of the mount, have no names in older headers.
        for (uint32_t *word = &x->stx_dev_minor + 1; word < (uint32_t *) (x + 1); word++) *word = 0;
    } else {
        s->st_atim = s->st_ctim = s->st_mtim = (struct timespec){seconds, rest};
        s->st_dev = device;
        s->st_ino = virtual_inode(file);
        s->st_size = size;
        s->st_blocks = blocks;
        s->st_blksize = DISK_BLOCK_SIZE;
        if (is_directory && s->st_nlink) s->st_nlink = 1;
    }
}

void virtualize_owner(void *result, bool is_statx, const struct known_file *file, const struct thread *t) {
    if (!shared->sealed.simulates_accounts) return;
    struct stat *s = result;
    struct statx *x = result;
    *(is_statx ? &x->stx_uid : &s->st_uid) = file->user ? file->user : t->account.user.effective;
    *(is_statx ? &x->stx_gid : &s->st_gid) = file->group ? file->group : t->account.group.effective;
}

int status_arg_index(long number) {
    if (number == SYS_stat || number == SYS_lstat || number == SYS_fstat) return 1;
    return number == SYS_newfstatat ? 2 : number == SYS_statx ? 4 : -1;
}
