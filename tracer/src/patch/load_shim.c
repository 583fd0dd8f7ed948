// Maps the shared memory and the shim into a program that has just called execve. load_shim.h describes the interface.
#include "patch/load_shim.h"

#include "arch/registers.h"
#include "core/fd_passing.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/shared_memory.h"
#include "core/threads.h"

#include <elf.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

// The Makefile builds shim/ into vdso.so, which is embedded here. The symbols must be hidden, or else the linker for
// arm64 resolves both to the first one.
__asm__(
    ".section .rodata\n"
    ".balign 8\n"
    "shim_image: .incbin \"vdso.so\"\n"
    ".balign 8\n"
    "shim_image_size: .quad . - shim_image\n"
    ".previous");
extern const char shim_image[] __attribute__((visibility("hidden")));
extern const uint64_t shim_image_size __attribute__((visibility("hidden")));

// Returns the address of a syscall instruction in the kernel's vDSO, or 0. A new program may have none of its own
// mapped yet.
static uint64_t find_syscall_instruction(struct thread *t, uint64_t vdso) {
    char page[4096];
    for (int i = 0; i < 2; i++, vdso += sizeof page) {
        if (!read_memory(t, vdso, page, sizeof page)) return 0;
        const char *found = memmem(page, sizeof page, SYSCALL_INSTRUCTION, SYSCALL_SIZE);
        if (found) return vdso + (found - page);
    }
    return 0;
}

uint64_t load_shim(struct thread *t, uint64_t vdso) {
    uint64_t instruction = find_syscall_instruction(t, vdso), size = (shim_image_size + 4095) & ~4095ULL;
    if (!instruction) return 0;
    char path[40];
    snprintf(path, sizeof path, "/proc/%d/fd/%d", getpid(), shared_memory_fd);
    write_memory(t, scratch_address(t), path, strlen(path) + 1);
    long file = inject_syscall_at(t, instruction, SYS_openat, (uint64_t[6]){AT_FDCWD, scratch_address(t), O_RDWR});
    if (file < 0) file = give_fd(t, instruction, shared_memory_fd, true);
    if (file < 0) return 0;
    long memory = inject_syscall_at(
        t, instruction, SYS_mmap,
        (uint64_t[6]){SHARED_ADDRESS, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, file, 0});
    long mapped = inject_syscall_at(
        t, instruction, SYS_mmap,
        (uint64_t[6]){SHIM_ADDRESS, size, PROT_READ | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0});
    inject_syscall_at(t, instruction, SYS_close, (uint64_t[6]){file});
    if (memory != SHARED_ADDRESS || mapped != SHIM_ADDRESS
        || !write_memory(t, SHIM_ADDRESS, shim_image, shim_image_size))
        return 0;
    t->process->shim_entry = SHIM_ADDRESS + ((const Elf64_Ehdr *) shim_image)->e_entry;
    const char *found = memmem(shim_image, shim_image_size, SYSCALL_INSTRUCTION, SYSCALL_SIZE);
    t->process->syscall_instruction = found ? SHIM_ADDRESS + (found - shim_image) : 0;
    return SHIM_ADDRESS;
}
