/** Reads jars, class files and the command lines of {@code java}, and writes scripts that start a main class. */
@NullMarked
package dev.glomers.runner.programs.jvm;

import org.jspecify.annotations.NullMarked;
