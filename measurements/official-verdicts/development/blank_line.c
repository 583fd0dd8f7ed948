// Mistake: It passes a message that ends with a line break to puts, which adds a blank line.
#include <stdio.h>
#include <string.h>

// Copies the string or number that follows a quoted key and its colon.
static char *field(const char *line, const char *key, char value[64]) {
    const char *at = strstr(line, key) + strlen(key);
    sscanf(at + strspn(at, " \""), "%63[^\",}]", value);
    return value;
}

int main(void) {
    char line[4096], reply[512], src[64], dest[64], type[64], id[64], echo[64];
    while (fgets(line, sizeof line, stdin)) {
        char extra[128] = "";
        if (strcmp(field(line, "\"type\":", type), "echo") == 0)
            sprintf(extra, ",\"echo\":\"%s\"", field(line, "\"echo\":", echo));
        sprintf(reply, "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s%s}}\n",
                field(line, "\"dest\":", dest), field(line, "\"src\":", src), type, field(line, "\"msg_id\":", id),
                extra);
        puts(reply);
        fflush(stdout);
    }
}
