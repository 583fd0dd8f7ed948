/**
 * Tests the features of {@code glomers run} together. Each component of a {@link Combination} is a dimension, and an enum
 * lists its values. {@link Pairs} generates combinations until each two values have met, unless {@link Infeasible} excuses
 * them. A {@link Trial} carries one out as a user would, and asserts the {@link Relations}.
 *
 * <p>The package knows only the manual, the command line and the files that it writes, so it can test any checkout.
 */
@NullMarked
package dev.glomers.runner.combinations;

import org.jspecify.annotations.NullMarked;
