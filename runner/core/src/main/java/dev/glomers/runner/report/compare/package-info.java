/**
 * Compares two archived runs cell by cell, decides which differences are beyond noise, and renders the comparison.
 */
@NullMarked
package dev.glomers.runner.report.compare;

import org.jspecify.annotations.NullMarked;
