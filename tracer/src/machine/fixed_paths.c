// Mounts the node's directories at fixed paths, and makes a program use those. fixed_paths.h describes the interface.
#include "machine/fixed_paths.h"

#include "base/capabilities.h"
#include "base/host_files.h"
#include "base/log.h"
#include "core/memory.h"
#include "core/names.h"
#include "core/resume.h"
#include "core/threads.h"
#include "machine/file_status.h"
#include "machine/used_files.h"
#include "shared/replaced_files.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#define ROOT "/run/.node"

// A fixed path ends with LEVELS components named "_". Each directory above the last one stands for an ancestor of the
// real directory and has links to its entries, so that a path such as ../lib still works.
enum { LEVELS = 8, MAX_DIRECTORIES = 4, MAX_MOUNTED_SIBLINGS = 64 };

static const char *const runtimes[] = {"java", "beam.smp"};

// Their stack traces name the user's files by the paths that they see, so they keep the real ones even if they are
// large.
static const char *const interpreters[] = {"node", "nodejs", "deno", "bun", "python", "pypy", "ruby", "php", "perl"};

static struct node_directory {
    char *named;  // The command has this path, which may contain symbolic links.
    char *real;
    char fixed[sizeof ROOT "/0" + LEVELS * sizeof "/_"];
} directories[MAX_DIRECTORIES];
static int directory_count;

// The ancestors are stored here, so that a file which a program creates in one of them survives a restart.
static const char *machine_directory;

// Returns what follows `directory` in the path, or null if the path is not that directory or below it.
static const char *path_below(const char *path, const char *directory) {
    if (!starts_with(path, directory)) return NULL;
    const char *rest = path + strlen(directory);
    return !*rest || *rest == '/' ? rest : NULL;
}

// These are the same wherever the user keeps the node.
static bool is_system_directory(const char *path) {
    static const char *const trees[] = {"/usr", "/bin", "/sbin", "/lib", "/etc", "/run", "/proc", "/sys", "/dev"};
    for (size_t i = 0; i < sizeof trees / sizeof *trees; i++)
        if (path_below(path, trees[i])) return true;
    return !strcmp(path, "/") || !strcmp(path, "/tmp") || !strcmp(path, "/var/tmp");
}

static void add_directory(const char *path) {
    char real[PATH_MAX];
    if (directory_count == MAX_DIRECTORIES || !realpath(path, real) || is_system_directory(real)) return;
    for (int i = 0; i < directory_count; i++)
        if (path_below(real, directories[i].real)) return;
    note_used_directory(path);
    directories[directory_count++] = (struct node_directory){strdup(*path == '/' ? path : real), strdup(real), ""};
}

void find_node_directories(const char *machine, char **command) {
    add_directory(".");
    for (; *command; command++) {
        char directory[PATH_MAX];
        struct stat s;
        if (**command != '/' || stat(*command, &s) || !S_ISREG(s.st_mode)) continue;
        snprintf(directory, sizeof directory, "%.*s", (int) (strrchr(*command, '/') - *command), *command);
        add_directory(directory);
    }
    machine_directory = pin_path(machine);
}

// The mode must not depend on the umask, because the program may run as another user.
static bool make_directory(const char *path) { return (!mkdir(path, 0755) || errno == EEXIST) && !chmod(path, 0755); }

static bool mount_directory(const char *source, const char *target) {
    struct stat s;
    bool is_link = !lstat(target, &s) && S_ISLNK(s.st_mode);
    if (is_link || (mkdir(target, 0755) && errno != EEXIST) || mount(source, target, NULL, MS_BIND | MS_REC, NULL))
        return false;
    if (strcmp(target, ROOT)) note_mirror(source, target);
    return true;
}

// A link reveals the real path to a program that resolves it, so up to `max_mounts` directories are mounted instead.
static void mirror_entries(const char *ancestor, const char *mirror, int max_mounts) {
    struct dirent **entries;
    int count = scandir(*ancestor ? ancestor : "/", &entries, NULL, alphasort);
    for (int i = 0; i < count; i++) {
        const char *name = entries[i]->d_name;
        char source[PATH_MAX + NAME_MAX + 1], target[PATH_MAX];
        struct stat s;
        snprintf(source, sizeof source, "%s/%s", ancestor, name);
        snprintf(target, sizeof target, "%s/%s", mirror, name);
        if (strcmp(name, ".") && strcmp(name, "..") && strcmp(name, "_") && !lstat(source, &s)) {
            bool is_mounted = *ancestor && S_ISDIR(s.st_mode) && max_mounts-- > 0 && mount_directory(source, target);
            if (!is_mounted && symlink(source, target) && errno != EEXIST) log_line("%s: %s", target, strerror(errno));
        }
        free(entries[i]);
    }
    if (count >= 0) free(entries);
}

static bool mount_at_fixed_path(struct node_directory *d) {
    char path[sizeof d->fixed], ancestor[PATH_MAX];
    int length = snprintf(path, sizeof path, ROOT "/%d", (int) (d - directories));
    for (int level = 0; level < LEVELS; level++) {
        if (!make_directory(path)) return false;
        length += snprintf(path + length, sizeof path - (size_t) length, "/_");
    }
    if (!mount_directory(d->real, path)) return false;
    memcpy(d->fixed, path, sizeof path);
    snprintf(ancestor, sizeof ancestor, "%s", d->real);
    for (int level = 0; level < LEVELS; level++) {
        char *last_slash = strrchr(ancestor, '/');
        if (last_slash) *last_slash = 0;
        path[length -= (int) strlen("/_")] = 0;
        mirror_entries(ancestor, path, level == 0 ? MAX_MOUNTED_SIBLINGS : 0);
    }
    return true;
}

static bool mount_root(void) {
    char stored[PATH_MAX];
    snprintf(stored, sizeof stored, "%s/paths", machine_directory);
    if (!make_directory(stored) || !mount_directory(stored, ROOT)) return false;
    add_own_mount(ROOT);
    return true;
}

// Most nodes never execute such a program, so a directory is mounted at its first use. Returns whether all are.
static bool mount_all(void) {
    static int mounted_count;
    static bool has_failed;
    if (has_failed || mounted_count == directory_count) return !has_failed;
    use_reserved_capability(true);
    has_failed = !mounted_count && !mount_root();
    while (!has_failed && mounted_count < directory_count)
        has_failed = !mount_at_fixed_path(&directories[mounted_count++]);
    if (has_failed) log_line("the node's directories keep their real paths: %s", strerror(errno));
    use_reserved_capability(false);
    return !has_failed;
}

static bool is_part_of_name(char c) { return isalnum((unsigned char) c) || c & 0x80 || (c && strchr("._-+@~ ", c)); }

// Returns the length of the node's directory with which `text` begins, or 0. Earlier directories are never above later
// ones, so the first match is the longest.
static size_t match_directory(const char *text, const char **fixed) {
    for (const struct node_directory *d = directories; d < directories + directory_count; d++) {
        const char *path = starts_with(text, d->named) ? d->named : d->real;
        if (!starts_with(text, path) || is_part_of_name(text[strlen(path)])) continue;
        *fixed = d->fixed;
        return strlen(path);
    }
    return 0;
}

// Replaces each path that begins the text or follows a separator, as in -Dhome=PATH or PATH:PATH. Returns a new string,
// or null if the text has no such path.
static char *replace_paths(const char *text) {
    char *replaced = NULL;
    size_t size;
    bool has_changed = false;
    FILE *to = open_memstream(&replaced, &size);
    if (!to) fail("open_memstream");
    for (const char *at = text, *fixed = NULL; *at;) {
        size_t length = at == text || strchr("=:,;@", at[-1]) ? match_directory(at, &fixed) : 0;
        if (length) fputs(fixed, to);
        else putc(*at, to);
        has_changed |= length > 0;
        at += length ? length : 1;
    }
    fclose(to);
    if (has_changed) return replaced;
    free(replaced);
    return NULL;
}

// The stack has argc, and then the two lists of pointers, each of which ends with null.
static void replace_in_arguments_and_environment(struct thread *t, uint64_t unused, uint64_t unused_end) {
    static char text[1 << 17];
    uint64_t at = REG_SP(&t->registers) + sizeof(uint64_t), string;
    for (int lists = 0; lists < 2 && read_memory(t, at, &string, sizeof string); at += sizeof string) {
        if (!string) {
            lists++;
            continue;
        }
        read_string(t, string, text, sizeof text);
        char *replaced = replace_paths(text);
        size_t size = replaced ? strlen(replaced) + 1 : 0;
        if (size && unused + size <= unused_end && write_memory(t, unused, replaced, size)) {
            write_memory(t, at, &unused, sizeof unused);
            unused += size;
        }
        free(replaced);
    }
}

static void change_working_directory(struct thread *t, const char *path) {
    char *fixed = replace_paths(path);
    uint64_t scratch = scratch_address(t) - PATH_MAX;
    if (fixed && t->process->syscall_instruction && write_memory(t, scratch, fixed, strlen(fixed) + 1))
        inject_syscall_at(t, t->process->syscall_instruction, SYS_chdir, (uint64_t[6]){scratch});
    free(fixed);
}

// The mounts take as long as a small program's whole start. A server is larger, and more likely to depend on what it
// has allocated. In Go, the memory profiler draws from the same random numbers as the order of maps whenever enough
// bytes have been allocated. In C++, hash tables are often keyed by addresses.
static bool is_large_program(struct thread *t) {
    enum { MIN_SIZE = 8 << 20 };
    char path[32];
    struct stat s;
    snprintf(path, sizeof path, "/proc/%d/exe", t->tid);
    return !stat(path, &s) && s.st_size >= MIN_SIZE;
}

// The name may end with a version, as in python3.12.
static bool is_interpreter(const char *program) {
    for (size_t i = 0; i < sizeof interpreters / sizeof *interpreters; i++) {
        if (!starts_with(program, interpreters[i])) continue;
        const char *rest = program + strlen(interpreters[i]);
        if (!*rest || isdigit((unsigned char) *rest)) return true;
    }
    return false;
}

static bool needs_fixed_paths(struct thread *t) {
    char program[NAME_SIZE];
    read_program_name(t, program);
    for (size_t i = 0; i < sizeof runtimes / sizeof *runtimes; i++)
        if (!strcmp(program, runtimes[i])) return true;
    return is_large_program(t) && (t->is_go || !is_interpreter(program));
}

void use_fixed_paths(struct thread *t, uint64_t unused, uint64_t unused_end) {
    static bool is_first = true;
    char link[32], working_directory[PATH_MAX] = "";
    if (!machine_directory || !needs_fixed_paths(t)) return;
    snprintf(link, sizeof link, "/proc/%d/cwd", t->tid);
    if (readlink(link, working_directory, sizeof working_directory - 1) < 0) return;
    // The node's command may be a shell that enters the node's directory. It may first start a server elsewhere, such
    // as a database in its storage.
    if (is_first && !is_system_directory(working_directory)) {
        add_directory(working_directory);
        is_first = false;
    }
    if (!directory_count || !mount_all()) return;
    replace_in_arguments_and_environment(t, unused, unused_end);
    change_working_directory(t, working_directory);
}
