/**
 * Engines, which run one test: on the bench, on a local Maelstrom, or on Maelstrom in Docker. An engine knows nothing
 * about experiments or the archive.
 */
@NullMarked
package dev.glomers.runner.engine;

import org.jspecify.annotations.NullMarked;
