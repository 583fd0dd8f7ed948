/**
 * Immutable generators of ops, with the semantics of jepsen.generator, and the interpreter that gives their ops to
 * workers. It may ask a generator for the next op, and then not use it. So each generator has its own seed: with a
 * shared random source, this would change all later ops.
 */
@NullMarked
package dev.glomers.bench.workload.generator;

import org.jspecify.annotations.NullMarked;
