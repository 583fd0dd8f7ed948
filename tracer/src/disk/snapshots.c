// Keeps copies of mapped and removed files. snapshots.h describes the interface.
#include "disk/snapshots.h"

#include "disk/changes.h"
#include "disk/files.h"
#include "disk/heap.h"
#include "disk/unnamed_files.h"
#include "shared/state.h"

#include <string.h>
#include <sys/param.h>
#include <unistd.h>

enum { PAGES_PER_READ = 32 };

static const char zeros[PAGE_BYTES];

// Returns the index of the first page whose number is not less than this one.
static size_t find_page(const struct snapshot *snapshot, off_t number) {
    size_t low = 0, high = snapshot->count;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (snapshot->pages[middle].number < number) low = middle + 1;
        else high = middle;
    }
    return low;
}

static void insert_page(struct snapshot *snapshot, size_t index, off_t number) {
    snapshot->pages = heap_reserve(snapshot->pages, (snapshot->count + 1) * sizeof *snapshot->pages);
    memmove(snapshot->pages + index + 1, snapshot->pages + index,
            (snapshot->count++ - index) * sizeof *snapshot->pages);
    snapshot->pages[index] = (struct snapshot_page){number, heap_allocate(PAGE_BYTES)};
}

static void add_store(struct file *file, off_t page, const char *old, const char *new, sequence number) {
    int from = 0, to = PAGE_BYTES;
    while (old[from] == new[from]) from++;
    while (old[to - 1] == new[to - 1]) to--;
    struct change store = {.number = number, .time = file->scanned_at, .kind = CHANGE_STORE, .saved = to - from};
    store.from = page * PAGE_BYTES + from;
    store.to = page * PAGE_BYTES + to;
    add_pages(&file->allocated, (struct page_range){page, page + 1});
    add_change(file, &store, old + from);
}

// A difference becomes a change with this number, unless the number is 0.
static void update_page(struct file *file, off_t page, const char *bytes, sequence number) {
    struct snapshot *snapshot = &file->snapshot;
    size_t index = find_page(snapshot, page);
    bool is_there = index < snapshot->count && snapshot->pages[index].number == page;
    if (!memcmp(is_there ? snapshot->pages[index].bytes : zeros, bytes, PAGE_BYTES)) return;
    if (!is_there) insert_page(snapshot, index, page);
    if (number) add_store(file, page, snapshot->pages[index].bytes, bytes, number);
    memcpy(snapshot->pages[index].bytes, bytes, PAGE_BYTES);
}

// The host decides which zeros are holes, but skipping them does not change the result.
static bool update_pages(struct file *file, int fd, struct page_range pages, sequence number) {
    static char bytes[PAGES_PER_READ * PAGE_BYTES];
    int reader = reopen_for_reading(fd);
    if (reader < 0) return false;
    ssize_t length = 0;
    for (off_t page = pages.first; page < pages.end && length >= 0;) {
        off_t data = lseek(reader, page * PAGE_BYTES, SEEK_DATA);
        page = data / PAGE_BYTES;
        if (data < 0 || page >= pages.end) break;
        size_t wanted = (size_t) MIN(PAGES_PER_READ, pages.end - page) * PAGE_BYTES;
        length = pread(reader, bytes, wanted, page * PAGE_BYTES);
        if (length <= 0) break;
        memset(bytes + length, 0, (size_t) -length % PAGE_BYTES);
        for (ssize_t done = 0; done < length; done += PAGE_BYTES) update_page(file, page++, bytes + done, number);
    }
    close(reader);
    return length >= 0;
}

bool update_snapshot(struct file *file, int fd, struct page_range pages) { return update_pages(file, fd, pages, 0); }

void scan_for_stores(struct file *file, int fd, struct page_range pages) {
    if (!file->is_mapped) return;
    int own = fd < 0 ? open_disk_file(file) : -1;
    update_pages(file, fd < 0 ? own : fd, pages, ++disk->last_number);
    if (!pages.first && pages.end * PAGE_BYTES >= file->size) file->scanned_at = shared->now;
    if (own >= 0) close(own);
}

void erase_in_snapshot(struct file *file, off_t from, off_t to) {
    const struct snapshot *snapshot = &file->snapshot;
    for (size_t i = find_page(snapshot, from / PAGE_BYTES); i < snapshot->count; i++) {
        off_t start = snapshot->pages[i].number * PAGE_BYTES;
        off_t begin = MAX(from, start), end = MIN(to, start + PAGE_BYTES);
        if (begin >= end) break;
        memset(snapshot->pages[i].bytes + (begin - start), 0, (size_t) (end - begin));
    }
}

bool write_snapshot(const struct file *file, int fd) {
    for (size_t i = 0; i < file->snapshot.count; i++) {
        const struct snapshot_page *page = &file->snapshot.pages[i];
        if (pwrite(fd, page->bytes, PAGE_BYTES, page->number * PAGE_BYTES) != PAGE_BYTES) return false;
    }
    return !ftruncate(fd, file->size);
}

void drop_snapshot(struct file *file) {
    for (size_t i = 0; i < file->snapshot.count; i++) heap_free(file->snapshot.pages[i].bytes);
    heap_free(file->snapshot.pages);
    file->snapshot = (struct snapshot){0};
}
