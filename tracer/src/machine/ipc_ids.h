// Keeps a node's System V IPC and POSIX message queues apart from the host's. System V objects get virtual ids, because
// the kernel's ids reveal how many such objects have existed before.
#pragma once

#include "shared/state.h"

// Gives the tracer an IPC namespace. If that is forbidden, or without this call, the objects that a node has not
// created appear to belong to another user.
void enter_ipc_namespace(void);

// Handles semget, msgget and shmget, and resumes the thread.
void on_ipc_get(struct thread *t);

// Returns the kernel's id for the id of an object that a program has named, or -1 if it may not use that object.
int to_real_ipc_id(int id);

// Handles semctl, msgctl, shmctl and shmat, and resumes the thread.
void on_ipc_use(struct thread *t);

// Handles mq_open and mq_unlink, and resumes the thread.
void on_queue_name(struct thread *t);
