// Owns the pipes that are a node's stdin, stdout and stderr, and turns the node's output into events. node_pipes.h
// describes the interface.
#include "control/node_pipes.h"

#include "base/buffer.h"
#include "base/log.h"
#include "protocol/protocol.h"
#include "sched/launch.h"
#include "sched/progress.h"
#include "shared/state.h"

#include <fcntl.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

// A longer line is emitted in parts of this length.
enum { MAX_LINE_LENGTH = 1 << 24 };

struct output {
    enum stream stream;
    int fd;
    struct buffer pending;  // This has been read, but is not a complete line yet.
};

static struct output node_stdout = {.stream = STREAM_STDOUT}, node_stderr = {.stream = STREAM_STDERR};
static struct buffer input;
static int input_fd;

// Creates a large pipe whose end with the index `tracer_end` does not block.
static void create_pipe(int ends[2], int tracer_end) {
    if (pipe2(ends, O_CLOEXEC)) fail("pipe");
    fcntl(ends[tracer_end], F_SETPIPE_SZ, PIPE_SIZE);
    fcntl(ends[tracer_end], F_SETFL, O_NONBLOCK);
}

void launch_with_pipes(char **command) {
    enum { READ_END, WRITE_END };
    int in[2], out[2], err[2];
    create_pipe(in, WRITE_END);
    create_pipe(out, READ_END);
    create_pipe(err, READ_END);
    input_fd = in[WRITE_END];
    node_stdout.fd = out[READ_END];
    node_stderr.fd = err[READ_END];
    // The node also gets the read ends of its outputs, which the shim polls before it begins a step.
    int files[] = {in[READ_END], out[WRITE_END], err[WRITE_END], out[READ_END], err[READ_END]};
    launch(command, files, sizeof files / sizeof *files, NULL);
    // The read end of stdin stays open, or input for a node that has closed it would kill the tracer with SIGPIPE.
    close(out[WRITE_END]);
    close(err[WRITE_END]);
}

void queue_input_line(const char *text, size_t length) {
    buffer_append(&input, text, length);
    for (size_t i = input.length - length; i < input.length; i++)
        if (input.bytes[i] == INPUT_LINE_BREAK) input.bytes[i] = '\n';
    buffer_append(&input, "\n", 1);
}

bool is_between_writes(void) { return input.length && input.bytes[0] == INPUT_END_OF_WRITE; }

bool feed_input(void) {
    while (is_between_writes()) buffer_consume(&input, 1);
    if (!input.length) return false;
    // No more than this fits into the pipe, however much waits.
    size_t length = input.length < PIPE_SIZE ? input.length : PIPE_SIZE;
    const char *end = memchr(input.bytes, INPUT_END_OF_WRITE, length);
    ssize_t written = write(input_fd, input.bytes, end ? (size_t) (end - input.bytes) : length);
    if (written <= 0) return false;
    buffer_consume(&input, written);
    shared->fd_epoch++;
    return true;
}

void close_input(void) {
    buffer_consume(&input, input.length);
    close(input_fd);
    input_fd = -1;
    shared->fd_epoch++;
}

size_t queued_input_length(void) { return input.length; }

size_t unread_input_length(void) {
    int in_pipe = 0;
    if (input_fd >= 0 && ioctl(input_fd, FIONREAD, &in_pipe)) fail("FIONREAD");
    return input.length + in_pipe;
}

// A pipe is full when each of its pages is in use, and two successive pages hold at least one page of data. Linux
// gives a user who has many large pipes only small ones, so the size may be less than PIPE_SIZE.
static bool may_have_been_full(int fd, ssize_t length) {
    int size = fcntl(fd, F_GETPIPE_SZ);
    return length >= size / 2 || size <= getpagesize();
}

// Returns the number of bytes read if the pipe may have been full, and else 0.
static size_t emit_lines(struct output *output) {
    struct buffer *b = &output->pending;
    buffer_reserve(b, PIPE_SIZE);
    ssize_t length = read(output->fd, b->bytes + b->length, PIPE_SIZE);
    if (length <= 0) return 0;
    b->length += length;
    size_t begin = 0;
    for (char *end; (end = memchr(b->bytes + begin, '\n', b->length - begin)); begin = end + 1 - b->bytes)
        emit_line(output->stream, b->bytes + begin, end - b->bytes - begin);
    for (; b->length - begin >= MAX_LINE_LENGTH; begin += MAX_LINE_LENGTH)
        emit_line(output->stream, b->bytes + begin, MAX_LINE_LENGTH);
    buffer_consume(b, begin);
    if (output->stream == STREAM_STDOUT) {
        if (begin) node_has_written = true;
        if (b->length) emit_partial_line(b->bytes, b->length);
    }
    return may_have_been_full(output->fd, length) ? length : 0;
}

size_t emit_node_output(void) {
    size_t freed = emit_lines(&node_stdout);
    return freed + emit_lines(&node_stderr);
}

static void emit_remainder(const struct output *output) {
    if (output->pending.length) emit_last_line(output->stream, output->pending.bytes, output->pending.length);
}

void emit_remaining_output(void) {
    emit_remainder(&node_stdout);
    emit_remainder(&node_stderr);
}
