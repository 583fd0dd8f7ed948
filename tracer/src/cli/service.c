// The supervisor, which prepares a service, starts its command, and restarts it.
#include "cli/service.h"

#include "core/virtual_pids.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

// These are the exit codes that a shell would give.
enum { NOT_STARTED = 126, NOT_FOUND = 127, SIGNALED = 128 };

// The entrypoints of database images first run a temporary server, which passes their health checks for a moment.
enum { SUCCESSES_IN_IMAGE = 3, MICROS_BETWEEN_CHECKS = 200000 };

// By default, Docker gives up on a health check after this time. A check may need longer, so the next one gets twice
// that.
enum { CHECK_TIMEOUT_SECONDS = 30 };

// As in Docker, a command that fails within this time of its start is in a loop, and no pause exceeds a minute.
enum { SECONDS_OF_HEALTHY_RUN = 10, MAX_PAUSE_SECONDS = 60 };

// A pause is this part of all earlier pauses of the loop. So a service that only waits for another is never much later.
enum { PAUSE_DIVISOR = 5 };

struct service {
    char **command;
    char *image_directory;  // The working directory, or null outside an image.
    char **files;           // NAME=TEXT for each file, followed by null.
    char **tmpfs_mounts;    // The directories to empty before a restart, followed by null.
    char *init;
    char **check;      // The words of the readiness command, followed by null.
    char *ready_text;  // Without a check, a service that has this text runs only once.
    bool restarts_on_failure, restarts_always;
    bool is_process_one;
    bool may_exit;  // The node stays idle after the command has exited with 0.
};

static const char *storage;

static _Noreturn void stop(const char *verb, const char *path) {
    fprintf(stderr, "Cannot %s %s: %s\n", verb, path, strerror(errno));
    exit(NOT_STARTED);
}

// Moves an argument out of the command line, where a readiness check such as `pgrep -f NAME` would find its own words.
static char *take(char *argument) {
    char *copy = strdup(argument);
    if (!copy) stop("read", "the options");
    memset(argument, 0, strlen(argument));
    return copy;
}

static void parse_service(int argc, char **argv, struct service *service) {
    char **file = service->files = calloc((size_t) argc, sizeof(char *));
    char **word = service->check = calloc((size_t) argc, sizeof(char *));
    char **mount = service->tmpfs_mounts = calloc((size_t) argc, sizeof(char *));
    if (!file || !word || !mount) stop("read", "the options");
    for (int option; (option = getopt(argc, argv, "+I:1e:f:i:w:t:r:x")) > 0;) {
        switch (option) {
        case 'I': service->image_directory = take(optarg); break;
        case '1': service->is_process_one = true; break;
        case 'e': *mount++ = take(optarg); break;
        case 'f': *file++ = take(optarg); break;
        case 'i': service->init = take(optarg); break;
        case 'w': *word++ = take(optarg); break;
        case 't': service->ready_text = take(optarg); break;
        case 'x': service->may_exit = true; break;
        case 'r':
            service->restarts_always = !strcmp(optarg, "always");
            service->restarts_on_failure = strcmp(optarg, "never") != 0;
            break;
        default: exit(NOT_STARTED);
        }
    }
    service->command = argv + optind;
    errno = EINVAL;
    if (*service->check && !service->ready_text) stop("use", "-w without -t");
    if (!*service->command) stop("run", "an empty command");
}

static const char *in_storage(const char *name) {
    static char path[PATH_MAX];
    if (*name == '/') return name;
    snprintf(path, sizeof path, "%s/%s", storage, name);
    return path;
}

static void write_file(const char *name, const char *text) {
    FILE *file = fopen(in_storage(name), "we");
    if (!file || fputs(text, file) < 0 || fclose(file)) stop("write", in_storage(name));
}

// Without the sync, a power failure could undo what the mark stands for.
static void set_mark(const char *name) {
    write_file(name, "");
    sync();
}

static bool has_mark(const char *name) { return !access(in_storage(name), F_OK); }

static void create_parents(char *path) {
    for (char *slash = path; (slash = strchr(slash + 1, '/')); *slash = '/') {
        *slash = 0;
        mkdir(path, 0755);
    }
}

static void enter_directory(char *path) {
    if (!chdir(path)) return;
    create_parents(path);
    mkdir(path, 0755);
    if (chdir(path)) stop("enter the working directory", path);
}

static _Noreturn void execute(char **command, int error_fd) {
    execvp(command[0], command);
    int error = errno;
    const char *hint = "";
    if (error == ENOENT && !strchr(command[0], '/')) hint = ". It is not in the PATH, or its interpreter is missing";
    else if (error == ENOENT && !access(command[0], F_OK)) hint = ". The file exists, but its interpreter does not";
    dprintf(error_fd, "Cannot run %s: %s%s\n", command[0], strerror(error), hint);
    _exit(error == ENOENT ? NOT_FOUND : NOT_STARTED);
}

// Only the tracer gives out such high ids.
static bool is_traced(void) { return getpid() > MAX_REAL_PID; }

// In its own session, a command that signals its process group reaches neither the supervisor nor the readiness check.
// On the wall clock, the controller needs that group to end the node.
static void leave_session(void) {
    if (is_traced()) setsid();
}

static _Noreturn void execute_service(const struct service *service) {
    // The tracer gives the id 1 to the process of the supervisor that makes this call.
    if (service->is_process_one) prctl(PR_SET_CHILD_SUBREAPER, 1);
    execute(service->command, STDERR_FILENO);
}

static int wait_for_exit_code(pid_t child, const char *program) {
    int status;
    if (child < 0 || waitpid(child, &status, 0) < 0) stop("run", program);
    return WIFEXITED(status) ? WEXITSTATUS(status) : SIGNALED + WTERMSIG(status);
}

// With DISCARDED, the log still says if the command cannot start.
enum streams { LOGGED, DISCARDED, SILENT };

// Returns the exit code of a script or a check. A timeout of 0 is none.
static int run(char **command, enum streams streams, unsigned timeout_seconds) {
    pid_t child = fork();
    if (!child) {
        int error_fd = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0), null = open("/dev/null", O_RDWR | O_CLOEXEC);
        dup2(null, STDIN_FILENO);
        if (streams != LOGGED) dup2(null, STDERR_FILENO);
        dup2(STDERR_FILENO, STDOUT_FILENO);
        alarm(timeout_seconds);
        execute(command, streams == SILENT ? null : error_fd);
    }
    return wait_for_exit_code(child, command[0]);
}

static int run_service(const struct service *service) {
    pid_t child = fork();
    if (child) return wait_for_exit_code(child, service->command[0]);
    leave_session();
    execute_service(service);
}

// The checks run in an orphan, so that the service does not find a child that it has not started.
static void check_in_background(const struct service *service) {
    pid_t child = fork();
    if (child < 0) stop("run", service->check[0]);
    if (child) {
        waitpid(child, NULL, 0);
        return;
    }
    if (fork()) _exit(0);
    leave_session();
    if (service->image_directory) {
        for (unsigned successes = 0, timeout = CHECK_TIMEOUT_SECONDS; successes < SUCCESSES_IN_IMAGE;) {
            sleep(1);
            int code = run(service->check, DISCARDED, timeout);
            successes = code ? 0 : successes + 1;
            if (code == SIGNALED + SIGALRM) timeout *= 2;
        }
    } else {
        // A program that is missing is reported only once.
        for (enum streams streams = DISCARDED; run(service->check, streams, 0); streams = SILENT)
            usleep(MICROS_BETWEEN_CHECKS);
    }
    fprintf(stderr, "%s\n", service->ready_text);
    _exit(0);
}

// The tracer keeps the signal within the node. On the wall clock, the same call would reach all processes of the user.
static void kill_other_processes(void) {
    if (is_traced()) kill(-1, SIGKILL);
}

// Mounts below the directory keep their files, because removing a mount point fails with EBUSY.
// NOLINTNEXTLINE(misc-no-recursion): the depth is that of the tree.
static void empty_directory(int parent, const char *name) {
    DIR *directory = fdopendir(openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (!directory) return;
    int fd = dirfd(directory);
    for (struct dirent *entry; (entry = readdir(directory));) {
        const char *child = entry->d_name;
        if (!strcmp(child, ".") || !strcmp(child, "..") || !unlinkat(fd, child, 0)) continue;
        if (!unlinkat(fd, child, AT_REMOVEDIR) || errno != ENOTEMPTY) continue;
        empty_directory(fd, child);
        unlinkat(fd, child, AT_REMOVEDIR);
    }
    closedir(directory);
}

static void write_files(const struct service *service) {
    for (char **file = service->files; *file; file++) {
        char *name = strndup(*file, strcspn(*file, "="));
        if (!name) stop("write", *file);
        const char *rest = *file + strlen(name);
        if (*name == '/') create_parents(name);
        write_file(name, *rest ? rest + 1 : "");
        free(name);
    }
}

// A tmpfs may have held the working directory, or some of the service's files.
static void reset_tmpfs_mounts(const struct service *service) {
    empty_directory(AT_FDCWD, "/dev/shm");
    for (char **mount = service->tmpfs_mounts; *mount; mount++) empty_directory(AT_FDCWD, *mount);
    enter_directory(service->image_directory);
    write_files(service);
}

struct restart_loop {
    time_t last_start;
    unsigned paused_seconds;
};

// Returns the seconds until the next start of a command that has just exited.
static unsigned back_off(struct restart_loop *loop, int code) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    if (!code || now.tv_sec - loop->last_start >= SECONDS_OF_HEALTHY_RUN) loop->paused_seconds = 0;
    unsigned seconds = loop->paused_seconds / PAUSE_DIVISOR;
    if (seconds < 1) seconds = 1;
    if (seconds > MAX_PAUSE_SECONDS) seconds = MAX_PAUSE_SECONDS;
    loop->paused_seconds += seconds;
    loop->last_start = now.tv_sec + seconds;
    return seconds;
}

// Returns the exit code of the command's last run. As in a container, no process of one run lives to see the next.
static int supervise(const struct service *service) {
    struct restart_loop loop = {0};
    for (;;) {
        int code = run_service(service);
        bool restarts = code ? service->restarts_on_failure : service->restarts_always;
        if (restarts || service->image_directory) kill_other_processes();
        if (!restarts) return code;
        // The controller counts these lines.
        fprintf(stderr, "The restart policy applies to the exit status %d.\n", code);
        sleep(back_off(&loop, code));
        if (service->image_directory) reset_tmpfs_mounts(service);
        if (*service->check) check_in_background(service);
    }
}

static void prepare(const struct service *service) {
    if (service->image_directory) enter_directory(service->image_directory);
    write_files(service);
    if (service->init && !has_mark(".initialized")) {
        int code = run((char *[]){"/bin/sh", "-ec", service->init, NULL}, LOGGED, 0);
        if (code) exit(code);
        set_mark(".initialized");
    }
}

int start_service(int argc, char **argv) {
    static struct service service;
    parse_service(argc, argv, &service);
    storage = getenv("GLOMERS_STORAGE");
    prepare(&service);
    bool is_one_shot = service.ready_text && !*service.check;
    if (*service.check) check_in_background(&service);
    if (!is_one_shot && !service.restarts_on_failure && !service.may_exit) execute_service(&service);
    if (!is_one_shot || !has_mark(".finished")) {
        int code = supervise(&service);
        if (code || !(is_one_shot || service.may_exit)) return code;
        if (is_one_shot) set_mark(".finished");
    }
    fprintf(stderr, "%s\n", is_one_shot ? service.ready_text : "The command has exited with 0, which it may.");
    for (;;) pause();
}
