// Answers the ioctls of lsattr and chattr as ext4 does in a container, whatever file system the host has. The
// attributes that a program may set only tune the file system, so they are accepted and not stored.
#pragma once

#include "shared/state.h"

// Handles FS_IOC_GETFLAGS and FS_IOC_SETFLAGS, and resumes the thread.
void on_file_attributes(struct thread *t);
