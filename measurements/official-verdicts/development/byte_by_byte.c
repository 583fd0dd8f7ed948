// Oddity: It reads a nonblocking stdin and writes stdout one byte at a time.
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

// Copies the string or number that follows a quoted key and its colon.
static char *field(const char *line, const char *key, char value[64]) {
    const char *at = strstr(line, key) + strlen(key);
    sscanf(at + strspn(at, " \""), "%63[^\",}]", value);
    return value;
}

static bool read_line(char *line, size_t size) {
    for (size_t length = 0; length < size;) {
        ssize_t count = read(STDIN_FILENO, line + length, 1);
        if (count < 0 && errno == EAGAIN) {
            poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, -1);
        } else if (count <= 0) {
            return false;
        } else if (line[length++] == '\n') {
            line[length - 1] = '\0';
            return true;
        }
    }
    return false;
}

int main(void) {
    char line[4096], reply[512], src[64], dest[64], type[64], id[64];
    fcntl(STDIN_FILENO, F_SETFL, O_NONBLOCK);
    for (long count = 0; read_line(line, sizeof line); count++) {
        char extra[128] = "";
        field(line, "\"dest\":", dest);
        if (strcmp(field(line, "\"type\":", type), "generate") == 0) sprintf(extra, ",\"id\":\"%s-%ld\"", dest, count);
        sprintf(reply, "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s%s}}\n", dest,
                field(line, "\"src\":", src), type, field(line, "\"msg_id\":", id), extra);
        for (const char *at = reply; *at; at++) {
            if (write(STDOUT_FILENO, at, 1) != 1) return 1;
        }
    }
}
