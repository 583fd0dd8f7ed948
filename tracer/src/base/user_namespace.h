// Lets an ordinary user create namespaces, by moving the tracer into a user namespace of its own.
#pragma once

#include <stdbool.h>
#include <sys/types.h>

// Creates a user namespace together with the namespaces that `flags` names, as unshare(2) does. The tracer keeps its
// ids, and has all capabilities in the new namespaces. Returns false, with errno set, if the machine forbids it or the
// ids could not be mapped. If the tracer already has a user namespace, it returns false and leaves errno unchanged.
bool enter_user_namespace(int flags);

// Creates a user namespace in which the tracer's own ids appear as these. That changes no right of access. Returns
// false, with errno set, if the machine forbids it.
bool enter_user_namespace_as(uid_t user, gid_t group);
