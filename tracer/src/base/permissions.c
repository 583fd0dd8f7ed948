// Explains which setting of this machine forbids tracing or namespaces, and how to change it. permissions.h describes
// the interface.
#include "base/permissions.h"

#include "base/log.h"
#include "base/proc.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int status_field(const char *text, const char *key) {
    const char *line = strstr(text, key);
    return line ? atoi(line + strlen(key)) : 0;
}

void fail_to_trace(pid_t process) {
    char status[4096] = "", name[64] = "", text[64] = "";
    int error = errno, scope = read_proc(text, sizeof text, "sys/kernel/yama/ptrace_scope") ? atoi(text) : 0;
    read_proc(status, sizeof status, "%d/status", process);
    int tracer = status_field(status, "TracerPid:");
    if (tracer) read_proc(name, sizeof name, "%d/comm", tracer);
    name[strcspn(name, "\n")] = 0;

    fputs("virtual-time: can't trace programs here: ", stderr);
    if (tracer) fprintf(stderr, "%s (process %d) already traces this one; run it without that", name, tracer);
    else if (scope > 1) fprintf(stderr, "/proc/sys/kernel/yama/ptrace_scope is %d; as root, write 1 into it", scope);
    else if (error == ENOSYS)
        fputs("this system only emulates Linux, or another processor; use one that does not", stderr);
    else if (status_field(status, "Seccomp:"))
        fputs(
            "a seccomp profile forbids ptrace, such as that of the container; use one that allows it, as Docker's default does",
            stderr);
    else fputs(strerror(error), stderr);
    fputc('\n', stderr);
    exit(EXIT_TRACER_FAILED);
}

static bool is_restricted_by_apparmor(void) {
    char text[16];
    return read_proc(text, sizeof text, "sys/kernel/apparmor_restrict_unprivileged_userns") && atoi(text);
}

// Ubuntu lets a program without a profile create a user namespace, but denies it all capabilities there.
static void advise_apparmor_profile(void) {
    char *tracer = realpath("/proc/self/exe", NULL);
    fprintf(stderr,
            "AppArmor restricts user namespaces on this machine. As root, write these lines into "
            "/etc/apparmor.d/glomers, and run apparmor_parser -r /etc/apparmor.d/glomers\n"
            "  abi <abi/4.0>,\n"
            "  profile glomers \"%s\" flags=(unconfined) { userns, }\n",
            tracer ? tracer : "/path/to/virtual-time");
    free(tracer);
}

static void print_failed_step(const char *step) {
    fprintf(stderr, "virtual-time: a node needs a network of its own, which is not possible here: %s: %s\n", step,
            strerror(errno));
}

static _Noreturn void fail_with_advice_on_namespaces(int error) {
    char status[4096] = "";
    read_proc(status, sizeof status, "self/status");
    if (!access("/.dockerenv", F_OK) && status_field(status, "Seccomp:"))
        fputs("Start the container as docs/experiments.md shows\n", stderr);
    else if (error == ENOSPC)
        fputs(
            "As root, write 10000 into max_user_namespaces, max_net_namespaces and max_mnt_namespaces in /proc/sys/user\n",
            stderr);
    else if (is_restricted_by_apparmor()) advise_apparmor_profile();
    else fputs("Allow namespaces for users, or run this as root\n", stderr);
    exit(EXIT_TRACER_FAILED);
}

void fail_without_network(const char *step) {
    int error = errno;
    print_failed_step(step);
    fail_with_advice_on_namespaces(error);
}

void fail_without_mounts(void) {
    int error = errno;
    fprintf(stderr, "virtual-time: a node cannot have its own /tmp and /run here: %s\n", strerror(error));
    fail_with_advice_on_namespaces(error);
}

void fail_without_image(void) {
    int error = errno;
    fprintf(stderr, "virtual-time: an image needs root or a user namespace, which is not possible here: %s\n",
            strerror(error));
    fail_with_advice_on_namespaces(error);
}

void fail_without_overlay(void) {
    fprintf(stderr,
            "virtual-time: cannot mount the file system of an image: %s\nThat needs Linux 5.12 with overlayfs, and a "
            "temporary directory that is not itself on overlayfs or NFS. In a container, mount a volume at /tmp\n",
            strerror(errno));
    exit(EXIT_TRACER_FAILED);
}

void fail_without_user(void) {
    int error = errno;
    fprintf(stderr, "virtual-time: another user needs root or a user namespace, which is not possible here: %s\n",
            strerror(error));
    fail_with_advice_on_namespaces(error);
}

void fail_to_configure_network(const char *step) {
    int error = errno;
    print_failed_step(step);
    if (error == EOPNOTSUPP) fputs("As root, run modprobe veth\n", stderr);
    else if (error == EAFNOSUPPORT) fputs("As root, run modprobe af_packet\n", stderr);
    else if ((error == EPERM || error == EACCES) && is_restricted_by_apparmor()) advise_apparmor_profile();
    else if (error == EPERM || error == EACCES)
        fputs(
            "The tracer lacks CAP_NET_ADMIN or CAP_NET_RAW in its own namespace. A security module such as AppArmor "
            "or SELinux may deny them\n",
            stderr);
    exit(EXIT_TRACER_FAILED);
}
