// Fills the table of inode numbers beyond its size, while one file is examined again and again. Through syscalls that
// would take a minute, so this program contains the table's code.
#define _GNU_SOURCE
#include "shared/sealed.c"  // NOLINT(bugprone-suspicious-include)

#include <stdio.h>
#include <sys/mman.h>

int64_t host_wall_clock(void) { return 0; }

int main(void) {
    enum { DEVICE = 1, ROOT = 2, FIRST_PIPE = 100, PIPES = MAX_FILES + 5000 };
    int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE;
    if (mmap(shared, sizeof *shared, PROT_READ | PROT_WRITE, flags, -1, 0) != shared) return 1;
    uint64_t root = virtual_inode(find_file(DEVICE, ROOT));
    int errors = 0;
    for (uint64_t i = 0; i < PIPES; i++) {
        uint64_t number = virtual_inode(add_file(DEVICE, FIRST_PIPE + i));
        errors += number != root + 1 + i || virtual_inode(find_file(DEVICE, FIRST_PIPE + i)) != number;
        if (i % 20000 == 0) errors += virtual_inode(find_file(DEVICE, ROOT)) != root;
    }
    errors += virtual_inode(find_file(DEVICE, ROOT)) != root;
    printf("%d errors\n", errors);
    return 0;
}
