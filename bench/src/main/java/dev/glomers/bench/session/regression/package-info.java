/**
 * Regression tests, which {@code glomers keep} writes: scenarios that also say which bug they guard against.
 * {@link dev.glomers.bench.session.regression.Regression} decides whether that bug is gone.
 */
@NullMarked
package dev.glomers.bench.session.regression;

import org.jspecify.annotations.NullMarked;
