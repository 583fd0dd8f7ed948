// Mistake: It never flushes stdout.
//
// It works in a terminal, where stdout is line-buffered. On a pipe, the answer to init stays in the buffer.
#include <stdio.h>
#include <string.h>

// Copies the string or number that follows a quoted key and its colon.
static char *field(const char *line, const char *key, char value[64]) {
    const char *at = strstr(line, key) + strlen(key);
    sscanf(at + strspn(at, " \""), "%63[^\",}]", value);
    return value;
}

int main(void) {
    char line[4096], src[64], dest[64], type[64], id[64], echo[64];
    while (fgets(line, sizeof line, stdin)) {
        printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s",
               field(line, "\"dest\":", dest), field(line, "\"src\":", src), field(line, "\"type\":", type),
               field(line, "\"msg_id\":", id));
        if (strcmp(type, "echo") == 0) printf(",\"echo\":\"%s\"", field(line, "\"echo\":", echo));
        printf("}}\n");
    }
}
