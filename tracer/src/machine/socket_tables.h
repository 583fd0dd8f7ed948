// Rewrites the tables of sockets in /proc/net for a sealed machine. They list only the sockets that its programs have
// open, with the inode numbers that fstat gives, and without the kernel's timers and addresses.
#pragma once

#include <stdio.h>
#include <sys/types.h>

// Writes the text of tcp, tcp6, udp or udp6.
void write_ip_sockets(FILE *to, char *text, pid_t pid);

// Writes the text of unix.
void write_unix_sockets(FILE *to, char *text, pid_t pid);
