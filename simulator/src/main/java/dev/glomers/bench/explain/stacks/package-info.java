/**
 * Reads the stacks of a stopped node in the language of its program, and says which of them explain a hang. It only
 * reads memory and files, so it cannot change a run. Start with {@link dev.glomers.bench.explain.stacks.Stacks}.
 * {@link dev.glomers.bench.explain.stacks.PreemptionText} says in the same terms where threads were preempted.
 */
@NullMarked
package dev.glomers.bench.explain.stacks;

import org.jspecify.annotations.NullMarked;
