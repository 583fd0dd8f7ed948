/**
 * Imports the stores of tests that ran without Glomers, for example with Maelstrom, into the archive.
 */
@NullMarked
package dev.glomers.runner.run.imports;

import org.jspecify.annotations.NullMarked;
