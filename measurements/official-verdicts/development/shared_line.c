// Mistake: It hands its one line buffer to a new thread, and reads the next request into it.
//
// A thread that starts late answers the later request, and the earlier one gets no answer.
#include <pthread.h>
#include <stdio.h>
#include <string.h>

// Copies the string or number that follows a quoted key and its colon.
static char *field(const char *line, const char *key, char value[64]) {
    const char *at = strstr(line, key) + strlen(key);
    sscanf(at + strspn(at, " \""), "%63[^\",}]", value);
    return value;
}

static void *handle(void *line) {
    char src[64], dest[64], type[64], id[64], echo[64], extra[128] = "";
    if (strcmp(field(line, "\"type\":", type), "echo") == 0)
        sprintf(extra, ",\"echo\":\"%s\"", field(line, "\"echo\":", echo));
    printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s%s}}\n",
           field(line, "\"dest\":", dest), field(line, "\"src\":", src), type, field(line, "\"msg_id\":", id), extra);
    fflush(stdout);
    return NULL;
}

int main(void) {
    char line[4096];
    while (fgets(line, sizeof line, stdin)) {
        pthread_t thread;
        pthread_create(&thread, NULL, handle, line);
        pthread_detach(thread);
    }
}
