/**
 * Writes and reads the files of a Jepsen store, the directory that a test leaves behind, so that tools for Jepsen and
 * Maelstrom can read them.
 */
@NullMarked
package dev.glomers.bench.support.store;

import org.jspecify.annotations.NullMarked;
