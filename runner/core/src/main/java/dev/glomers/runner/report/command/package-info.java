/**
 * Builds the shell commands that reproduce an archived cell or failure.
 */
@NullMarked
package dev.glomers.runner.report.command;

import org.jspecify.annotations.NullMarked;
