/**
 * Turns what a harness in another process has left into the result that the bench in this JVM returns: results.edn,
 * history.edn, jepsen.log and its console. That is needed for the real Maelstrom, for imported stores and for archives.
 */
@NullMarked
package dev.glomers.runner.engine.store;

import org.jspecify.annotations.NullMarked;
