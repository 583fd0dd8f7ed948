// Oddity: Its ids are integers above 2^63 that differ only in their low bits, and a timer thread flushes its stdout.
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Copies the string or number that follows a quoted key and its colon.
static char *field(const char *line, const char *key, char value[64]) {
    const char *at = strstr(line, key) + strlen(key);
    sscanf(at + strspn(at, " \""), "%63[^\",}]", value);
    return value;
}

static void *flush_regularly(void *unused) {
    while (fflush(stdout) == 0) usleep(20000);
    return unused;
}

int main(void) {
    char line[4096], src[64], dest[64], type[64], id[64];
    pthread_t flusher;
    pthread_create(&flusher, NULL, flush_regularly, NULL);
    for (unsigned long long count = 0; fgets(line, sizeof line, stdin); count++) {
        char extra[64] = "";
        int node = atoi(field(line, "\"dest\":", dest) + 1);
        if (strcmp(field(line, "\"type\":", type), "generate") == 0)
            sprintf(extra, ",\"id\":%llu", 1ULL << 63 | count << 5 | node);
        printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s%s}}\n", dest,
               field(line, "\"src\":", src), type, field(line, "\"msg_id\":", id), extra);
    }
}
