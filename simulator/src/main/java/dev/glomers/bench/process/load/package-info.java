/**
 * Measures whether other programs on the machine disturbed a test that ran on the wall clock.
 */
@NullMarked
package dev.glomers.bench.process.load;

import org.jspecify.annotations.NullMarked;
