// Handles the syscalls that sync files, and those that map them. disk.h describes the interface.
#include "disk/sync_calls.h"

#include "core/resume.h"
#include "core/threads.h"
#include "disk/disk.h"
#include "disk/files.h"
#include "disk/journal.h"
#include "disk/open_calls.h"
#include "disk/open_files.h"
#include "disk/snapshots.h"
#include "disk/syncs.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

// Describes the sync of an open file or directory. Returns false if that does not concern the disk.
static bool describe_sync(struct thread *t, const struct open_file *opened, int fd, bool is_data_only,
                          struct sync *sync) {
    const char *path = path_on_disk(opened->path);
    *sync = (struct sync){.path = path ? path : ".", .pid = t->process->pid, .fd = fd};
    report_if_elsewhere(opened, FILE_SYNCED);
    if (opened->file) {
        scan_for_stores(opened->file, opened->fd, ALL_PAGES);
        sync->scope = is_data_only ? SYNC_DATA : SYNC_FILE;
        sync->file = opened->file;
        sync->pages = ALL_PAGES;
        // Removing its last name has changed the inode, but the file has a new entry in the table since then.
        if (!opened->status.st_nlink) opened->file->changed_at = disk->last_number;
        return true;
    }
    // A directory outside the disk may be on the same file system, and then has the same journal.
    sync->scope = SYNC_DIRECTORY;
    sync->directory = opened->status.st_ino;
    return S_ISDIR(opened->status.st_mode) && (path || (!is_posix && !is_in_memory(opened->path)));
}

long sync_descriptor_at_once(struct thread *t, int fd, bool is_data_only) {
    struct open_file opened;
    struct sync sync;
    note_last_open();
    examine_descriptor(t, fd, &opened);
    long result = describe_sync(t, &opened, fd, is_data_only, &sync) ? run_sync_at_once(sync) : 0;
    close_file(&opened);
    return result;
}

static void sync_everything(struct thread *t) {
    FOR_EACH_ACTIVE_FILE (file) scan_for_stores(file, -1, ALL_PAGES);
    run_sync(t, (struct sync){.scope = SYNC_EVERYTHING, .path = "."});
}

// Any other disk may be the same as the node's on a real machine.
static void sync_file_system(struct thread *t, const struct open_file *opened) {
    char path[PATH_MAX];
    path_of_fd(opened->fd, path);
    if (is_in_memory(path)) return_from_syscall(t, 0);
    else sync_everything(t);
}

void on_sync(struct thread *t) {
    struct open_file opened;
    struct sync sync;
    int fd = (int) syscall_arg(t, 0);
    note_last_open();
    if (syscall_number(t) == SYS_sync) return sync_everything(t);
    examine_descriptor(t, fd, &opened);
    if (opened.fd < 0 || is_path_only(&opened)) return_from_syscall(t, -EBADF);
    else if (syscall_number(t) == SYS_syncfs) sync_file_system(t, &opened);
    else if (describe_sync(t, &opened, fd, syscall_number(t) == SYS_fdatasync, &sync)) run_sync(t, sync);
    // Linux knows the answer for pipes, sockets, devices and its own files, and needs no disk for it.
    else if (!*opened.path || is_kernel_path(opened.path)) resume_thread(t);
    else return_from_syscall(t, 0);
    close_file(&opened);
}

// This syscall writes pages to the device, but neither commits the journal nor empties the cache of the device.
void on_sync_file_range(struct thread *t) {
    const unsigned writes_and_waits = SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
    struct open_file opened;
    off_t from = (off_t) syscall_arg(t, 1), length = (off_t) syscall_arg(t, 2);
    note_last_open();
    bool is_valid = from >= 0 && length >= 0 && from < MAX_FILE_SIZE && length <= INT64_MAX - from
                    && !((unsigned) syscall_arg(t, 3) & ~(writes_and_waits | SYNC_FILE_RANGE_WAIT_BEFORE));
    if (!examine_descriptor(t, (int) syscall_arg(t, 0), &opened) || !is_valid || is_path_only(&opened)) {
        resume_thread(t);
    } else {
        off_t to = length && length < MAX_FILE_SIZE - from ? from + length : MAX_FILE_SIZE;
        if ((syscall_arg(t, 3) & writes_and_waits) == writes_and_waits) order_before_journal(opened.file, from, to);
        return_from_syscall(t, 0);
    }
    close_file(&opened);
}

void on_shared_mmap(struct thread *t) {
    struct open_file opened;
    if (!(syscall_arg(t, 2) & PROT_WRITE) || syscall_arg(t, 3) & MAP_ANONYMOUS) return resume_thread(t);
    note_last_open();
    if (!examine_descriptor(t, (int) syscall_arg(t, 4), &opened)) {
        report_if_elsewhere(&opened, FILE_WRITTEN);
    } else if (!opened.file->is_mapped) {
        opened.file->is_mapped = update_snapshot(opened.file, opened.fd, ALL_PAGES);
        opened.file->scanned_at = shared->now;
        activate_file(opened.file);
    }
    close_file(&opened);
    resume_thread(t);
}

// Returns the file on the disk that a line of /proc/PID/maps describes, or null. The path in that line is no proof: the
// file may have lost that name, and a line break in it is ambiguous.
static struct file *find_mapped_file(dev_t device, ino_t inode, const char *shown_path) {
    char path[PATH_MAX];
    struct open_file opened;
    snprintf(path, sizeof path, "%.*s", (int) strcspn(shown_path, "\n"), shown_path);
    resolve_alias(path);
    // On btrfs and overlayfs, the line can have another device than stat returns.
    struct file *file = look_up_inode(inode);
    if (file && (file->device == device || path_on_disk(path))) return file;
    examine_fd(is_stale_path(path) ? -1 : open(path, O_PATH | O_CLOEXEC), &opened);
    report_if_elsewhere(&opened, FILE_SYNCED);
    close_file(&opened);
    return opened.file;
}

// Describes the sync of the addresses from `begin` up to `end` within one line of /proc/PID/maps. Returns false if the
// line has none of them, or is no shared mapping of a file on the disk.
static bool describe_mapped_sync(const char *line, uint64_t begin, uint64_t end, struct sync *sync) {
    uint64_t low, high, offset, inode;
    unsigned major, minor;
    char permissions[5];
    const char *path = strchr(line, '/');
    if (!path
        || sscanf(line, "%lx-%lx %4s %lx %x:%x %lu", &low, &high, permissions, &offset, &major, &minor, &inode) != 7)
        return false;
    if (high <= begin || low >= end || permissions[3] != 's') return false;
    struct file *file = find_mapped_file(makedev(major, minor), inode, path);
    if (!file) return false;
    off_t from = (off_t) (offset + MAX(begin, low) - low), to = (off_t) (offset + MIN(end, high) - low);
    *sync = (struct sync){.scope = SYNC_DATA, .file = file, .pages = pages_of(from, to), .fd = -1};
    scan_for_stores(file, -1, sync->pages);
    return true;
}

// If the addresses span several mappings, only the sync of the last one takes time.
void on_msync(struct thread *t) {
    uint64_t begin = syscall_arg(t, 0), length = syscall_arg(t, 1), flags = syscall_arg(t, 2);
    if (!(flags & MS_SYNC) || flags & MS_ASYNC) return resume_thread(t);
    note_last_open();
    // Without MS_SYNC, the kernel only checks the arguments.
    long result = inject_syscall(t, SYS_msync, (uint64_t[6]){begin, length, flags & ~MS_SYNC});
    char path[32], *line = NULL;
    size_t capacity = 0;
    struct sync last = {0}, next = {0};
    snprintf(path, sizeof path, "/proc/%d/maps", t->tid);
    FILE *maps = (result && result != -ENOMEM) || !length || t->state == EXITED ? NULL : fopen(path, "re");
    while (maps && getline(&line, &capacity, maps) > 0 && strtoull(line, NULL, 16) < begin + length) {
        if (!describe_mapped_sync(line, begin, begin + length, &next)) continue;
        if (last.file && run_sync_at_once(last)) result = -EIO;
        last = next;
    }
    free(line);
    if (maps) fclose(maps);
    if (!last.file) return return_from_syscall(t, result);
    last.path = last.file->path;
    last.result = result;
    run_sync(t, last);
}
