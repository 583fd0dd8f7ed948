// Runs a node in the file system of a container image. image.h describes the interface.
#include "machine/image.h"

#include "base/capabilities.h"
#include "base/host_files.h"
#include "base/log.h"
#include "base/permissions.h"
#include "base/user_namespace.h"
#include "disk/disk.h"
#include "machine/copies.h"
#include "machine/file_status.h"
#include "machine/identity.h"
#include "machine/mounts.h"
#include "machine/shared_files.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <linux/openat2.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_VOLUMES = 64, LINK_SIZE = 32 };

enum volume_kind { OWN, SHARED, OF_HOST, COPY_ON_WRITE, TMPFS };

static const struct volume_mode {
    const char *name;
    enum volume_kind kind;
    bool is_read_only;
} modes[] = {{"own", OWN, false},         {"own-ro", OWN, true}, {"shared", SHARED, false},
             {"shared-ro", SHARED, true}, {"ro", OF_HOST, true}, {"cow", COPY_ON_WRITE, false},
             {"tmpfs", TMPFS, false},     {NULL, OWN, false}};

static struct volume {
    enum volume_kind kind;
    bool is_read_only;
    char *text;  // This copy of the option's value holds the target and the source.
    const char *target, *source;
    int source_fd;
} volumes[MAX_VOLUMES];
static int volume_count;

static const char *const devices[] = {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty"};
enum { DEVICE_COUNT = sizeof devices / sizeof *devices };

// This directory of the host has the writable layers.
static int machine_fd;

void add_volume(const char *text) {
    char *copy = strdup(text), *rest = copy;
    const char *name = strsep(&rest, ":"), *target = strsep(&rest, ":");
    const struct volume_mode *mode = modes;
    while (mode->name && strcmp(name, mode->name)) mode++;
    if (!mode->name || !rest || *target != '/' || volume_count == MAX_VOLUMES) {
        fprintf(stderr, "virtual-time: -V: expected at most %d times MODE:TARGET:SOURCE, found \"%s\"\n", MAX_VOLUMES,
                text);
        exit(EXIT_BAD_USAGE);
    }
    volumes[volume_count++] = (struct volume){mode->kind, mode->is_read_only, copy, target, rest, -1};
}

static int open_existing(int directory, const char *path) {
    int fd = openat(directory, path, O_PATH | O_CLOEXEC);
    if (fd < 0) fail(path);
    return fd;
}

static const char *link_to(int fd, char link[LINK_SIZE]) {
    snprintf(link, LINK_SIZE, "/proc/self/fd/%d", fd);
    return link;
}

static bool is_directory(int fd) {
    struct stat s;
    return !fstat(fd, &s) && S_ISDIR(s.st_mode);
}

// The links in /proc would lead out of the image.
static int open_in_image(const char *path) {
    struct open_how how = {.flags = O_PATH | O_CLOEXEC, .resolve = RESOLVE_NO_MAGICLINKS};
    return (int) syscall(SYS_openat2, AT_FDCWD, path, &how, sizeof how);
}

// Opens an absolute path of the image. If it is missing, it is created with its parents.
// NOLINTNEXTLINE(misc-no-recursion): the depth is that of the path.
static int create_in_image(const char *path, bool as_directory) {
    int fd = open_in_image(path);
    if (fd >= 0) return fd;
    char parent[PATH_MAX];
    const char *name = strrchr(path, '/') + 1;
    snprintf(parent, sizeof parent, "%.*s", name - path > 1 ? (int) (name - path - 1) : 1, path);
    int directory = create_in_image(parent, true);
    if (as_directory ? mkdirat(directory, name, 0755) : mknodat(directory, name, S_IFREG | 0644, 0)) fail(path);
    close(directory);
    if ((fd = open_in_image(path)) < 0) fail(path);
    return fd;
}

// Mounts an open file or directory in the image, and closes it.
static void bind_in_image(int source, const char *target) {
    char from[LINK_SIZE], to[LINK_SIZE];
    int point = create_in_image(target, is_directory(source));
    if (mount(link_to(source, from), link_to(point, to), NULL, MS_BIND | MS_REC, NULL)) fail(target);
    close(point);
    close(source);
}

static void mount_tmpfs_in_image(const char *target, const char *options) {
    char link[LINK_SIZE];
    int point = create_in_image(target, true);
    if (mount("tmpfs", link_to(point, link), "tmpfs", MS_NOSUID, options)) fail(target);
    close(point);
}

static void make_read_only(const char *target) {
    if (try_to_make_read_only(target)) return;
    if (errno == ENOSYS) fail_without_overlay();
    fail(target);
}

static int open_subdirectory(int parent, const char *name) {
    if (mkdirat(parent, name, 0755) && errno != EEXIST) fail(name);
    return open_existing(parent, name);
}

// Returns a directory that shows `lower`, and keeps all changes in the layer of this name.
static int open_overlay(int lower, const char *name) {
    char options[160], link[LINK_SIZE];
    struct stat s;
    int layer = open_subdirectory(machine_fd, name);
    // The top of an overlay has the mode and the time of its upper directory.
    if (!fstat(lower, &s) && !mkdirat(layer, "upper", s.st_mode | S_IRWXU))
        utimensat(layer, "upper", (struct timespec[]){s.st_mtim, s.st_mtim}, 0);
    int upper = open_existing(layer, "upper"), work = open_subdirectory(layer, "work");
    int point = open_subdirectory(layer, "merged");
    // Without the option volatile, each unmount would sync the host's disk. It leaves a mark against a second mount.
    unlinkat(work, "work/incompat/volatile/dirty", 0);
    unlinkat(work, "work/incompat/volatile", AT_REMOVEDIR);
    snprintf(options, sizeof options,
             "lowerdir=/proc/self/fd/%d,upperdir=/proc/self/fd/%d,workdir=/proc/self/fd/%d,userxattr,volatile", lower,
             upper, work);
    if (mount("overlay", link_to(point, link), "overlay", MS_NOSUID | MS_NODEV, options)) fail_without_overlay();
    int merged = open_existing(layer, "merged");
    for (int *fd = (int[]){lower, layer, upper, work, point, -1}; *fd >= 0; fd++) close(*fd);
    return merged;
}

static void layer_name(const struct volume *volume, char name[LINK_SIZE]) {
    snprintf(name, LINK_SIZE, "volume-%d", (int) (volume - volumes));
}

// Opens what the node finds in place of a file or directory of the user.
static int open_user_volume(const struct volume *volume) {
    char name[LINK_SIZE], copy[2 * LINK_SIZE];
    struct stat s;
    int source = open_existing(AT_FDCWD, volume->source);
    if (volume->kind != COPY_ON_WRITE) return source;
    layer_name(volume, name);
    if (is_directory(source)) return open_overlay(source, name);
    snprintf(copy, sizeof copy, "/proc/self/fd/%d/%s", machine_fd, name);
    if (access(copy, F_OK) && !fstat(source, &s)) {
        if (access(volume->source, R_OK)) fail(volume->source);
        copy_file(volume->source, copy, &s);
        utimensat(AT_FDCWD, copy, (struct timespec[]){s.st_mtim, s.st_mtim}, 0);
    }
    close(source);
    return open_existing(machine_fd, name);
}

static void mount_volume(const struct volume *volume, int given_fd) {
    if (volume->kind == TMPFS) mount_tmpfs_in_image(volume->target, "mode=1777");
    else
        bind_in_image(volume->kind == OWN ? open_existing(AT_FDCWD, volume->source) : volume->source_fd,
                      volume->target);
    char *resolved = realpath(volume->target, NULL);
    if (!resolved) fail(volume->target);
    // A volume at /run would hide the node's storage, so that is mounted again on top.
    if (access(SERVICE_STARTER, F_OK)) bind_in_image(dup(given_fd), "/run/glomers");
    if (volume->is_read_only) make_read_only(resolved);
    if (volume->kind == OWN) add_own_directory(resolved);
    if (volume->kind == TMPFS) add_own_mount(resolved);
    if (volume->kind == SHARED) add_shared_mount(resolved);
    enum mount_kind kind = volume->kind == SHARED ? SHARED_MOUNT : volume->kind == TMPFS ? MEMORY_MOUNT : OTHER_MOUNT;
    add_path_alias(resolved, volume->kind == OWN ? volume->source : resolved, kind);
}

static void mount_devices(const int *fds) {
    mount_tmpfs_in_image("/dev", "mode=755");
    for (int i = 0; i < DEVICE_COUNT; i++)
        if (fds[i] >= 0) bind_in_image(fds[i], devices[i]);
    if (symlink("/proc/self/fd", "/dev/fd") || symlink("/proc/self/fd/0", "/dev/stdin")
        || symlink("/proc/self/fd/1", "/dev/stdout") || symlink("/proc/self/fd/2", "/dev/stderr"))
        fail("/dev");
    // Like a node without an image, this one does without terminals if the host has no devpts.
    if (!mkdir("/dev/pts", 0755)
        && !mount("devpts", "/dev/pts", "devpts", MS_NOSUID | MS_NOEXEC, "newinstance,ptmxmode=0666,mode=0620")
        && symlink("pts/ptmx", "/dev/ptmx"))
        fail("/dev/ptmx");
    mount_tmpfs_in_image("/dev/shm", "mode=1777");
    add_own_mount("/dev");
    add_own_mount("/dev/shm");
}

// All later mounts name their sources through /proc, so that is mounted first.
static void change_root(int root) {
    struct stat s;
    if (fchdir(root) || (mkdir("proc", 0755) && errno != EEXIST) || lstat("proc", &s)) fail("/proc of the image");
    errno = ENOTDIR;
    if (!S_ISDIR(s.st_mode) || mount("/proc", "proc", NULL, MS_BIND | MS_REC, NULL)) fail("/proc of the image");
    if (chroot(".") || chdir("/")) fail("chroot");
    close(root);
}

// Says which layer stamp_change looks at. Files that have changed in real time are not older than `since`.
static struct {
    const char *target;
    size_t upper_length;
    struct timespec since;
} stamping;

static int stamp_change(const char *path, const struct stat *s, int type, struct FTW *position) {
    char in_image[2 * PATH_MAX];
    nanos mtime = to_nanos(s->st_mtim);
    if (mtime < to_nanos(stamping.since) || mtime > (nanos) host_wall_clock()) return 0;
    snprintf(in_image, sizeof in_image, "%s/%s", stamping.target, path + stamping.upper_length);
    stamp_file(in_image);
    return 0;
}

// Gives a virtual time to what the tracer or an earlier life has changed. Only the upper directory is searched, because
// an image has many files, and a new time would copy them.
static void adopt_layer(const char *name, const char *target) {
    char upper[3 * LINK_SIZE];
    stamping.target = target;
    stamping.upper_length = (size_t) snprintf(upper, sizeof upper, "/proc/self/fd/%d/%s/upper", machine_fd, name);
    add_own_layer(target);
    nftw(upper, stamp_change, 16, FTW_PHYS);
}

static void unshare_as_root(void) {
    bool is_possible = !geteuid() && !unshare(CLONE_NEWNS);
    is_possible = is_possible || (enter_user_namespace_as(0, 0) && !unshare(CLONE_NEWNS));
    if (!is_possible || mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL)) fail_without_image();
}

static void open_machine_directory(const char *directory) {
    struct stat s;
    machine_fd = open_subdirectory(AT_FDCWD, directory);
    mknodat(machine_fd, "created", S_IFREG | 0644, 0);
    if (fstatat(machine_fd, "created", &s, 0)) fail(directory);
    stamping.since = s.st_mtim;
}

static void add_files_of_docker(void) {
    unlink("/etc/hosts");
    has_own_hosts_file = true;
    // Programs open substitutes for the first two, but may check that they exist.
    for (const char **file = (const char *[]){"/etc/hosts", "/etc/hostname", "/.dockerenv", NULL}; *file; file++)
        if (faccessat(AT_FDCWD, *file, F_OK, AT_SYMLINK_NOFOLLOW)) close(create_in_image(*file, false));
    unlink("/etc/resolv.conf");
    FILE *resolver = fopen("/etc/resolv.conf", "wxe");
    if (!resolver || fputs("nameserver " NAME_SERVER "\noptions ndots:0\n", resolver) < 0 || fclose(resolver))
        fail("/etc/resolv.conf");
}

void enter_image(const char *root, const char *directory) {
    char tracer[PATH_MAX], name[LINK_SIZE];
    int device_fds[DEVICE_COUNT];
    remember_host_root();
    unshare_as_root();
    umask(022);

    // All sources are opened while the host's root is still visible.
    open_machine_directory(directory);
    if (!realpath("/proc/self/exe", tracer)) fail("the tracer's executable");
    int starter = open_existing(AT_FDCWD, tracer), sys = open_existing(AT_FDCWD, "/sys");
    for (int i = 0; i < DEVICE_COUNT; i++) device_fds[i] = open(devices[i], O_PATH | O_CLOEXEC);
    for (struct volume *v = volumes; v < volumes + volume_count; v++)
        if (v->kind != OWN && v->kind != TMPFS) v->source_fd = open_user_volume(v);
    open_given_directories();
    change_root(open_overlay(open_existing(AT_FDCWD, root), "root"));

    bind_in_image(sys, "/sys");
    make_read_only("/sys");
    mount_devices(device_fds);
    add_files_of_docker();
    if (!mkdir("/tmp", 0700)) chmod("/tmp", 01777);
    mount_tmpfs_in_image("/run/glomers", "mode=755");
    add_own_mount("/run/glomers");
    bind_in_image(starter, SERVICE_STARTER);
    make_read_only(SERVICE_STARTER);
    mount_given_directories();
    int given_fd = open_existing(AT_FDCWD, GIVEN_DIRECTORIES);
    for (struct volume *v = volumes; v < volumes + volume_count; v++) mount_volume(v, given_fd);
    close(given_fd);

    adopt_layer("root", "/");
    for (struct volume *v = volumes; v < volumes + volume_count; v++) {
        layer_name(v, name);
        if (v->kind == COPY_ON_WRITE) adopt_layer(name, v->target);
    }
}

void confine_image(void) {
    for (const char **path = (const char *[]){"/proc/sys", "/proc/sysrq-trigger", "/proc/irq", "/proc/bus", NULL};
         *path; path++) {
        if (access(*path, F_OK)) continue;
        if (mount(*path, *path, NULL, MS_BIND | MS_REC, NULL)) fail(*path);
        make_read_only(*path);
    }
    keep_container_capabilities();
}
