/** Counts the faults at each injection point, and sends the next fault to a point that has had few. */
@NullMarked
package dev.glomers.bench.nemesis.coverage;

import org.jspecify.annotations.NullMarked;
