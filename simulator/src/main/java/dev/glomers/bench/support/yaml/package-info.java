/** Reads YAML with the position of each value, so that errors can name it. */
@NullMarked
package dev.glomers.bench.support.yaml;

import org.jspecify.annotations.NullMarked;
