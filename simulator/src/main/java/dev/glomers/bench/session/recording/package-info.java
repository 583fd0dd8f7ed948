/** Runs tests in memory, without a store, and records what unit tests, shrinking and pictures need of them. */
@NullMarked
package dev.glomers.bench.session.recording;

import org.jspecify.annotations.NullMarked;
