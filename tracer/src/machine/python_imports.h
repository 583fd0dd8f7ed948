// Tells the listings by which Python finds its modules from those that a program makes itself. Logs and results appear
// beside a script all the time, and must not count as its inputs merely because Python has listed their directory.
#pragma once

#include "shared/state.h"

enum lister {
    LISTER_PROGRAM,
    LISTER_IMPORTER,
    LISTER_UNKNOWN,  // The file that is opened next decides this: see ends_import.
};

// Says who has begun to list this open directory. In doubt, it is the program.
enum lister find_lister(struct thread *t, int fd);

// Returns whether an import that has listed `directory` once more would open this file next.
bool ends_import(const char *directory, const char *file);
