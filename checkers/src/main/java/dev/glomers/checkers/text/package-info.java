/** Texts that name a cause and its fix. */
@NullMarked
package dev.glomers.checkers.text;

import org.jspecify.annotations.NullMarked;
