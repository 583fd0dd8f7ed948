/** Finds the programs in a directory, observes what each one answers, and gives each its challenges and its fate. */
@NullMarked
package dev.glomers.runner.programs.choice;

import org.jspecify.annotations.NullMarked;
