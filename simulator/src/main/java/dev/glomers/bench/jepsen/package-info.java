/**
 * Reads Jepsen's results: the store of a test on Maelstrom, or one that was imported or archived. {@link
 * dev.glomers.bench.jepsen.StoredRun} turns its EDN and its logs into the result that a session returns.
 */
@NullMarked
package dev.glomers.bench.jepsen;

import org.jspecify.annotations.NullMarked;
