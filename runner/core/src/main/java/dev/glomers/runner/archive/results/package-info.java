/** Turns the result of a test into what the archive records for a cell: its metrics, texts and details. */
@NullMarked
package dev.glomers.runner.archive.results;

import org.jspecify.annotations.NullMarked;
