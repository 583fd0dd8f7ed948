// A node for unique-ids with four worker threads. The first argument names a planted race, and "fixed" as the second
// one removes it.
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static bool fixed;
static int counter;

static int from_counter(void) {
    if (fixed) pthread_mutex_lock(&mutex);
    int id = counter++;
    if (fixed) pthread_mutex_unlock(&mutex);
    return id;
}

struct job {
    pthread_cond_t done;
    volatile int id;  // This is 0 until the job is done.
};

static void *run_job(void *argument) {
    struct job *job = argument;
    pthread_mutex_lock(&mutex);
    job->id = ++counter;
    pthread_cond_signal(&job->done);
    pthread_mutex_unlock(&mutex);
    return NULL;
}

// The planted bug looks at the job before it takes the mutex, so the signal can come before the wait.
static int from_job(void) {
    struct job job = {PTHREAD_COND_INITIALIZER, 0};
    pthread_t thread;
    pthread_create(&thread, NULL, run_job, &job);
    if (!job.id) {
        pthread_mutex_lock(&mutex);
        if (!fixed) pthread_cond_wait(&job.done, &mutex);
        while (!job.id) pthread_cond_wait(&job.done, &mutex);
        pthread_mutex_unlock(&mutex);
    }
    pthread_join(thread, NULL);
    return job.id;
}

static int (*next_id)(void);

static void field(const char *line, const char *key, char value[32]) {
    sscanf(strstr(line, key) + strlen(key), "%*[\": ]%31[^\",}]", value);
}

static void *work(void *unused) {
    char line[4096], src[32], dest[32], type[32], number[32];
    while (fgets(line, sizeof line, stdin)) {
        field(line, "\"src", src);
        field(line, "\"dest", dest);
        field(line, "\"type", type);
        field(line, "\"msg_id", number);
        int id = strcmp(type, "generate") ? 0 : next_id();
        printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s,\"id\":\"%s-%d\"}}\n", dest,
               src, type, number, dest, id);
        fflush(stdout);
    }
    exit(0);
}

int main(int count, char **arguments) {
    fixed = count > 2 && !strcmp(arguments[2], "fixed");
    next_id = strcmp(arguments[1], "counter") ? from_job : from_counter;
    pthread_t thread;
    for (int i = 0; i < 3; i++) pthread_create(&thread, NULL, work, NULL);
    work(NULL);
}
