// Lets an ordinary user create namespaces. user_namespace.h describes the interface.
#include "base/user_namespace.h"

#include "base/log.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static bool has_user_namespace;

// Holds the ids that the tracer has inside its user namespace.
struct identity {
    uid_t user;
    gid_t group;
};

static bool write_proc(const char *file, pid_t process, const char *text) {
    char path[48];
    snprintf(path, sizeof path, "/proc/%d/%s", process, file);
    int f = open(path, O_WRONLY | O_CLOEXEC);
    bool is_written = f >= 0 && write(f, text, strlen(text)) > 0;
    if (f >= 0) close(f);
    return is_written;
}

// Maps all ids to themselves if that is permitted, because servers switch to users of their own. Otherwise, or if the
// tracer takes another identity, it maps only the tracer's ids.
static void map_ids(pid_t process, struct identity inside) {
    char own[32];
    bool keeps_ids = inside.user == geteuid() && inside.group == getegid();
    if (!keeps_ids || !write_proc("uid_map", process, "0 0 4294967295")) {
        snprintf(own, sizeof own, "%u %u 1", inside.user, geteuid());
        if (!write_proc("uid_map", process, own)) _exit(1);
    }
    if (!keeps_ids || !write_proc("gid_map", process, "0 0 4294967295")) {
        snprintf(own, sizeof own, "%u %u 1", inside.group, getegid());
        write_proc("setgroups", process, "deny");
        if (!write_proc("gid_map", process, own)) _exit(1);
    }
}

// Only a process outside the new namespace can map more than one id, so a child writes the maps.
static bool enter_as(int flags, struct identity inside) {
    int entered[2], status = 1;
    char byte;
    if (has_user_namespace) return false;
    if (pipe2(entered, O_CLOEXEC)) fail("pipe");
    pid_t tracer = getpid(), mapper = fork();
    if (mapper < 0) fail("fork");
    if (!mapper) {
        close(entered[1]);
        if (read(entered[0], &byte, 1) == 1) map_ids(tracer, inside);
        _exit(0);
    }
    close(entered[0]);
    has_user_namespace = !unshare(CLONE_NEWUSER | flags);
    int error = has_user_namespace ? EPERM : errno;
    if (has_user_namespace && write(entered[1], "", 1) != 1) fail("write");
    close(entered[1]);
    waitpid(mapper, &status, 0);
    errno = error;
    return has_user_namespace && !status;
}

bool enter_user_namespace(int flags) { return enter_as(flags, (struct identity){geteuid(), getegid()}); }

bool enter_user_namespace_as(uid_t user, gid_t group) { return enter_as(0, (struct identity){user, group}); }
