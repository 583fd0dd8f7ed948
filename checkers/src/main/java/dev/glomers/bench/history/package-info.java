/** Deprecated aliases of types in {@link dev.glomers.checkers.history}, which keep existing programs working. */
@NullMarked
package dev.glomers.bench.history;

import org.jspecify.annotations.NullMarked;
