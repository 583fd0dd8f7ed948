/**
 * Finds races between the threads of a node. The tracer holds a thread before an instruction; this package decides where
 * and when. {@code tracer/RACES.md} describes the method.
 */
@NullMarked
package dev.glomers.bench.process.races;

import org.jspecify.annotations.NullMarked;
