/**
 * The core of the simulator: one event loop in virtual time, the network with its latency, partitions and TCP
 * connections, and the nodes that are attached to it.
 */
@NullMarked
package dev.glomers.bench.sim;

import org.jspecify.annotations.NullMarked;
