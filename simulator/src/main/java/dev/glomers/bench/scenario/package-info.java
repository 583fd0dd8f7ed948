/**
 * Scenarios, which state the operations, faults and message deliveries of a run explicitly instead of drawing them from
 * a seed. This package reads, writes and replays them.
 *
 * <p>A scenario records decisions, and not their results. It identifies a message by its sender, receiver, type and
 * number, so that removing one op does not change the fate of every later message.
 */
@NullMarked
package dev.glomers.bench.scenario;

import org.jspecify.annotations.NullMarked;
