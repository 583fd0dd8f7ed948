/**
 * Turns what a user writes into a plan: flags, a store, a plan file or a scenario file. It also saves plans in these
 * forms. The subpackages read workload files, services and Compose files.
 */
@NullMarked
package dev.glomers.bench.input;

import org.jspecify.annotations.NullMarked;
