/**
 * The archive, a directory of runs and hunts as JSON and CSV files. This package defines their records, and writes,
 * reads, merges and removes them.
 */
@NullMarked
package dev.glomers.runner.archive;

import org.jspecify.annotations.NullMarked;
