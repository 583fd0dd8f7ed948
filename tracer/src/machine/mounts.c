// Gives a node its own /tmp, /var/tmp, /run and /dev/shm. mounts.h describes the interface.
#include "machine/mounts.h"

#include "base/host_files.h"
#include "base/log.h"
#include "base/permissions.h"
#include "base/run.h"
#include "base/user_namespace.h"
#include "machine/copies.h"
#include "machine/file_status.h"
#include "machine/fixed_paths.h"
#include "shared/replaced_files.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <sched.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { TMP, VAR_TMP, RUN, SHM, PRIVATE_COUNT };
static const char *const private_directories[PRIVATE_COUNT] = {"/tmp/", "/var/tmp/", "/run/", "/dev/shm/"};

// Describes the private directories that survive a restart, in the same order.
static const struct persistent_directory {
    const char *name;       // The node's machine directory holds its content under this name.
    const char *host_view;  // The host's directory is here, read-only. The links of import_host_entry lead to it.
} persistent_directories[RUN] = {{"tmp", "/run/.host-tmp"}, {"var-tmp", "/run/.host-var-tmp"}};

enum { MAX_GIVEN = 8 };
static const char *given[MAX_GIVEN];
static int given_fds[MAX_GIVEN], given_count;

// Describes a top-level entry of a private directory that the node gets from the host before it starts.
static struct kept_entry {
    char *path;
    int host_fd;
    bool is_shared;  // Otherwise the node gets a copy.
} * kept;
static int kept_count;

static int host_run_fd = -1;
static bool has_mounts, has_read_only_views = true;

// Copies the path up to the end of its top-level entry. Returns the index of its private directory, or -1.
static int top_level_entry(const char *path, char entry[PATH_MAX]) {
    for (int i = 0; i < PRIVATE_COUNT; i++) {
        if (!starts_with(path, private_directories[i])) continue;
        size_t start = strlen(private_directories[i]), length = strcspn(path + start, "/");
        snprintf(entry, PATH_MAX, "%.*s", (int) (start + length), path);
        return length && strcmp(entry + start, ".") && strcmp(entry + start, "..") ? i : -1;
    }
    return -1;
}

static void keep_entry_of(const char *path, bool is_shared) {
    char entry[PATH_MAX];
    if (top_level_entry(path, entry) < 0) return;
    for (int i = 0; i < kept_count; i++) {
        if (strcmp(kept[i].path, entry)) continue;
        kept[i].is_shared |= is_shared;
        return;
    }
    kept = realloc(kept, (size_t) (kept_count + 1) * sizeof *kept);
    if (!kept) fail("realloc");
    kept[kept_count++] = (struct kept_entry){.path = strdup(entry), .is_shared = is_shared};
}

static void keep_entries_of(const char *path, bool is_shared) {
    char resolved[PATH_MAX];
    if (!path || !realpath(path, resolved)) return;
    keep_entry_of(path, is_shared);
    keep_entry_of(resolved, is_shared);
}

void keep_path(const char *path) { keep_entries_of(path, true); }

void keep_output_file(const char *path) {
    if (!path) return;
    mknod(path, S_IFREG | 0644, 0);
    keep_path(path);
}

void give_directory(const char *path) {
    errno = E2BIG;
    if (given_count == MAX_GIVEN) fail(path);
    given[given_count++] = path;
}

// Python finds the modules beside a script by listing its directory, so import_host_entry would never hear of them.
static void keep_python_modules(const char *script) {
    char resolved[PATH_MAX];
    const char *extension = strrchr(script, '.');
    if (!extension || strcmp(extension, ".py") || !realpath(script, resolved)) return;
    if (!starts_with(resolved, "/tmp/") || strchr(resolved + strlen("/tmp/"), '/')) return;
    glob_t modules;
    if (glob("/tmp/{*.py,*/__init__.py}", GLOB_BRACE, NULL, &modules)) return;
    for (size_t i = 0; i < modules.gl_pathc; i++) keep_path(modules.gl_pathv[i]);
    globfree(&modules);
}

// Directories in /run hold the sockets and locks of servers, so nodes find them empty.
static void keep_if_named(const char *path, bool is_shared) {
    struct stat s;
    char entry[PATH_MAX];
    // The node may create the file later, in a directory of the user.
    if (stat(path, &s)) {
        if (top_level_entry(path, entry) < 0 || stat(entry, &s)) return;
        path = entry;
    }
    bool is_in_run = starts_with(path, "/run/") || starts_with(path, "/var/run/");
    if (S_ISREG(s.st_mode) || (S_ISDIR(s.st_mode) && !is_in_run)) keep_entries_of(path, is_shared);
    if (S_ISREG(s.st_mode)) keep_python_modules(path);
}

// The supervisor's own options come before the node's program.
static const char *find_program(char **command) {
    if (!command[0] || !command[1] || strcmp(command[1], "--supervise")) return command[0];
    while (*command && strcmp(*command, "--")) command++;
    return *command ? command[1] : NULL;
}

// A word may be a path, or an option such as --config=PATH. Only the program is shared.
static void keep_paths_in_command(char **command) {
    const char *program = find_program(command);
    for (; *command; command++) {
        const char *value = strchr(*command, '=');
        bool is_program = *command == program && strchr(program, '/');
        keep_if_named(value && **command != '/' ? value + 1 : *command, is_program);
    }
}

// A value may be a path, or a list of paths. Only the programs in PATH are shared.
static void keep_paths_in_environment(void) {
    for (char **variable = environ; *variable; variable++) {
        for (const char *before = strchr(*variable, '='); before; before = strchr(before + 1, ':')) {
            char path[PATH_MAX], entry[PATH_MAX];
            snprintf(path, sizeof path, "%.*s", (int) strcspn(before + 1, ":"), before + 1);
            if (top_level_entry(path, entry) >= 0) keep_if_named(path, starts_with(*variable, "PATH="));
        }
    }
}

// Keeps the node's mounts from propagating to the host.
static bool detach_mounts(void) { return !mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL); }

static bool unshare_as_user(void) { return enter_user_namespace(CLONE_NEWNS) && detach_mounts(); }

// A process cannot leave a user namespace, and AppArmor lets it enter one in which it may do nothing. So a child tries
// first. Returns false, with errno set, if namespaces are forbidden.
static bool unshare_mounts(void) {
    if (!unshare(CLONE_NEWNS)) return detach_mounts();
    int status;
    pid_t child = fork();
    if (!child) _exit(unshare_as_user() ? 0 : errno);
    if (child < 0 || waitpid(child, &status, 0) < 0) fail("fork");
    errno = WIFEXITED(status) ? WEXITSTATUS(status) : EPERM;
    if (errno) return false;
    if (!unshare_as_user()) fail("unshare");
    return true;
}

// Mounts an open file or directory at `target`, which it creates if necessary, and closes it.
static void bind_mount(int source, const char *target) {
    char link[32];
    struct stat s;
    if (fstat(source, &s)) fail(target);
    if (S_ISDIR(s.st_mode)) mkdir(target, 0755);
    else mknod(target, S_IFREG | 0644, 0);
    snprintf(link, sizeof link, "/proc/self/fd/%d", source);
    if (mount(link, target, NULL, MS_BIND | MS_REC, NULL)) fail(target);
    close(source);
}

static int open_path(const char *path) { return open(path, O_PATH | O_CLOEXEC); }

static int open_persistent(const char *directory, const char *name) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    if (mkdir(path, 0700) ? errno != EEXIST : chmod(path, 01777)) fail(path);
    return open_path(path);
}

static void mount_tmpfs(const char *target, const char *options) {
    if (mount("tmpfs", target, "tmpfs", MS_NOSUID | MS_NODEV, options)) fail(target);
}

// Unlike a remount, mount_setattr also reaches the mounts below. Older C libraries do not declare it.
bool try_to_make_read_only(const char *target) {
    enum { MOUNT_SETATTR_NUMBER = 442, IS_RECURSIVE = 0x8000, IS_READ_ONLY = 1 };
    uint64_t attributes[4] = {IS_READ_ONLY};
    return !syscall(MOUNT_SETATTR_NUMBER, AT_FDCWD, target, IS_RECURSIVE, attributes, sizeof attributes);
}

// Through these directories, a node would reach the host's cgroups, the user's terminals and POSIX message queues. Not
// every host has them, so failures are ignored.
static void cover_kernel_directories(void) {
    try_to_make_read_only("/sys");
    mount("tmpfs", "/dev/mqueue", "tmpfs", MS_RDONLY, NULL);
    if (!mount("devpts", "/dev/pts", "devpts", MS_NOSUID | MS_NOEXEC, "newinstance,ptmxmode=0666,mode=0620"))
        mount("/dev/pts/ptmx", "/dev/ptmx", NULL, MS_BIND, NULL);
}

void open_given_directories(void) {
    for (int i = 0; i < given_count; i++)
        if ((given_fds[i] = open_path(given[i])) < 0) fail(given[i]);
}

void mount_given_directories(void) {
    for (int i = 0; i < given_count; i++) {
        char target[PATH_MAX];
        snprintf(target, sizeof target, GIVEN_DIRECTORIES "%s", basename(given[i]));
        mkdir(GIVEN_DIRECTORIES, 0700);
        chmod(GIVEN_DIRECTORIES, 0755);
        bind_mount(given_fds[i], target);
    }
}

static void mount_directories(const char *directory) {
    // All sources are opened before the first mount hides some of them.
    int own_fds[RUN], host_fds[RUN];
    for (int i = 0; i < RUN; i++) {
        own_fds[i] = open_persistent(directory, persistent_directories[i].name);
        host_fds[i] = open_path(private_directories[i]);
    }
    open_given_directories();
    for (int i = 0; i < kept_count; i++) kept[i].host_fd = open_path(kept[i].path);
    host_run_fd = open_path("/run");

    mount_tmpfs("/run", "mode=1777");
    mount_tmpfs("/dev/shm", "mode=1777");
    mount_given_directories();
    for (int i = 0; i < RUN; i++) {
        if (host_fds[i] < 0) continue;
        bind_mount(host_fds[i], persistent_directories[i].host_view);
        has_read_only_views &= try_to_make_read_only(persistent_directories[i].host_view);
        bind_mount(own_fds[i], private_directories[i]);
    }
    for (int i = 0; i < kept_count; i++)
        if (kept[i].host_fd >= 0 && kept[i].is_shared) bind_mount(kept[i].host_fd, kept[i].path);
    for (int i = 0; i < PRIVATE_COUNT; i++)
        if (i >= RUN || host_fds[i] >= 0) add_own_mount(private_directories[i]);
}

// This cannot wait for the first use, which may be through a relative path or a link, or in /run or /dev/shm.
static void copy_kept_entry(const struct kept_entry *named) {
    char entry[PATH_MAX], on_host[32];
    struct stat s;
    snprintf(on_host, sizeof on_host, "/proc/self/fd/%d", named->host_fd);
    if (top_level_entry(named->path, entry) < RUN) import_host_entry(entry);
    else if (!access(entry, F_OK) || stat(on_host, &s)) log_line("%s is not copied", entry);
    else if (S_ISREG(s.st_mode)) copy_file(on_host, entry, &s);
    else if (!has_read_only_views || is_small_directory(on_host)) copy_directory(on_host, entry);
    else {
        bind_mount(dup(named->host_fd), entry);
        if (!try_to_make_read_only(entry)) fail(entry);
    }
    close(named->host_fd);
}

void enter_mount_namespace(const char *directory, char **command) {
    keep_path(".");
    keep_paths_in_command(command);
    keep_paths_in_environment();
    remember_host_root();
    if (access("/tmp", F_OK) || access("/run", F_OK) || access("/dev/shm", F_OK) || !unshare_mounts()) {
        if (given_count) fail_without_mounts();
        fprintf(stderr, "virtual-time: the node shares /tmp, /run and /dev/shm with this machine, %s: %s\n",
                "because it cannot have a mount namespace", strerror(errno));
        return;
    }
    char *working_directory = getcwd(NULL, 0);
    find_node_directories(directory, command);
    mount_directories(directory);
    cover_kernel_directories();
    // Otherwise a node that starts in /tmp would reach the host's /tmp through relative paths.
    if (working_directory && chdir(working_directory)) log_line("%s: %s", working_directory, strerror(errno));
    free(working_directory);
    has_mounts = true;
    for (int i = 0; i < kept_count; i++)
        if (kept[i].host_fd >= 0 && !kept[i].is_shared) copy_kept_entry(&kept[i]);
}

static int compare_names(const void *a, const void *b) { return strcmp(a, b); }

// An entry is imported at most once, so that it does not come back after the node has deleted it.
static bool is_first_use(const char *entry) {
    static void *used;
    return !tfind(entry, &used, compare_names) && tsearch(strdup(entry), &used, compare_names);
}

void import_host_entry(const char *path) {
    char entry[PATH_MAX], on_host[2 * PATH_MAX];
    struct stat s;
    snprintf(shared->sealed.last_import, sizeof shared->sealed.last_import, "%s", path);
    if (!has_mounts) return;
    if (starts_with(path, "/var/run/")) path += strlen("/var");
    int directory = top_level_entry(path, entry);
    if (directory < 0 || directory == SHM || !is_first_use(entry) || !lstat(entry, &s)) return;
    const char *name = entry + strlen(private_directories[directory]);
    if (directory == RUN) {
        if (!fstatat(host_run_fd, name, &s, 0) && S_ISDIR(s.st_mode) && !mkdir(entry, 0700)) chmod(entry, 01777);
        return;
    }
    snprintf(on_host, sizeof on_host, "%s/%s", persistent_directories[directory].host_view, name);
    if (starts_with(entry, JVM_DIRECTORY) || stat(on_host, &s) || !(S_ISREG(s.st_mode) || S_ISDIR(s.st_mode))) return;
    log_line("the node uses %s of this machine", entry);
    if (S_ISREG(s.st_mode)) copy_file(on_host, entry, &s);
    else if (!has_read_only_views || is_small_directory(on_host)) copy_directory(on_host, entry);
    else if (symlink(on_host, entry)) fail(entry);
}
