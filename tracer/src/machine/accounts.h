// Simulates the users and groups of a node in an image. An ordinary user's namespace has only one id, but entrypoints
// start as root, change the owners of files, and switch to another user. So all threads keep their real ids, and only
// see other ones. A file appears to belong to the thread that examines it, until root gives it to another user or
// group.
#pragma once

#include "shared/state.h"

// Turns the simulation on, with the first thread's ids from the text UID:GID[,GID]... Exits if the text is wrong.
void simulate_accounts(const char *ids);

// Gives the first thread of the command its ids.
void give_first_account(struct thread *t);

// After an execve of a set-user-ID program, makes root the effective user. Files have no owners, and nearly all such
// programs belong to root. After any execve, the saved ids are the effective ones.
void apply_set_user_id(struct thread *t);

// Handles getuid, setresgid, setgroups and the other syscalls that read or change a thread's ids.
void on_account_call(struct thread *t);

// Handles PR_SET_DUMPABLE, with which programs such as sudo protect their memory. The process stays dumpable, because
// in an image the tracer lacks the capability to copy the file descriptors of any other.
void on_set_dumpable(struct thread *t);

// Handles the syscalls of the chown family, which fail as usual for a wrong path, but change only the simulated owner.
void on_chown(struct thread *t);
