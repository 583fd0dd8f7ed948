/**
 * Records the messages of a test and draws them as a space-time diagram. It also follows lost values through the
 * messages to find the likely cause of a failure.
 */
@NullMarked
package dev.glomers.bench.picture;

import org.jspecify.annotations.NullMarked;
