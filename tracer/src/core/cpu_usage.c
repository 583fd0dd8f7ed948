// Measures the real CPU time of the programs that the command starts. cpu_usage.h describes the interface.
#include "core/cpu_usage.h"

#include "base/proc.h"
#include "base/run.h"

#include <string.h>
#include <unistd.h>

enum { MAX_PROGRAMS = 64, COMMAND_SIZE = 512 };

// The start of a process lasts for this many samples.
enum { START_SECONDS = 2 };

// All processes with the same command line count as one program.
struct program {
    char command[COMMAND_SIZE];
    int processes;
    nanos cpu;             // This is the total of the processes that have exited.
    nanos busiest_second;  // No process has used more than this in one second of virtual time.
    nanos slowest_start;   // No process has used more than this for its start, together with its descendants.
};

static struct program programs[MAX_PROGRAMS];

// Each ptrace stop costs the stopped thread CPU time, which is not the program's. This holds that cost for the process
// with the same index. It is valid if the pid is that of the process.
static struct overhead {
    pid_t pid;
    nanos total;
    nanos cpu_at_stop;  // The process had used this much CPU time at its last stop.
    nanos last_part;    // This part of the time between its last two stops is in `total`.
    nanos last_rest;    // This part is not.
} overheads[MAX_PROCESSES];

nanos cpu_of_single_steps;

static struct overhead *overhead_of(const struct process *p) {
    struct overhead *overhead = &overheads[p - processes];
    if (overhead->pid != p->pid) *overhead = (struct overhead){.pid = p->pid};
    return overhead;
}

// Stops often follow each other with hardly any work between them, so the cost of one is about the first quartile of
// the CPU times between stops. Returns a running estimate of that quartile.
static nanos estimate_cost_of_stop(nanos since_last_stop) {
    enum { ADJUSTMENT = 50, MAX_COST = 30000 };
    static int64_t cost;
    cost += (int64_t) since_last_stop > cost ? ADJUSTMENT : -3 * ADJUSTMENT;
    cost = cost < 0 ? 0 : cost > MAX_COST ? MAX_COST : cost;
    return cost;
}

void account_stop(const struct process *p, nanos cpu) {
    struct overhead *overhead = overhead_of(p);
    nanos used = cpu > overhead->cpu_at_stop ? cpu - overhead->cpu_at_stop : 0, cost = estimate_cost_of_stop(used);
    overhead->cpu_at_stop = cpu;
    overhead->last_part = used < cost ? used : cost;
    overhead->last_rest = used - overhead->last_part;
    overhead->total += overhead->last_part;
}

void account_single_step(const struct process *p) {
    struct overhead *overhead = overhead_of(p);
    cpu_of_single_steps += overhead->last_part + overhead->last_rest;
    overhead->total += overhead->last_rest;
    overhead->last_part = overhead->last_rest = 0;
}

static nanos without_overhead(const struct process *p, nanos cpu) {
    nanos overhead = overhead_of(p)->total;
    return cpu > overhead ? cpu - overhead : 0;
}

// Returns the CPU time of a process. It can include that of the children for which the process has waited.
static nanos read_cpu(struct process *p, bool has_children) {
    char text[1024];
    unsigned long user = 0, system = 0, children_user = 0, children_system = 0;
    char *name_end = read_proc(text, sizeof text, "%d/stat", p->pid) ? strrchr(text, ')') : NULL;
    if (name_end)
        sscanf(name_end + 2, "%*c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lu %lu %lu %lu", &user, &system,
               &children_user, &children_system);
    unsigned long ticks = user + system + (has_children ? children_user + children_system : 0);
    return without_overhead(p, ticks * SECOND / sysconf(_SC_CLK_TCK));
}

static nanos cpu_of(struct process *p) { return read_cpu(p, false); }

// A script that starts a node may run a compiler first, and then the node as its child.
// NOLINTNEXTLINE(misc-no-recursion): the depth is that of the tree of processes.
static nanos cpu_with_descendants(struct process *p) {
    nanos cpu = read_cpu(p, true);
    for (struct process *child = processes; child < processes + process_count; child++)
        if (child->is_alive && child->ppid == p->pid) cpu += cpu_with_descendants(child);
    return cpu;
}

// A node counts with all of its processes. For any other command, such as a test harness, only its children count.
static bool is_counted(struct process *p) {
    return p->is_alive && (is_controlled || (p != processes && p->ppid == processes->pid));
}

static struct program *find_program(const char *command) {
    for (struct program *program = programs; program < programs + MAX_PROGRAMS; program++) {
        if (!*program->command) strcpy(program->command, command);
        if (!strcmp(program->command, command)) return program;
    }
    return NULL;
}

void account_exec(struct process *p) {
    char command[COMMAND_SIZE];
    if (!is_counted(p) || p->program) return;
    size_t length = read_proc(command, sizeof command, "%d/cmdline", p->pid);
    for (size_t i = 0; i < length; i++)
        if (command[i] < ' ' || command[i] == '"' || command[i] == '\\') command[i] = i + 1 < length ? ' ' : 0;
    p->program = *command ? find_program(command) : NULL;
    if (p->program) p->program->processes++;
}

void sample_cpu_usage(void) {
    for (struct process *p = processes; p < processes + process_count; p++) {
        if (!is_counted(p) || !p->program) continue;
        nanos cpu = cpu_of(p);
        // The kernel's figure is rounded to ticks, and the overhead is not, so their difference can fall.
        if (cpu < p->cpu) cpu = p->cpu;
        // A program may take longer than a second to start, so its start has a figure of its own.
        bool is_starting = ++p->seconds <= START_SECONDS;
        nanos used = is_starting ? cpu_with_descendants(p) : cpu - p->cpu;
        nanos *most = is_starting ? &p->program->slowest_start : &p->program->busiest_second;
        if (used > *most) *most = used;
        p->cpu = cpu;
    }
}

void account_exit(struct process *p, nanos cpu) {
    if (p->program) p->program->cpu += without_overhead(p, cpu);
}

nanos measure_cpu_usage(nanos *busiest_second) {
    nanos cpu = 0, busiest = 0;
    for (struct process *p = processes; p < processes + process_count; p++) cpu += is_counted(p) ? cpu_of(p) : 0;
    for (struct program *program = programs; program < programs + MAX_PROGRAMS && *program->command; program++) {
        cpu += program->cpu;
        if (program->busiest_second > busiest) busiest = program->busiest_second;
    }
    *busiest_second = busiest;
    return cpu;
}

void write_cpu_usage(FILE *file) {
    const char *comma = "";
    for (struct program *program = programs; program < programs + MAX_PROGRAMS && *program->command; program++) {
        fprintf(file, "%s\n  {\"command\": \"%s\", \"processes\": %d, \"cpuSeconds\": %.3f, ", comma, program->command,
                program->processes, program->cpu / 1e9);
        fprintf(file, "\"busiestSecond\": %.3f, \"startSeconds\": %.3f}", program->busiest_second / 1e9,
                program->slowest_start / 1e9);
        comma = ",";
    }
}
