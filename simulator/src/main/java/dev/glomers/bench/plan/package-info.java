/**
 * The description of a test, as plain data. Start at {@link dev.glomers.bench.plan.TestPlan}. The package
 * {@code session} executes a plan.
 */
package dev.glomers.bench.plan;
