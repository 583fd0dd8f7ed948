/** The archive's server, asked over real connections. */
@NullMarked
package dev.glomers.runner.report.serve;

import org.jspecify.annotations.NullMarked;
