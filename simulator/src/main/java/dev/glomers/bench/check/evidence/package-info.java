/**
 * Describes what a valid verdict rests on: the checks that ran, the operations that they judged, and the faults that
 * took effect.
 */
@NullMarked
package dev.glomers.bench.check.evidence;

import org.jspecify.annotations.NullMarked;
