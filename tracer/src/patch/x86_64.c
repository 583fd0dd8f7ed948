// Implements instructions.h for x86-64.
#include "patch/instructions.h"

#include "arch/registers.h"
#include "base/random.h"
#include "core/memory.h"
#include "core/threads.h"
#include "patch/stubs.h"
#include "shared/clock.h"
#include "shared/nanos.h"

#include <string.h>
#include <sys/user.h>
#include <time.h>
#include <unistd.h>

// This is the template of a stub. The shim says in r11 whether it has handled the syscall.
__asm__(
    ".section .rodata\n"
    "stub:\n"
    "    lea 1f(%rip), %rcx\n"
    "    movabs $0, %r11\n"  // This becomes the address of shim_enter.
    "    jmp *%r11\n"
    "1:  test %r11d, %r11d\n"
    "    jne 2f\n"
    "    syscall\n"
    "2:\n"
    ".balign 8\n"
    "stub_size: .quad 2b - stub\n"
    ".previous\n");
extern const unsigned char stub[];
extern const uint64_t stub_size;

enum {
    JUMP_SIZE = 5,     // A jump with a 32-bit displacement has this length.
    ENTRY_OFFSET = 9,  // The address of shim_enter has this offset in a stub.
};

bool is_in_stub(const unsigned char before[4]) { return !memcmp(before, stub + stub_size - SYSCALL_SIZE - 4, 4); }

// Returns whether this byte is a ret, rather than the end of another instruction, such as a move to rbx.
static bool is_return(const unsigned char *code) {
    bool follows_pop = code[-1] >= 0x58 && code[-1] <= 0x5f && code[-2] != 0x0f;
    return code[0] == 0xc3 && (follows_pop || !memcmp(code - 4, "\x48\x83\xc4", 3));  // add $..., %rsp
}

// Returns the address of at least five bytes of padding within the reach of a short jump, or 0.
static uint64_t find_padding(struct thread *t, uint64_t site) {
    unsigned char code[232];
    uint64_t begin = site - 112;
    if (!read_memory(t, begin, code, sizeof code)) return 0;
    for (unsigned i = 4; i < sizeof code - 16; i++) {
        if (!is_return(code + i)) continue;
        unsigned k = i + 1;
        // Earlier patches may have put their jumps here.
        while (code[k] == 0xe9 && k < sizeof code - 16) k += JUMP_SIZE;
        if (!memcmp(code + k, "\xcc\xcc\xcc\xcc\xcc", JUMP_SIZE)) return begin + k;
        if (k > i + 1) continue;
        // A multi-byte nop may have these prefixes.
        while (code[k] == 0x66 || code[k] == 0x2e) k++;
        if (code[k] == 0x0f && code[k + 1] == 0x1f
            && (code[k + 2] == 0x44 || code[k + 2] == 0x80 || code[k + 2] == 0x84))
            return begin + i + 1;
    }
    return 0;
}

static bool is_padding(const unsigned char *code) {
    return code[0] == 0x66 || (code[0] == 0x0f && code[1] == 0x1f) || code[0] == 0xcc;
}

// Returns the length of the instruction after the syscall, if it can be moved and leaves room for the jump, and
// otherwise 0.
static int movable_length(const unsigned char *code) {
    if (code[0] == 0x48 && code[1] == 0x3d) return 6;                                        // cmp $..., %rax
    if (code[0] == 0x3d) return 5;                                                           // cmp $..., %eax
    if (code[0] == 0x48 && code[1] == 0x8b && code[2] == 0x6c && code[3] == 0x24) return 5;  // mov n(%rsp), %rbp: Go
    if (code[0] == 0x89 && code[1] == 0x44 && code[2] == 0x24) return 4;                     // mov %eax, n(%rsp): Go
    if (code[0] == 0x48 && code[1] == 0x83 && code[2] == 0xc4) return 4;                     // add $..., %rsp: newer Go
    if (code[0] == 0x44 && code[1] == 0x89 && code[2] == 0xc7)
        return 3;                                           // mov %r8d, %edi: the GNU C library, with threads
    if (code[0] == 0xc3 && is_padding(code + 1)) return 3;  // ret, followed by padding
    return 0;
}

static void write_jump(unsigned char *code, uint64_t from, uint64_t to) {
    int32_t distance = (int32_t) (to - from - JUMP_SIZE);
    code[0] = 0xe9;
    memcpy(code + 1, &distance, sizeof distance);
}

// The syscall instruction has two bytes, but a jump to the stub needs five. So a short jump leads to a long one in the
// padding between two nearby functions. If there is no padding, the next instruction moves into the stub to make room.
enum patch_result patch_syscall(struct thread *t, uint64_t site) {
    struct process *p = t->process;
    unsigned char code[16], copy[64];
    if (!read_memory(t, site, code, sizeof code)) return PATCH_IMPOSSIBLE;
    uint64_t padding = find_padding(t, site);
    int moved = padding ? 0 : movable_length(code + SYSCALL_SIZE);
    if (!padding && !moved) return PATCH_IMPOSSIBLE;
    if (moved && is_code_in_use(t, site, SYSCALL_SIZE + moved)) return PATCH_LATER;

    size_t body = stub_size, size = (body + moved + JUMP_SIZE + 15) & ~15UL;
    uint64_t at = find_stub_address(t, site, size), back = site + SYSCALL_SIZE + moved;
    if (!at) return PATCH_IMPOSSIBLE;
    memcpy(copy, stub, body);
    memcpy(copy + ENTRY_OFFSET, &p->shim_entry, sizeof p->shim_entry);
    memcpy(copy + body, code + SYSCALL_SIZE, moved);
    write_jump(copy + body + moved, at + body + moved, back);
    if (!write_memory(t, at, copy, body + moved + JUMP_SIZE)) return PATCH_IMPOSSIBLE;
    p->next_stub += size;

    memset(code, 0x90, SYSCALL_SIZE + moved);
    write_jump(code, padding ? padding : site, at);
    if (padding) {
        write_memory(t, padding, code, JUMP_SIZE);
        code[0] = 0xeb;  // short jump
        code[1] = (unsigned char) (padding - site - SYSCALL_SIZE);
    }
    write_memory(t, site, code, SYSCALL_SIZE + moved);
    return PATCHED;
}

static bool is_stub_start(struct process *p, uint64_t address) {
    unsigned char code[ENTRY_OFFSET + sizeof p->shim_entry];
    return pread(p->mem_fd, code, sizeof code, (off_t) address) == sizeof code && !memcmp(code, stub, ENTRY_OFFSET)
           && !memcmp(code + ENTRY_OFFSET, &p->shim_entry, sizeof p->shim_entry);
}

// Returns the beginning of the stub that has this address, or 0. A stub takes at most three blocks of 16 bytes.
static uint64_t find_stub(struct process *p, uint64_t address) {
    for (uint64_t back = 0; back <= 32; back += 16)
        if (is_stub_start(p, (address & ~15UL) - back)) return (address & ~15UL) - back;
    return 0;
}

static uint64_t jump_target(const unsigned char *code, uint64_t from) {
    int32_t distance;
    memcpy(&distance, code + 1, sizeof distance);
    return from + JUMP_SIZE + distance;
}

bool is_stub_address(struct thread *t, uint64_t address) { return find_stub(t->process, address); }

void unwind_stub(struct thread *t, struct registers *r) {
    enum { RETURN_OFFSET = ENTRY_OFFSET + 11 };
    unsigned char code[16];
    uint64_t start = find_stub(t->process, REG_PC(r)), end = start + stub_size;
    if (!start || (REG_PC(r) != end && REG_PC(r) != start + RETURN_OFFSET) || !read_memory(t, end, code, sizeof code))
        return;
    int moved = movable_length(code);
    REG_PC(r) = jump_target(code + moved, end + moved) - moved;
}

uint64_t locate_instruction(struct process *p, uint64_t address) {
    unsigned char code[JUMP_SIZE];
    uint64_t site = address - SYSCALL_SIZE;
    if (pread(p->mem_fd, code, sizeof code, (off_t) site) != sizeof code || code[0] != 0xe9) return address;
    return is_stub_start(p, jump_target(code, site)) ? jump_target(code, site) + stub_size : address;
}

bool skip_faulting_copy(struct thread *t) {
    struct registers r;
    char code[2];
    if (!get_registers(t->tid, &r) || !read_memory(t, REG_PC(&r), code, 2) || memcmp(code, "\xf3\xa4", 2))
        return false;  // rep movsb
    REG_PC(&r) += 2;
    return set_registers(t->tid, &r);
}

// Go seeds its random numbers with runtime.cputicks, which reads the cycle counter. On arm64 that function reads the
// clock, and this replacement does the same.
__asm__(
    ".section .rodata\n"
    "cycles:\n"
    "    movabs $0x567000000000, %rcx\n"  // shared->now
    "    mov (%rcx), %rax\n"
    "    movabs $1000000000000, %rcx\n"  // FIRST_UPTIME
    "    add %rcx, %rax\n"
    "    mov %rax, 8(%rsp)\n"
    "    ret\n"
    "cycles_end:\n"
    ".previous\n");
extern const char cycles[], cycles_end[];

// When Go unwinds a stack, it draws a random number to choose one of eight cache entries. How often that happens
// depends on the size of stack frames, and so on the processor. This patch keeps that draw from advancing the
// generator, so that the program gets the same numbers everywhere.
static void keep_random_state(struct thread *t, const char *code, struct region where) {
    static const uint64_t STEP = 0xa0761d6478bd642f;
    enum { TO_CHOICE = 96, CHOICE = 8 };
    const unsigned char *end = (const unsigned char *) code + where.size - TO_CHOICE - CHOICE,
                        *at = (const unsigned char *) code;
    for (; at < end && (at = memmem(at, end - at, &STEP, sizeof STEP)); at++)
        for (const unsigned char *c = at; c < at + TO_CHOICE; c++) {
            bool is_choice = c[1] == 0xc1 && c[2] >> 3 == 0x1c && c[3] == 3 && c[5] == 0xc1 && c[6] >> 3 == 0x1d
                             && c[7] == 32;  // shl $3; shr $32
            if (is_choice)
                write_memory(t, where.start + (at - (const unsigned char *) code), &(uint64_t){0}, sizeof STEP);
        }
}

void patch_go_runtime(struct thread *t, char *code, struct region where) {
    enum { BEFORE = 9 };  // cmpb; jne
    keep_random_state(t, code, where);
    char *found = memmem(code, where.size, "\x0f\x01\xf9\x48\xc1\xe2\x20\x48\x01\xd0", 10);  // rdtscp; shl; add
    bool is_known = found && found - code >= BEFORE && !memcmp(found - BEFORE, "\x80\x3d", 2);
    if (is_known && t->process->shim_entry)
        write_memory(t, where.start + (found - BEFORE - code), cycles, cycles_end - cycles);
}

// A breakpoint replaces the first byte of each rdrand or rdseed whose result is stored.
void patch_random_device(struct thread *t, char *code, struct region where) {
    for (const char *at = code, *end = code + where.size - 4; (at = memmem(at, end - at, "\x0f\xc7", 2)); at++)
        if ((unsigned char) at[2] >= 0xf0 && at[3] == (char) 0x89)
            write_memory(t, where.start + (at - code), "\xcc", 1);
}

bool emulate_random_instruction(struct thread *t) {
    struct registers r;
    unsigned char code[2];
    if (!get_registers(t->tid, &r) || !read_memory(t, REG_PC(&r), code, 2) || code[0] != 0xc7 || code[1] < 0xf0)
        return false;
    struct user_regs_struct *u = &r.all;
    unsigned long long *registers[] = {&u->rax, &u->rcx, &u->rdx, &u->rbx, &u->rsp, &u->rbp, &u->rsi, &u->rdi};
    *registers[code[1] & 7] = (uint32_t) next_random(&t->process->random_state);
    u->rip += 2;
    // The carry flag reports success.
    u->eflags |= 1;
    return set_registers(t->tid, &r);
}

// The emulated counter counts nanoseconds. rdtscp also returns the number of the CPU, which is always 0.
bool emulate_counter_read(struct thread *t) {
    struct registers r;
    char code[3] = "";
    if (!get_registers(t->tid, &r)) return false;
    read_memory(t, REG_PC(&r), code, sizeof code);
    bool is_plain = !memcmp(code, "\x0f\x31", 2), tells_cpu = !memcmp(code, "\x0f\x01\xf9", 3);  // rdtsc, rdtscp
    if (!is_plain && !tells_cpu) return false;
    nanos time = read_clock(CLOCK_MONOTONIC);
    r.all.rax = (uint32_t) time;
    r.all.rdx = time >> 32;
    if (tells_cpu) r.all.rcx = 0;
    r.all.rip += is_plain ? 2 : 3;
    return set_registers(t->tid, &r);
}
