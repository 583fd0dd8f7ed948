/** Runs the user's build script and the tools of projects, with a log and a time limit, and returns the candidates. */
@NullMarked
package dev.glomers.runner.programs.build;

import org.jspecify.annotations.NullMarked;
