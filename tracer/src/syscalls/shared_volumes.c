// Lets nodes work together through a shared volume. shared_volumes.h describes the interface.
#include "syscalls/shared_volumes.h"

#include "base/log.h"
#include "core/memory.h"
#include "core/resume.h"
#include "machine/file_status.h"
#include "machine/files.h"
#include "machine/shared_files.h"
#include "machine/written_files.h"
#include "net/address.h"
#include "shared/run_queue.h"
#include "syscalls/futex.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// The controller wakes a node well within this time after the step of another one has ended.
static const nanos HANDOVER_TIME = MILLISECOND / 20;

enum { NONE = -1, MAX_NAMES = 2 };

// Says in which arguments a syscall has a name that it changes, and the directory of that name.
static const struct name_argument {
    int number, directory_index, name_index;
} name_arguments[] = {
    {SYS_mkdir, NONE, 0},   {SYS_mkdirat, 0, 1},   {SYS_mknod, NONE, 0},    {SYS_mknodat, 0, 1},   {SYS_rmdir, NONE, 0},
    {SYS_unlink, NONE, 0},  {SYS_unlinkat, 0, 1},  {SYS_rename, NONE, 0},   {SYS_rename, NONE, 1}, {SYS_renameat, 0, 1},
    {SYS_renameat, 2, 3},   {SYS_renameat2, 0, 1}, {SYS_renameat2, 2, 3},   {SYS_link, NONE, 1},   {SYS_linkat, 2, 3},
    {SYS_symlink, NONE, 1}, {SYS_symlinkat, 1, 2}, {SYS_truncate, NONE, 0}, {SYS_utimensat, 0, 1},
};
enum { NAME_ARGUMENT_COUNT = sizeof name_arguments / sizeof *name_arguments };

// The last syscall may have changed these entries of shared directories. The name "" means the open file itself.
static struct changed_name {
    int directory;
    char name[NAME_MAX + 1];
} changed_names[MAX_NAMES];
static int changed_count;

// Holds what the tracer keeps for the thread in the same slot.
static struct waiter {
    bool has_yielded;  // It has let another node go first, and now takes its own turn at the lock.
    bool holds_fifo;   // It waits in open for a writer,
    int fifo;          // and this read end lets writers find it meanwhile.
} waiters[MAX_THREADS];

// Once the node has used a socket, a FIFO or inotify in a shared volume, any of its polls may depend on other nodes.
static bool has_channel;

// Counts the turns that other nodes need not hear about: those of earlier steps, and the futile ones of this step.
static uint64_t known_turns;

bool has_shared_volumes(void) { return shares_volumes(); }

bool is_volume_call(long number) {
    for (int i = 0; shares_volumes() && i < NAME_ARGUMENT_COUNT; i++)
        if (name_arguments[i].number == number) return true;
    return shares_volumes() && number == SYS_inotify_add_watch;
}

// Opens what a name means to the thread, with O_PATH. Returns -1 unless that is in a shared volume.
static int open_if_shared(struct thread *t, int directory, const char *name) {
    char path[PATH_MAX + 48];
    path_for_tracer(t, directory, name, path, sizeof path);
    int fd = open(path, O_PATH | O_CLOEXEC);
    if (is_shared_file(fd)) return fd;
    if (fd >= 0) close(fd);
    return -1;
}

static void record_changed_names(void) {
    for (struct changed_name *changed = changed_names; changed < changed_names + changed_count; changed++) {
        record_if_changed(changed->directory);
        int fd = openat(changed->directory, changed->name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
        if (is_shared_file(fd)) record_if_changed(fd);
        if (fd >= 0) close(fd);
        close(changed->directory);
    }
    changed_count = 0;
}

// Notes a name that the thread is about to change. Returns whether its directory is shared. This shortens `path`.
static bool note_name(struct thread *t, int directory, char *path) {
    struct changed_name *changed = &changed_names[changed_count];
    for (size_t length = strlen(path); length > 1 && path[length - 1] == '/';) path[--length] = 0;
    char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
    snprintf(changed->name, sizeof changed->name, "%.*s", NAME_MAX, name);
    *name = 0;
    changed->directory = open_if_shared(t, directory, path);
    if (changed->directory < 0) return false;
    changed_count++;
    return true;
}

static void note_channel_at(struct thread *t, const char *path) {
    int fd = has_channel ? -1 : open_if_shared(t, AT_FDCWD, path);
    if (fd < 0) return;
    has_channel = true;
    close(fd);
}

static void note_socket_address(struct thread *t, uint64_t from, uint64_t size) {
    struct socket_address a;
    if (!from || !read_socket_address(t, from, size, &a) || a.family != AF_UNIX || is_abstract(&a)) return;
    char *path = a.bytes + offsetof(struct sockaddr_un, sun_path);
    if (syscall_number(t) == SYS_bind) has_channel |= note_name(t, AT_FDCWD, path);
    else note_channel_at(t, path);
}

static int reopen(int fd, int flags) {
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return open(link, flags | O_NONBLOCK | O_CLOEXEC);
}

// Returns whether a FIFO has a writer, or has had one since this read end was opened. tee consumes nothing, and finds
// the end of an empty FIFO only if there is no writer.
static bool has_had_writer(int reader) {
    int ends[2];
    if (poll(&(struct pollfd){reader, POLLIN, 0}, 1, 0) > 0) return true;
    if (pipe2(ends, O_CLOEXEC)) fail("pipe");
    bool has_writer = tee(reader, ends[1], 1, SPLICE_F_NONBLOCK);
    close(ends[0]);
    close(ends[1]);
    return has_writer;
}

static void release_fifo(struct waiter *waiter) {
    if (waiter->holds_fifo) close(waiter->fifo);
    waiter->holds_fifo = false;
}

// Holds the thread until the FIFO has its other end. The tracer then keeps both ends open, so the call cannot block.
static void open_fifo(struct thread *t, int fifo, bool reads) {
    struct waiter *waiter = &waiters[thread_index(t)];
    // A signal may have interrupted the wait for another FIFO.
    if (!t->restart_deadline) release_fifo(waiter);
    if (reads && !waiter->holds_fifo) {
        if ((waiter->fifo = reopen(fifo, O_RDONLY)) < 0) return return_from_syscall(t, -errno);
        waiter->holds_fifo = true;
    }
    bool may_go_on = !reads || has_had_writer(waiter->fifo);
    int writer = may_go_on ? reopen(fifo, O_WRONLY) : -1;
    if (writer < 0 && (!may_go_on || errno == ENXIO)) {
        // The first attempt may be what another thread of this node waits for.
        if (!t->restart_deadline) wake_retrying_threads();
        t->yields++;
        return block_thread(t, WAIT_RETRY, NEVER);
    }
    long result = writer < 0 ? -errno : execute_syscall(t);
    if (writer >= 0) close(writer);
    release_fifo(waiter);
    t->restart_deadline = 0;
    t->yields = 0;
    wake_retrying_threads();
    return_from_syscall(t, result);
}

static bool intercept_open(struct thread *t) {
    char name[PATH_MAX];
    struct stat s;
    int index = syscall_number(t) == SYS_openat || syscall_number(t) == SYS_openat2;
    int directory = index ? (int) syscall_arg(t, 0) : AT_FDCWD;
    uint64_t flags = open_flags(t, index);
    read_string(t, syscall_arg(t, index), name, sizeof name);
    int fd = open_if_shared(t, directory, name);
    if (fd < 0) {
        if (flags & O_CREAT) note_name(t, directory, name);
        return false;
    }
    bool is_fifo = !fstat(fd, &s) && S_ISFIFO(s.st_mode);
    bool fails = flags & O_DIRECTORY || (flags & O_CREAT && flags & O_EXCL);
    bool may_block = is_fifo && !fails && !(flags & (O_NONBLOCK | O_PATH)) && (flags & O_ACCMODE) != O_RDWR;
    has_channel |= is_fifo;
    if (may_block) open_fifo(t, fd, !(flags & O_ACCMODE));
    close(fd);
    return may_block;
}

bool intercept_volume_call(struct thread *t) {
    char name[PATH_MAX];
    struct msghdr message;
    if (!shares_volumes()) return false;
    record_changed_names();
    switch (syscall_number(t)) {
    case SYS_open:
    case SYS_openat:
    case SYS_openat2:
    case SYS_creat: return intercept_open(t);
    case SYS_bind:
    case SYS_connect: note_socket_address(t, syscall_arg(t, 1), syscall_arg(t, 2)); break;
    case SYS_sendto: note_socket_address(t, syscall_arg(t, 4), syscall_arg(t, 5)); break;
    case SYS_sendmsg:
    case SYS_sendmmsg:
        if (!has_channel && read_memory(t, syscall_arg(t, 1), &message, sizeof message))
            note_socket_address(t, (uint64_t) message.msg_name, message.msg_namelen);
        break;
    case SYS_inotify_add_watch:
        read_string(t, syscall_arg(t, 1), name, sizeof name);
        note_channel_at(t, name);
        break;
    default:
        for (const struct name_argument *a = name_arguments; a < name_arguments + NAME_ARGUMENT_COUNT; a++) {
            if (a->number != syscall_number(t)) continue;
            *name = 0;
            if (syscall_arg(t, a->name_index)) read_string(t, syscall_arg(t, a->name_index), name, sizeof name);
            note_name(t, a->directory_index == NONE ? AT_FDCWD : (int) syscall_arg(t, a->directory_index), name);
        }
    }
    return false;
}

// Returns null unless the thread's syscall takes a lock of a shared file.
static struct shared_file *file_to_lock(struct thread *t) {
    struct flock lock;
    bool takes_lock = syscall_number(t) == SYS_flock
                          ? !(syscall_arg(t, 1) & LOCK_UN)
                          : syscall_number(t) == SYS_fcntl && read_memory(t, syscall_arg(t, 2), &lock, sizeof lock)
                                && lock.l_type != F_UNLCK;
    int fd = shares_volumes() && takes_lock ? open_if_shared(t, (int) syscall_arg(t, 0), "") : -1;
    struct shared_file *file = find_shared_file(fd);
    if (fd >= 0) close(fd);
    return file;
}

bool yield_to_lock_waiter(struct thread *t) {
    struct waiter *waiter = &waiters[thread_index(t)];
    bool is_first_attempt = !t->restart_deadline && !waiter->has_yielded;
    struct shared_file *file = shares_volumes() && is_first_attempt ? file_to_lock(t) : NULL;
    waiter->has_yielded = file && file->lock_waiter && file->lock_waiter != getpid();
    if (!waiter->has_yielded) return false;
    // The other node says so again if it still has to wait. It may have been killed, though.
    file->lock_waiter = 0;
    block_thread(t, WAIT_PAUSE, shared->now + LOOKAHEAD + HANDOVER_TIME);
    return true;
}

void note_lock_attempt(struct thread *t, bool has_to_wait) {
    struct shared_file *file = shares_volumes() ? file_to_lock(t) : NULL;
    if (file && has_to_wait) file->lock_waiter = getpid();
    else if (file && file->lock_waiter == getpid()) file->lock_waiter = 0;
}

void note_futile_turn(void) { known_turns++; }

static bool is_retrying(const struct thread *t) { return t->state == BLOCKED && t->reason == WAIT_RETRY; }

void begin_volume_step(void) {
    if (!shares_volumes()) return;
    if (has_channel) shared->fd_epoch++;
    FOR_EACH_THREAD (t) {
        if (is_retrying(t) && t->deadline == NEVER) {
            t->restart_deadline = NEVER;
            t->deadline = shared->now;
        } else if (waits_for_shared_futex(t)) {
            wake_if_futex_changed(t);
        }
    }
}

bool end_volume_step(void) {
    if (!shares_volumes()) return false;
    bool has_acted = shared->turns > known_turns;
    known_turns = shared->turns;
    FOR_EACH_THREAD (t)
        if (!is_retrying(t) && t->state != READY) release_fifo(&waiters[thread_index(t)]);
    record_changed_names();
    if (has_acted) record_shared_writes();
    return has_acted;
}

bool awaits_other_nodes(void) {
    if (!shares_volumes()) return false;
    FOR_EACH_THREAD (t)
        if (is_retrying(t) || waits_for_shared_futex(t)) return true;
    return has_channel;
}

void leave_shared_volumes(void) {
    FOR_EACH_THREAD (t) release_fifo(&waiters[thread_index(t)]);
}
