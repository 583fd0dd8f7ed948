// Creates the memory that the tracer shares with the shims. shared_memory.h describes the interface.
#include "core/shared_memory.h"

#include "base/log.h"
#include "base/random.h"
#include "shared/state.h"

#include <sys/mman.h>
#include <unistd.h>

int shared_memory_fd;

void create_shared_memory(uint64_t seed_of_clock, nanos start, nanos date) {
    shared_memory_fd = memfd_create("clock", MFD_CLOEXEC);
    if (shared_memory_fd < 0 || ftruncate(shared_memory_fd, sizeof *shared)) fail("memfd_create");
    if (mmap(shared, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED_NOREPLACE, shared_memory_fd, 0)
        != shared)
        fail("mmap");
    shared->date = date;
    // The start depends on the seed, because a JVM seeds its random numbers with the clock alone.
    shared->now = start + next_random(&seed_of_clock) % MILLISECOND;
}
