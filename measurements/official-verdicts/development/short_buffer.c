// Mistake: It reads lines into a buffer of 256 bytes, which its own gossip outgrows.
//
// The rest of a long line is taken for a message, and the node crashes on a field that is not there.
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MAX_VALUES = 100000, MAX_NODES = 32 };
static bool seen[MAX_VALUES];

// Copies the string or number that follows a quoted key and its colon.
static char *field(const char *line, const char *key, char value[64]) {
    const char *at = strstr(line, key) + strlen(key);
    sscanf(at + strspn(at, " \""), "%63[^\",}]", value);
    return value;
}

static void print_messages(void) {
    const char *separator = "";
    printf(",\"messages\":[");
    for (int value = 0; value < MAX_VALUES; value++) {
        if (!seen[value]) continue;
        printf("%s%d", separator, value);
        separator = ",";
    }
    printf("]");
}

int main(void) {
    char line[256], src[64], self[64], type[64], text[64], nodes[MAX_NODES][64];
    int node_count = 0;
    while (fgets(line, sizeof line, stdin)) {
        field(line, "\"src\":", src);
        field(line, "\"dest\":", self);
        field(line, "\"type\":", type);
        if (strcmp(type, "gossip") == 0) {
            for (char *at = strtok(strchr(line, '['), "[, "); at; at = strtok(NULL, ", ")) {
                seen[atoi(at)] = true;
                if (strchr(at, ']')) break;
            }
            continue;
        }
        if (strcmp(type, "broadcast") == 0) {
            seen[atoi(field(line, "\"message\":", text))] = true;
            for (int i = 0; i < node_count; i++) {
                if (strcmp(nodes[i], self) == 0) continue;
                printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"gossip\"", self, nodes[i]);
                print_messages();
                printf("}}\n");
            }
        }
        printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s", self, src, type,
               field(line, "\"msg_id\":", text));
        if (strcmp(type, "read") == 0) print_messages();
        printf("}}\n");
        fflush(stdout);
        if (strcmp(type, "init") == 0) {
            *strchr(line, ']') = '\0';
            for (char *at = strtok(strchr(line, '['), "[\", "); at; at = strtok(NULL, "\", "))
                strcpy(nodes[node_count++], at);
        }
    }
}
