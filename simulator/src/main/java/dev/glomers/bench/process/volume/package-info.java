/** Decides which nodes of a test share which volumes, and creates the directories that their tracers mount. */
@NullMarked
package dev.glomers.bench.process.volume;

import org.jspecify.annotations.NullMarked;
