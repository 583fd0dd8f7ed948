/**
 * Reads Compose files, and translates their services into the keys of ours. Each value keeps its file and line.
 *
 * @see <a href="https://github.com/compose-spec/compose-spec">the Compose specification</a>
 */
@NullMarked
package dev.glomers.bench.input.compose;

import org.jspecify.annotations.NullMarked;
