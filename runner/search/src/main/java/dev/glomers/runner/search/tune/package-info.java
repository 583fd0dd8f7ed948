/**
 * Searches for the parameters of a node that minimize a metric while the node stays within the experiment's limits.
 */
@NullMarked
package dev.glomers.runner.search.tune;

import org.jspecify.annotations.NullMarked;
