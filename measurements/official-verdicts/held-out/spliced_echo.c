// Oddity: It waits in poll() with a timeout, and copies slices of the request into the reply without decoding them.
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

typedef struct {
    int length;
    const char *text;
} Slice;

static const char *skip(const char *at) { return at + strspn(at, " \t\r:,"); }

static Slice value_at(const char *start) {
    const char *at = start;
    if (!strchr("\"[{", *at)) return (Slice){strcspn(at, " \t\r,]}"), start};
    for (int depth = 0; *at;) {
        char c = *at++;
        if (c == '"') {
            while (*at && *at != '"') at += at[0] == '\\' && at[1] ? 2 : 1;
            if (*at) at++;
        }
        depth += (c == '[' || c == '{') - (c == ']' || c == '}');
        if (depth == 0) break;
    }
    return (Slice){at - start, start};
}

static int is(Slice slice, const char *word) {
    size_t length = strlen(word);
    return (size_t)slice.length == length + 2 && memcmp(slice.text + 1, word, length) == 0;
}

static Slice member(const char *object, const char *name) {
    for (const char *at = skip(object + 1); *at == '"';) {
        Slice key = value_at(at), value = value_at(skip(at + key.length));
        if (is(key, name)) return value;
        at = skip(value.text + value.length);
    }
    return (Slice){4, "null"};
}

static void answer(const char *line) {
    if (*line != '{') return;
    const char *body = member(line, "body").text;
    Slice src = member(line, "src"), dest = member(line, "dest");
    Slice type = member(body, "type"), id = member(body, "msg_id"), echo = member(body, "echo");
    printf("{\"src\":%.*s,\"dest\":%.*s,\"body\":{\"in_reply_to\":%.*s,", dest.length, dest.text, src.length, src.text, id.length, id.text);
    if (is(type, "init")) puts("\"type\":\"init_ok\"}}");
    else if (is(type, "echo")) printf("\"type\":\"echo_ok\",\"echo\":%.*s}}\n", echo.length, echo.text);
    else puts("\"type\":\"error\",\"code\":10}}");
}

int main(void) {
    char *buffer = NULL;
    size_t used = 0;
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    for (;;) {
        if (poll(&input, 1, 50) <= 0) continue;
        if (!(buffer = realloc(buffer, used + 4096))) return 1;
        ssize_t count = read(STDIN_FILENO, buffer + used, 4096);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return count < 0;
        used += count;
        for (char *end; (end = memchr(buffer, '\n', used));) {
            *end++ = '\0';
            answer(skip(buffer));
            used -= end - buffer;
            memmove(buffer, end, used);
        }
        fflush(stdout);
    }
}
