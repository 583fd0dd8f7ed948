/**
 * Traces a failure of Maelstrom nodes to its cause in their messages. Start with
 * {@link dev.glomers.bench.explain.causes.MessageCauses}.
 *
 * <p>One class for each family of workloads finds a value that one node acknowledged and that a response lacks or
 * repeats. {@code Trail} follows that value between the nodes, and {@code KeyValueLog} through the key-value services.
 * Only the messages of clients and services are known by their names. A cause states what the messages show, and
 * whatever it assumes about the node's code is in its {@code Hint}, which needs evidence of its own.
 * A cause fits into two lines of a terminal, and a hint into one.
 *
 * <p>{@code ValueFollower} follows all values of a test while it runs, to measure how long they take.
 */
@NullMarked
package dev.glomers.bench.explain.causes;

import org.jspecify.annotations.NullMarked;
