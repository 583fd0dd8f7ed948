// A correct node for unique-ids with a thread for each request. Like an idle worker of Tokio, a thread draws random
// numbers while it spins for another one, so its loop never returns to the same state.
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static atomic_flag is_taken = ATOMIC_FLAG_INIT;
static volatile unsigned long noise = 1;
static long counter;

static long next_id(void) {
    while (atomic_flag_test_and_set(&is_taken)) noise = noise * 6364136223846793005UL + 1;
    long id = counter++;
    atomic_flag_clear(&is_taken);
    return id;
}

static void *respond(void *line) {
    char client[16] = "", type[16] = "", id[32] = "";
    sscanf(strstr(line, "\"src\":"), "\"src\":\"%15[^\"]", client);
    sscanf(strstr(line, "\"type\":"), "\"type\":\"%15[^\"]", type);
    if (!strcmp(type, "generate")) snprintf(id, sizeof id, ",\"id\":%ld", next_id());
    long request = atol(strstr(line, "\"msg_id\":") + strlen("\"msg_id\":"));
    printf("{\"src\":\"n0\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%ld%s}}\n", client, type,
           request, id);
    fflush(stdout);
    free(line);
    return NULL;
}

int main(void) {
    for (char line[4096]; fgets(line, sizeof line, stdin);) {
        pthread_t thread;
        pthread_create(&thread, NULL, respond, strdup(line));
        pthread_detach(thread);
    }
}
