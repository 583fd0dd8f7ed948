/**
 * Runs the tests of the check {@code serial}. {@code Pairs} says which requests meet, a {@code Survey} finds out what one
 * of them does, a {@code PairTrial} decides the rounds of a pair, and a {@code RoundRun} sends one round.
 */
@NullMarked
package dev.glomers.bench.serial;

import org.jspecify.annotations.NullMarked;
