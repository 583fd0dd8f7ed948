/**
 * Regression tests, which {@code glomers keep} writes: scenarios that also say which bug they guard against.
 * {@link dev.glomers.bench.regression.Regression} decides whether that bug is gone.
 */
@NullMarked
package dev.glomers.bench.regression;

import org.jspecify.annotations.NullMarked;
