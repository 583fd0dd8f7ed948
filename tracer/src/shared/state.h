// Defines the memory that the tracer shares with the shim in every traced process: the virtual clock and the thread
// table. Only the owner of the turn may change it, with the exceptions that DESIGN.md lists.
#pragma once

#include "arch/registers.h"
#include "shared/nanos.h"
#include "shared/path_log.h"
#include "shared/sealed.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>
#include <time.h>

// A node may run this far past the time that it was asked to reach. That saves round trips to the controller, because
// Go's scheduler sleeps for microseconds at a time. Output within this time counts as written when the step began, so
// the limit must not be a round number: the microsecond that a log line spends on its timestamp would carry a sleep of
// exactly that length into a step of its own, and so delay the response by the whole length of the sleep.
#define LOOKAHEAD (MILLISECOND * 15 / 16)

// The shared memory and the shim have the same addresses in all processes. Neither sanitizers nor the usual address
// space layouts use this range. The assembly code in shim/ and patch/ repeats SHARED_ADDRESS.
#define SHARED_ADDRESS 0x567000000000
#define SHIM_ADDRESS 0x567010000000

enum {
    MAX_THREADS = 4096,        // The thread table has this many slots.
    SHIM_STACK_SIZE = 4096,    // Each thread has a stack of this size for the shim.
    MAX_POLLS_PER_TURN = 100,  // A thread must yield after this many polls that did not block.
    MAX_TURN_CALLS = 50000,    // A thread must pause after this many intercepted syscalls in one turn.
    MAX_FUTEX_WAITS = 50000,   // All threads must pause after this many waits for futexes at one time.
    POLLS_PER_STOP = 10,       // A poll or call that needs a ptrace stop counts this many times.
    PIPE_SIZE = 1 << 20,       // Pipes are enlarged to this size, so that writers seldom sleep in the kernel.
    NETLINK_SLOTS = 1024,      // File descriptors that differ by this number share a slot of `netlink_fds`.
    MAX_STEPS = 1000,          // The shim may begin this many steps before the tracer has to report them.
};

// The tracer adds these file descriptors to programs, under numbers that programs rarely use.
enum {
    READINESS_FD = 1000,  // This is the epoll instance of syscalls/readiness.c.
    OUTPUT_FDS,           // This one and the next are the read ends of a node's stdout and stderr.
};

// No syscall has this number. Its arguments are the address of an answered `struct syscall`, and the number it had.
enum { ANSWERED_IN_SHIM = 0x5670 };

// No syscall has this number either. With it, a function of the vDSO asks for the deferred signals of its thread.
enum { TAKE_SIGNALS = 0x5671 };

// Says what a thread is doing, from the scheduler's point of view.
enum thread_state {
    EXITED,     // The slot in the thread table is free.
    READY,      // The thread waits for its turn.
    RUNNING,    // The thread has the turn. At most one thread is in this state.
    BLOCKED,    // The thread is held before a syscall that would block.
    IN_KERNEL,  // The thread sleeps in a syscall that cannot be emulated, or is new and not yet scheduled.
    EXITING,    // The kernel is terminating the thread.
};

// Says what a BLOCKED thread waits for, besides its deadline.
enum wait_reason {
    WAIT_NONE,         // The thread is not blocked.
    WAIT_FUTEX,        // It waits for FUTEX_WAKE.
    WAIT_SLEEP,        // It waits only for its deadline.
    WAIT_DISK,         // It waits until its deadline for a write or a sync. No signal interrupts that.
    WAIT_YIELD,        // It lets other threads run first.
    WAIT_POLL,         // It waits in poll, select or epoll_wait.
    WAIT_READ,         // It waits for input on the file descriptor in its first argument.
    WAIT_WRITE,        // It was interrupted in a write, and waits for buffer space.
    WAIT_CHILD,        // It waits for a child to exit.
    WAIT_SIGNAL,       // It waits for a signal.
    WAIT_VFORK,        // It waits until its vfork child calls execve or exits.
    WAIT_PREEMPTED,    // It was preempted between two instructions. No signal interrupts that.
    WAIT_PARKED,       // It provably busy-waits, and continues when another thread has run.
    WAIT_PAUSE,        // It has made MAX_TURN_CALLS syscalls, and pauses before the next one.
    WAIT_ZOMBIE,       // It is a thread group leader that has exited before the other threads.
    WAIT_RETRY,        // It retries a nonblocking form of its syscall whenever another thread has run.
    WAIT_WRITABLE,     // It waits in connect or in a send, until its socket is writable.
    WAIT_DESCHEDULED,  // It has lost the processor before a write to stdout or stderr.
};

// Says how a thread continues when it is resumed.
enum resumption {
    RESUME_EXECUTE,    // The thread executes the syscall before which it stopped.
    RESUME_RETURN,     // The syscall is skipped, and returns `result`.
    RESUME_RESTART,    // The thread repeats the syscall instruction, so that a signal can be delivered first.
    RESUME_INTERRUPT,  // The syscall ends with `result` as if a signal had interrupted it. The kernel may restart it.
    RESUME_DISPATCH,   // The tracer passes the syscall to its handler again.
    RESUME_INJECT,     // The shim executes `injected` for the tracer, and waits again.
    RESUME_SCHEDULE,   // The shim looks for the next thread to run, while this thread stays blocked.
};

// Holds the number and the arguments of a syscall.
struct syscall {
    uint64_t number, args[6];
};

// Holds the three user ids of a thread, or its three group ids.
struct id_set {
    uint32_t real, effective, saved;
};

// Holds the ids that a thread sees if machine/accounts.h simulates them.
struct account {
    struct id_set user, group;
};

// Describes a traced thread. It is a slot of the thread table.
struct thread {
    pid_t tid;             // This is the kernel's id.
    int vtid, vpid;        // The program sees these thread and process ids.
    uint64_t tid_address;  // This is the argument of set_tid_address.
    enum thread_state state;
    enum wait_reason reason;
    enum resumption resumption;
    uint64_t order;              // It became READY or BLOCKED with this ticket. The lowest goes first.
    uint64_t turn;               // This is the number of its latest turn.
    nanos deadline;              // Its wait times out at this time.
    uint64_t futex_key;          // This identifies the futex that it waits for, across processes.
    uint64_t futex_address;      // That futex has this address in its own process.
    uint32_t futex_bitset;       // This is the mask of FUTEX_WAIT_BITSET.
    uint32_t waits_in_shim;      // This futex word is 1 while it waits in the shim, not in a ptrace stop.
    long result;                 // Its syscall returns this value, if `resumption` says so.
    int yields;                  // It has yielded this many times in a row.
    int enlarged_pipe;           // This is 1 plus the file descriptor that the shim enlarged last.
    nanos restart_deadline;      // A restarted syscall keeps this deadline. Otherwise it is 0.
    int futex_value;             // The futex word had this value when the wait began.
    uint64_t deferred_signals;   // Bit n - 1 means that signal n is sent again when it resumes.
    int stop_signal;             // It is in a signal-delivery-stop for this signal, unless that is 0.
    uint64_t address_space;      // These are the upper bits of the keys of its private futexes.
    struct process *process;     // Only the tracer may follow this pointer. It is null for a new thread.
    bool is_go;                  // Its program is written in Go.
    bool is_name_checked;        // The shim has looked at its name,
    bool is_jit_compiler;        // and has found that it compiles code for the other threads of a JVM.
    bool yields_to_waiter;       // It was descheduled, and lets the next thread that it wakes go first.
    bool lists_used_files;       // The paths that it uses belong in the list of machine/used_files.h.
    uint64_t interrupted_turn;   // The tracer last sent it PTRACE_INTERRUPT in this turn.
    uint64_t sleeping_arg;       // This is the first argument of the syscall in which it slept then.
    bool is_spinning;            // It was interrupted because it computed while no time passed.
    bool is_sliced;              // It only gets time slices of a few milliseconds.
    int slices;                  // It has used up this many time slices in a row.
    int probe_length;            // It was interrupted to look for a cycle of up to this many instructions.
    int cycle_length;            // It was last parked in a cycle of this many instructions.
    uint32_t times_parked;       // It has been parked this many times.
    int parked_in_a_row;         // This many of its latest turns ended with parking, up to a limit.
    uint64_t registered_order;   // This equals `order` while READINESS_FD watches its file descriptor.
    bool has_registered_itself;  // The shim has made that registration, which lasts until the wait ends.
    bool is_in_syscall;          // It is IN_KERNEL, and has entered its restarted syscall.
    bool has_stopped;            // The initial ptrace stop of the new thread has been reported.
    bool is_paused;              // It gets no turns, because of SIGSTOP or an emulated PTRACE_ATTACH.
    bool is_after_syscall;       // It is stopped after an injected syscall, not before its own.
    uint64_t dispatched_pc;      // Its next stop here is for a syscall that has already been handled,
    uint64_t dispatched_sp;      // provided that it has this stack pointer.
    uint64_t shim_return;        // While it waits in the shim, the program continues at this address.
    bool needs_preparation;      // Only the tracer may begin its next turn, for breakpoints or a kept file.
    struct account account;      // It sees these ids, if they are simulated.
    struct registers registers;  // The shim fills in only the syscall and the stack pointer.
    struct syscall injected;     // This is the syscall for RESUME_INJECT.
};

// Holds the latest setting of a timerfd that the shim has accepted, until the tracer takes it.
struct timerfd_setting {
    struct process *process;  // This is null if there is no such setting.
    int fd;
    bool follows_wall_clock;
    nanos deadline, interval;
};

// Holds everything that both the tracer and the shim need. Programs can see its size in /proc/self/maps.
struct shared_memory {
    nanos now;                      // This is the virtual time. Assembly code relies on its offset.
    char *shim_stack;               // The shim's stack for `current` ends here. The offset is fixed too.
    struct thread *current;         // This thread has the turn. It is null if none has.
    struct thread *injection_done;  // This thread has finished RESUME_INJECT, and waits again.
    uint32_t doorbell;              // This futex word becomes 1 to wake the tracer.
    uint32_t table_owner;           // This is 1 plus the index of the thread that changes the tables, or 0.
    uint32_t needs_tracer;          // The shim must give the next turn to the tracer.
    uint32_t traces_opens;          // The shim must leave open to the tracer, which awaits a library.
    uint32_t traces_reads;          // The shim must leave reads to the tracer, for timeouts or credentials.
    uint32_t broken_invariant;      // The shim has found this `enum invariant` broken, unless it is 0.
    uint64_t last_order;            // This is the latest ticket for a thread's `order`.
    uint64_t turns;                 // This counts the turns that have begun.
    uint64_t fd_epoch;              // This grows whenever a file descriptor may have become ready.
    uint64_t polled_epoch;          // In this epoch, no blocked thread had a ready file descriptor.
    nanos date;                     // The wall clock shows this at virtual time 0.
    int64_t clock_offset;           // A fault has moved the wall clock by this many nanoseconds.
    int64_t uptime_offset;          // A reboot has moved the monotonic clocks by this many nanoseconds.
    nanos next_timer;               // No timer is due before this time. Only the tracer can fire one.
    nanos horizon;                  // The shim may never advance the clock past this time.
    nanos goal;                     // The current step includes all deadlines up to this time.
    nanos steps_end;                // The shim may begin a new step for a deadline before this time.
    bool has_output;                // The node had unread output when the shim last looked.
    bool is_observed;               // The shim must report each call that it answers, with ANSWERED_IN_SHIM.
    bool deschedules;               // A thread can lose the processor before it prints.
    bool shim_registers;            // The shim registers waits with READINESS_FD, and takes its events.
    int shim_write_limit;           // The shim may execute writes to the file descriptors below this one.
    int processors;                 // Programs see this many processors. With 0, they see those of the host.
    int step_count;                 // The shim has begun this many steps that are not yet reported.
    nanos steps[MAX_STEPS];         // Those steps began at these times.
    nanos yield_after;              // A thread that reads the clock after this time must yield.
    nanos free_read_time;           // A Go program last read the clock for free at this time.
    int free_reads;                 // It has done so this many times since the clock moved.
    bool has_dotnet;                // A process has opened the runtime of .NET.
    nanos futex_wait_time;          // A thread last began to wait for a futex at this time.
    int futex_waits;                // So many such waits began then.
    int polls;                      // This counts the polls of the current turn that did not block.
    int calls;                      // This counts the intercepted syscalls of the current turn.
    struct timespec zero_timeout;   // This is the timeout argument for syscalls that must not block.
    uint64_t shuffle_key;           // This decides the order of the READY threads,
    nanos shuffle_end;              // until this time.
    int thread_count;               // This many slots of `threads` have ever been used.
    struct thread threads[MAX_THREADS];
    char shim_stacks[MAX_THREADS][SHIM_STACK_SIZE];
    struct timerfd_setting timerfd_setting;
    int netlink_fds[NETLINK_SLOTS];  // A slot has 1 plus a file descriptor, or 0.
    struct sealed_machine sealed;
    struct path_log path_log;
};

// Points to the shared memory. It is a constant because the shim cannot have global variables.
#define shared ((struct shared_memory *) SHARED_ADDRESS)

// Loops over the thread table. The loop also visits free slots, whose state is EXITED.
// NOLINTNEXTLINE(bugprone-macro-parentheses): the argument is a name that the macro declares.
#define FOR_EACH_THREAD(t) for (struct thread *t = shared->threads; t < shared->threads + shared->thread_count; t++)

// Returns the index of a thread in the thread table.
static inline int thread_index(const struct thread *t) { return (int) (t - shared->threads); }

// Returns whether this file descriptor may be a netlink socket in some process, so that only the tracer may read it.
static inline bool is_netlink_fd(int fd) { return fd >= 0 && shared->netlink_fds[fd % NETLINK_SLOTS] == fd + 1; }

// Returns whether a code address belongs to the shim.
static inline bool is_shim_address(uint64_t address) { return address >> 28 == SHIM_ADDRESS >> 28; }
