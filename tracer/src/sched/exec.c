// Prepares a process that has called execve, before its new program runs. exec.h describes the interface.
#include "sched/exec.h"

#include "arch/registers.h"
#include "core/cpu_usage.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "debug/debugger.h"
#include "jvm/options.h"
#include "machine/accounts.h"
#include "machine/fixed_paths.h"
#include "machine/randomness.h"
#include "machine/used_files.h"
#include "patch/cycle_counter.h"
#include "patch/executables.h"
#include "patch/load_shim.h"
#include "races/follow.h"
#include "sched/lifecycle.h"
#include "shared/run_queue.h"
#include "syscalls/descheduling.h"

#include <elf.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

// Caches one page of the new program's stack.
struct page {
    uint64_t start, words[512];
};

// Returns a word of the stack, or 0 if it cannot be read.
static uint64_t word_at(struct thread *t, struct page *page, uint64_t address) {
    uint64_t start = address / sizeof page->words * sizeof page->words;
    if (page->start != start && !read_memory(t, page->start = start, page->words, sizeof page->words))
        memset(page->words, 0, sizeof page->words);
    return page->words[address % sizeof page->words / 8];
}

// Forgets all that the tracer knew about the previous program.
static void reset_program_state(struct thread *t) {
    struct process *p = t->process;
    t->waits_in_shim = t->is_after_syscall = false;
    t->restart_deadline = t->dispatched_pc = 0;
    p->shim_entry = p->syscall_instruction = p->next_stub = 0;
    t->is_go = p->is_go = false;
    p->shares_memory = p->has_readiness_fd = false;
    p->has_loaded_program = true;
    p->counter_reads = 0;
    if (p->fault_action.handler != (uint64_t) SIG_IGN) p->fault_action = (struct signal_action){0};
    memset(p->tried_sites, 0, sizeof p->tried_sites);
}

// Walks the auxiliary vector of getauxval(3), and replaces the random bytes and the vDSO that the kernel offers there.
// Returns the address at which the vector ends.
static uint64_t rewrite_auxiliary_vector(struct thread *t) {
    struct page page = {0};
    // The stack starts with argc, argv and the environment. Both lists end with a null pointer.
    uint64_t at = REG_SP(&t->registers), first_argument = word_at(t, &page, at + 8);
    at += 8 * (word_at(t, &page, at) + 2);
    while (word_at(t, &page, at)) at += 8;
    for (at += 8; word_at(t, &page, at) != AT_NULL; at += 16) {
        uint64_t entry[] = {word_at(t, &page, at), word_at(t, &page, at + 8)};
        if (entry[0] == AT_RANDOM) replace_at_random(t, entry[1]);
        if (entry[0] == AT_PHDR) inspect_executable(t, entry[1]);
        if (entry[0] == AT_EXECFN) note_executed_file(t, entry[1], first_argument);
        if (entry[0] != AT_SYSINFO_EHDR) continue;
        entry[1] = load_shim(t, entry[1]);
        if (!entry[1]) entry[0] = AT_IGNORE;
        write_memory(t, at, entry, sizeof entry);
    }
    return at + 16;
}

// The kernel starts the stack below the strings of the arguments and the environment, so the addresses of local
// variables depend on the lengths of paths. Programs seed random numbers and hash tables with such addresses. This
// moves argc and the vectors that follow it down to a round address, within the 128 KiB of stack that the kernel has
// mapped. The gap that this leaves takes the strings that have fixed paths.
static void align_stack(struct thread *t, uint64_t vectors_end) {
    enum { ALIGNMENT = 1 << 16 };
    uint64_t from = REG_SP(&t->registers), to = from / ALIGNMENT * ALIGNMENT;
    size_t size = vectors_end - from;
    char *vectors = malloc(size);
    if (vectors && read_memory(t, from, vectors, size) && write_memory(t, to, vectors, size)) {
        REG_SP(&t->registers) = to;
        set_registers(t->tid, &t->registers);
        use_fixed_paths(t, to + size, vectors_end);
        adjust_jvm_arguments(t, size);
    }
    free(vectors);
}

void on_exec_event(struct thread *t) {
    await_vfork_parent(t->process);
    // Any thread of the process may have called execve. It continues as the leader, and all others are gone.
    bool had_turn = shared->current && shared->current->process == t->process;
    FOR_EACH_THREAD (other)
        if (other != t && other->process == t->process) remove_thread(other);
    if (had_turn) begin_turn(t);
    reset_program_state(t);
    stop_following(t);
    release_from_debugger(t->process, -1);
    open_memory(t->process);
    account_exec(t->process);
    note_output_files(t->process);
    apply_set_user_id(t);
    int status = run_to_syscall_exit(t);
    if (!WIFSTOPPED(status)) return on_exit_event(t, status);
    get_registers(t->tid, &t->registers);
    uint64_t vectors_end = rewrite_auxiliary_vector(t);
    hide_cycle_counter_after_exec(t);
    if (shared->sealed.is_enabled) align_stack(t, vectors_end);
    if (had_turn) ptrace(PTRACE_CONT, t->tid, 0, 0);
    else make_ready(t, RESUME_EXECUTE, 0);
}
