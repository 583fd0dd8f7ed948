// Keeps the changes of names and sizes until they are durable. journal.h describes the interface.
#include "disk/journal.h"

#include "disk/changes.h"
#include "disk/files.h"
#include "disk/heap.h"
#include "disk/snapshots.h"
#include "shared/state.h"

#include <string.h>

// Older operations are committed, because selecting among operations takes quadratic time.
enum { MAX_OPERATIONS = 2000 };

bool is_about_names(const struct operation *operation) { return operation->path; }

static off_t saved_bytes_of(const struct removal *removal) {
    return removal->file && removal->file->is_removed ? (off_t) removal->file->snapshot.count * PAGE_BYTES : 0;
}

static void note_changed_inode(struct file *file, sequence number) {
    if (file) retain_file(file)->changed_at = number;
}

static struct operation *append_operation(struct operation operation) {
    if (disk->operation_count >= MAX_OPERATIONS) commit_journal(disk->first_operation->number);
    operation.number = ++disk->last_number;
    operation.time = shared->now;
    if (operation.path) operation.path = heap_copy_string(operation.path);
    if (operation.new_path) operation.new_path = heap_copy_string(operation.new_path);
    if (operation.removal.target) operation.removal.target = heap_copy_string(operation.removal.target);
    note_changed_inode(operation.file, operation.number);
    note_changed_inode(operation.removal.file, operation.number);
    operation.removal.saved_bytes = saved_bytes_of(&operation.removal);
    disk->saved_bytes += operation.removal.saved_bytes;
    operation.previous = disk->last_operation;
    struct operation *added = heap_allocate(sizeof *added);
    *added = operation;
    *(added->previous ? &added->previous->next : &disk->first_operation) = added;
    disk->last_operation = added;
    disk->operation_count++;
    return added;
}

struct operation *add_operation(struct operation operation) {
    order_rewritten_files(is_about_names(&operation) ? NULL : operation.file);
    return append_operation(operation);
}

void order_before_journal(struct file *file, off_t from, off_t to) {
    if (is_posix) return;
    scan_for_stores(file, -1, pages_of(from, to));
    if (!file->changes) return;
    struct operation flush = {.kind = OPERATION_FLUSH, .file = file, .from = from, .to = to};
    disk->flushed_at = append_operation(flush)->number;
}

void order_rewritten_files(const struct file *unless) {
    if (is_posix) return;
    FOR_EACH_ACTIVE_FILE (file) {
        if (!file->was_emptied || !file->size || file == unless) continue;
        file->was_emptied = false;
        order_before_journal(file, 0, MAX_FILE_SIZE);
    }
}

void discard_operation(struct operation *operation) {
    *(operation->previous ? &operation->previous->next : &disk->first_operation) = operation->next;
    *(operation->next ? &operation->next->previous : &disk->last_operation) = operation->previous;
    disk->operation_count--;
    disk->saved_bytes -= operation->removal.saved_bytes;
    release_file(operation->file);
    release_file(operation->removal.file);
    heap_free(operation->path);
    heap_free(operation->new_path);
    heap_free(operation->removal.target);
    heap_free(operation);
}

void commit_operation(struct operation *operation) {
    if (operation->kind == OPERATION_RESIZE) commit_resize(operation);
    if (operation->kind == OPERATION_FLUSH)
        write_back(operation->file, pages_of(operation->from, operation->to), operation->number);
    discard_operation(operation);
}

void commit_journal(sequence until) {
    while (disk->first_operation && disk->first_operation->number <= until) commit_operation(disk->first_operation);
    if (until > disk->committed) disk->committed = until;
}

void commit_removals(sequence until) {
    const struct operation *last = disk->last_operation;
    while (last && (last->number > until || !last->removal.file || !last->removal.file->is_removed))
        last = last->previous;
    if (last) commit_journal(last->number);
}

void commit_sizes(const struct file *file, sequence until) {
    for (struct operation *each = disk->first_operation, *next; each && each->number <= until; each = next) {
        next = each->next;
        if (each->kind == OPERATION_RESIZE && each->file == file) commit_operation(each);
    }
}

bool has_unsynced_sizes(const struct file *file) {
    for (const struct operation *each = disk->first_operation; each; each = each->next)
        if (each->kind == OPERATION_RESIZE && each->file == file) return true;
    return false;
}

// Returns whether a path is the other one, or lies below it. Both may be null.
static bool is_at_or_below(const char *path, const char *other) {
    if (!path || !other) return false;
    size_t length = strlen(other);
    return !strncmp(path, other, length) && (!path[length] || path[length] == '/');
}

// Returns whether one of the operation's paths is this one, or lies below it.
static bool reaches_into(const struct operation *operation, const char *path) {
    return is_at_or_below(operation->path, path) || is_at_or_below(operation->new_path, path);
}

static bool concerns(const struct operation *operation, const struct file *file) {
    return file && (operation->file == file || operation->removal.file == file);
}

// These rules also keep the paths of an operation valid when later ones survive and it is undone.
bool depends_on(const struct operation *later, const struct operation *earlier) {
    if (is_about_names(later) != is_about_names(earlier)) return false;
    if (concerns(earlier, later->file) || concerns(earlier, later->removal.file)) return true;
    if (reaches_into(earlier, later->path) || reaches_into(earlier, later->new_path)) return true;
    // A new file disappears with its new directory, but an existing one must not disappear by moving there.
    bool moves_in = later->new_path || later->kind == OPERATION_LINK;
    if (earlier->kind == OPERATION_MKDIR && (!moves_in || later->directory == later->new_directory)) return false;
    return reaches_into(later, earlier->path) || reaches_into(later, earlier->new_path);
}

static bool is_in_directory(const struct operation *operation, ino_t directory) {
    return is_about_names(operation) && (operation->directory == directory || operation->new_directory == directory);
}

bool has_unsynced_entries(ino_t directory) {
    for (const struct operation *each = disk->first_operation; each; each = each->next)
        if (is_in_directory(each, directory)) return true;
    return false;
}

void commit_directory(ino_t directory, sequence until) {
    for (struct operation *each = disk->first_operation; each; each = each->next)
        each->is_chosen = each->number <= until && is_in_directory(each, directory);
    for (struct operation *later = disk->last_operation; later; later = later->previous)
        for (struct operation *earlier = later->previous; earlier && later->is_chosen; earlier = earlier->previous)
            earlier->is_chosen = earlier->is_chosen || depends_on(later, earlier);
    for (struct operation *each = disk->first_operation, *next; each; each = next) {
        next = each->next;
        if (each->is_chosen) commit_operation(each);
    }
}

void settle_file(struct file *file, off_t size) {
    commit_journal(disk->last_number);
    while (file->changes) drop_change(file, NULL);
    add_pages(&file->allocated, pages_of(0, size));
    add_pages(&file->written, pages_of(0, size));
    remove_pages(&file->written, pages_within(size, MAX_FILE_SIZE));
    file->size = file->durable_size = size;
    // Stores go unnoticed until the file is mapped again, so they count as durable.
    file->is_mapped = false;
    drop_snapshot(file);
}
