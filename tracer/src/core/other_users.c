// Gives the tracer's files to programs that run as another user. other_users.h describes the interface.
#include "core/other_users.h"

#include "base/capabilities.h"
#include "base/proc.h"
#include "core/fd_passing.h"
#include "core/resume.h"
#include "core/threads.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

static bool have_same_line(const char *one, const char *other, const char *key) {
    one = strstr(one, key);
    other = strstr(other, key);
    return one && other && !strncmp(one, other, strcspn(one + 1, "\n") + 2);
}

bool has_other_credentials(struct thread *t) {
    static char own[4096];
    char its[sizeof own];
    if (hides_files_from_peers()) return true;
    if (!*own) read_proc(own, sizeof own, "self/status");
    read_proc(its, sizeof its, "%d/status", t->tid);
    return !have_same_line(own, its, "\nUid:") || !have_same_line(own, its, "\nGid:")
           || !have_same_line(own, its, "\nCapEff:");
}

bool open_for_other_user(struct thread *t, const char *path, int flags) {
    char own_files[32], target[16];
    snprintf(own_files, sizeof own_files, "/proc/%d/fd/", getpid());
    if (strncmp(path, own_files, strlen(own_files)) || !has_other_credentials(t)) return false;
    // A program can name any file descriptor of the tracer, so the path alone does not show that this is a substitute.
    if (readlink(path, target, sizeof target) < 7 || strncmp(target, "/memfd:", 7)) return false;
    int file = open(path, (flags & (O_ACCMODE | O_NONBLOCK | O_DIRECTORY | O_PATH)) | O_CLOEXEC);
    long result = file < 0 ? -errno : give_fd(t, 0, file, flags & O_CLOEXEC);
    if (file >= 0) close(file);
    return_from_syscall(t, result);
    return true;
}
