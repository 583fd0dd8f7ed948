/**
 * The rule that tells a change of a metric from the noise between seeds, and the effects that it finds in an
 * experiment's matrix.
 */
@NullMarked
package dev.glomers.runner.report.effects;

import org.jspecify.annotations.NullMarked;
