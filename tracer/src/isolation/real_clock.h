// Keeps programs that run on the real clock, or in a harness, from reaching other programs. Nothing here traces them.
// Each function replaces this process with the command, and also restricts the command's descendants. A forbidden call
// of socket fails with EACCES. Pipes and socketpair always work.
#pragma once

// Runs the command in a new network namespace that has only a loopback interface. Unix sockets are forbidden, because
// their paths lead out of the namespace.
_Noreturn void execute_in_new_network(char **command);

// Does the same in the namespace of a process that execute_in_new_network has started.
_Noreturn void execute_in_network_of(const char *process_id, char **command);

// Forbids all sockets. This needs no namespace and no privilege.
_Noreturn void execute_without_sockets(char **command);
