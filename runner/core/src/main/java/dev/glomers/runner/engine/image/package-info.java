/**
 * Builds the Docker image with Maelstrom and the nodes from a checkout, and obtains the Maelstrom release for it.
 */
@NullMarked
package dev.glomers.runner.engine.image;

import org.jspecify.annotations.NullMarked;
