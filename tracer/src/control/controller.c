// Runs a node as the commands of a controller direct. controller.h describes the interface.
#include "control/controller.h"

#include "base/buffer.h"
#include "base/run.h"
#include "control/faults.h"
#include "control/guest.h"
#include "control/node_pipes.h"
#include "core/causes.h"
#include "core/cpu_usage.h"
#include "core/real_time.h"
#include "core/threads.h"
#include "core/watchdog.h"
#include "debug/debugger.h"
#include "debug/inspect.h"
#include "disk/disk.h"
#include "disk/watch.h"
#include "isolation/policy.h"
#include "jvm/archives.h"
#include "jvm/options.h"
#include "machine/used_files.h"
#include "net/tcp.h"
#include "net/traffic.h"
#include "protocol/protocol.h"
#include "races/follow.h"
#include "races/preemption.h"
#include "races/survey.h"
#include "record/signatures.h"
#include "sched/affinity.h"
#include "sched/crashes.h"
#include "sched/progress.h"
#include "sched/scheduler.h"
#include "shared/nanos.h"
#include "shared/run_queue.h"
#include "shared/state.h"
#include "syscalls/shared_volumes.h"
#include "syscalls/timers.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// A node that has filled a pipe continues after this much virtual time. The delay doubles if that happens again.
static const nanos FULL_PIPE_DELAY = 10 * MILLISECOND;

// The pipes are drained at most this many times in one step, so that a node that writes without end becomes idle too.
enum { MAX_DRAINS = 2048 };

static int drains;       // The pipes have been drained this many times in the current step.
static nanos step_time;  // The latest step began at this time.
static nanos next_due;   // The idle node has something to do at this time.
static int input_lines;  // This many commands have given the node input.

// These lines have arrived. The first `taken` bytes belong to commands that have been executed or begun.
static struct buffer received;
static size_t taken;

static struct idle_state idle_until(nanos next) {
    return (struct idle_state){
        .next_deadline = next, .unread_input = unread_input_length(), .time = step_time, .input_lines = input_lines};
}

// A segment may arrive at any time once the node has an IP socket, so the controller's promises no longer hold.
static bool may_run_ahead(void) { return !counters.ip_socket_calls; }

// Emits the steps that the shim has begun by itself, and then the node's output, which belongs to the last of them.
// Returns how many bytes came from pipes that may have been full.
static size_t emit_steps_and_output(void) {
    for (int i = 0; i < shared->step_count; i++) {
        emit_step(idle_until(shared->steps[i]));
        step_time = shared->steps[i];
    }
    shared->step_count = 0;
    return emit_node_output();
}

// Makes room for a node that writes more than a pipe holds, because stopping it there would cut a line. The node may be
// running, so the shim is first kept from beginning further steps, to which the output would be attributed.
static bool drain_output(void) {
    __atomic_store_n(&shared->steps_end, 0, __ATOMIC_SEQ_CST);
    if (__atomic_load_n(&shared->table_owner, __ATOMIC_SEQ_CST) || ++drains >= MAX_DRAINS) return false;
    return emit_steps_and_output() || emit_output_of_guest();
}

bool emits_causes;

static void emit_doubt(enum nondeterminism reason, const struct cause *cause) {
    if (emits_causes && cause->vtid)
        emit_cause(cause->time, cause->vtid, syscall_name(cause->syscall), cause->program, cause->thread_name);
    emit_nondeterminism(reason);
}

// Reports each kind of nondeterminism, the use of sockets and the writing of files, the first time that it happens.
static void emit_first_occurrences(void) {
    static struct counters reported;
    if (counters.slept_in_kernel && !reported.slept_in_kernel) emit_doubt(NONDETERMINISM_SLEEP, &cause_of_sleep);
    if (counters.interrupted_loops && !reported.interrupted_loops) emit_doubt(NONDETERMINISM_LOOP, &cause_of_loop);
    if (counters.spins_for_held_threads && !reported.spins_for_held_threads)
        emit_doubt(NONDETERMINISM_SPIN, &cause_of_spin);
    if (counters.connections && !reported.connections) emit_doubt(NONDETERMINISM_CONNECTION, &cause_of_connection);
    if (counters.real_state && !reported.real_state) emit_doubt(NONDETERMINISM_STATE, &cause_of_real_state);
    if (counters.threads && !reported.threads && emits_causes) emit_has_threads();
    if (counters.written_files && !reported.written_files) emit_writes_files();
    if (counters.ip_socket_calls && !reported.ip_socket_calls) emit_uses_sockets();
    reported = counters;
}

// Reports what the other nodes that share volumes have to know about this step.
static void emit_sharing(void) {
    static bool awaited;
    if (end_volume_step()) emit_acted(shared->now);
    if (awaits_other_nodes() != awaited) emit_awaits(awaited = !awaited);
}

// Returns when the idle node should run again.
static nanos find_next_due(bool pipe_was_full) {
    static nanos delay;
    if (!pipe_was_full) delay = FULL_PIPE_DELAY;
    else delay = delay < SECOND ? delay * 2 : SECOND;
    nanos next = find_first_threads().ready ? shared->now : next_deadline();
    if (pipe_was_full && next > shared->now + delay) next = shared->now + delay;
    if (next > shared->now + MILLISECOND && waits_for_real_time()) next = shared->now + MILLISECOND;
    return next;
}

// Runs the step at `time`, and reports its outcome. The shim may go on to the steps before `steps_end` by itself. If
// the next step is due by `continues_until`, the outcome says that more follows. Both are 0 for a single step.
static void run_step(nanos time, nanos steps_end, nanos continues_until) {
    bool pipe_was_full, has_made_room;
    size_t freed_in_step = 0;
    set_clock_forward(time);
    begin_disk_step();
    begin_volume_step();
    watch_response(true);
    drains = 0;
    // The shim can see neither queued input nor packets, so it must not begin steps if there may be any.
    shared->steps_end = queued_input_length() || !may_run_ahead() ? 0 : steps_end;
    // The writes of one input follow each other at once, so the clock does not jump between them.
    for (; exit_status < 0 && is_between_writes(); feed_input()) run_until_idle(shared->now);
    shared->goal = time + LOOKAHEAD;
    do {
        run_until_idle(shared->goal);
        size_t freed = emit_steps_and_output();
        if (freed) shared->fd_epoch++;
        // However small its pipes are, a node may write as much in one step as a large pipe holds.
        freed_in_step += freed;
        pipe_was_full = freed && freed_in_step >= PIPE_SIZE;
        has_made_room = freed && !pipe_was_full;
        // A thread is still ready if the clock has run far beyond the goal. That thread runs in the next step.
    } while (exit_status < 0
             && (feed_input() || receive_packets() || has_made_room
                 || (!pipe_was_full && !find_first_threads().ready && advance_clock(shared->goal))));
    note_logged_paths();
    if (exit_status >= 0) finish_stop();
    receive_packets();
    if (exit_status >= 0) finish_traffic();
    else tcp_emit_segments();
    end_disk_step();
    watch_response(false);
    report_sent_datagrams();
    emit_first_occurrences();
    emit_sharing();
    report_guest();
    if (exit_status >= 0) {
        emit_remaining_output();
        const char *crash = describe_crash(exit_code(exit_status));
        if (crash) emit_line(STREAM_STDERR, crash, strlen(crash));
        if (has_shared_volumes()) kill_node();
        emit_exit(exit_code(exit_status));
        return;
    }
    next_due = find_next_due(pipe_was_full);
    note_idle();
    if (continues_until && next_due <= continues_until && may_run_ahead()) emit_step(idle_until(next_due));
    else emit_idle(idle_until(next_due));
}

static nanos next_step_time(void) { return next_due > step_time ? next_due : step_time; }

// Runs each step that is due before `end` at its own time. `continues_until` is passed on to run_step.
static void run_steps_before(nanos end, nanos continues_until) {
    while (continues_until && exit_status < 0 && may_run_ahead() && next_step_time() < end) {
        step_time = next_step_time();
        run_step(step_time, end, continues_until);
    }
}

static void report_cpu(void) {
    nanos busiest_second, total = measure_cpu_usage(&busiest_second);
    emit_cpu(total, busiest_second);
}

static bool await_answer(void);

static void execute_command(const struct command *command) {
    nanos time = command->time;
    if (command->kind == COMMAND_CPU) return report_cpu();
    if (command->kind == COMMAND_ARCHIVE) return create_archives();
    if (command->kind == COMMAND_SURVEY) return start_survey(command->survey_steps);
    if (command->kind == COMMAND_PREEMPT) return arm_preemption(&command->preemption);
    if (command->kind == COMMAND_INSPECT) return inspect_threads();
    if (command->kind == COMMAND_STOP_AT) return set_stop_points(command->stop_points);
    if (command->kind == COMMAND_RESUME || command->kind == COMMAND_HOLD) return;
    if (command->kind == COMMAND_ASK) {
        ask_controller = command->asks ? await_answer : NULL;
        return;
    }
    if (command->kind == COMMAND_RUN_BEFORE) {
        if (!may_run_ahead()) return;
        if (next_step_time() >= time) emit_idle(idle_until(next_due));
        else run_steps_before(time, time - 1);
        return;
    }
    if (command->steps_first) run_steps_before(time, NEVER);
    if (exit_status >= 0 || (command->steps_first && !may_run_ahead())) return;
    step_time = time;
    if (command->kind == COMMAND_SEGMENT || command->kind == COMMAND_DEPOSIT) {
        set_clock_forward(time);
        deliver_segment(&command->segment);
        if (command->kind == COMMAND_DEPOSIT) return;
    } else if (command->kind == COMMAND_FAULT) {
        apply_fault(command);
    } else if (command->kind == COMMAND_INPUT) {
        queue_input_line(command->input, command->input_length);
        input_lines++;
        feed_input();
    } else if (command->kind == COMMAND_GUEST) {
        set_clock_forward(time);
        shared->goal = time + LOOKAHEAD;
        stop_asking_for_archives();
        control_guest(&command->guest);
    }
    announce_step(command->kind == COMMAND_INPUT || (command->kind == COMMAND_SEGMENT && command->segment.length));
    run_step(time, 0, 0);
    announce_step(false);
}

// Appends what has arrived on stdin. Returns false at the end of the input.
static bool read_commands(void) {
    if (taken) buffer_consume(&received, taken);
    taken = 0;
    buffer_reserve(&received, PIPE_SIZE);
    ssize_t length = read(STDIN_FILENO, received.bytes + received.length, received.capacity - received.length);
    if (length > 0) received.length += length;
    return length > 0 || (length < 0 && errno == EINTR);
}

// Moves the first complete line into `line`, and parses it. In the middle of a step, only the commands of a debugger
// count. Returns false if there is no such line.
static bool take_command(bool is_in_step, struct buffer *line, struct command *command) {
    char *first = received.bytes + taken, *last = received.bytes + received.length;
    for (char *begin = first, *end; begin < last && (end = memchr(begin, '\n', last - begin)); begin = end + 1) {
        if (is_in_step && !is_debugger_command(begin, end)) continue;
        line->length = 0;
        buffer_append(line, begin, end + 1 - begin);
        memmove(first + line->length, first, begin - first);
        taken += line->length;
        *command = parse_command(line->bytes, line->bytes + line->length - 1);
        return true;
    }
    return false;
}

// Executes the commands of a debugger while a thread has stopped. Returns whether "hold" has ended that, and not
// "resume".
static bool await_answer(void) {
    static struct buffer line;
    struct command command = {0};
    while (command.kind != COMMAND_RESUME && command.kind != COMMAND_HOLD) {
        if (take_command(true, &line, &command)) execute_command(&command);
        else if (fflush(stdout) || !read_commands()) exit(0);
    }
    return command.kind == COMMAND_HOLD;
}

static void serve_until_resumed(void) { await_answer(); }

void control_node(char **command) {
    is_controlled = true;
    drain_node_output = drain_output;
    serve_debugger = serve_until_resumed;
    // The node must not share a session with the reaper, which adopts its orphans in place of init.
    setsid();
    launch_with_pipes(command);
    run_step(shared->now, 0, 0);
    fflush(stdout);
    struct buffer line = {0};
    while (exit_status < 0) {
        answer_probes_until_input();
        if (!read_commands()) break;
        leave_startup_cpu();
        for (struct command next; exit_status < 0 && take_command(false, &line, &next);) execute_command(&next);
        fflush(stdout);
    }
    free(line.bytes);
}
