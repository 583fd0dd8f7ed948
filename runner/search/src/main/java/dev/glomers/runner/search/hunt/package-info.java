/**
 * Hunts for failures: runs cells with one seed after another, names the failures, and shrinks them.
 */
@NullMarked
package dev.glomers.runner.search.hunt;

import org.jspecify.annotations.NullMarked;
