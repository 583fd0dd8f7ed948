// Handles the syscalls that change names. disk.h describes the interface.
#include "disk/disk.h"

#include "core/memory.h"
#include "core/resume.h"
#include "disk/files.h"
#include "disk/journal.h"
#include "disk/open_calls.h"
#include "disk/open_files.h"
#include "disk/snapshots.h"
#include "disk/space.h"
#include "disk/unnamed_files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

// Says where a syscall has its paths. A directory index of -1 stands for the working directory.
static const struct name_call {
    int number;
    enum operation_kind kind;
    int directory_index, path_index, new_directory_index, new_path_index;
} name_calls[] = {
    {SYS_mkdir, OPERATION_MKDIR, -1, 0, 0, 0},    {SYS_mkdirat, OPERATION_MKDIR, 0, 1, 0, 0},
    {SYS_symlink, OPERATION_CREATE, -1, 1, 0, 0}, {SYS_symlinkat, OPERATION_CREATE, 1, 2, 0, 0},
    {SYS_link, OPERATION_LINK, -1, 1, 0, 0},      {SYS_linkat, OPERATION_LINK, 2, 3, 0, 0},
    {SYS_unlink, OPERATION_REMOVE, -1, 0, 0, 0},  {SYS_unlinkat, OPERATION_REMOVE, 0, 1, 0, 0},
    {SYS_rmdir, OPERATION_REMOVE, -1, 0, 0, 0},   {SYS_rename, OPERATION_RENAME, -1, 0, -1, 1},
    {SYS_renameat, OPERATION_RENAME, 0, 1, 2, 3}, {SYS_renameat2, OPERATION_RENAME, 0, 1, 2, 3},
};

static void resolve_argument(struct thread *t, int directory_index, int path_index, struct entry *entry) {
    char name[PATH_MAX];
    read_string(t, syscall_arg(t, path_index), name, sizeof name);
    resolve_entry(t, directory_index < 0 ? AT_FDCWD : (int) syscall_arg(t, directory_index), name, entry);
}

static void examine_entry(const struct entry *entry, struct open_file *opened) {
    examine_fd(entry->is_on_disk ? openat(root_fd, entry->path, O_PATH | O_NOFOLLOW | O_CLOEXEC) : -1, opened);
}

static struct operation operation_on(enum operation_kind kind, struct entry *entry, struct file *file) {
    return (struct operation){.kind = kind, .file = file, .path = entry->path, .directory = entry->directory};
}

static long execute(struct thread *t) {
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    long result = inject_syscall(t, syscall_number(t), args);
    note_changed_names();
    return result;
}

// Keeps what is needed to bring back a file that has just lost a name. Returns false if that is impossible.
static bool keep_removed_file(const struct open_file *removed) {
    struct file *file = removed->file;
    if (removed->status.st_nlink > 1) return locate_file(file);
    scan_for_stores(file, removed->fd, ALL_PAGES);
    bool fits = count_pages(&file->written, ALL_PAGES) * PAGE_BYTES <= MAX_SAVED_BYTES;
    bool is_kept = fits && update_snapshot(file, removed->fd, ALL_PAGES);
    file->mtime = removed->status.st_mtim;
    forget_file(file);
    free_removed_file(file);
    return is_kept;
}

// Adds an operation that has removed what `removed` refers to, which may be nothing. Sockets and FIFOs do not come
// back.
static void add_removing_operation(struct operation operation, const struct open_file *removed) {
    const struct stat *s = &removed->status;
    char target[PATH_MAX] = "";
    if (S_ISREG(s->st_mode) || S_ISDIR(s->st_mode) || S_ISLNK(s->st_mode))
        operation.removal = (struct removal){{s->st_mode, s->st_uid, s->st_gid}, .file = retain_file(removed->file)};
    if (S_ISLNK(s->st_mode) && readlinkat(removed->fd, "", target, sizeof target - 1) > 0)
        operation.removal.target = target;
    if (S_ISDIR(s->st_mode)) add_free_pages(1);
    bool was_mapped = removed->file && removed->file->is_mapped;
    bool can_be_undone = !removed->file || keep_removed_file(removed);
    sequence number = add_operation(operation)->number;
    if (!can_be_undone) commit_journal(number);
    // An msync must still find the file.
    if (was_mapped && removed->file->is_removed) add_unnamed_file(removed->fd, s, removed->file->path);
    release_file(removed->file);
}

static long run_removal(struct thread *t, struct entry *entry) {
    struct open_file removed;
    examine_entry(entry, &removed);
    long result = execute(t);
    if (!result) add_removing_operation(operation_on(OPERATION_REMOVE, entry, NULL), &removed);
    close_file(&removed);
    return result;
}

// A directory needs a block, but another name fits into the directory's last block.
static long run_addition(struct thread *t, enum operation_kind kind, struct entry *entry) {
    struct open_file added;
    struct stat s;
    bool lacks_space = kind == OPERATION_MKDIR && !count_free_pages();
    if (lacks_space && fstatat(root_fd, entry->path, &s, AT_SYMLINK_NOFOLLOW) && errno == ENOENT) return -ENOSPC;
    long result = execute(t);
    if (result) return result;
    if (kind == OPERATION_MKDIR) add_free_pages(-1);
    examine_entry(entry, &added);
    add_operation(operation_on(kind, entry, added.file));
    close_file(&added);
    return 0;
}

static void add_rename(struct operation rename, const struct open_file *moved, const struct open_file *replaced) {
    if (moved->file) set_path(moved->file, rename.new_path);
    if (rename.kind == OPERATION_EXCHANGE) {
        rename.removal.file = replaced->file;
        add_operation(rename);
        return;
    }
    // This is ext4's option auto_da_alloc, which is on by default.
    if (moved->file && replaced->fd >= 0) order_before_journal(moved->file, 0, MAX_FILE_SIZE);
    add_removing_operation(rename, replaced);
}

static long run_rename(struct thread *t, struct entry *from, struct entry *to) {
    struct open_file moved, replaced;
    bool exchanges = syscall_number(t) == SYS_renameat2 && syscall_arg(t, 4) & RENAME_EXCHANGE;
    examine_entry(from, &moved);
    examine_entry(to, &replaced);
    long result = execute(t);
    if (!result && from->is_on_disk != to->is_on_disk) {
        // The tracer changes nothing outside the disk, so it could not undo this.
        if (replaced.file && replaced.status.st_nlink == 1) forget_file(replaced.file);
        if (moved.file && moved.status.st_nlink == 1) forget_file(moved.file);
        commit_journal(disk->last_number);
    } else if (!result && moved.status.st_ino != replaced.status.st_ino) {
        struct operation rename = operation_on(exchanges ? OPERATION_EXCHANGE : OPERATION_RENAME, from, moved.file);
        rename.new_path = to->path;
        rename.new_directory = to->directory;
        add_rename(rename, &moved, &replaced);
    }
    close_file(&moved);
    close_file(&replaced);
    return result;
}

void on_name_change(struct thread *t) {
    const struct name_call *call = name_calls;
    struct entry entry, new_entry = {0};
    while (call->number != syscall_number(t)) call++;
    note_last_open();
    resolve_argument(t, call->directory_index, call->path_index, &entry);
    if (call->kind == OPERATION_RENAME)
        resolve_argument(t, call->new_directory_index, call->new_path_index, &new_entry);
    if (!entry.is_on_disk && !new_entry.is_on_disk) return resume_thread(t);
    if (call->kind == OPERATION_RENAME) return_from_syscall(t, run_rename(t, &entry, &new_entry));
    else if (call->kind == OPERATION_REMOVE) return_from_syscall(t, run_removal(t, &entry));
    else return_from_syscall(t, run_addition(t, call->kind, &entry));
}
