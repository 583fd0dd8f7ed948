// Decides which changes to the content of a file survive a power failure, and undoes the others. Each sector ends up
// with a content that it has had since it was last durable. power_failure.h describes the interface.
#include "disk/power_failure.h"

#include "base/log.h"
#include "disk/changes.h"
#include "disk/files.h"
#include "shared/state.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

enum { SECTORS_PER_PAGE = PAGE_BYTES / SECTOR_BYTES };

// Holds what has been decided about one change.
struct fate {
    const struct change *change;
    bool must_survive, cannot_survive;
    off_t lost_bytes;
};

// Holds the state of the work on one file.
struct restoration {
    struct power_failure *failure;
    struct file *file;
    int fd;
    off_t size;          // The file gets this size.
    struct fate *fates;  // These are in the order of the changes.
    size_t count;
    sequence barrier;  // Sizes and fresh pages need the journal, and do not survive from this number on.
};

static off_t page_of(const struct fate *fate) { return fate->change->from / PAGE_BYTES; }

static bool is_append(const struct restoration *r, const struct change *change) {
    return change->kind != CHANGE_ERASURE && change->to > r->file->durable_size;
}

static bool can_set_size(const struct restoration *r, const struct change *change, off_t size_before) {
    return change->kind != CHANGE_ERASURE && change->to > size_before && change->number < r->barrier;
}

// Chooses one of the sizes that appends have given the file, page by page. Returns the number of changes up to that
// one.
static size_t choose_size(struct restoration *r) {
    size_t sizes = 0, count = 0;
    off_t size = r->size = r->file->durable_size;
    for (size_t i = 0; i < r->count; i++) {
        if (!can_set_size(r, r->fates[i].change, size)) continue;
        size = r->fates[i].change->to;
        sizes++;
    }
    size_t survivors =
        r->failure->tears && sizes ? 1 + draw_up_to(r->failure, sizes - 1) : draw_survivors(r->failure, sizes);
    for (size_t left = survivors; left && count < r->count; count++) {
        if (!can_set_size(r, r->fates[count].change, r->size)) continue;
        r->size = r->fates[count].change->to;
        left--;
    }
    return count;
}

// ext4 writes appended pages in order. It commits the size after them, unless the journal's timer or the sync of
// another file causes a commit first. Then the end of the file reads as zeros.
static void order_appends(struct restoration *r, size_t within_size) {
    size_t complete = within_size;
    if (within_size) {
        const struct change *last = r->fates[within_size - 1].change;
        if (last->number <= r->file->overtaken_until || last->time + COMMIT_INTERVAL <= shared->now)
            complete = draw_survivors(r->failure, within_size);
    }
    for (size_t i = 0; i < r->count; i++) {
        struct fate *fate = &r->fates[i];
        if (!is_append(r, fate->change)) continue;
        fate->must_survive = i < complete;
        fate->cannot_survive |= i == complete || (i > complete && fate->change->is_fresh);
    }
}

// Makes sure that the first and the last sector of a change have different versions, unless they are the same sector.
static void tear_change(const struct change *change, size_t *versions, size_t oldest, size_t newest) {
    size_t *first = &versions[change->from % PAGE_BYTES / SECTOR_BYTES];
    size_t *last = &versions[(change->to - 1) % PAGE_BYTES / SECTOR_BYTES];
    if (first == last || *first != *last) return;
    *first = newest;
    *last = oldest;
}

// Chooses how many of the changes to a page have reached each of its sectors.
static void choose_versions(struct restoration *r, struct fate **fates, size_t count, size_t *versions) {
    size_t min = 0, max = 0;
    for (; max < count && !fates[max]->cannot_survive; max++)
        if (fates[max]->must_survive) min = max + 1;
    size_t version = min + draw_survivors(r->failure, max - min);
    bool is_torn =
        r->failure->tears ? min < max : !r->failure->loses_everything && version < max && draw_up_to(r->failure, 1);
    // ext4 shows a fresh page only once all of it has been written.
    if (is_torn && !is_posix && !min && fates[0]->change->is_fresh) min = 1;
    for (int i = 0; i < SECTORS_PER_PAGE; i++)
        versions[i] = is_torn ? min + draw_up_to(r->failure, max - min) : version;
    if (r->failure->tears && min < max) tear_change(fates[max - 1]->change, versions, min, max);
}

// Undoes a change within the bytes from `from` up to `to` of the file. `bytes` has the page.
static void undo_change(struct restoration *r, struct fate *fate, char *bytes, off_t from, off_t to, bool is_garbage) {
    const struct change *change = fate->change;
    for (off_t at = MAX(from, change->from); at < MIN(to, change->to); at++) {
        char old = at - change->from < change->saved ? change->old[at - change->from] : 0;
        bytes[at % PAGE_BYTES] = is_garbage ? (char) draw_up_to(r->failure, 255) : old;
        fate->lost_bytes += at < r->size;
    }
}

// Without ext4's ordering, a file may get a block that still has the data of some earlier file.
static bool draw_garbage(struct restoration *r, const struct change *first) {
    bool is_new_block = first->is_fresh && first->from / PAGE_BYTES * PAGE_BYTES >= r->file->durable_size;
    return is_posix && is_new_block && !r->failure->loses_everything && draw_up_to(r->failure, 1);
}

static void restore_page(struct restoration *r, struct fate **fates, size_t count) {
    char bytes[PAGE_BYTES] = "", current[PAGE_BYTES] = "";
    size_t versions[SECTORS_PER_PAGE];
    off_t page = page_of(fates[0]), start = page * PAGE_BYTES;
    if (start >= r->size) return;
    choose_versions(r, fates, count, versions);
    bool has_garbage = draw_garbage(r, fates[0]->change);
    if (pread(r->fd, current, PAGE_BYTES, start) < 0) fail("cannot read a file after a power failure");
    memcpy(bytes, current, PAGE_BYTES);
    bool is_hole = fates[0]->change->is_fresh && !has_garbage;
    for (int sector = 0; sector < SECTORS_PER_PAGE; sector++) {
        off_t from = start + sector * SECTOR_BYTES;
        for (size_t i = count; i > versions[sector]; i--)
            undo_change(r, fates[i - 1], bytes, from, from + SECTOR_BYTES, has_garbage && !versions[sector]);
        is_hole &= !versions[sector];
    }
    struct page_range pages = {page, page + 1};
    if (is_hole) remove_pages(&r->file->written, pages);
    else add_pages(&r->file->written, pages);
    if (!is_hole) add_pages(&r->file->allocated, pages);
    if (memcmp(bytes, current, PAGE_BYTES) && pwrite(r->fd, bytes, PAGE_BYTES, start) != PAGE_BYTES)
        fail("cannot restore a file after a power failure");
}

static int compare_by_page(const void *first, const void *second) {
    const struct fate *a = *(struct fate *const *) first, *b = *(struct fate *const *) second;
    if (page_of(a) != page_of(b)) return page_of(a) < page_of(b) ? -1 : 1;
    return a < b ? -1 : a > b;
}

static void restore_pages(struct restoration *r) {
    struct fate **sorted = calloc(r->count + 1, sizeof(struct fate *));
    if (!sorted) fail("calloc");
    for (size_t i = 0; i < r->count; i++) sorted[i] = &r->fates[i];
    qsort(sorted, r->count, sizeof(struct fate *), compare_by_page);
    for (size_t begin = 0, end = 0; begin < r->count; begin = end) {
        while (end < r->count && page_of(sorted[end]) == page_of(sorted[begin])) end++;
        restore_page(r, sorted + begin, end - begin);
    }
    free(sorted);
}

static enum loss_state state_of(const struct file *file, const struct change *change) {
    if (change->has_failed) return LOSS_FAILED;
    return is_covered(change, file->syncing, file->syncing_until) ? LOSS_SYNCING : LOSS_UNSYNCED;
}

// Reports each syscall whose changes have not all survived.
static void report_fates(struct restoration *r) {
    for (size_t i = 0; i < r->count;) {
        const struct change *first = r->fates[i].change;
        struct loss loss = {.time = first->time, .path = r->file->path};
        off_t total = 0;
        for (; i < r->count && r->fates[i].change->number == first->number; i++) {
            const struct change *change = r->fates[i].change;
            off_t lost = r->fates[i].lost_bytes + MAX(0, change->to - MAX(change->from, r->size));
            if (lost && !loss.bytes) loss.state = state_of(r->file, change);
            loss.bytes += lost;
            total += change->to - change->from;
        }
        if (first->kind == CHANGE_ERASURE) continue;
        r->failure->unsynced_count++;
        loss.kind = first->kind == CHANGE_STORE ? LOSS_MAPPED : loss.bytes < total ? LOSS_TORN : LOSS_WRITE;
        if (loss.bytes) add_loss(r->failure, loss);
    }
    report_losses(r->failure);
}

static void list_fates(struct restoration *r) {
    for (const struct change *change = r->file->changes; change; change = change->next) r->count++;
    struct fate *fate = r->fates = calloc(r->count + 1, sizeof *fate);
    if (!fate) fail("calloc");
    for (const struct change *change = r->file->changes; change; change = change->next, fate++) {
        fate->change = change;
        fate->cannot_survive =
            change->kind == CHANGE_ERASURE || change->has_failed || (change->is_fresh && change->number > r->barrier);
    }
}

// The program may have made the file read-only.
static int open_for_restoring(const char *path, const struct stat *s) {
    int fd = openat(root_fd, path, O_RDWR | O_CLOEXEC);
    if (fd < 0 && !fchmodat(root_fd, path, 0600, 0)) {
        fd = openat(root_fd, path, O_RDWR | O_CLOEXEC);
        if (fchmodat(root_fd, path, s->st_mode & 07777, 0))
            fail("cannot restore the mode of a file after a power failure");
    }
    if (fd < 0) fail("cannot open a file to restore it after a power failure");
    return fd;
}

void restore_file(struct power_failure *failure, struct file *file) {
    struct stat s;
    if ((!file->changes && file->size == file->durable_size) || fstatat(root_fd, file->path, &s, 0)) return;
    struct restoration r = {.failure = failure, .file = file, .fd = open_for_restoring(file->path, &s)};
    r.barrier = !is_posix                 ? failure->first_lost_operation
                : file->first_lost_resize ? file->first_lost_resize
                                          : UINT64_MAX;
    list_fates(&r);
    size_t within_size = choose_size(&r);
    if (!is_posix) order_appends(&r, within_size);
    restore_pages(&r);
    if (ftruncate(r.fd, r.size)) fail("cannot restore the size of a file after a power failure");
    futimens(r.fd, (struct timespec[]){s.st_atim, s.st_mtim});
    close(r.fd);
    remove_pages(&file->written, pages_within(r.size, MAX_FILE_SIZE));
    file->size = r.size;
    report_fates(&r);
    free(r.fates);
}
