// Handles the opens that create or truncate a file. disk.h declares before_open.
#pragma once

// Adds what the last open has done, if anything, to the model. The tracer does not wait for the result of an open, so
// call this before anything else that uses the state.
void note_last_open(void);
