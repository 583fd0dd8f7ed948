/** Turns the exit code and the store of a harness in another process into the result of a cell. */
@NullMarked
package dev.glomers.runner.engine.store;

import org.jspecify.annotations.NullMarked;
