// Applies the model to changes of the content or the size of a file. contents.h describes the interface.
#include "disk/contents.h"

#include "disk/files.h"
#include "disk/journal.h"
#include "disk/snapshots.h"
#include "disk/space.h"
#include "disk/syncs.h"

#include <errno.h>
#include <sys/param.h>

off_t permitted_length(const struct file *file, off_t offset, off_t length) {
    if (draw_write_error()) return -EIO;
    length = writable_length(file, offset, length);
    return length ? length : -ENOSPC;
}

struct old_bytes save_before_write(const struct open_file *opened, off_t offset, off_t length) {
    if (disk->saved_bytes > MAX_SAVED_BYTES) write_back_in_background();
    scan_for_stores(opened->file, opened->fd, pages_of(offset, offset + length));
    return save_old_bytes(opened->file, opened->fd, CHANGE_WRITE, offset, offset + length);
}

void note_write(struct file *file, struct old_bytes old, off_t offset, off_t length) {
    if (length <= 0) return free_old_bytes(old);
    off_t end = offset + length, size = MAX(file->size, end);
    allocate_pages(file, pages_of(offset, end));
    add_old_bytes(file, old, ++disk->last_number, end);
    if (old.is_incomplete) settle_file(file, size);
    file->size = size;
}

struct old_bytes save_before_erasure(const struct open_file *opened, off_t from, off_t to) {
    struct page_range erased = pages_of(from, to);
    scan_for_stores(opened->file, opened->fd, erased);
    if (count_pages(&opened->file->written, erased) * PAGE_BYTES > MAX_SAVED_BYTES)
        return (struct old_bytes){.is_incomplete = true};
    return save_old_bytes(opened->file, opened->fd, CHANGE_ERASURE, from, to);
}

void note_resize(struct file *file, struct old_bytes old, off_t size, off_t from, off_t to) {
    struct operation resize = {.kind = OPERATION_RESIZE, .file = file, .size = size, .from = from, .to = to};
    file->resized_at = add_operation(resize)->number;
    activate_file(file);
    add_old_bytes(file, old, file->resized_at, to);
    if (old.is_incomplete) commit_journal(file->resized_at);
    if (from < to) {
        erase_in_snapshot(file, from, to);
        remove_pages(&file->written, pages_within(from, to));
    }
    file->size = size;
}

struct old_bytes save_before_truncation(const struct open_file *opened, off_t size) {
    return size < opened->file->size ? save_before_erasure(opened, size, MAX_FILE_SIZE) : (struct old_bytes){0};
}

void note_truncation(struct file *file, struct old_bytes old, off_t size) {
    if (size <= file->size) free_pages(file, pages_within(size, MAX_FILE_SIZE));
    if (size < file->size) note_resize(file, old, size, size, MAX_FILE_SIZE);
    else if (size > file->size) note_resize(file, old, size, 0, 0);
    if (!size) file->was_emptied = true;
}
