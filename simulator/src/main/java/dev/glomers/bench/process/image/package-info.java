/** Finds container images, unpacks each once, and prepares the files with which a node runs in one. */
@NullMarked
package dev.glomers.bench.process.image;

import org.jspecify.annotations.NullMarked;
