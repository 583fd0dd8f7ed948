/**
 * Analyses the cells of a run for its report: how they vary, which metrics matter, and what clearly changes them.
 */
@NullMarked
package dev.glomers.runner.report.analysis;

import org.jspecify.annotations.NullMarked;
