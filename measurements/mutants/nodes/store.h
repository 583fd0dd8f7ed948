// A durable set of numbers in the working directory. Each library has one implementation, which dies at any error.
#pragma once

#include "messages.h"

#include <stddef.h>

// Each element is stored with this value, so that a few of them fill a page.
extern char padding[700];

// `setting` is the node's argument, which only some stores use.
void open_store(bool is_new, const char *setting);

// Returns when the element is durable.
void add_element(long element);

// Does the store's rare work, such as a checkpoint or a compaction.
void maintain_store(void);

// Calls report_element for each element.
void read_elements(void);

void report_element(long element, const void *value, size_t size);
