/** Injection points: the named file operations and messages at which a node can be held, or a fault injected. */
@NullMarked
package dev.glomers.bench.nemesis.point;

import org.jspecify.annotations.NullMarked;
