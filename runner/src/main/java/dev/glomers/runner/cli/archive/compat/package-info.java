/** Supplies the files that the runs of earlier releases lack, for the commands that write to an archive. */
@NullMarked
package dev.glomers.runner.cli.archive.compat;

import org.jspecify.annotations.NullMarked;
