// Remembers what first made the run depend on real time. causes.h describes the interface.
#include "core/causes.h"

#include "base/run.h"
#include "core/resume.h"

struct cause cause_of_sleep, cause_of_loop, cause_of_spin, cause_of_connection, cause_of_real_state;

static void make_one_word(char *name) {
    for (char *c = name; *c; c++) {
        if (*c == ' ') *c = '_';
        else if (*c < ' ' || *c > '~' || *c == '"' || *c == '\\') *c = '?';
    }
}

void note_cause(struct cause *cause, struct thread *t, long syscall) {
    if (cause->vtid) return;
    *cause = (struct cause){.vtid = t->vtid, .time = shared->now, .syscall = syscall};
    read_program_name(t, cause->program);
    read_thread_name(t, cause->thread_name);
    make_one_word(cause->program);
    make_one_word(cause->thread_name);
}

void note_real_state(struct thread *t) {
    counters.real_state++;
    note_cause(&cause_of_real_state, t, syscall_number(t));
}
