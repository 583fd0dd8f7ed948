/**
 * Reads the memory and the ELF files of a stopped process, and unwinds its native stacks. Nothing here writes to a
 * process or lets it run.
 */
@NullMarked
package dev.glomers.bench.process.binary;

import org.jspecify.annotations.NullMarked;
