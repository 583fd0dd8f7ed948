/**
 * Creates the reports of runs and hunts. They need only the archive, and have the same bytes on every machine. So we
 * draw charts ourselves, and estimate the width of texts: what XChart draws depends on the machine's fonts, and ECharts
 * made a report eight times as large.
 */
@NullMarked
package dev.glomers.runner.report;

import org.jspecify.annotations.NullMarked;
