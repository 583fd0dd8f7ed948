/** Records everything that the result of a test depends on, finds out what has changed since, and knows which results still hold. */
@NullMarked
package dev.glomers.runner.run.identity;

import org.jspecify.annotations.NullMarked;
