/**
 * Indexes the archive in SQLite, so that users can query all runs with SQL. The index can always be rebuilt from the
 * archive.
 */
@NullMarked
package dev.glomers.runner.archive.query;

import org.jspecify.annotations.NullMarked;
