// Handles the syscalls that change the size or the allocation of a file. disk.h describes the interface.
#include "disk/disk.h"

#include "core/memory.h"
#include "core/resume.h"
#include "disk/contents.h"
#include "disk/journal.h"
#include "disk/open_calls.h"
#include "disk/open_files.h"
#include "disk/space.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/param.h>
#include <sys/syscall.h>

static void run_truncation(struct thread *t, const struct open_file *opened) {
    off_t size = (off_t) syscall_arg(t, 1);
    if (size < 0 || size > MAX_FILE_SIZE) return resume_thread(t);
    struct old_bytes old = save_before_truncation(opened, size);
    long result = inject_syscall(t, syscall_number(t), (uint64_t[6]){syscall_arg(t, 0), size});
    if (result) free_old_bytes(old);
    else note_truncation(opened->file, old, size);
    return_from_syscall(t, result);
}

static bool has_room(const struct file *file, struct page_range pages) {
    off_t room = count_free_pages();
    return room < 0 || pages.end - pages.first - count_pages(&file->allocated, pages) <= room;
}

static void run_fallocate(struct thread *t, const struct open_file *opened) {
    struct file *file = opened->file;
    int mode = (int) syscall_arg(t, 1), action = mode & ~FALLOC_FL_KEEP_SIZE;
    off_t from = (off_t) syscall_arg(t, 2), length = (off_t) syscall_arg(t, 3);
    if (from < 0 || length <= 0 || from > MAX_FILE_SIZE - length) return resume_thread(t);
    off_t to = from + length, size = mode & FALLOC_FL_KEEP_SIZE ? file->size : MAX(file->size, to);
    bool allocates = !action || action == FALLOC_FL_ZERO_RANGE;
    bool erases = action == FALLOC_FL_PUNCH_HOLE || action == FALLOC_FL_ZERO_RANGE;
    if (allocates && !has_room(file, pages_of(from, to))) return return_from_syscall(t, -ENOSPC);
    struct old_bytes old = erases ? save_before_erasure(opened, from, to) : (struct old_bytes){0};
    long result = inject_syscall(t, SYS_fallocate, (uint64_t[6]){syscall_arg(t, 0), mode, from, length});
    if (result) {
        free_old_bytes(old);
        return return_from_syscall(t, result);
    }
    if (erases) note_resize(file, old, size, from, to);
    else if (!action && size > file->size) note_resize(file, old, size, 0, 0);
    if (allocates) allocate_pages(file, pages_of(from, to));
    if (action == FALLOC_FL_PUNCH_HOLE) free_pages(file, pages_within(from, to));
    // The tracer cannot undo the modes that shift data.
    struct stat s;
    if (!allocates && !erases && !fstat(opened->fd, &s)) settle_file(file, s.st_size);
    return_from_syscall(t, 0);
}

void on_resize(struct thread *t) {
    struct open_file opened;
    bool is_handled;
    note_last_open();
    if (syscall_number(t) == SYS_truncate) {
        char name[PATH_MAX];
        read_string(t, syscall_arg(t, 0), name, sizeof name);
        is_handled = examine_fd(open_for_program(t, AT_FDCWD, name, 0), &opened);
    } else {
        is_handled = examine_descriptor(t, (int) syscall_arg(t, 0), &opened)
                     && (fcntl(opened.fd, F_GETFL) & O_ACCMODE) != O_RDONLY;
    }
    if (!is_handled) resume_thread(t);
    else if (syscall_number(t) == SYS_fallocate) run_fallocate(t, &opened);
    else run_truncation(t, &opened);
    close_file(&opened);
}
