// Parses and formats the lines by which a controller drives a node. No other file of the tracer knows their syntax.
// README.md specifies the protocol, and the Java class TracerProtocol is its other end.
//
// Commands arrive on stdin. The emit functions write events to stdout, which the caller must flush.
#pragma once

#include "protocol/debug_lines.h"
#include "protocol/disk_lines.h"
#include "protocol/race_lines.h"
#include "protocol/segment.h"
#include "shared/nanos.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Says what a command asks for.
enum command_kind {
    COMMAND_ADVANCE,     // The clock advances to `time`, and the node does what is due.
    COMMAND_INPUT,       // At `time`, the node gets a line on its stdin.
    COMMAND_SEGMENT,     // At `time`, a segment arrives.
    COMMAND_DEPOSIT,     // The same, but the node does not run before the next command.
    COMMAND_FAULT,       // At `time`, a fault begins or ends.
    COMMAND_RUN_BEFORE,  // The node does all that is due before `time`, step by step.
    COMMAND_CPU,         // The tracer reports the node's CPU time.
    COMMAND_ARCHIVE,     // The tracer creates the class-data archives of the node's JVMs.
    COMMAND_SURVEY,      // The tracer spends `survey_steps` single steps on finding sites for preemptions.
    COMMAND_PREEMPT,     // The tracer prepares a preemption.
    COMMAND_INSPECT,     // The tracer reports the node's threads.
    COMMAND_STOP_AT,     // The threads of a process stop at `stop_points` from now on.
    COMMAND_RESUME,      // A thread that has stopped there goes on.
    COMMAND_ASK,         // The tracer begins or ceases to ask before each change and sync of a file.
    COMMAND_HOLD,        // The call about which it has asked must wait. COMMAND_RESUME is the other answer.
    COMMAND_GUEST,       // At `time`, a guest starts or gets input.
};

// The text of COMMAND_INPUT may contain these characters, which JSON has to escape.
enum {
    INPUT_LINE_BREAK = 0x1e,    // The node gets a line break in its place.
    INPUT_END_OF_WRITE = 0x1f,  // The node gets the rest only after it has had a chance to read this much.
};

// Names the faults that the tracer can inject.
enum fault { FAULT_CLOCK, FAULT_KILL, FAULT_TEARING_KILL, FAULT_STOP, FAULT_END_OF_INPUT, FAULT_DISK };

// Holds a parsed command. Only the fields for its kind are set, and its pointers lead into the parsed line.
struct command {
    enum command_kind kind;
    nanos time;
    bool steps_first;   // Whatever is due before `time` happens first, each step at its own time.
    const char *input;  // This is the line for the node, without a line break.
    size_t input_length;
    struct segment segment;
    enum fault fault;
    struct disk_fault disk_fault;
    int64_t clock_offset;  // FAULT_CLOCK sets the wall clock this many nanoseconds ahead in total.
    uint64_t tear_seed;    // This decides where FAULT_TEARING_KILL cuts a write.
    int stop_signal;
    bool is_process_one;  // The receiver ignores that signal unless it has a handler.
    bool asks;
    int survey_steps;
    struct preemption preemption;
    const struct stop_points *stop_points;  // The next command of this kind overwrites them.
    struct guest_command guest;
};

// Parses a line whose line break is at `end`, and overwrites it in the process. Exits if the line is malformed.
struct command parse_command(char *line, char *end);

// Returns whether the line that ends at `end` is a command that may be executed while a thread has stopped.
bool is_debugger_command(const char *line, const char *end);

// Describes a node whose threads all wait.
struct idle_state {
    nanos next_deadline;  // The node has something to do at this time, or NEVER.
    size_t unread_input;  // It has not read this many bytes of input yet.
    nanos time;           // The node was asked to run at this time.
    int input_lines;      // It has been given this many lines so far.
};

// Reports that the node is idle, and that the command is complete.
void emit_idle(struct idle_state state);

// Reports that the node has finished a step, and continues with the next one without a new command.
void emit_step(struct idle_state state);

// Names the output streams of a node.
enum stream { STREAM_STDOUT, STREAM_STDERR };

// Reports a line that the node has written. The text must not contain a line break.
void emit_line(enum stream stream, const char *text, size_t length);

// Reports that the node's stdout so far ends with this text, which has no line break yet.
void emit_partial_line(const char *text, size_t length);

// Reports the text without a line break that the node left in a stream when it exited.
void emit_last_line(enum stream stream, const char *text, size_t length);

// Names the reasons why a run may not be reproducible.
enum nondeterminism {
    NONDETERMINISM_SLEEP,
    NONDETERMINISM_LOOP,
    NONDETERMINISM_SPIN,
    NONDETERMINISM_CONNECTION,
    NONDETERMINISM_STATE
};

// Reports that the run depends on real time from here on.
void emit_nondeterminism(enum nondeterminism reason);

// Says what caused the nondeterminism that is reported next.
void emit_cause(nanos time, int thread, const char *syscall, const char *program, const char *thread_name);

// Says what a node does with a socket address.
enum socket_use {
    SOCKET_LISTENS,  // It is about to listen there.
    SOCKET_OUTSIDE,  // It tries to reach this address outside the test.
    SOCKET_LOOKUP,   // It tries to reach this DNS server.
};

// Classifies a socket address.
enum address_kind { ADDRESS_LOOPBACK, ADDRESS_IP, ADDRESS_UNIX };

// Reports that the node uses a socket address. The address must not contain a line break.
void emit_socket_use(enum socket_use use, enum address_kind kind, const char *address);

// Reports that the node has sent a segment to another host.
void emit_segment(const struct segment *segment);

// Reports that the node must be started again in another kind of network. The tracer must exit afterwards.
void emit_needs_network(void);

// Reports that the node starts a JVM that would gain from a class-data archive.
void emit_wants_archive(void);

// Reports that the node has used an IP socket for the first time.
void emit_uses_sockets(void);

// Reports that the node has opened a file for writing for the first time.
void emit_writes_files(void);

// Reports that a node with shared volumes has run until this time, and may have done what other nodes wait for.
void emit_acted(nanos until);

// Reports whether the node waits for something that another node can do through a shared volume.
void emit_awaits(bool awaits);

// Reports the node's CPU time, in total and in its busiest second of virtual time.
void emit_cpu(nanos total, nanos busiest_second);

// Reports that the node has exited.
void emit_exit(int code);
