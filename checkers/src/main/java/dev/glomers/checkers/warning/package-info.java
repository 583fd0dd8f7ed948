/** Warns users if a verdict proves little. */
@NullMarked
package dev.glomers.checkers.warning;

import org.jspecify.annotations.NullMarked;
