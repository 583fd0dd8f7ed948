/**
 * Controls processes through the operating system: their process trees, owners, CPUs and temporary directories.
 */
@NullMarked
package dev.glomers.bench.process.os;

import org.jspecify.annotations.NullMarked;
