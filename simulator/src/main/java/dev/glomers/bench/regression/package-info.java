/**
 * Regression tests, which {@code glomers keep} writes: scenarios that also say which bug they guard against.
 * {@link dev.glomers.bench.regression.Regression} decides whether that bug is gone.
 *
 * <p>A scenario can stop testing anything, because a rule or a preemption no longer matches, or because an op fails that
 * had succeeded. If all variations have such a problem too, the program must pass a random test without faults. Even then,
 * the result is inconclusive if the program refuses all requests of a marked type, and no fault explains it.
 *
 * <p>Another version of Glomers can give a seed another history. So if a failure that another version saved does not recur,
 * a replay also tries variations and the original test. If one of them fails, the replay fails, and the commands {@code logs},
 * {@code debug}, {@code shrink} and {@code keep} use that test. Otherwise the user gets only a warning.
 */
@NullMarked
package dev.glomers.bench.regression;

import org.jspecify.annotations.NullMarked;
