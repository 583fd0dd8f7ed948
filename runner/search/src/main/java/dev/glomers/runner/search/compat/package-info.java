/** Matches the names that earlier releases gave to failures. */
@NullMarked
package dev.glomers.runner.search.compat;

import org.jspecify.annotations.NullMarked;
