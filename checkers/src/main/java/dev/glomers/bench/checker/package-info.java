/** Deprecated aliases of types in {@link dev.glomers.checkers}, which keep existing programs working. */
@NullMarked
package dev.glomers.bench.checker;

import org.jspecify.annotations.NullMarked;
