/** Reads the threads, the memory and the files of a process that the tracer holds, without changing its run. */
@NullMarked
package dev.glomers.bench.process.inspection;

import org.jspecify.annotations.NullMarked;
