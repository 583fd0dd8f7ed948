// A Maelstrom node for unique-ids. The class Program of the package combinations says how it behaves.
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "imported.h"

#define MAIN "sound"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static volatile long counter;
static bool is_wrong, is_racy;

struct request {
  char source[32], destination[32], type[32], id[32];
};

static void read_field(const char *line, const char *key, char *value) {
  const char *start = strstr(line, key) + strlen(key);
  sscanf(start + strspn(start, "\": "), "%31[^\",}]", value);
}

static void reply(const struct request *request, const char *fields) {
  dprintf(1, "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{%s,\"in_reply_to\":%s}}\n", request->destination, request->source,
          fields, request->id);
}

static void *generate(void *argument) {
  struct request *request = argument;
  if (!is_racy) pthread_mutex_lock(&lock);
  long value = counter;
  char fields[128];
  for (int i = 0; i < 10; i++) {
    access("/", F_OK);
    free(strdup(request->id));
    snprintf(fields, sizeof fields, "\"type\":\"generate_ok\",\"id\":\"%s-%ld\"", request->destination, is_wrong ? 0 : value);
  }
  counter = value + 1;
  if (!is_racy) pthread_mutex_unlock(&lock);
  reply(request, fields);
  return NULL;
}

static const char *argument(char **words, const char *name) {
  for (; words[0] && words[1]; words++) {
    if (!strcmp(words[0], name)) return words[1];
  }
  return "";
}

static const char *variable(const char *name) { return getenv(name) ? getenv(name) : ""; }

static const char *read_data(const char *path) {
  static char data[256];
  if (!*path) return "";
  FILE *file = fopen(path, "r");
  return file && fgets(data, sizeof data, file) ? data : "unreadable";
}

static bool is_marked(const char *marks, const char *kind, const char *setting) {
  char mark[512];
  snprintf(mark, sizeof mark, "[%s if %s]", kind, setting);
  return strstr(marks, mark);
}

static void init(const char *line, char **words) {
  int nodes = 1;
  for (const char *next = strstr(line, "node_ids"); *next != ']'; next++) nodes += *next == ',';
  char setting[256], marks[1024];
  snprintf(setting, sizeof setting, "nodes=%d argument=%s variable=%s compiled=%s", nodes, argument(words, "--setting"),
           variable("SETTING"), COMPILED);
  const char *path = *argument(words, "--data") ? argument(words, "--data") : variable("DATA");
  snprintf(marks, sizeof marks, "main=[%s] imported=[%s] data=[%s]", MAIN, IMPORTED, read_data(path));
  is_wrong = is_marked(marks, "wrong", setting);
  is_racy = is_marked(marks, "racy", setting);
  fprintf(stderr, "started with %s %s\n", setting, marks);
}

int main(int count, char **words) {
  (void)count;
  char line[4096];
  while (fgets(line, sizeof line, stdin)) {
    struct request *request = malloc(sizeof *request);
    read_field(line, "\"src\"", request->source);
    read_field(line, "\"dest\"", request->destination);
    read_field(line, "\"type\"", request->type);
    read_field(line, "\"msg_id\"", request->id);
    if (!strcmp(request->type, "init")) {
      init(line, words);
      reply(request, "\"type\":\"init_ok\"");
    } else if (!strcmp(request->type, "generate")) {
      pthread_t thread;
      pthread_create(&thread, NULL, generate, request);
      pthread_detach(thread);
    } else {
      reply(request, "\"type\":\"error\",\"code\":10");
    }
  }
}
