/**
 * Lets a hunt get past a failure that it has seen. In each test, a {@link FaultGuard} describes every {@link Injection} by
 * the {@link FaultPattern}s that it matches, from a single point to a whole kind of fault. The hunt finds out which pattern
 * comes with the failure, and puts it into the plans of later tests, whose guards then prevent it.
 *
 * <p>A hunt gives up all crashes, or a fault of the network, only for a failure that stops a node. One test in 11 still tries an
 * avoided cause, and one in 33 a single injection point.
 */
@NullMarked
package dev.glomers.bench.nemesis.avoid;

import org.jspecify.annotations.NullMarked;
