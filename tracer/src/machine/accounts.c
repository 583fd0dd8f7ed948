// Simulates the users and groups of a node in an image. accounts.h describes the interface.
#include "machine/accounts.h"

#include "base/log.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/threads.h"
#include "machine/file_status.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#define UNCHANGED UINT32_MAX

static struct account first_account;
static struct group_list first_groups;

void simulate_accounts(const char *ids) {
    char *end;
    uint32_t user = (uint32_t) strtoul(ids, &end, 10);
    for (char separator = ':'; *end == separator && first_groups.count < MAX_GROUPS; separator = ',')
        first_groups.ids[first_groups.count++] = (uint32_t) strtoul(end + 1, &end, 10);
    if (*end || !first_groups.count) {
        fprintf(stderr, "virtual-time: -A: expected UID:GID and at most %d more groups, found \"%s\"\n", MAX_GROUPS - 1,
                ids);
        exit(EXIT_BAD_USAGE);
    }
    uint32_t group = first_groups.ids[0];
    first_account = (struct account){{user, user, user}, {group, group, group}};
    shared->sealed.simulates_accounts = true;
}

void give_first_account(struct thread *t) {
    t->account = first_account;
    t->process->groups = first_groups;
}

static bool program_has_mode(struct thread *t, mode_t bit) {
    char path[32];
    struct stat s;
    snprintf(path, sizeof path, "/proc/%d/exe", t->tid);
    return !stat(path, &s) && (s.st_mode & bit);
}

void apply_set_user_id(struct thread *t) {
    if (!shared->sealed.simulates_accounts) return;
    if (program_has_mode(t, S_ISUID)) t->account.user.effective = 0;
    t->account.user.saved = t->account.user.effective;
    t->account.group.saved = t->account.group.effective;
}

static bool may_become(const struct id_set *own, uint32_t id) {
    return id == UNCHANGED || id == own->real || id == own->effective || id == own->saved;
}

// setpriv changes the group after the user, with a capability that it has kept. The group of a set-group-ID program
// is not known, so it may take any.
static bool may_take_any_group(struct thread *t) {
    return program_has_mode(t, S_ISGID) || inject_syscall(t, SYS_prctl, (uint64_t[6]){PR_GET_KEEPCAPS}) > 0;
}

// Servers check that they cannot get root's user or group back.
static long set_ids(struct thread *t, struct id_set *own, struct id_set wanted) {
    bool has_ids = may_become(own, wanted.real) && may_become(own, wanted.effective) && may_become(own, wanted.saved);
    if (t->account.user.effective && !has_ids && (own == &t->account.user || !may_take_any_group(t))) return -EPERM;
    if (wanted.real != UNCHANGED) own->real = wanted.real;
    if (wanted.effective != UNCHANGED) own->effective = wanted.effective;
    if (wanted.saved != UNCHANGED) own->saved = wanted.saved;
    return 0;
}

static long set_one_id(struct thread *t, struct id_set *own, uint32_t id) {
    uint32_t others = t->account.user.effective ? UNCHANGED : id;
    return id == UNCHANGED ? -EINVAL : set_ids(t, own, (struct id_set){others, id, others});
}

// setreuid(2) says when the saved id follows the effective one.
static long set_two_ids(struct thread *t, struct id_set *own, uint32_t real, uint32_t effective) {
    bool is_saved = real != UNCHANGED || (effective != UNCHANGED && effective != own->real);
    uint32_t saved = effective == UNCHANGED ? own->effective : effective;
    return set_ids(t, own, (struct id_set){real, effective, is_saved ? saved : UNCHANGED});
}

static long get_ids(struct thread *t, const struct id_set *own) {
    const uint32_t ids[] = {own->real, own->effective, own->saved};
    for (int i = 0; i < 3; i++)
        if (!write_memory(t, syscall_arg(t, i), &ids[i], sizeof *ids)) return -EFAULT;
    return 0;
}

static long get_groups(struct thread *t, int capacity) {
    const struct group_list *own = &t->process->groups;
    if (!capacity || !own->count) return own->count;
    if (capacity < own->count) return -EINVAL;
    return write_memory(t, syscall_arg(t, 1), own->ids, (size_t) own->count * sizeof *own->ids) ? own->count : -EFAULT;
}

static long set_groups(struct thread *t, int count) {
    struct group_list wanted = {.count = count};
    if (count < 0 || count > MAX_GROUPS) return -EINVAL;
    if (count && !read_memory(t, syscall_arg(t, 1), wanted.ids, (size_t) count * sizeof *wanted.ids)) return -EFAULT;
    t->process->groups = wanted;
    return 0;
}

static long simulate_call(struct thread *t) {
    struct id_set *user = &t->account.user, *group = &t->account.group;
    uint32_t first = (uint32_t) syscall_arg(t, 0), second = (uint32_t) syscall_arg(t, 1);
    struct id_set all = {first, second, (uint32_t) syscall_arg(t, 2)};
    switch (syscall_number(t)) {
    case SYS_getuid: return user->real;
    case SYS_getgid: return group->real;
    case SYS_geteuid:
    case SYS_setfsuid: return user->effective;
    case SYS_getegid:
    case SYS_setfsgid: return group->effective;
    case SYS_getresuid: return get_ids(t, user);
    case SYS_getresgid: return get_ids(t, group);
    case SYS_setuid: return set_one_id(t, user, first);
    case SYS_setgid: return set_one_id(t, group, first);
    case SYS_setreuid: return set_two_ids(t, user, first, second);
    case SYS_setregid: return set_two_ids(t, group, first, second);
    case SYS_setresuid: return set_ids(t, user, all);
    case SYS_setresgid: return set_ids(t, group, all);
    case SYS_getgroups: return get_groups(t, (int) first);
    default: return set_groups(t, (int) first);
    }
}

void on_account_call(struct thread *t) { return_from_syscall(t, simulate_call(t)); }

// Opens the file that a syscall of the chown family names, with O_PATH.
static int open_named_file(struct thread *t) {
    char name[PATH_MAX] = "", path[PATH_MAX + 48];
    long number = syscall_number(t);
    bool is_at = number == SYS_fchownat, has_fd = is_at || number == SYS_fchown;
    if (number != SYS_fchown) read_string(t, syscall_arg(t, is_at), name, sizeof name);
    path_for_tracer(t, has_fd ? (int) syscall_arg(t, 0) : AT_FDCWD, name, path, sizeof path);
    bool is_link = *name && (is_at ? syscall_arg(t, 4) & AT_SYMLINK_NOFOLLOW : number == SYS_lchown);
    return open(path, O_PATH | O_CLOEXEC | (is_link ? O_NOFOLLOW : 0));
}

enum { MAX_FILES_KEPT_OPEN = 256 };
static int files_kept_open;

// Servers such as Dovecot check that their chown has worked. Root's own ids are not kept: `cp -a` passes them for a
// file that only appears to be root's.
static void remember_owner(struct thread *t, uint32_t user, uint32_t group) {
    int fd = open_named_file(t);
    struct known_file *file = entry_of_file(fd);
    bool is_new_owner =
        file && !file->user && !file->group && ((user && user != UNCHANGED) || (group && group != UNCHANGED));
    // An ordinary user's overlay has no generations, so a new file that reuses the inode would get this owner. An open
    // file keeps its inode.
    struct statfs system;
    bool stays_open = is_new_owner && !fstatfs(fd, &system) && system.f_type == OVERLAYFS_SUPER_MAGIC;
    if (stays_open && files_kept_open == MAX_FILES_KEPT_OPEN) {
        close(fd);
        return;
    }
    if (file && user != UNCHANGED) file->user = user;
    if (file && group != UNCHANGED) file->group = group;
    if (stays_open) files_kept_open++;
    else if (fd >= 0) close(fd);
}

void on_set_dumpable(struct thread *t) {
    if (shared->sealed.simulates_accounts && !syscall_arg(t, 1)) return_from_syscall(t, 0);
    else resume_thread(t);
}

void on_chown(struct thread *t) {
    uint64_t args[6];
    for (int i = 0; i < 6; i++) args[i] = syscall_arg(t, i);
    int user_index = syscall_number(t) == SYS_fchownat ? 2 : 1;
    uint32_t user = (uint32_t) args[user_index], group = (uint32_t) args[user_index + 1];
    args[user_index] = args[user_index + 1] = UNCHANGED;
    long error = inject_syscall(t, syscall_number(t), args);
    if (!error && !t->account.user.effective) remember_owner(t, user, group);
    return_from_syscall(t, error);
}
