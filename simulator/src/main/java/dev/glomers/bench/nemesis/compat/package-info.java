/** Reads the patterns of faults that earlier releases wrote. */
@NullMarked
package dev.glomers.bench.nemesis.compat;

import org.jspecify.annotations.NullMarked;
