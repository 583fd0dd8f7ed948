/** Maelstrom's messages as a protocol of workload files. The classes that workloads in Java use, such as {@link dev.glomers.bench.client.Rpc}, are in the parent package. */
@NullMarked
package dev.glomers.bench.client.message;

import org.jspecify.annotations.NullMarked;
