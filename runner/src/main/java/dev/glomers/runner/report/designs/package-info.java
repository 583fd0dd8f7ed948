/**
 * Compares the designs of a run: the programs and arguments that it tested under the same conditions.
 */
@NullMarked
package dev.glomers.runner.report.designs;

import org.jspecify.annotations.NullMarked;
