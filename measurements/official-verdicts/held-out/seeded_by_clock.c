// Mistake: It seeds its random IDs with the time in seconds, so nodes that start together draw the same IDs.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static const char *after(const char *line, const char *key) {
    const char *at = strstr(line, key);
    if (!at) return "";
    at += strlen(key);
    return at + strspn(at, " :\"");
}

int main(void) {
    char *line = NULL;
    size_t capacity = 0;
    srand(time(NULL));
    while (getline(&line, &capacity, stdin) > 0) {
        char src[32] = "", dest[32] = "", type[32] = "";
        sscanf(after(line, "\"src\""), "%31[^\"]", src);
        sscanf(after(line, "\"dest\""), "%31[^\"]", dest);
        sscanf(after(line, "\"type\""), "%31[^\"]", type);
        printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%ld",
               dest, src, type, atol(after(line, "\"msg_id\"")));
        if (strcmp(type, "generate") == 0) {
            printf(",\"id\":\"");
            for (int i = 0; i < 32; i++) putchar("0123456789abcdef"[rand() % 16]);
            putchar('"');
        }
        puts("}}");
        fflush(stdout);
    }
    free(line);
    return 0;
}
