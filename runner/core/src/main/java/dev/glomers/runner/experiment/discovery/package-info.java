/**
 * Finds the node programs in a directory, and works out from their names and from short probes which challenge each of
 * them solves.
 */
@NullMarked
package dev.glomers.runner.experiment.discovery;

import org.jspecify.annotations.NullMarked;
