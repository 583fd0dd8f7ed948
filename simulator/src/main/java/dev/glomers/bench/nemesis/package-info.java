/**
 * Fault injection. This package defines the faults: {@code Fault} lists them, and each {@code FaultDefinition} begins and ends
 * one kind on the nodes or links of the package {@code targeting}. {@code Faults} schedules them at random times, and
 * {@code MessageTriggers} at messages.
 *
 * <p>The search of a hunt builds on that in three layers, whose weights are all in {@code Tuning}:
 *
 * <ul>
 *   <li>{@code point} names the file operations and messages at which a fault can be injected.
 *   <li>{@code coverage} counts the faults at each such point, and chooses the point for the next one.
 *   <li>{@code episode} decides which fault comes next, and what follows it. Its overview walks through an example.
 * </ul>
 */
@NullMarked
package dev.glomers.bench.nemesis;

import org.jspecify.annotations.NullMarked;
