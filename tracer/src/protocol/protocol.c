// Parses and formats the lines by which a controller drives a node. protocol.h describes the interface.
#include "protocol/protocol.h"

#include "base/log.h"
#include "protocol/base64.h"
#include "shared/replaced_files.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

// An event shows at most this much of a partial line.
enum { MAX_PARTIAL_TEXT = 300 };

static const char *const segment_words[SEGMENT_KIND_COUNT] = {
    [SEGMENT_SYN] = "connect",
    [SEGMENT_SYN_ACK] = "accepted",
    [SEGMENT_REFUSED] = "refused",
    [SEGMENT_DATA] = "bytes",
    [SEGMENT_FIN] = "end",
    [SEGMENT_RST] = "reset",
    [SEGMENT_DATAGRAM] = "datagram",
    [SEGMENT_WINDOW] = "window",
    [SEGMENT_OPTIONS] = "options",
    [SEGMENT_TIMEOUT] = "timeout",
    [SEGMENT_UNREACHABLE] = "unreachable",
};

static bool parse_endpoint(const char *text, struct endpoint *endpoint) {
    char address[64];
    int port;
    memset(endpoint, 0, sizeof *endpoint);
    endpoint->is_ipv6 = *text == '[';
    if (sscanf(text, endpoint->is_ipv6 ? "[%63[^]]]:%d" : "%63[^:]:%d", address, &port) != 2) return false;
    endpoint->port = (uint16_t) port;
    return inet_pton(endpoint->is_ipv6 ? AF_INET6 : AF_INET, address, endpoint->address) == 1;
}

// Parses "SOURCE DESTINATION KIND PAYLOAD", and decodes the payload in place.
static bool parse_segment(char *text, const char *end, struct segment *segment) {
    char source[80], destination[80], word[16];
    int parsed = 0;
    if (sscanf(text, "%79s %79s %15s%n", source, destination, word, &parsed) != 3) return false;
    if (!parse_endpoint(source, &segment->source) || !parse_endpoint(destination, &segment->destination)) return false;
    segment->kind = 0;
    while (segment->kind < SEGMENT_KIND_COUNT && strcmp(segment_words[segment->kind], word)) segment->kind++;
    char *payload = text + parsed + (text[parsed] == ' ');
    segment->payload = payload;
    segment->length = decode_base64(payload, end);
    return segment->kind < SEGMENT_KIND_COUNT;
}

static bool parse_fault(const char *text, struct command *command) {
    static const char clock[] = "clock ", stop[] = "stop ", tearing_kill[] = "tearing-kill ";
    if (starts_with(text, clock)) {
        command->fault = FAULT_CLOCK;
        command->clock_offset = strtoll(text + strlen(clock), NULL, 10);
    } else if (!strcmp(text, "kill")) {
        command->fault = FAULT_KILL;
    } else if (!strcmp(text, "end-of-input")) {
        command->fault = FAULT_END_OF_INPUT;
    } else if (starts_with(text, tearing_kill)) {
        command->fault = FAULT_TEARING_KILL;
        command->tear_seed = strtoull(text + strlen(tearing_kill), NULL, 10);
    } else if (starts_with(text, stop)) {
        char *rest;
        command->fault = FAULT_STOP;
        command->stop_signal = (int) strtol(text + strlen(stop), &rest, 10);
        command->is_process_one = !strcmp(rest, " pid1");
        return command->stop_signal > 0 && (command->is_process_one || !*rest);
    } else if (parse_disk_fault(text, &command->disk_fault)) {
        command->fault = FAULT_DISK;
    } else {
        return false;
    }
    return true;
}

static const char inspect[] = "inspect", stop_at[] = "stop-at ", resume[] = "resume", hold[] = "hold";

bool is_debugger_command(const char *line, const char *end) {
    char beginning[sizeof stop_at];
    snprintf(beginning, sizeof beginning, "%.*s", (int) (end - line), line);
    return !strcmp(beginning, inspect) || !strcmp(beginning, stop_at) || !strcmp(beginning, resume)
           || !strcmp(beginning, hold);
}

static bool parse_untimed_command(const char *line, struct command *command) {
    static const char survey[] = "survey ", preempt[] = "preempt ";
    if (!strcmp(line, "cpu")) {
        command->kind = COMMAND_CPU;
    } else if (!strcmp(line, "archive")) {
        command->kind = COMMAND_ARCHIVE;
    } else if (starts_with(line, survey)) {
        command->kind = COMMAND_SURVEY;
        command->survey_steps = atoi(line + strlen(survey));
    } else if (starts_with(line, preempt)) {
        command->kind = COMMAND_PREEMPT;
        errno = 0;
        if (!parse_preemption(line + strlen(preempt), &command->preemption)) fail("bad preemption");
    } else if (!strcmp(line, inspect)) {
        command->kind = COMMAND_INSPECT;
    } else if (!strcmp(line, resume)) {
        command->kind = COMMAND_RESUME;
    } else if (!strcmp(line, hold)) {
        command->kind = COMMAND_HOLD;
    } else if (!strcmp(line, "ask") || !strcmp(line, "ask-ends")) {
        command->kind = COMMAND_ASK;
        command->asks = !strcmp(line, "ask");
    } else if (starts_with(line, stop_at)) {
        static struct stop_points points;
        command->kind = COMMAND_STOP_AT;
        command->stop_points = &points;
        errno = 0;
        if (!parse_stop_points(line + strlen(stop_at), &points)) fail("bad stop points");
    } else {
        return false;
    }
    return true;
}

struct command parse_command(char *line, char *end) {
    *end = 0;
    bool runs_before = *line == '<';
    struct command command = {.steps_first = *line == '+'};
    if (parse_untimed_command(line, &command)) return command;
    char *digits = line + (runs_before || command.steps_first), *rest;
    command.time = strtoull(digits, &rest, 10);
    if (rest == digits || (rest != end && (!*rest || !strchr(" @^!&", *rest)))) {
        fprintf(stderr, "virtual-time: expected a time and a line, found \"%s\"\n", digits);
        exit(EXIT_BAD_USAGE);
    }
    errno = 0;
    if (runs_before) {
        command.kind = COMMAND_RUN_BEFORE;
    } else if (*rest == ' ') {
        command.kind = COMMAND_INPUT;
        command.input = rest + 1;
        command.input_length = (size_t) (end - command.input);
    } else if (*rest == '@' || *rest == '^') {
        command.kind = *rest == '@' ? COMMAND_SEGMENT : COMMAND_DEPOSIT;
        if (!parse_segment(rest + 1, end, &command.segment)) fail("bad segment");
    } else if (*rest == '!') {
        command.kind = COMMAND_FAULT;
        if (!parse_fault(rest + 1, &command)) fail("bad fault");
    } else if (*rest == '&') {
        command.kind = COMMAND_GUEST;
        if (!parse_guest_command(rest + 1, end, &command.guest)) fail("bad command for a guest");
    } else {
        command.kind = COMMAND_ADVANCE;
    }
    return command;
}

static void print_idle_state(const char *word, struct idle_state state) {
    long next = state.next_deadline == NEVER ? -1L : (long) state.next_deadline;
    printf("%s %ld %zu %lu %d\n", word, next, state.unread_input, state.time, state.input_lines);
}

void emit_idle(struct idle_state state) { print_idle_state("rest", state); }

void emit_step(struct idle_state state) { print_idle_state("step", state); }

// The text may contain null bytes.
static void print_text(const char *prefix, const char *text, size_t length) {
    fputs(prefix, stdout);
    fwrite(text, 1, length, stdout);
    putchar('\n');
}

void emit_line(enum stream stream, const char *text, size_t length) {
    print_text(stream == STREAM_STDOUT ? "output " : "log ", text, length);
}

void emit_partial_line(const char *text, size_t length) {
    printf("unfinished %zu", length);
    print_text(" ", text, length < MAX_PARTIAL_TEXT ? length : MAX_PARTIAL_TEXT);
}

void emit_last_line(enum stream stream, const char *text, size_t length) {
    print_text(stream == STREAM_STDOUT ? "last " : "log ", text, length);
}

void emit_nondeterminism(enum nondeterminism reason) {
    static const char *const reasons[] = {[NONDETERMINISM_SLEEP] = "sleep",
                                          [NONDETERMINISM_LOOP] = "loop",
                                          [NONDETERMINISM_SPIN] = "spin",
                                          [NONDETERMINISM_CONNECTION] = "connection",
                                          [NONDETERMINISM_STATE] = "state"};
    printf("doubt %s\n", reasons[reason]);
}

void emit_cause(nanos time, int thread, const char *syscall, const char *program, const char *thread_name) {
    printf("cause %lu %d %s %s %s\n", time, thread, syscall, program, thread_name);
}

void emit_socket_use(enum socket_use use, enum address_kind kind, const char *address) {
    static const char *const uses[] = {
        [SOCKET_LISTENS] = "listens", [SOCKET_OUTSIDE] = "outside", [SOCKET_LOOKUP] = "lookup"};
    static const char *const kinds[] = {[ADDRESS_LOOPBACK] = "loopback", [ADDRESS_IP] = "ip", [ADDRESS_UNIX] = "unix"};
    printf("%s %s %s\n", uses[use], kinds[kind], address);
}

static void print_endpoint(const struct endpoint *endpoint) {
    char text[INET6_ADDRSTRLEN];
    inet_ntop(endpoint->is_ipv6 ? AF_INET6 : AF_INET, endpoint->address, text, sizeof text);
    printf(endpoint->is_ipv6 ? "[%s]:%d " : "%s:%d ", text, endpoint->port);
}

void emit_segment(const struct segment *segment) {
    fputs("sent ", stdout);
    print_endpoint(&segment->source);
    print_endpoint(&segment->destination);
    fputs(segment_words[segment->kind], stdout);
    if (segment->length) putchar(' ');
    print_base64(segment->payload, segment->length);
    putchar('\n');
}

void emit_needs_network(void) { puts("network"); }

void emit_wants_archive(void) { puts("wants-archive"); }

void emit_uses_sockets(void) { puts("sockets"); }

void emit_writes_files(void) { puts("writes"); }

void emit_acted(nanos until) { printf("acted %lu\n", until); }

void emit_awaits(bool awaits) { printf("awaits %d\n", awaits); }

void emit_cpu(nanos total, nanos busiest_second) { printf("cpu %lu %lu\n", total, busiest_second); }

void emit_exit(int code) { printf("ended %d\n", code); }
