/**
 * Runs a node under the tracer, the C program in the directory {@code tracer} that gives it virtual time, a network and
 * a disk.
 */
@NullMarked
package dev.glomers.bench.process.tracer;

import org.jspecify.annotations.NullMarked;
