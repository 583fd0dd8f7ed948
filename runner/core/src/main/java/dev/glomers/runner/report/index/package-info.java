/** The parts of the archive's index: the answer of an experiment, and its metrics over its runs. */
@NullMarked
package dev.glomers.runner.report.index;

import org.jspecify.annotations.NullMarked;
