/** The parts of the archive's index: the leading table or pictures of an experiment, and its metrics over its runs. */
@NullMarked
package dev.glomers.runner.report.index;

import org.jspecify.annotations.NullMarked;
