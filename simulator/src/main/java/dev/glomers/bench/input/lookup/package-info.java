/** Finds the workload that a flag or a key names. The module {@code applications} reads those that are written in YAML. */
@NullMarked
package dev.glomers.bench.input.lookup;

import org.jspecify.annotations.NullMarked;
