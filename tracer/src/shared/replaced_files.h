// Lists the paths that the shim must not open by itself, because the tracer replaces or inspects the file.
#pragma once

#include <stdbool.h>

// Paths are read up to MAX_PATH_LENGTH bytes, including the terminator.
enum { REPLACED_FILE_COUNT = 6, MAX_PATH_LENGTH = 256 };

// The directories that the controller gives a node, such as its storage, are mounted below this one.
#define GIVEN_DIRECTORIES "/run/glomers/"

// A node in an image finds the tracer's own executable here. cli/service.h says what that does.
#define SERVICE_STARTER GIVEN_DIRECTORIES "start"

// A node in an image has its DNS server here, as a container has.
#define NAME_SERVER "127.0.0.11"

// JVMs look for each other in a directory with this prefix. The user's name follows.
#define JVM_DIRECTORY "/tmp/hsperfdata_"

// A program opens a substitute in place of these files. machine/files.c lists the substitutes in the same order.
static const char replaced_files[REPLACED_FILE_COUNT][32] = {
    "/dev/urandom",
    "/dev/random",
    "/proc/sys/kernel/random/uuid",
    "/etc/hosts",
    "/var/lib/libuuid/clock.txt",  // This has the time of the last UUID, also from other runs.
    JVM_DIRECTORY,
};

// The tracer patches std::random_device in a library whose path contains this text.
#define CPP_LIBRARY "/libstdc++.so"

// The tracer must also see this library being opened. shared/clock.h says why.
#define DOTNET_LIBRARY "/libcoreclr.so"

// Returns whether `name` starts with `start`. The shim has no C library that could do this.
static inline bool starts_with(const char *name, const char *start) {
    while (*start && *name == *start) name++, start++;
    return !*start;
}
