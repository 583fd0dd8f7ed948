/**
 * Shows the metrics of alternatives side by side, be they designs, runs or engines.
 */
@NullMarked
package dev.glomers.runner.report.sidebyside;

import org.jspecify.annotations.NullMarked;
