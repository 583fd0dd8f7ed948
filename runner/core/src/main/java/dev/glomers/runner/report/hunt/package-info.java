/**
 * The report of a hunt: its failures, the conditions under which they occur, and the changes since the previous hunt.
 */
@NullMarked
package dev.glomers.runner.report.hunt;

import org.jspecify.annotations.NullMarked;
