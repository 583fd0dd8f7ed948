/** Records everything that the result of a test depends on, and finds out what has changed since. */
@NullMarked
package dev.glomers.runner.run.identity;

import org.jspecify.annotations.NullMarked;
