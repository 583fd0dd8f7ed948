/**
 * Finds panics and uncaught exceptions in the log of a node, in the formats of common languages, to explain why the
 * node crashed.
 */
@NullMarked
package dev.glomers.bench.process.nodelog;

import org.jspecify.annotations.NullMarked;
