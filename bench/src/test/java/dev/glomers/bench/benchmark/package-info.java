/** Writes long histories, on which {@code measurements/measure commands} times the checkers. */
@NullMarked
package dev.glomers.bench.benchmark;

import org.jspecify.annotations.NullMarked;
