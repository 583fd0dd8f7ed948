/**
 * Reads the store of a test that did not run in this JVM: one of Maelstrom, or one that was imported or archived. {@link
 * dev.glomers.bench.session.stored.StoredRun} turns its EDN and its logs into the result that a session returns.
 */
@NullMarked
package dev.glomers.bench.session.stored;

import org.jspecify.annotations.NullMarked;
