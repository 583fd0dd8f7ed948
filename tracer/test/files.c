// Makes one file call for each line of its input, and prints "ok", a short count, or the name of the error. The tests
// of the simulated disk run it under the tracer, and test/ext4 runs it on a real file system. Paths are relative to the
// directory in the first argument.
//
//   write PATH OFFSET LENGTH BYTE WAY    fallocate PATH OFFSET LENGTH MODE    truncate PATH SIZE
//   create, touch, empty, fsync, fdatasync, aio-fsync, aio-fdatasync, sync-range, mkdir, rmdir, unlink, hold: each with
//   a PATH rename, exchange, link, symlink: each with two paths sync, syncfs, release, nothing map PATH    store *
//   OFFSET LENGTH BYTE    msync *    refuse PATH WAY
//
// `hold` opens a file until `release`, and the path "-" then means that file. With the path "+", it opens an O_TMPFILE.
// `map` maps a file until the next `map`. `refuse` makes a call that Linux refuses or ignores. In a path, "~" stands
// for a space, and "^" for a line break.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static _Alignas(4096) char bytes[4 << 20];
static int held = -1;

enum { MAPPING_SIZE = 1 << 20 };
static char *mapping;

static bool is(const char *word, const char *other) { return !strcmp(word, other); }

static int open_path(const char *path, int flags) { return is(path, "-") ? held : open(path, flags, 0644); }

static long submit(struct iocb request) {
    static aio_context_t context;
    struct io_event event;
    if (!context && syscall(SYS_io_setup, 1, &context)) return -1;
    if (syscall(SYS_io_submit, context, 1, &(struct iocb *){&request}) != 1) return -1;
    if (syscall(SYS_io_getevents, context, 1, 1, &event, NULL) != 1) return -1;
    errno = (int) -event.res;
    return event.res < 0 ? -1 : event.res;
}

static long store(int fd, off_t offset, size_t length, bool syncs) {
    off_t start = offset / getpagesize() * getpagesize();
    size_t size = offset - start + length;
    char *mapped = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, start);
    if (mapped == MAP_FAILED) return -1;
    memcpy(mapped + (offset - start), bytes, length);
    long result = syncs && msync(mapped, size, MS_SYNC) ? -1 : (long) length;
    munmap(mapped, size);
    return result;
}

// The source is a pipe, or a file without a name in the same file system.
static long copy(int fd, off_t offset, size_t length, const char *way) {
    int ends[2] = {-1, -1};
    if (is(way, "splice") ? pipe(ends) : (ends[0] = open(".", O_TMPFILE | O_RDWR, 0600)) < 0) return -1;
    long result = is(way, "splice") ? write(ends[1], bytes, length) : pwrite(ends[0], bytes, length, 0);
    if (result >= 0 && is(way, "splice")) result = splice(ends[0], NULL, fd, &offset, 1 << 20, 0);
    else if (result >= 0 && is(way, "sendfile")) result = sendfile(fd, ends[0], NULL, 1 << 20);
    else if (result >= 0) result = copy_file_range(ends[0], NULL, fd, &offset, 1 << 20, 0);
    close(ends[0]);
    if (ends[1] >= 0) close(ends[1]);
    return result;
}

static long write_parts(int fd, off_t offset, size_t length) {
    struct iovec parts[65];
    for (size_t i = 0; i < 65; i++) parts[i] = (struct iovec){bytes, length * (i + 1) / 65 - length * i / 65};
    return pwritev(fd, parts, 65, offset);
}

static long write_by(int fd, off_t offset, size_t length, const char *way) {
    struct iovec all = {bytes, length};
    lseek(fd, offset, SEEK_SET);
    if (is(way, "pwrite")) return pwrite(fd, bytes, length, offset);
    if (is(way, "parts")) return write_parts(fd, offset, length);
    if (is(way, "position")) return pwritev2(fd, &all, 1, -1, 0);
    if (is(way, "rwf-dsync")) return pwritev2(fd, &all, 1, offset, RWF_DSYNC);
    if (is(way, "rwf-sync")) return pwritev2(fd, &all, 1, offset, RWF_SYNC);
    if (is(way, "mmap") || is(way, "msync")) return store(fd, offset, length, is(way, "msync"));
    if (is(way, "splice") || is(way, "sendfile") || is(way, "copy")) return copy(fd, offset, length, way);
    if (is(way, "copy-held")) return copy_file_range(held, &(off_t){0}, fd, &offset, length, 0);
    if (strncmp(way, "aio", 3)) return write(fd, bytes, length);
    return submit((struct iocb){.aio_lio_opcode = IOCB_CMD_PWRITE,
                                .aio_fildes = fd,
                                .aio_buf = (size_t) bytes,
                                .aio_nbytes = length,
                                .aio_offset = offset,
                                .aio_rw_flags = is(way, "aio-dsync") ? RWF_DSYNC : 0});
}

static int flags_of(const char *call, const char *way) {
    if (is(call, "create")) return O_RDWR | O_CREAT | O_EXCL;
    if (is(call, "touch")) return O_RDWR | O_CREAT;
    if (is(call, "empty")) return O_RDWR | O_TRUNC;
    if (strstr(call, "sync")) return O_RDONLY;
    if (is(way, "rewrite")) return O_WRONLY | O_TRUNC;
    if (is(way, "append")) return O_WRONLY | O_APPEND;
    return O_RDWR | (is(way, "o-dsync") ? O_DSYNC : is(way, "o-sync") ? O_SYNC : is(way, "direct") ? O_DIRECT : 0);
}

static long map(int fd) {
    if (mapping) munmap(mapping, MAPPING_SIZE);
    mapping = mmap(NULL, MAPPING_SIZE, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    return mapping == MAP_FAILED ? -1 : 0;
}

static long exceed_size_limit(int fd, const char *way) {
    struct rlimit usual;
    off_t size = lseek(fd, 0, SEEK_END);
    signal(SIGXFSZ, SIG_IGN);
    getrlimit(RLIMIT_FSIZE, &usual);
    setrlimit(RLIMIT_FSIZE, &(struct rlimit){size, usual.rlim_max});
    long result = is(way, "write-past-limit") ? write(fd, bytes, 100) : ftruncate(fd, size + 100);
    setrlimit(RLIMIT_FSIZE, &usual);
    return result;
}

// `fd` is open for reading and writing, and `other` is a second file descriptor, as refuse() has opened it.
static long refuse_with_file(int fd, int other, const char *way) {
    struct iovec all = {bytes, 100};
    if (is(way, "bad-buffer")) return syscall(SYS_pwrite64, fd, 8, 100, 0);
    if (is(way, "bad-buffer-at-end")) return syscall(SYS_pwrite64, fd, 8, 100, lseek(fd, 0, SEEK_END));
    if (is(way, "negative-offset")) return pwrite(fd, bytes, 100, -1);
    if (is(way, "unknown-flag")) return pwritev2(fd, &all, 1, 0, 1 << 30);
    if (strstr(way, "past-limit")) return exceed_size_limit(fd, way);
    if (is(way, "negative-size")) return ftruncate(fd, -1);
    if (is(way, "punch-and-grow")) return fallocate(fd, FALLOC_FL_PUNCH_HOLE, 0, 100);
    if (is(way, "unknown-range-flag")) return sync_file_range(fd, 0, 0, 15);
    if (is(way, "write-read-only")) return write(other, bytes, 100);
    if (is(way, "truncate-read-only")) return ftruncate(other, 0);
    if (is(way, "copy-to-append")) return copy_file_range(fd, NULL, other, NULL, 100, 0);
    if (is(way, "sendfile-to-append")) return sendfile(other, fd, NULL, 100);
    if (is(way, "fsync-path") || is(way, "fsync-device")) return fsync(other);
    if (is(way, "syncfs-path")) return syncfs(other);
    if (is(way, "range-path")) return sync_file_range(other, 0, 0, 7);
    return syncfs(-1);
}

static long refuse(const char *path, const char *way) {
    char with_slash[210];
    snprintf(with_slash, sizeof with_slash, "%s/", path);
    if (is(way, "create-with-slash")) return open(with_slash, O_RDWR | O_CREAT, 0644);
    if (is(way, "truncate-directory")) return open(path, O_RDWR | O_TRUNC | O_DIRECTORY);
    if (is(way, "truncate-path")) return close(open(path, O_RDWR | O_TRUNC | O_PATH));
    if (is(way, "rename-no-replace")) return renameat2(AT_FDCWD, path, AT_FDCWD, path, RENAME_NOREPLACE);
    int flags = strstr(way, "-path") ? O_PATH : strstr(way, "-append") ? O_WRONLY | O_APPEND : O_RDONLY;
    int fd = open(path, O_RDWR), other = open(is(way, "fsync-device") ? "/dev/null" : path, flags);
    long result = refuse_with_file(fd, other, way);
    int error = errno;
    close(fd);
    close(other);
    errno = error;
    return result;
}

static long call_with_file(const char *call, int fd, const long *numbers, const char *way) {
    enum { WRITE_AND_WAIT = SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER };
    if (is(call, "fsync")) return fsync(fd);
    if (is(call, "fdatasync")) return fdatasync(fd);
    if (is(call, "aio-fsync")) return submit((struct iocb){.aio_lio_opcode = IOCB_CMD_FSYNC, .aio_fildes = fd});
    if (is(call, "aio-fdatasync")) return submit((struct iocb){.aio_lio_opcode = IOCB_CMD_FDSYNC, .aio_fildes = fd});
    if (is(call, "syncfs")) return syncfs(fd);
    if (is(call, "sync-range")) return sync_file_range(fd, 0, 0, WRITE_AND_WAIT);
    if (is(call, "truncate")) return ftruncate(fd, numbers[0]);
    if (is(call, "fallocate")) return fallocate(fd, (int) numbers[2], numbers[0], numbers[1]);
    if (is(call, "map")) return map(fd);
    if (!is(call, "write")) return 0;
    memset(bytes, (int) numbers[2], numbers[1]);
    long written = write_by(fd, numbers[0], numbers[1], way);
    return written == numbers[1] ? 0 : written;
}

static long link_held(const char *path) {
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", held);
    return linkat(AT_FDCWD, link, AT_FDCWD, path, AT_SYMLINK_FOLLOW);
}

static void decode(char *path) {
    for (; *path; path++)
        if (*path == '~' || *path == '^') *path = *path == '~' ? ' ' : '\n';
}

static long run(const char *line) {
    char call[20] = "", path[200] = ".", other[200] = "", way[20] = "";
    long numbers[3] = {0};
    sscanf(line, "%19s %199s %199s", call, path, other);
    sscanf(line, "%*s %*s %ld %ld %ld %19s", numbers, numbers + 1, numbers + 2, way);
    decode(path);
    decode(other);
    if (is(call, "nothing")) return 0;
    if (is(call, "refuse")) return refuse(path, other);
    if (is(call, "store")) return memset(mapping + numbers[0], (int) numbers[2], numbers[1]), 0;
    if (is(call, "msync")) return msync(mapping, MAPPING_SIZE, MS_SYNC);
    if (is(call, "sync")) return sync(), 0;
    if (is(call, "mkdir")) return mkdir(path, 0755);
    if (is(call, "rmdir")) return rmdir(path);
    if (is(call, "unlink")) return unlink(path);
    if (is(call, "rename")) return rename(path, other);
    if (is(call, "exchange")) return renameat2(AT_FDCWD, path, AT_FDCWD, other, RENAME_EXCHANGE);
    if (is(call, "link")) return is(path, "-") ? link_held(other) : link(path, other);
    if (is(call, "symlink")) return symlink(path, other);
    if (is(call, "hold"))
        return (held = is(path, "+") ? open(".", O_TMPFILE | O_RDWR, 0644) : open(path, O_RDWR)) < 0 ? -1 : 0;
    if (is(call, "release")) return close(held);
    int fd = open_path(path, flags_of(call, way));
    if (fd < 0) return -1;
    long result = call_with_file(call, fd, numbers, way);
    int error = errno;
    if (!is(path, "-")) close(fd);
    errno = error;
    return result;
}

int main(int argc, char **argv) {
    char line[500];
    if (argc != 2 || chdir(argv[1])) return 2;
    while (fgets(line, sizeof line, stdin)) {
        long result = run(line);
        if (result > 0) printf("%ld\n", result);
        else puts(result ? strerrorname_np(errno) : "ok");
        fflush(stdout);
    }
    return 0;
}
