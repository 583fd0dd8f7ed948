// Shows programs a fixed number of processors. processor.h describes the interface.
#include "machine/processor.h"

#include "base/proc.h"
#include "core/memory.h"
#include "core/resume.h"
#include "core/virtual_pids.h"
#include "machine/pids.h"
#include "patch/redirect.h"
#include "shared/replaced_files.h"

#include <ctype.h>
#include <errno.h>
#include <sched.h>
#include <string.h>

uint64_t processor_mask(void) { return UINT64_MAX >> (MAX_PROCESSORS - shared->processors); }

void on_getcpu(struct thread *t) {
    if (redirect_to_shim(t)) return;
    const unsigned zero = 0;
    // The arguments point to the numbers of the processor and of the NUMA node.
    for (int i = 0; i < 2; i++)
        if (syscall_arg(t, i) && !write_memory(t, syscall_arg(t, i), &zero, sizeof zero))
            return return_from_syscall(t, -EFAULT);
    return_from_syscall(t, 0);
}

// The first argument of both affinity calls is a thread's id, or 0 for the caller.
static bool has_target(struct thread *t) {
    pid_t id = (pid_t) syscall_arg(t, 0);
    return !id || sched_getscheduler(to_real_pid(id)) >= 0;
}

void on_sched_getaffinity(struct thread *t) {
    if (!shared->processors) return on_pid_args(t);
    const uint64_t mask = processor_mask();
    unsigned size = (unsigned) syscall_arg(t, 1);
    if (!size || size % sizeof mask) return return_from_syscall(t, -EINVAL);
    if (!has_target(t)) return return_from_syscall(t, -ESRCH);
    return_from_syscall(t, write_memory(t, syscall_arg(t, 2), &mask, sizeof mask) ? (long) sizeof mask : -EFAULT);
}

// The real affinity does not change, so the thread stays on the tracer's processor.
void on_sched_setaffinity(struct thread *t) {
    if (!shared->processors) return on_pid_args(t);
    uint64_t mask = 0;
    unsigned size = (unsigned) syscall_arg(t, 1);
    if (size && !read_memory(t, syscall_arg(t, 2), &mask, size < sizeof mask ? size : sizeof mask))
        return return_from_syscall(t, -EFAULT);
    if (!has_target(t)) return return_from_syscall(t, -ESRCH);
    return_from_syscall(t, mask & processor_mask() ? 0 : -EINVAL);
}

// With rseq, the kernel would write the real processor's number into the thread's memory, and would abort a critical
// section whenever the host preempts the thread. Programs do without the call, as they do before Linux 4.18.
void on_rseq(struct thread *t) { return_from_syscall(t, -ENOSYS); }

void write_processor_list(FILE *to) {
    if (shared->processors == 1) fputs("0\n", to);
    else fprintf(to, "0-%d\n", shared->processors - 1);
}

// Writes a line of the host's /proc/cpuinfo, with a fixed value if it varies between processors or over time.
static void write_cpuinfo_line(FILE *to, const char *line, int processor) {
    const struct {
        const char *name;
        int value;
        const char *decimals;
    } fields[] = {
        {"processor", processor, ""},
        {"physical id", 0, ""},
        {"core id", processor, ""},
        {"apicid", processor, ""},
        {"initial apicid", processor, ""},
        {"siblings", shared->processors, ""},
        {"cpu cores", shared->processors, ""},
        {"cpu MHz", 1000, ".000"},
        {"bogomips", 2000, ".00"},
        {"BogoMIPS", 2000, ".00"},
    };
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
        if (!starts_with(line, fields[i].name)) continue;
        fprintf(to, "%.*s: %d%s\n", (int) strcspn(line, ":"), line, fields[i].value, fields[i].decimals);
        return;
    }
    fprintf(to, "%s\n", line);
}

// The model and the features stay those of the host, because the program's instructions run on it. The frequency is
// that of the emulated cycle counter.
void write_cpuinfo(FILE *to) {
    char first[8192], lines[sizeof first];
    read_proc(first, sizeof first, "cpuinfo");
    char *end_of_first = strstr(first, "\n\n");
    if (end_of_first) *end_of_first = 0;
    for (int processor = 0; processor < shared->processors; processor++) {
        memcpy(lines, first, sizeof lines);
        for (char *line = strtok(lines, "\n"); line; line = strtok(NULL, "\n")) write_cpuinfo_line(to, line, processor);
        putc('\n', to);
    }
}

bool is_host_processor_path(const char *path) {
    static const char prefix[] = "/sys/devices/system/cpu/cpu";
    if (!starts_with(path, prefix)) return false;
    const char *rest = path + strlen(prefix);
    return strcmp(rest, "0") && strcmp(rest, "0/") && (isdigit((unsigned char) *rest) || starts_with(rest, "freq"));
}

bool is_processor_limit_path(const char *path) {
    return starts_with(path, "/sys/fs/cgroup/") && starts_with(strrchr(path, '/'), "/cpu.");
}
