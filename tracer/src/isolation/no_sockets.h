// Keeps a program that runs on the real clock, and so is not traced, from reaching other programs.
#pragma once

// Replaces this process with the command. For it and its descendants, socket fails with EACCES. Pipes and socketpair
// still work. This needs no namespace and no privilege.
_Noreturn void execute_without_sockets(char **command);
