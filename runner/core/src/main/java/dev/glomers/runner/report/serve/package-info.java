/**
 * The HTTP server of {@code glomers serve}, which shows the archive's reports, histories and logs.
 */
@NullMarked
package dev.glomers.runner.report.serve;

import org.jspecify.annotations.NullMarked;
