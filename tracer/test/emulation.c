// Draws instructions and registers from a fixed seed. Whatever the tracer would emulate, a child executes in a single
// step, and the registers and the memory must then be the same. Prints the first instruction that differs, or "same".
#define _GNU_SOURCE
#include <stdio.h>

#ifdef __x86_64__
#include "arch/emulation.h"
#include "arch/operands.h"
#include "base/random.h"

#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

enum { INSTRUCTIONS = 20000, CODE_ADDRESS = 0x100000, DATA_ADDRESS = CODE_ADDRESS + 1024, DATA_SIZE = 3072 };

static uint64_t state = 1;
static char emulated_data[DATA_SIZE];

static bool is_data(uint64_t address, size_t size) { return address - DATA_ADDRESS <= DATA_SIZE - size; }

static bool load(uint64_t address, void *to, size_t size) {
    return is_data(address, size) && memcpy(to, emulated_data + (address - DATA_ADDRESS), size);
}

static bool store(uint64_t address, void *from, size_t size) {
    return is_data(address, size) && memcpy(emulated_data + (address - DATA_ADDRESS), from, size);
}

static uint64_t draw(uint64_t limit) { return next_random(&state) % limit; }

// Zeros and small bytes make displacements that stay within the data.
static void draw_instruction(unsigned char *code) {
    for (int i = 0; i < MAX_INSTRUCTION_SIZE; i++) code[i] = draw(2) ? 0 : draw(2) ? 8 : draw(256);
    if (!draw(8)) *code++ = 0x66;
    if (draw(2)) *code++ = 0x40 + draw(16);
    if (!draw(4)) *code++ = 0x0f;
    fill_random(&state, (char *) code, 2);
}

static void draw_registers(struct registers *r) {
    enum { ARITHMETIC_FLAGS = 0x8d5 };
    for (int i = 0; i < 16; i++) {
        uint64_t values[] = {DATA_ADDRESS + 4 * draw(256), 4 * draw(4), (1UL << draw(64)) - draw(2), draw(UINT64_MAX)};
        *general_register(r, i) = values[draw(4)];
    }
    r->all.eflags ^= draw(UINT64_MAX) & ARITHMETIC_FLAGS;
    r->all.rip = CODE_ADDRESS;
    r->all.orig_rax = -1;
}

static bool single_step(pid_t child, struct registers *r) {
    int status;
    return set_registers(child, r) && !ptrace(PTRACE_SINGLESTEP, child, 0, 0) && wait(&status) == child
           && WSTOPSIG(status) == SIGTRAP && get_registers_after_step(child, r, false);
}

int main(void) {
    unsigned char *code = mmap((void *) CODE_ADDRESS, 4096, PROT_READ | PROT_WRITE | PROT_EXEC,
                               MAP_SHARED | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    fill_random(&state, emulated_data, DATA_SIZE);
    // Returns and indirect calls need addresses in memory.
    for (int i = 0; i < DATA_SIZE; i += 16) memset(emulated_data + i + 4, 0, 4);
    char *data = memcpy(code + (DATA_ADDRESS - CODE_ADDRESS), emulated_data, DATA_SIZE);
    pid_t child = fork();
    if (!child) return ptrace(PTRACE_TRACEME, 0, 0, 0) || raise(SIGSTOP);
    struct registers real;
    if (wait(NULL) != child || ptrace(PTRACE_SETOPTIONS, child, 0, PTRACE_O_EXITKILL) || !get_registers(child, &real))
        return 1;
    for (int compared = 0; compared < INSTRUCTIONS;) {
        draw_instruction(code);
        draw_registers(&real);
        struct registers emulated = real;
        if (!emulate_instruction(code, &emulated, &(struct emulated_memory){load, store})) continue;
        compared++;
        if (single_step(child, &real) && !memcmp(&real, &emulated, sizeof real)
            && !memcmp(data, emulated_data, DATA_SIZE))
            continue;
        for (int i = 0; i < MAX_INSTRUCTION_SIZE; i++) printf("%02x ", code[i]);
        return 1;
    }
    puts("same");
}
#else
int main(void) { puts("no instructions are emulated"); }
#endif
