// Writes the JSON report of the option -r. report.h describes the interface.
#include "cli/report.h"

#include "base/log.h"
#include "base/run.h"
#include "core/causes.h"
#include "core/cpu_usage.h"
#include "record/signatures.h"
#include "shared/state.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

static void write_cause(FILE *file, const char *key, const struct cause *cause) {
    if (!cause->vtid) return;
    fprintf(file, "\"%s\": {\"program\": \"%s\", \"thread\": %d, \"syscall\": \"%s\", \"atSeconds\": %.6f}, ", key,
            cause->program, cause->vtid, syscall_name(cause->syscall), cause->time / 1e9);
}

void write_report(const char *path) {
    FILE *file = fopen(path, "w");
    if (!file) {
        fprintf(stderr, "virtual-time: can't write the report %s: %s\n", path, strerror(errno));
        return;
    }
    uint64_t stops = 0;
    for (int i = 0; i < MAX_COUNTED_SYSCALL; i++) stops += counters.calls[i];
    fprintf(file, "{\"seed\": %lu, \"virtualSeconds\": %.6f, ", seed, shared->now / 1e9);
    fprintf(file, "\"sleptInKernel\": %lu, \"interruptedLoops\": %lu, \"interruptedAt\": %.3f, ",
            counters.slept_in_kernel, counters.interrupted_loops, counters.interrupted_at / 1e9);
    write_cause(file, "firstSleep", &cause_of_sleep);
    write_cause(file, "firstLoop", &cause_of_loop);
    write_cause(file, "firstConnection", &cause_of_connection);
    write_cause(file, "firstRealState", &cause_of_real_state);
    fprintf(file, "\"turns\": %lu, \"stops\": %lu, \"calls\": {", shared->turns, stops);
    const char *comma = "";
    for (int i = 0; i < MAX_COUNTED_SYSCALL; i++) {
        if (!counters.calls[i]) continue;
        fprintf(file, "%s\"%d\": %lu", comma, i, counters.calls[i]);
        comma = ", ";
    }
    fputs("}, \"programs\": [", file);
    write_cpu_usage(file);
    fputs("]}\n", file);
    if (fclose(file)) fail(path);
}
