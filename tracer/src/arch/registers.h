// Says where each processor keeps the number, the arguments and the result of a syscall, and reads and writes these
// registers with ptrace. The shim may use the macros, but not the functions.
#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <sys/user.h>

// Each processor defines the following:
//   struct registers     The general registers of a stopped thread.
//   SYSCALL_INSTRUCTION  The machine code of a syscall, as a string.
//   MAX_JUMP_DISTANCE    The number of bytes that a direct jump can safely span.
//   NATIVE_AUDIT_ARCH    The value by which a seccomp filter recognizes syscalls of 64-bit programs.
//   REG_*                The syscall number, its result, the program counter, the stack pointer, and the syscall
//                        argument with an index from 0 to 5. All of them can be assigned to.
#ifdef __x86_64__

struct registers {
    struct user_regs_struct all;
};
#define SYSCALL_INSTRUCTION "\x0f\x05"
#define MAX_JUMP_DISTANCE 0x70000000
#define NATIVE_AUDIT_ARCH AUDIT_ARCH_X86_64
#define REG_SYSCALL(r) ((r)->all.orig_rax)
#define REG_RESULT(r) ((r)->all.rax)
#define REG_PC(r) ((r)->all.rip)
#define REG_SP(r) ((r)->all.rsp)
#define REG_ARG(r, i) \
    (*(unsigned long long *[]){&(r)->all.rdi, &(r)->all.rsi, &(r)->all.rdx, &(r)->all.r10, &(r)->all.r8, \
                               &(r)->all.r9}[i])

#elif defined __aarch64__

struct registers {
    struct user_regs_struct all;
    int number;  // The kernel keeps the syscall number in a separate register set.
};
#define SYSCALL_INSTRUCTION "\x01\x00\x00\xd4"
#define MAX_JUMP_DISTANCE 0x7000000
#define NATIVE_AUDIT_ARCH AUDIT_ARCH_AARCH64
#define REG_SYSCALL(r) ((r)->number)
#define REG_RESULT(r) ((r)->all.regs[0])
#define REG_PC(r) ((r)->all.pc)
#define REG_SP(r) ((r)->all.sp)
#define REG_ARG(r, i) ((r)->all.regs[i])

// These legacy syscalls do not exist on arm64. They get numbers that no syscall has, so that other code can name them.
enum {
    SYS_poll = -100,
    SYS_select,
    SYS_epoll_wait,
    SYS_pause,
    SYS_time,
    SYS_alarm,
    SYS_open,
    SYS_getpgrp,
    SYS_stat,
    SYS_lstat,
    SYS_access,
    SYS_readlink,
    SYS_getdents,
    SYS_signalfd,
    SYS_creat,
    SYS_mkdir,
    SYS_mknod,
    SYS_rmdir,
    SYS_unlink,
    SYS_rename,
    SYS_link,
    SYS_symlink,
    SYS_chown,
    SYS_lchown
};

#else
#error "The tracer supports only x86-64 and arm64."
#endif

// The length of the syscall instruction in bytes.
enum { SYSCALL_SIZE = sizeof SYSCALL_INSTRUCTION - 1 };

// Reads the registers of a thread in a ptrace stop. Returns false if that fails, usually because it was killed.
bool get_registers(pid_t tid, struct registers *r);

// Writes the registers of a thread in a ptrace stop. Returns false if that fails, usually because it was killed.
bool set_registers(pid_t tid, const struct registers *r);

// Changes `r` so that the thread skips any pending syscall, and next executes syscall `number` with the syscall
// instruction at `instruction`. The caller must write the registers back.
void prepare_syscall(struct registers *r, uint64_t instruction, long number);

// Returns whether a PTRACE_SYSCALL stop is a syscall-enter-stop rather than a syscall-exit-stop.
bool is_syscall_entry(const struct registers *r);

// Returns whether PTRACE_INTERRUPT has interrupted a syscall that will be restarted. If so, `r` holds its number. A
// call on a socket with a timeout would fail with EINTR, so this function makes it restart too, with `first_arg` as its
// first argument.
bool restart_interrupted_syscall(pid_t tid, struct registers *r, uint64_t first_arg);
