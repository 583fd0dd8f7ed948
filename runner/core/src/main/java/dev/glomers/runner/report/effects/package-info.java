/**
 * The rules that tell a change of a metric from the noise between seeds.
 */
@NullMarked
package dev.glomers.runner.report.effects;

import org.jspecify.annotations.NullMarked;
