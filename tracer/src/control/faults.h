// Injects the faults that the controller asks for.
#pragma once

#include "protocol/protocol.h"

// Begins or ends the fault of a COMMAND_FAULT while the node is idle. After a power failure, the tracer exits. Faults
// of the disk are an error unless the disk is simulated.
void apply_fault(const struct command *command);

// Call this when the node has exited. After a stop signal, it kills the other processes, which closes their sockets.
void finish_stop(void);

// Kills all processes of the node, and waits until they are gone, and with them their locks and sockets.
void kill_node(void);
