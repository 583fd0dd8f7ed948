// Does the steps that its arguments name, such as flock:/v/lock, and prints each with its time in ms and its result.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

static char result[256], block[3 << 20];

// The descriptor that the last step has opened.
static int fd;

static int has_failed;

// The tests begin at this date, which is StartDate.USUAL.
enum { START_SECONDS = 1828822400 };

static long millis(struct timespec time) { return (time.tv_sec - START_SECONDS) * 1000 + time.tv_nsec / 1000000; }

static int read_all(void) {
    long total = 0, length;
    while ((length = read(fd, block + total, sizeof block - total)) > 0) total += length;
    if (total < 100) snprintf(result, sizeof result, "'%.*s'", (int) total, block);
    else snprintf(result, sizeof result, "%ld bytes", total);
    return length < 0 ? -1 : close(fd);
}

static int write_all(const char *text) {
    long length = strcmp(text, "much") ? (long) strlen(text) : (long) sizeof block - 1;
    return write(fd, length < 100 ? text : block, length) == length ? close(fd) : -1;
}

static int use_socket(const char *path, int listens) {
    struct sockaddr_un address = {AF_UNIX, ""};
    strcpy(address.sun_path, path);
    fd = socket(AF_UNIX, SOCK_STREAM, 0);
    if (!listens) return connect(fd, (struct sockaddr *) &address, sizeof address);
    return bind(fd, (struct sockaddr *) &address, sizeof address) || listen(fd, 1) ? -1 : (fd = accept(fd, NULL, NULL));
}

// The first node of a test listens.
static int use_tcp(int listens) {
    struct sockaddr_in address = {AF_INET, htons(7000), {listens ? 0 : inet_addr("198.18.0.1")}};
    fd = socket(AF_INET, SOCK_STREAM, 0);
    if (!listens) return connect(fd, (struct sockaddr *) &address, sizeof address);
    return bind(fd, (struct sockaddr *) &address, sizeof address) || listen(fd, 1) ? -1 : (fd = accept(fd, NULL, NULL));
}

static int watch(const char *directory) {
    fd = inotify_init();
    if (inotify_add_watch(fd, directory, IN_MOVED_TO) < 0 || read(fd, block, sizeof block) < 0) return -1;
    return snprintf(result, sizeof result, "%.99s", ((struct inotify_event *) block)->name);
}

static int show_status(const char *path) {
    struct stat s;
    return stat(path, &s) ? -1 : snprintf(result, sizeof result, "inode %lu of %ld", s.st_ino, millis(s.st_mtim));
}

static int list(const char *path) {
    DIR *directory = opendir(path);
    for (struct dirent *entry; directory && (entry = readdir(directory));)
        if (*entry->d_name != '.') sprintf(result + strlen(result), "%.20s=%lu ", entry->d_name, entry->d_ino);
    return directory ? 0 : -1;
}

static int use_semaphore(const char *path, int waits) {
    if ((fd = open(path, O_RDWR | O_CREAT, 0644)) < 0 || ftruncate(fd, sizeof(sem_t))) return -1;
    sem_t *semaphore = mmap(NULL, sizeof *semaphore, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    return waits ? sem_init(semaphore, 1, 0) || sem_wait(semaphore) : sem_post(semaphore);
}

// Locks a robust mutex, and keeps it.
static int lock_mutex(const char *path, int is_new) {
    pthread_mutexattr_t kind;
    if ((fd = open(path, O_RDWR | O_CREAT, 0644)) < 0 || ftruncate(fd, sizeof(pthread_mutex_t))) return -1;
    pthread_mutex_t *mutex = mmap(NULL, sizeof *mutex, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    pthread_mutexattr_init(&kind);
    pthread_mutexattr_setpshared(&kind, PTHREAD_PROCESS_SHARED);
    pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
    if (is_new) pthread_mutex_init(mutex, &kind);
    return (errno = pthread_mutex_lock(mutex)) ? -1 : 0;
}

static int step(const char *name, const char *first, const char *second) {
#define IS(text) !strcmp(name, text)
    if (IS("sleep")) return usleep(1000 * atoi(first));
    if (IS("flock") || IS("try"))
        return flock(fd = open(first, O_RDONLY | O_CREAT, 0644), LOCK_EX | (IS("try") ? LOCK_NB : 0));
    if (IS("fcntl"))
        return fcntl(fd = open(first, O_RDWR | O_CREAT, 0644), F_SETLKW, &(struct flock){.l_type = F_WRLCK});
    if (IS("close")) return close(fd);
    if (IS("read")) return first && (fd = open(first, O_RDONLY)) < 0 ? -1 : read_all();
    if (IS("write")) return (fd = open(first, O_WRONLY | O_CREAT | O_APPEND, 0644)) < 0 ? -1 : write_all(second);
    if (IS("sync")) return fsync(open(first, O_RDONLY));
    if (IS("send")) return write_all(first);
    if (IS("accept") || IS("connect")) return use_socket(first, IS("accept"));
    if (IS("serve") || IS("call")) return use_tcp(IS("serve"));
    if (IS("rmdir")) return rmdir(first);
    if (IS("exit-if-failed")) return has_failed ? (exit(1), 0) : 0;
    if (IS("wait") || IS("post")) return use_semaphore(first, IS("wait"));
    if (IS("new-mutex") || IS("mutex")) return lock_mutex(first, IS("new-mutex"));
    if (IS("mkfifo")) return mkfifo(first, 0644);
    if (IS("mkdir")) return mkdir(first, 0755);
    if (IS("rename")) return rename(first, second);
    if (IS("unlink")) return unlink(first);
    if (IS("watch")) return watch(first);
    if (IS("stat")) return show_status(first);
    if (IS("list")) return list(first);
    if (IS("undumpable")) return prctl(PR_SET_DUMPABLE, 0);
    if (IS("pause")) return pause();
    abort();
}

int main(int argc, char **argv) {
    for (int i = 1; i < argc; i++) {
        char *rest = strdup(argv[i]), *name = strsep(&rest, ":"), *first = strsep(&rest, ":");
        struct timespec now;
        strcpy(result, strcmp(name, "list") ? "ok" : "");
        if ((has_failed = step(name, first, rest) < 0)) strcpy(result, strerrorname_np(errno));
        clock_gettime(CLOCK_REALTIME, &now);
        if (strcmp(name, "sleep")) fprintf(stderr, "%ld %s: %s\n", millis(now), argv[i], result);
    }
    return 0;
}
