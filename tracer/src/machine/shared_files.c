// Keeps the table of the files that nodes share. shared_files.h describes the interface.
#include "machine/shared_files.h"

#include "base/log.h"
#include "machine/host_inodes.h"
#include "shared/state.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    MAX_SHARED_MOUNTS = 64,
    MAX_SHARED_FILES = 1 << 22,
    SHARED_BUCKETS = 1 << 16,
    FIRST_SHARED_NUMBER = 1 << 30,  // The numbers of a node's other files stay below this one.
};

// The file is sparse, so only the entries in use take space.
static struct shared_table {
    int64_t real_start;
    uint64_t numbered_count;
    uint32_t entry_count;
    uint32_t buckets[SHARED_BUCKETS];
    struct shared_file files[MAX_SHARED_FILES];  // The first entry is unused.
} * table;

static int mount_ids[MAX_SHARED_MOUNTS], mount_count;

void use_shared_table(const char *path) {
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0 || ftruncate(fd, sizeof *table)) fail(path);
    table = mmap(NULL, sizeof *table, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (table == MAP_FAILED) fail(path);
    close(fd);
    // Reading ahead would fill the page cache with zeros.
    madvise(table, sizeof *table, MADV_RANDOM);
    if (!table->real_start) table->real_start = host_file_time();
}

bool shares_volumes(void) { return table; }

int64_t start_of_sharing(void) { return table->real_start; }

void add_shared_mount(const char *path) {
    struct stat s;
    int fd = open(path, O_PATH | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &s)) fail(path);
    errno = 0;
    if (!table || mount_count == MAX_SHARED_MOUNTS) fail("-V: at most 64 volumes can be shared, and they need -S");
    if (mount_count && s.st_dev != shared->sealed.volume_device) fail("-V: shared volumes must be on one file system");
    shared->sealed.volume_device = s.st_dev;
    mount_ids[mount_count++] = mount_id_of(fd);
    close(fd);
}

static bool examine_if_shared(int fd, struct stat *s) {
    if (!mount_count || fd < 0 || fstat(fd, s) || s->st_dev != shared->sealed.volume_device) return false;
    int id = mount_id_of(fd);
    for (int i = 0; i < mount_count; i++)
        if (mount_ids[i] == id) return true;
    return false;
}

bool is_shared_file(int fd) { return examine_if_shared(fd, &(struct stat){0}); }

static struct shared_file *entry_of_inode(uint64_t inode) {
    uint32_t *link = &table->buckets[inode % SHARED_BUCKETS];
    while (*link && table->files[*link].known.inode != inode) link = &table->files[*link].known.next;
    if (!*link) {
        errno = 0;
        if (table->entry_count + 1 == MAX_SHARED_FILES) fail("the nodes have used too many files in shared volumes");
        table->files[++table->entry_count].known.inode = inode;
        *link = table->entry_count;
    }
    return &table->files[*link];
}

struct shared_file *find_shared_file(int fd) {
    struct stat s;
    if (!examine_if_shared(fd, &s)) return NULL;
    struct shared_file *file = entry_of_inode(s.st_ino);
    uint64_t generation = generation_of(fd, "");
    if (file->known.number && file->known.generation == generation) return file;
    *file = (struct shared_file){.known = {.device = s.st_dev,
                                           .inode = s.st_ino,
                                           .number = FIRST_SHARED_NUMBER + ++table->numbered_count,
                                           .generation = generation,
                                           .next = file->known.next}};
    return file;
}
