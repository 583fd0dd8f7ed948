/**
 * The statistics of reports and comparisons: confidence intervals, pass rates, differences of medians, and steps in a
 * series. The results are deterministic.
 */
@NullMarked
package dev.glomers.runner.support.statistics;

import org.jspecify.annotations.NullMarked;
