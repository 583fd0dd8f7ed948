// Translates the process ids that travel with data: the sender of a signal that is read from a signalfd, and
// SCM_CREDENTIALS. credentials.h describes the interface.
#include "machine/credentials.h"

#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "core/virtual_pids.h"

#include <stdio.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_CONTROL = 4096 };

static bool is_signalfd(struct thread *t) {
    char path[48], found[32] = "";
    snprintf(path, sizeof path, "/proc/%d/fd/%d", t->process->pid, (int) syscall_arg(t, 0));
    return readlink(path, found, sizeof found - 1) > 0 && !strcmp(found, "anon_inode:[signalfd]");
}

static void translate_signal_senders(struct thread *t, long size) {
    struct signalfd_siginfo info;
    for (uint64_t at = syscall_arg(t, 1), end = at + (uint64_t) size; at + sizeof info <= end; at += sizeof info) {
        if (!read_memory(t, at, &info, sizeof info)) return;
        info.ssi_pid = (uint32_t) to_virtual_pid((int) info.ssi_pid);
        info.ssi_utime = info.ssi_stime = 0;
        write_memory(t, at, &info, sizeof info);
    }
}

// Reads the message header and the control data of the syscall, and applies `replace` to the ids in the copy. Returns
// whether there were any.
static bool translate_credentials(struct thread *t, struct msghdr *message, char control[MAX_CONTROL],
                                  int (*replace)(int)) {
    bool has_any = false;
    if (!read_memory(t, syscall_arg(t, 1), message, sizeof *message) || !message->msg_controllen
        || message->msg_controllen > MAX_CONTROL)
        return false;
    if (!read_memory(t, (uint64_t) message->msg_control, control, message->msg_controllen)) return false;
    struct msghdr copy = {.msg_control = control, .msg_controllen = message->msg_controllen};
    for (struct cmsghdr *part = CMSG_FIRSTHDR(&copy); part; part = CMSG_NXTHDR(&copy, part)) {
        if (part->cmsg_level != SOL_SOCKET || part->cmsg_type != SCM_CREDENTIALS
            || part->cmsg_len < CMSG_LEN(sizeof(struct ucred)))
            continue;
        struct ucred *sender = (struct ucred *) CMSG_DATA(part);
        sender->pid = replace(sender->pid);
        has_any = true;
    }
    return has_any;
}

void read_with_credentials(struct thread *t) {
    char control[MAX_CONTROL];
    struct msghdr message;
    bool is_message = syscall_number(t) == SYS_recvmsg;
    if (!is_message && (syscall_number(t) != SYS_read || !is_signalfd(t))) return resume_thread(t);
    long result =
        inject_syscall(t, syscall_number(t), (uint64_t[6]){syscall_arg(t, 0), syscall_arg(t, 1), syscall_arg(t, 2)});
    if (!is_message) translate_signal_senders(t, result);
    else if (result >= 0 && translate_credentials(t, &message, control, to_virtual_pid))
        write_memory(t, (uint64_t) message.msg_control, control, message.msg_controllen);
    return_from_syscall(t, result);
}

void send_with_credentials(struct thread *t) {
    char control[MAX_CONTROL];
    struct msghdr message;
    if (translate_credentials(t, &message, control, to_real_pid)) {
        uint64_t at = (scratch_address(t) - sizeof message - message.msg_controllen) & ~63UL,
                 control_at = at + sizeof message;
        write_memory(t, control_at, control, message.msg_controllen);
        message.msg_control = (void *) control_at;
        write_memory(t, at, &message, sizeof message);
        set_syscall_arg(t, 1, at);
    }
    resume_thread(t);
}
