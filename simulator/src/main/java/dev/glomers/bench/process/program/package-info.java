/**
 * Finds the file of a program, builds its command line, and explains why the file cannot run on this machine.
 */
@NullMarked
package dev.glomers.bench.process.program;

import org.jspecify.annotations.NullMarked;
