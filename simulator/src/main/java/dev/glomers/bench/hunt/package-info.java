/**
 * Runs many tests to find and reduce a failure. This package varies the options of the tests in a hunt, such as
 * faults, latency and load. The choices derive from each test's seed, so a failure can be reproduced.
 */
@NullMarked
package dev.glomers.bench.hunt;

import org.jspecify.annotations.NullMarked;
