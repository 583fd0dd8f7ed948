// Maelstrom's protocol, as far as these nodes need it: the fields of a body are numbers, or lists of numbers. The nodes
// are written in C because a hunt starts them hundreds of times.
#pragma once

#include <stdbool.h>

// Identifies a client's request while it travels between nodes.
struct request {
    long origin;  // This node has received the request, and must respond.
    long client, id, received_ms;
};

// Nodes are numbered from 0.
extern int self, node_count;

// Ends the node, which the test reports as a crash.
_Noreturn void die(const char *reason);

long now_ms(void);

// Waits for the next message, or with a timeout of -1 forever. Returns false if there is none for the caller. This
// answers init, and passes responses on to their clients.
bool receive(int timeout_ms);

// These functions read the message that was received last.
bool has_type(const char *type);
bool is_from_client(void);
int sender(void);
long number(const char *field);
struct request current_request(void);

// Stores the numbers of a list, and returns how many it has.
int numbers(const char *field, long *values, int capacity);

// These functions write a message, in this order. A message has at most one list, which is its last field.
void begin_message(int node, const char *type);
void begin_response(struct request request, const char *type);
void put_number(const char *field, long value);
void put_request(struct request request);
void begin_list(const char *field);
void put_item(long value);
void copy_items(const char *field);
void send_message(void);
