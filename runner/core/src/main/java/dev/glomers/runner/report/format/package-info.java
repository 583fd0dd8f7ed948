/**
 * Formats the parts that all reports share: numbers, limits, status marks, provenance, and text from nodes that must be
 * escaped.
 */
@NullMarked
package dev.glomers.runner.report.format;

import org.jspecify.annotations.NullMarked;
