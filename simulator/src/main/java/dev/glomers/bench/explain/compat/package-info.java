/** Reads the explanations that earlier releases stored. */
@NullMarked
package dev.glomers.bench.explain.compat;

import org.jspecify.annotations.NullMarked;
