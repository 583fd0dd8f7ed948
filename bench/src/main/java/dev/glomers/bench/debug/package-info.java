/** Replays a test to a moment, and lets a user look into the stopped system. */
@NullMarked
package dev.glomers.bench.debug;

import org.jspecify.annotations.NullMarked;
