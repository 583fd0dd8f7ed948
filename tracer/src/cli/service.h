// The supervisor of a service. This code runs as a traced program: the tracer's executable is the node's command, so it
// needs no shell and no other program of the node. IMAGES.md lists its options.
#pragma once

// Prepares the service and runs its command. Returns the exit code, unless the command has replaced this process.
int start_service(int argc, char **argv);
