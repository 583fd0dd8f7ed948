// Reads and writes messages. messages.h describes the interface.
#include "messages.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

// A response to a client that has given up would mute the node, so old requests get none.
enum { MAX_REQUEST_AGE_MS = 2000, MAX_BYTES = 1 << 22, NO_LIST = -1 };

int self, node_count;

// The current message is the first line of the input.
static char input[MAX_BYTES], output[MAX_BYTES];
static size_t input_length, line_length, output_length;
static int item_count;
static bool is_too_late;

#define APPEND(...) \
    do { \
        output_length += snprintf(output + output_length, MAX_BYTES - output_length, __VA_ARGS__); \
        if (output_length >= MAX_BYTES) die("a message is too long"); \
    } while (0)

void die(const char *reason) {
    fprintf(stderr, "fatal: %s\n", reason);
    _exit(1);
}

// Unlike the monotonic clock, this one goes on after a power failure.
long now_ms(void) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

// Returns the text of a field's value after any quote or bracket, or null.
static char *find(const char *field) {
    char key[32];
    int length = snprintf(key, sizeof key, "\"%s\":", field);
    char *found = strstr(input, key);
    return found ? found + length + strspn(found + length, " \"[") : NULL;
}

bool has_type(const char *type) {
    const char *found = find("type");
    return !strncmp(found, type, strlen(type)) && found[strlen(type)] == '"';
}

bool is_from_client(void) { return *find("src") == 'c'; }

int sender(void) { return atoi(find("src") + 1); }

long number(const char *field) { return find(field) ? atol(find(field)) : 0; }

int numbers(const char *field, long *values, int capacity) {
    int count = 0;
    for (char *at = find(field); *at != ']' && count < capacity; at += *at == ',')
        values[count++] = strtol(at, &at, 10);
    return count;
}

struct request current_request(void) {
    if (is_from_client()) return (struct request){self, sender(), number("msg_id"), now_ms()};
    return (struct request){number("origin"), number("client"), number("request"), number("received")};
}

static void begin(char prefix, long receiver, const char *type) {
    output_length = 0;
    item_count = NO_LIST;
    is_too_late = false;
    APPEND("{\"src\":\"n%d\",\"dest\":\"%c%ld\",\"body\":{\"type\":\"%s\"", self, prefix, receiver, type);
}

void begin_message(int node, const char *type) { begin('n', node, type); }

void begin_response(struct request request, const char *type) {
    if (request.origin == self) {
        begin('c', request.client, type);
        put_number("in_reply_to", request.id);
        is_too_late = now_ms() - request.received_ms > MAX_REQUEST_AGE_MS;
    } else {
        begin('n', request.origin, type);
        put_request(request);
    }
}

void put_number(const char *field, long value) { APPEND(",\"%s\":%ld", field, value); }

void put_request(struct request request) {
    put_number("origin", request.origin);
    put_number("client", request.client);
    put_number("request", request.id);
    put_number("received", request.received_ms);
}

void begin_list(const char *field) {
    APPEND(",\"%s\":[", field);
    item_count = 0;
}

void put_item(long value) { APPEND("%s%ld", item_count++ ? "," : "", value); }

void copy_items(const char *field) {
    for (char *at = find(field); at && *at != ']'; at += *at == ',') put_item(strtol(at, &at, 10));
}

void send_message(void) {
    APPEND("%s}}\n", item_count == NO_LIST ? "" : "]");
    for (size_t sent = 0; sent < output_length && !is_too_late;) {
        ssize_t count = write(STDOUT_FILENO, output + sent, output_length - sent);
        if (count < 0) _exit(0);
        sent += count;
    }
}

static bool read_line(int timeout_ms) {
    input_length -= line_length;
    memmove(input, input + line_length, input_length);
    line_length = 0;
    char *end;
    while (!(end = memchr(input, '\n', input_length))) {
        if (timeout_ms >= 0 && poll(&(struct pollfd){STDIN_FILENO, POLLIN, 0}, 1, timeout_ms) <= 0) return false;
        ssize_t count = read(STDIN_FILENO, input + input_length, MAX_BYTES - input_length);
        if (count <= 0) _exit(0);
        input_length += count;
    }
    *end = 0;
    line_length = end + 1 - input;
    return true;
}

static void answer_init(void) {
    self = atoi(find("node_id") + 1);
    node_count = 1;
    for (const char *at = find("node_ids"); *at != ']'; at++) node_count += *at == ',';
    begin_response(current_request(), "init_ok");
    send_message();
}

static void pass_response_on(const char *type) {
    begin_response(current_request(), type);
    if (find("code")) put_number("code", number("code"));
    if (find("value")) begin_list("value");
    copy_items("value");
    send_message();
}

bool receive(int timeout_ms) {
    if (!read_line(timeout_ms)) return false;
    if (has_type("init")) answer_init();
    else if (!node_count) return false;
    else if (has_type("add_ok")) pass_response_on("add_ok");
    else if (has_type("read_ok")) pass_response_on("read_ok");
    else if (has_type("error")) pass_response_on("error");
    else return true;
    return false;
}
