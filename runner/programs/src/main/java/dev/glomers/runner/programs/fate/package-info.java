/** What became of each program of a directory. This is plain data, which the archive stores and reports show. */
@NullMarked
package dev.glomers.runner.programs.fate;

import org.jspecify.annotations.NullMarked;
