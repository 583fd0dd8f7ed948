/**
 * Draws the charts of a report from the cells of a run.
 */
@NullMarked
package dev.glomers.runner.report.chart;

import org.jspecify.annotations.NullMarked;
