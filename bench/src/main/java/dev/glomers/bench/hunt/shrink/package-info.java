/** Reduces a failing test to a small scenario. {@link dev.glomers.bench.hunt.shrink.Shrinker} is the entry point. */
@NullMarked
package dev.glomers.bench.hunt.shrink;

import org.jspecify.annotations.NullMarked;
