/**
 * Workloads, each of which combines a generator of operations, a client that sends them and a checker. Maelstrom's
 * standard workloads are defined here.
 */
@NullMarked
package dev.glomers.bench.workload;

import org.jspecify.annotations.NullMarked;
