/** Reads the description of a whole system, with its applications, databases and workers, and turns it into roles. */
@NullMarked
package dev.glomers.bench.input.system;

import org.jspecify.annotations.NullMarked;
