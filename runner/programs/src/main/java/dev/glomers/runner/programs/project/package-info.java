/** Finds projects of Maven, Gradle, Go and Cargo, and knows how each is built into executables. */
@NullMarked
package dev.glomers.runner.programs.project;

import org.jspecify.annotations.NullMarked;
