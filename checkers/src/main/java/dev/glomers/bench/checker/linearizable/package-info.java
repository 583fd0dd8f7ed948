/** Deprecated aliases of types in {@link dev.glomers.checkers.linearizable}, which keep existing programs working. */
@NullMarked
package dev.glomers.bench.checker.linearizable;

import org.jspecify.annotations.NullMarked;
