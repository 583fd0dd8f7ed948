// Gives a sealed machine its host name, and fixed files in place of those that describe the host. This needs no
// namespace.
#pragma once

#include "shared/state.h"

#include <stdio.h>

// Seals the machine under this host name, or exits if the name is invalid. `address` is the node's IPv4 address, and
// `more_hosts` is a file with further lines for /etc/hosts. Both may be null.
void seal_identity(const char *name, const char *address, const char *more_hosts);

// In an image, a program can write to the real /etc/hosts, whose lines then appear among those of the test.
extern bool has_own_hosts_file;

// How often the machine has been rebooted, which decides its boot id.
extern uint64_t earlier_boots;

// Writes the text that the machine has in /etc/hosts.
void write_hosts(FILE *to);

// Returns the path that a program must open in place of `path`, or null if the file needs no substitute. On a machine
// that is not sealed, only the tracer's command line and the files that count processors do. A path in /proc must
// contain real ids. The result is valid until the next call.
const char *sealed_substitute(const char *path);

// Returns whether there is a substitute for this absolute path, or for this name in the directory of a process.
bool has_substitute(const char *name);

// Handles uname, and resumes the thread.
void on_uname(struct thread *t);
