/** Turns the result of a test into the output and the exit code of {@code maelstrom test}. */
@NullMarked
package dev.glomers.bench.cli.screen;

import org.jspecify.annotations.NullMarked;
