/**
 * Brings the archive's files of earlier releases into the current format. A migration changes the JSON or the row that was
 * read, and never the file. It names no record of the archive, so that it stays as it is when the records change.
 */
@NullMarked
package dev.glomers.runner.archive.compat;

import org.jspecify.annotations.NullMarked;
