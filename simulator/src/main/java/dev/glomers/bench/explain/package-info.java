/** Says in words why a test did not pass. Every command and the Java API show these sentences, for every harness. */
@NullMarked
package dev.glomers.bench.explain;

import org.jspecify.annotations.NullMarked;
