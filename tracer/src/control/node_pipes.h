// Owns the pipes that are a node's stdin, stdout and stderr, and turns the node's output into events.
#pragma once

#include <stdbool.h>
#include <stddef.h>

// Creates the pipes, and launches the command with them.
void launch_with_pipes(char **command);

// Adds a line and a line break to the node's input. feed_input passes it on.
void queue_input_line(const char *text, size_t length);

// Writes as much queued input to the node's stdin as fits, up to the next INPUT_END_OF_WRITE. Returns whether it has
// written any.
bool feed_input(void);

// Returns whether feed_input has stopped at an INPUT_END_OF_WRITE.
bool is_between_writes(void);

// Drops the queued input, and closes the node's stdin.
void close_input(void);

// Returns the number of bytes that are queued because they did not fit into the node's stdin.
size_t queued_input_length(void);

// Returns the number of bytes that the node has not read: those in its stdin, and the queued ones.
size_t unread_input_length(void);

// Reads once from stdout and stderr, and emits the complete lines. Returns how many bytes came from pipes
// that may have been full, and for which a writer may therefore be waiting.
size_t emit_node_output(void);

// Emits the text after the last line break of each stream. Call it when the node has exited.
void emit_remaining_output(void);
