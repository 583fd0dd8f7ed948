/**
 * Estimates how each condition of an experiment's matrix changes each metric, and separates these effects from the
 * noise between seeds.
 */
@NullMarked
package dev.glomers.runner.report.effects;

import org.jspecify.annotations.NullMarked;
