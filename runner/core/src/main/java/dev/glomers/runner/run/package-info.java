/**
 * Runs an experiment: builds its nodes, schedules its cells on an engine, grades the results and writes them to the
 * archive.
 */
@NullMarked
package dev.glomers.runner.run;

import org.jspecify.annotations.NullMarked;
